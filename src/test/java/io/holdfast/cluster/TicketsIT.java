package io.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.HoldfastProcess;
import io.holdfast.cli.TicketsExample;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.journal.Events;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorUse;
import io.holdfast.system.WorkDirectory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The orders of {@code examples/tickets}, on hosts that the launcher starts. */
@ReleaseTest
@ExtendWith(HostLogs.class)
@StartsCluster
class TicketsIT {
  private static final String ACTORS = "tickets.OrderActor,tickets.EventActor";
  private static final int EVENTS = 6;
  private static final int SEATS = 150;
  private static final int BLOCK = 1_000;
  private static final int ALL_SEATS = 50_000;
  private static final int ORDERS_OF_ROUND = 100;

  @SharedType("order")
  interface Order {
    Future<Void> place(String event, List<Integer> seats);

    Future<Void> reserved(int price);
  }

  @SharedType("event")
  interface Event {
    Future<Object> reserve(String order, List<Integer> seats);

    Future<Long> sold();

    Future<Map<Integer, String>> block(int first);
  }

  private record Wish(String event, List<Integer> seats) {
  }

  @TempDir
  private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final Random random = Seeds.random(1);
  private final Map<String, Wish> wishes = new HashMap<>();
  private SharedObjects objects;

  @AfterEach
  void end() throws InterruptedException {
    Calls.await(vertx.close(), "the end of Vert.x");
  }

  @Test
  void theCommandOfTheExamplePrintsWhatItsReadmeShows() throws Exception {
    try (HoldfastProcess run = HoldfastProcess.startCommand(directory,
        Map.of("HOLDFAST_JAVA_OPTS", HostJvm.SHORT_LIVED),
        List.of(TicketsExample.DIRECTORY.resolve("run").toAbsolutePath().toString()))) {
      run.awaitLine("the host was killed");
      assertThat(String.join("\n", run.ended().out())).matches("20 orders are placed\nthe host was killed, and starts "
          + "again\n(\\d+) orders are confirmed, and \\d+ are cancelled\n\\1 seats are sold");
    }
  }

  @Test
  void ordersSeatsAndChargesAgreeAlthoughLeadersAreKilled() throws Exception {
    Path classes = directory.resolve("classes");
    TicketsExample.compile(classes);
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory); HoldfastProcess bank = startBank(classes)) {
      String url = bank.awaitLine("http://");
      start(cluster, classes, url);
      for (HostProcess host : cluster.hosts()) { // each leads some partitions
        List<Future<Void>> placed = placeOrders();
        Calls.await(placed.get(ORDERS_OF_ROUND / 2), "half of the orders");
        host.kill();
        Calls.await(Future.all(placed), "the orders");
        host.start().awaitReady();
      }
      audit(url);
      assertThatThrownBy(objects.actor(Order.class, "0").reserved(1)::await).isInstanceOf(Denied.class);
    }
  }

  @Test
  void theyAlsoAgreeAfterASecondVersionAndItsRollback() throws Exception {
    Path first = directory.resolve("first");
    Path second = directory.resolve("second");
    TicketsExample.compile(first);
    TicketsExample.compileSecondVersion(second);
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory); HoldfastProcess bank = startBank(first)) {
      String url = bank.awaitLine("http://");
      start(cluster, first, url);
      Calls.await(Future.all(placeOrders()), "the orders");
      preflight(cluster, second, 0);
      deploy(cluster, second);
      migrate(cluster, "order/");
      migrate(cluster, "event/");
      assertThat(preflight(cluster, first, 1)).contains("migrate event/ --to 1");
      migrate(cluster, "event/", "--to", "1");
      preflight(cluster, first, 0);
      deploy(cluster, first);
      Calls.await(Future.all(placeOrders()), "the orders");
      audit(url);
      assertThat(Calls.await(objects.states(Order.class, Map.class).where("note=\"\"").toList(), "a search")).isEmpty();
    }
  }

  @Test
  void restoresToThreeTimesAgreeAfterAllDisksAreLost() throws Exception {
    Path classes = directory.resolve("classes");
    TicketsExample.compile(classes);
    List<String> times = new ArrayList<>();
    Map<String, Object> formerBooks;
    try (ClusterOfHosts cluster = new ClusterOfHosts(directory); HoldfastProcess bank = startBank(classes)) {
      String url = bank.awaitLine("http://");
      start(cluster, classes, url);
      for (HostProcess host : cluster.hosts()) {
        try (HoldfastProcess backup = startBackup(cluster)) {
          awaitBackup(backup, placeOrders());
          List<Future<Void>> placed = placeOrders();
          host.kill();
          times.add(awaitBackup(backup, placed)); // of orders that are still under way
          host.start().awaitReady();
          Calls.await(Future.all(placeOrders()), "the orders");
          backup.kill();
        }
      }
      awaitEnds();
      formerBooks = books(url);
    }
    for (int host = 0; host < 3; host++) {
      WorkDirectory.deleteAll(directory.resolve("host" + host));
    }
    assertThat(run("backup", "check", "archive")).contains("no problems").doesNotContain("gap");
    Map<String, Wish> all = Map.copyOf(wishes);
    for (int each = 0; each < times.size(); each++) {
      wishes.clear();
      IntStream.range(0, (3 * each + 2) * ORDERS_OF_ROUND).mapToObj(String::valueOf)
          .forEach(key -> wishes.put(key, all.get(key)));
      auditRestore(Files.createDirectory(directory.resolve("restore" + each)), times.get(each), classes, formerBooks);
    }
  }

  private HoldfastProcess startBackup(ClusterOfHosts cluster) throws IOException {
    return HoldfastProcess.startCommand(directory, Map.of("HOLDFAST_AUTHKEY", HostProcess.KEY, "HOLDFAST_JAVA_OPTS",
        HostJvm.SHORT_LIVED + " -Xmx128m"), List.of(HostProcess.LAUNCHER, "backup", "run", "archive", "--every=300ms",
        "--at", String.join(",", cluster.hosts().stream().map(host -> cluster.placeOf(host).bridge()).toList())));
  }

  /** The time of a backup that has these orders: the second after them, because the first may have begun before. */
  private String awaitBackup(HoldfastProcess backup, List<Future<Void>> placed) throws Exception {
    Calls.await(Future.all(placed), "the orders");
    Instant acknowledged = Instant.now();
    for (int later = 0; ; ) {
      Calls.await(objects.counter("changes").add(1), "a change"); // without one, there would be no backup
      String time = backup.awaitLine("20").split(" ")[0];
      if (Instant.parse(time).isAfter(acknowledged) && ++later == 2) {
        return time;
      }
    }
  }

  /** The bank is a new one, because the former knows what happened after that time. */
  private void auditRestore(Path into, String time, Path classes, Map<String, Object> formerBooks) throws Exception {
    run("backup", "restore", "archive", "--time", time, "--hosts", "3", "--data", into.resolve("new").toString());
    try (ClusterOfHosts cluster = new ClusterOfHosts(into); HoldfastProcess bank = startBank(classes)) {
      for (int host = 0; host < 3; host++) {
        Files.move(into.resolve("new/host-" + (host + 1)),
            Files.createDirectory(into.resolve("host" + host)).resolve("data"));
      }
      String url = bank.awaitLine("http://");
      startHosts(cluster, classes, url);
      Map<String, String> ends = awaitEnds();
      assertThat(ends.keySet()).as("the orders at %s", time).isEqualTo(wishes.keySet());
      Map<String, Object> books = new HashMap<>(formerBooks);
      books.keySet().removeIf(key -> !"CONFIRMED".equals(ends.get(key)) && books.get(key).equals("charged"));
      books.putAll(books(url));
      audit(ends, books);
      Calls.await(objects.close(), "the end of the client");
    }
  }

  private String run(String... arguments) throws Exception {
    try (HoldfastProcess run = HoldfastProcess.startCommand(directory, Map.of(),
        Stream.concat(Stream.of(HostProcess.LAUNCHER), Stream.of(arguments)).toList())) {
      HoldfastProcess.Ended ended = run.ended();
      assertThat(ended.code()).as("%s", ended).isZero();
      return ended.toString();
    }
  }

  private HoldfastProcess startBank(Path classes) throws IOException {
    return HoldfastProcess.startCommand(directory, Map.of(), List.of("java", "-XX:TieredStopAtLevel=1", "-cp",
        classes + File.pathSeparator + HostJvm.CLASS_PATH, "tickets.Bank"));
  }

  private void startHosts(ClusterOfHosts cluster, Path classes, String bank) throws Exception {
    cluster.add(3, "--expect", "3", "--partitions", "6", "--classpath", install(classes).toString(), "--actors",
        ACTORS, "--tasks", "tickets.HttpPayments:20", "--declare", "mail=queue");
    cluster.hosts().forEach(host -> host.byLauncher(HostJvm.SHORT_LIVED + " -Xmx256m -Dtickets.bank=" + bank));
    cluster.startAll();
    objects = cluster.connect(vertx, cluster.hosts().toArray(HostProcess[]::new));
  }

  private void start(ClusterOfHosts cluster, Path classes, String bank) throws Exception {
    startHosts(cluster, classes, bank);
    for (int first = BLOCK; first < ALL_SEATS; first += BLOCK) { // of one event, only the first block is left
      Calls.await(objects.actor(Event.class, "e0").reserve("club", IntStream.range(first, first + BLOCK).boxed()
          .toList()), "a block of seats");
    }
  }

  /** A running host keeps the jar that it has opened, so only those that start later get the new one. */
  private Path install(Path classes) throws IOException {
    Path jar = directory.resolve("tickets.jar");
    Files.deleteIfExists(jar);
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", jar.toString(), "-C",
        classes.toString(), ".")).isZero();
    return jar;
  }

  /** A host with an older class is not ready until all have that class. */
  private void deploy(ClusterOfHosts cluster, Path classes) throws Exception {
    install(classes);
    for (HostProcess host : cluster.hosts()) {
      List<Future<Void>> placed = placeOrders();
      host.stop();
      host.start().await("its verdict", line -> line.startsWith("READY") || line.contains("older"));
      Calls.await(Future.all(placed), "the orders");
    }
    for (HostProcess host : cluster.hosts()) {
      host.awaitReady();
    }
  }

  private String preflight(ClusterOfHosts cluster, Path classes, int code) throws Exception {
    return command(cluster, code, Stream.of("preflight", "--classpath", classes.toString(), "--actors", ACTORS,
        "--tasks", "tickets.HttpPayments"));
  }

  private void migrate(ClusterOfHosts cluster, String... arguments) throws Exception {
    List<Future<Void>> placed = placeOrders();
    command(cluster, 0, Stream.concat(Stream.of("migrate"), Stream.of(arguments)));
    Calls.await(Future.all(placed), "the orders");
  }

  private String command(ClusterOfHosts cluster, int code, Stream<String> arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of(Path.of("holdfast").toAbsolutePath().toString()));
    arguments.forEach(words::add);
    words.addAll(List.of("--at", cluster.placeOf(cluster.hosts().get(0)).bridge()));
    try (HoldfastProcess run = HoldfastProcess.startCommand(directory, Map.of("HOLDFAST_AUTHKEY", HostProcess.KEY),
        words)) {
      HoldfastProcess.Ended ended = run.ended();
      assertThat(ended.code()).as("%s: %s", words, ended).isEqualTo(code);
      return String.join("\n", ended.out());
    }
  }

  private List<Future<Void>> placeOrders() {
    List<Future<Void>> placed = new ArrayList<>();
    for (int i = 0; i < ORDERS_OF_ROUND; i++) {
      String key = String.valueOf(wishes.size());
      int seat = wishes.size() / 2 + random.nextInt(SEATS); // so that late orders find free seats, too
      Wish wish = new Wish("e" + random.nextInt(EVENTS), List.of(seat, seat + 1));
      wishes.put(key, wish);
      placed.add(objects.actor(Order.class, key).place(wish.event, wish.seats));
    }
    return placed;
  }

  /** How each order has ended, when no refund and no release is under way any more. */
  private Map<String, String> awaitEnds() throws InterruptedException {
    Map<String, String> ends = new HashMap<>();
    while (ends.size() < wishes.size()) {
      String[] mail = Calls.await(objects.queue("mail", String.class).get(Wait.forever()), "a mail").split(" ");
      assertThat(ends.put(mail[0], mail[1])).as("an earlier end of order %s", mail[0]).isNull();
    }
    Events.until(() -> {
      List<ActorUse> types = objects.host().overview().await().actors();
      assertThat(types).allMatch(type -> type.kept() == 0);
      return types.stream().anyMatch(type -> type.actors() == wishes.size()) && types.stream()
          .allMatch(type -> type.waiting() == 0 && type.tasks().stream().allMatch(task -> task.open() == 0));
    }, "empty outboxes");
    assertThat(Calls.await(objects.queue("mail", String.class).size(), "further mails")).isZero();
    return ends;
  }

  private void audit(String bank) throws Exception {
    audit(awaitEnds(), books(bank));
  }

  private static Map<String, Object> books(String bank) throws IOException {
    try (InputStream books = URI.create(bank + "/books").toURL().openStream()) {
      return new JsonObject(new String(books.readAllBytes(), StandardCharsets.UTF_8)).getMap();
    }
  }

  private void audit(Map<String, String> ends, Map<String, Object> books) throws InterruptedException {
    List<String> confirmed = ends.keySet().stream().filter(key -> ends.get(key).equals("CONFIRMED")).toList();
    assertThat(confirmed).hasSizeGreaterThan(wishes.size() / 4);
    assertThat(books.keySet().stream().filter(key -> books.get(key).equals("charged")))
        .as("the charges without a refund").containsExactlyInAnyOrderElementsOf(confirmed);
    assertThat(books).containsValue("refunded");
    for (int number = 0; number < EVENTS; number++) {
      String event = "e" + number;
      Map<Integer, String> sold = new HashMap<>();
      confirmed.stream().filter(key -> wishes.get(key).event.equals(event)).forEach(key -> wishes.get(key).seats
          .forEach(seat -> assertThat(sold.put(seat, key)).as("another buyer of seat %d", seat).isNull()));
      assertThat(Calls.await(objects.actor(Event.class, event).block(0), "the seats")).isEqualTo(sold);
      assertThat(Calls.await(objects.actor(Event.class, event).sold(), "their count"))
          .isEqualTo(sold.size() + (number == 0 ? ALL_SEATS - BLOCK : 0));
    }
  }
}
