package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No event loop of a host uses a file, sleeps or waits, from its start to its end: see {@link WatchedLoops}. */
@LongTest
@Tag("lane:guides") @Tag("actor") @Tag("journal/raft") @Tag("host/cluster")
class EventLoopsIT {
  private static final int JOBS = 40;

  @TempDir
  Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();

  @SharedType("careless")
  public interface Careless {
    Future<Void> block() throws Exception;
  }

  /** Shows that the test would notice. */
  public static class CarelessActor extends Actor<CarelessActor.State> implements Careless {
    public record State() {
    }

    private interface Pause {
      void of(long ms) throws InterruptedException;
    }

    @Override
    protected State initial() {
      return new State();
    }

    @Override
    public Future<Void> block() throws Exception {
      usesAFile();
      sleeps(Thread::sleep);
      waits();
      return Future.succeededFuture();
    }

    private static void usesAFile() {
      Files.exists(Path.of("anything"));
    }

    private static void sleeps(Pause pause) throws InterruptedException {
      pause.of(1);
    }

    private static void waits() throws InterruptedException {
      new CountDownLatch(1).await(20, TimeUnit.MILLISECONDS);
    }
  }

  public interface Guest extends Remote {
    void hear() throws RemoteException;
  }

  public interface Door {
    Future<Void> enter(Guest guest);
  }

  /** The host reads its class file when a listener comes, when that ends, and when it is called afterwards. */
  public static class Party {
    private final List<Guest> guests = new ArrayList<>();

    public Future<Void> enter(Guest guest) {
      guests.add(guest);
      return Future.succeededFuture();
    }

    public boolean reachesFirst() {
      try {
        guests.get(0).hear();
        return true;
      } catch (RemoteException gone) {
        return false;
      }
    }
  }

  @ReleaseTest
  @BeforeEach
  void keepQueuesAndActorsOnDisk() throws Exception {
    Files.writeString(directory.resolve("small.json"), "{\"journal\": {\"snapshotBytes\": 100000, \"spillBytes\": 1}}");
  }

  private TestHost start(String... more) throws Exception {
    return ServedShop.host(directory, Stream.concat(Stream.of(more), Stream.of("--config",
        "small.json", "--python", "127.0.0.1:0", "--http", "127.0.0.1:0")).toArray(String[]::new))
        .startedBy(WatchedLoops.command()).start();
  }

  private static List<String> reportsOf(List<String> log) {
    return log.stream().filter(line -> line.startsWith(WatchedLoops.REPORT)).toList();
  }

  /** Each operation of each type, each listener, and what an operator does. */
  private void use(TestHost host) throws Exception {
    assertThat(NodeProgram.run("src/test/node/contract_cases.mjs", host.at("bridge"),
        HexFormat.of().formatHex(TestHost.KEY.getBytes(StandardCharsets.UTF_8)), "all", "0"))
        .singleElement().asString().startsWith("DONE");
    succeeded(ServedShop.python(host, "stock_actors.py", "python", "calls").ended());
    host.call("cart/100", "add", "tea", "1");
    SharedObjects client = host.connect(vertx);
    for (int job = 0; job < JOBS; job++) {
      await(client.queue("long", String.class).put("x".repeat(10_000)));
    }
    await(client.close());
    until("the queue is on disk", () -> host.call("long", "describe").contains("items_on_disk"));
    for (String page : List.of("/", "/metrics", "/health/live", "/health/ready")) {
      assertThat(HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://" + host.at("http") + page))
          .build(), HttpResponse.BodyHandlers.discarding()).statusCode()).as(page).isEqualTo(200);
    }
    succeeded(host.run("top", "--once"));
    succeeded(host.run("stats"));
    succeeded(host.run("clients"));
    succeeded(host.run("ls"));
    succeeded(host.run("journal export", "backup.jsonl"));
  }

  private void readFromDisk(TestHost host) throws Exception {
    assertThat(host.call("cart/100", "items")).contains("tea");
    SharedObjects client = host.connect(vertx);
    for (int job = 0; job < JOBS; job++) {
      assertThat(await(client.queue("long", String.class).getNowait())).contains("xxx");
    }
    await(client.close());
  }

  @Test
  void onOneHost() throws Exception {
    List<String> reports = new ArrayList<>();
    try (TestHost host = start()) {
      use(host);
      reports.addAll(reportsOf(host.stop()));
    }
    try (TestHost host = start("--actors", CarelessActor.class.getName(), "--deploy",
        "party=" + Party.class.getName() + ",durability=memory")) {
      SharedObjects guest = host.connect(vertx);
      await(guest.existing(Door.class, "party").enter(() -> { }));
      await(guest.close());
      until("the listener has ended", () -> host.call("party", "reaches_first").contains("false"));
      readFromDisk(host);
      host.call("careless/one", "block");
      reports.addAll(reportsOf(host.stop()));
    }
    for (String planted : List.of("usesAFile", "sleeps", "waits")) {
      assertThat(reports.removeIf(report -> report.contains("CarelessActor." + planted))).as(planted).isTrue();
    }
    assertThat(reports).isEmpty();
  }

  @ReleaseTest
  @StartsCluster(electionTimeoutMs = 2_000)
  @Test
  void inACluster() throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    String one = ClusterOfHosts.freeAddress();
    String other = ClusterOfHosts.freeAddress();
    try (TestHost first = voter("first", one, other); TestHost second = voter("second", other, one)) {
      use(first);
      succeeded(second.run("cluster move"));
      readFromDisk(second);
      succeeded(second.run("cluster partitions", "2"));
      until("both partitions run", () -> first.run("cluster status").code() == 0);
      assertThat(reportsOf(first.stop())).isEmpty();
      assertThat(reportsOf(second.kill())).isEmpty(); // without a quorum, a stop takes long
    }
  }

  private TestHost voter(String data, String own, String other) throws Exception {
    return start("--data", data, "--cluster", own, "--join", other, "--expect", "2", "--cluster-secret-file", "secret");
  }
}
