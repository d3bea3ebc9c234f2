package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.holdfast.bridge.Certificates;
import io.holdfast.cli.MarkedData;
import io.holdfast.cli.PatientActor;
import io.holdfast.cli.TicketsExample;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.spi.ToolProvider;

/** Three hosts with partitions, TLS and users, which run {@code examples/tickets} in a {@link TicketService}. */
final class TicketHosts {
  static final int PARTITIONS = 3;

  private static final String ACTORS = "tickets.OrderActor,tickets.EventActor";

  private final Operator operator;
  private final Vertx vertx;
  private final ClusterOfHosts cluster;
  private SharedObjects client;
  private int version;

  /** Writes their files, and the operator's options {@code @production}. Starts nothing yet. */
  TicketHosts(Operator operator, Vertx vertx) throws Exception {
    this.operator = operator;
    this.vertx = vertx;
    TicketsExample.compile(file("tickets-1"));
    TicketsExample.compileSecondVersion(file("tickets-2"));
    for (String words : List.of("add shop --key-file shop.key", "allow shop order/* place reads",
        "allow shop event/* sold reads", "allow shop wallet/* top_up reads", "add wallets --key-file wallets.key",
        "allow wallets workers attach take leave actor_sends actor_asks offer_actor:wallet offer_actor:kiosk",
        "allow wallets kiosk/* take")) {
      operator.run("users " + words);
    }
    Certificates certificates = new Certificates(operator.directory).own("host");
    cluster = new ClusterOfHosts(operator.directory);
    List<ClusterOfHosts.Place> places = cluster.add(3);
    for (ClusterOfHosts.Place place : places) {
      JsonObject config = new JsonObject(MarkedData.SETTINGS) // nearly all actors are on disk
          .put("tls", JsonObject.of("certificate", certificates.certificate("host"), "key", certificates.key("host")))
          .put("access", JsonObject.of("users", file("conf/users.json").toString()))
          .put("data", place.host().data().toString()).put("bridge", place.bridge()).put("python", place.python())
          .put("http", JsonObject.of("address", "off")).put("jar", file("tickets.jar").toString())
          .put("cluster", JsonObject.of("address", place.cluster(), "expect", 3, "partitions", PARTITIONS, "join",
              places.stream().map(ClusterOfHosts.Place::cluster).toList(), "secretFile", file("secret").toString()))
          .put("actors", List.of((ACTORS + "," + PatientActor.class.getName() + ","
              + ParcelLocker.RightLocker.class.getName()).split(",")))
          .put("tasks", List.of("tickets.HttpPayments:20", ParcelLocker.CardsInFile.class.getName()))
          .put("declare", List.of("mail=queue"));
      place.host().runAs(TicketService.class,
          Files.writeString(file(place.host() + ".json"), config.encode()).toString());
    }
    Files.writeString(file("authkey"), TestHost.KEY);
    Files.writeString(file("production"), "--at " + bridges() + " --authkey-file authkey --trust host.pem");
  }

  private Path file(String name) {
    return operator.directory.resolve(name);
  }

  /** The options of {@code preflight} for this version. */
  static String code(int version) {
    return "--classpath tickets-" + version + " --actors " + ACTORS + " --tasks tickets.HttpPayments";
  }

  /** A running host keeps the jar that it has opened, so only those that start later get the new one. */
  void install(int next) throws IOException {
    version = next;
    Files.deleteIfExists(file("tickets.jar"));
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf",
        file("tickets.jar").toString(), "-C", file("tickets-" + next).toString(), ".")).isZero();
  }

  /** A restored cluster may have another number of partitions, and a setting that contradicts it fails the start. */
  void removeNumberOfPartitions() throws IOException {
    for (TestHost host : all()) {
      JsonObject config = new JsonObject(Files.readString(file(host + ".json")));
      config.getJsonObject("cluster").remove("partitions");
      Files.writeString(file(host + ".json"), config.encode());
    }
  }

  int version() {
    return version;
  }

  void startAll(String bank) throws Exception {
    all().forEach(host -> host.on(List.of("env", "JAVA_TOOL_OPTIONS=-Dtickets.bank=" + bank)));
    cluster.startAll();
    client = connect(BridgeAddress.of(bridges(), TestHost.KEY).withName("office"));
  }

  void killAll() {
    cluster.close();
    all().forEach(TestHost::awaitEnd);
  }

  /** Waits until the cluster would survive the loss of any host. */
  void awaitHealth() throws Exception {
    for (TestHost host : all()) {
      host.awaitReady();
    }
    Patience.until(() -> assertThat(Patience.await(client.host().partitions())).allMatch(partition ->
        partition.runs() && partition.copies().stream().filter(PartitionCopy::works).count() == all().size()));
  }

  /** Runs the {@code ActorAudit} in each host, and compares their copies. Work that is under way can make it fail. */
  void audit() {
    List<Path> requests = all().stream().map(host -> file(host + ".json" + TicketService.AUDIT)).toList();
    requests.forEach(request -> vertx.fileSystem().createFileBlocking(request.toString()));
    Patience.until(() -> assertThat(requests).noneMatch(Files::exists));
    for (Path request : requests) {
      Path report = Path.of(request + TicketService.REPORT);
      assertThat(linesOf(report)).as("%s", report).isNotEmpty()
          .filteredOn(line -> line.startsWith(TicketService.WRONG)).isEmpty();
      assertThat(report).hasSameTextualContentAs(Path.of(requests.get(0) + TicketService.REPORT));
    }
  }

  List<TestHost> all() {
    return cluster.hosts();
  }

  TestHost any(RandomGenerator random) {
    return all().get(random.nextInt(all().size()));
  }

  /** The leader of partition 0, through which the calls of Python actors pass. */
  TestHost leader() throws InterruptedException {
    return cluster.leaderOfFirstPartition(client);
  }

  /** All hosts in a drawn order, but the leader last. */
  List<TestHost> leaderLast(RandomGenerator random) throws InterruptedException {
    TestHost leader = leader();
    List<TestHost> order = new ArrayList<>(all());
    order.remove(leader);
    Collections.rotate(order, random.nextInt(order.size()));
    order.add(leader);
    return order;
  }

  /** How commands name this host. */
  String address(TestHost host) {
    return cluster.placeOf(host).cluster();
  }

  String bridges() {
    return bridges(0);
  }

  private String bridges(int first) {
    List<String> bridges = new ArrayList<>(all().stream().map(host -> cluster.placeOf(host).bridge()).toList());
    Collections.rotate(bridges, -first);
    return String.join(",", bridges);
  }

  /** The client named {@code office}, which has the shared key. */
  SharedObjects client() {
    return client;
  }

  /** A new client of the user {@code shop}. Its number decides at which host it begins. */
  SharedObjects connectShop(int number) {
    return connect(BridgeAddress.of(bridges(number), file("shop.key")).withUser("shop").withName("web-" + number));
  }

  private SharedObjects connect(BridgeAddress address) {
    return Patience.await(SharedObjects.connect(vertx, address.withTrust(file("host.pem").toString())
        .withLease(Duration.ofMinutes(1)).withPatience(Patience.LONGEST)));
  }
}
