package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Platform;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.link.Scheduler;
import io.holdfast.kit.Closing;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A connection whose calls all go to one event loop moves there, and back when that ends. */
class VisitingConnectionTest {
  private static final int LOOPS = 2;
  private static final JsonObject NEXT = new JsonObject().put("op", "next");

  /** The number of a call, and whether the thread that has read it runs it. */
  public record Served(long number, boolean direct) {
  }

  public interface ProbeView {
    Future<Served> next();

    Future<String> echo(String text);
  }

  public static final class Probe {
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private long calls;

    public Served next() {
      threads.add(Thread.currentThread());
      return new Served(++calls, StackWalker.getInstance()
          .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(FrameReader.class.getName()))));
    }

    public String echo(String text) {
      return text;
    }
  }

  /** While it stands still, no period ends, and no object queues a call because it has used up its time slice. */
  private record SetClock(Scheduler real, AtomicLong ms) implements Scheduler {
    @Override
    public long nowMs() {
      return ms.get();
    }

    @Override
    public Timer after(long delayMs, Runnable action) {
      return real.after(delayMs, action);
    }

    @Override
    public void run(Runnable task) {
      real.run(task);
    }

    @Override
    public boolean isCurrent() {
      return real.isCurrent();
    }
  }

  @TempDir
  private Path directory;
  @Closing
  private Vertx vertx;
  private final List<Probe> probes = new ArrayList<>();
  private final AtomicLong nowMs = new AtomicLong();
  private Bridge bridge;

  /** Deploys a probe on each event loop. Their names are "0" and "1". */
  private void start(BridgeOptions options, boolean isNative) {
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(LOOPS).setPreferNativeTransport(isNative));
    Platform real = Platform.of(vertx, new HostOptions().getJournal());
    bridge = await(Bridge.start(await(Host.start(vertx, new HostOptions(), starting -> { },
        new Platform(new SetClock(real.clock(), nowMs), real.random(), real.usedHeap(), real.network()))), options));
    Set<Thread> loops = new HashSet<>();
    until("each event loop has a probe", () -> {
      await(vertx.deployVerticle(context -> {
        if (!loops.add(Thread.currentThread())) {
          return Future.succeededFuture();
        }
        Probe probe = new Probe();
        probes.add(probe);
        return SharedVerticle.ofPlain(Integer.toString(probes.size() - 1), probe).deploy(context);
      }));
      return probes.size() == LOOPS;
    });
  }

  private static BridgeOptions plain() {
    return new BridgeOptions(RawClient.KEY).setAddress("localhost", 0);
  }

  private static boolean isDirect(RawClient client, String probe) {
    return ((JsonObject) client.call(probe, NEXT)).getBoolean("direct");
  }

  /** The probe that is not on the client's loop. */
  private static String distantProbe(RawClient client) {
    for (String probe : List.of("0", "1")) { // a first call waits until the class is read
      client.call(probe, new JsonObject().put("op", "echo").put("args", List.of("")));
    }
    List<Boolean> direct = List.of(isDirect(client, "0"), isDirect(client, "1"));
    assertThat(direct).containsExactlyInAnyOrder(true, false);
    return direct.get(0) ? "1" : "0";
  }

  private static boolean isDirectAfterMany(RawClient client, String probe) {
    for (int i = 0; i < 2 * ConnectionPlace.CALLS_IN_A_ROW; i++) {
      if (isDirect(client, probe)) {
        return true;
      }
    }
    return false;
  }

  private static void visit(RawClient client, String probe) {
    assertThat(isDirectAfterMany(client, probe)).as("the connection is on the loop of its object").isTrue();
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void everyCallRunsOnceAndInOrderWhileItsConnectionMoves(boolean hasTls, boolean isNative) {
    Certificates certificates = hasTls ? new Certificates(directory).own("host") : null;
    start(hasTls ? plain().setTls(certificates.certificate("host"), certificates.key("host")) : plain(), isNative);
    BridgeAddress address = BridgeAddress.of("localhost", bridge.port(), RawClient.KEY);
    SharedObjects objects = await(SharedObjects.connect(vertx,
        hasTls ? address.withTrust(certificates.certificate("host")) : address));
    long[] calls = new long[LOOPS];
    String large = "x".repeat(1 << 20);
    for (int move = 0; move < 4; move++) {
      int index = move % LOOPS;
      ProbeView probe = objects.existing(ProbeView.class, Integer.toString(index));
      Served served = null;
      for (int i = 0; i < 2 * ConnectionPlace.CALLS_IN_A_ROW; i++) {
        served = await(probe.next());
        assertThat(served.number()).isEqualTo(++calls[index]);
      }
      assertThat(served.direct()).as("the connection has followed the calls").isTrue();
      assertThat(await(probe.echo(large))).isEqualTo(large);
    }
    assertThat(probes).allSatisfy(probe -> assertThat(probe.threads).as("an object keeps its thread").hasSize(1));
    assertThat(bridge.connections()).isOne();
  }

  @Test
  void aConnectionReturnsWhenItsCallsBecomeRare() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      String probe = distantProbe(client);
      visit(client, probe);
      until("it has returned", () -> {
        nowMs.addAndGet(ConnectionPlace.PERIOD_MS);
        client.call("", new JsonObject().put("op", "find").put("args", new JsonArray().add(probe)));
        return !isDirect(client, probe);
      });
    }
  }

  @Test
  void aFrameThatBeginsBeforeAMoveEndsAfterIt() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      String probe = distantProbe(client);
      byte[] call = RawClient.frame(RawClient.send("holdfast.object." + probe, "next", NEXT));
      byte[] endAndBeginning = new byte[call.length];
      System.arraycopy(call, 10, endAndBeginning, 0, call.length - 10);
      System.arraycopy(call, 0, endAndBeginning, call.length - 10, 10);
      client.sendBytes(Arrays.copyOf(call, 10));
      JsonObject answer = null;
      for (int i = 0; i < 2 * ConnectionPlace.CALLS_IN_A_ROW; i++) {
        answer = client.sendBytes(endAndBeginning).read();
      }
      assertThat(answer.getJsonObject("body").getJsonObject("result").getBoolean("direct")).isTrue();
    }
  }

  @Test
  void aCallThatWaitsDuringAMoveGetsItsAnswer() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port()); RawClient other = RawClient.known(bridge.port())) {
      String probe = distantProbe(client);
      client.create("queue", "jobs");
      client.send(RawClient.send("holdfast.object.jobs", "waits", new JsonObject().put("op", "get")));
      visit(client, probe);
      other.call("jobs", new JsonObject().put("op", "put").put("args", new JsonArray().add("late")));
      assertThat(client.read().getJsonObject("body").getString("result")).isEqualTo("late");
    }
  }

  @Test
  void overlappingCallsRunAndAreAnsweredInOrderWhileTheirConnectionMoves() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      long[] answered = new long[LOOPS];
      for (int move = 0; move < 20; move++) {
        int index = move % LOOPS;
        JsonObject call = RawClient.send("holdfast.object." + index, "next", NEXT);
        int open = 0;
        for (boolean hasMoved = false; !hasMoved || open > 0; open--) {
          for (; !hasMoved && open < 16; open++) {
            client.send(call);
          }
          JsonObject served = client.read().getJsonObject("body").getJsonObject("result");
          assertThat(served.getLong("number")).isEqualTo(++answered[index]).isLessThan(100_000);
          hasMoved |= served.getBoolean("direct");
        }
      }
    }
  }

  @Test
  void aLoopHasOneVisitorAtATime() throws IOException {
    start(plain(), false);
    try (RawClient first = RawClient.known(bridge.port()); RawClient between = RawClient.known(bridge.port());
        RawClient second = RawClient.known(bridge.port())) {
      String probe = distantProbe(first);
      assertThat(List.of(isDirect(between, probe), isDirect(second, probe))).containsExactly(true, false);
      visit(first, probe);
      assertThat(isDirectAfterMany(second, probe)).isFalse();
      first.socket().shutdownOutput();
      until("the first has left", () -> bridge.connections() == 2);
      isDirect(second, probe.equals("0") ? "1" : "0"); // which ends its row of calls
      visit(second, probe);
    }
  }

  @Test
  void aVisitorThatReadsNothingIsPausedAndLosesNoAnswer() {
    start(plain().setOwedBytes(1 << 16), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      String probe = distantProbe(client);
      visit(client, probe);
      int calls = 2_000;
      JsonObject echo = new JsonObject().put("op", "echo").put("args", new JsonArray().add("x".repeat(10_000)));
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      for (int i = 0; i < calls; i++) {
        all.writeBytes(RawClient.frame(RawClient.send("holdfast.object." + probe, "echo-" + i, echo)));
      }
      Future<?> sent = vertx.executeBlocking(() -> client.sendBytes(all.toByteArray()));
      for (int i = 0; i < calls; i++) {
        assertThat(client.read().getString("address")).isEqualTo("echo-" + i);
      }
      await(sent);
    }
  }

  @Test
  void aVisitorIsToldOfAStop() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      visit(client, distantProbe(client));
      Future<Void> stopped = bridge.stop();
      assertThat(client.read().getString("message")).contains("this host is stopping");
      client.expectClosed();
      await(stopped);
      until("it is no longer counted", () -> bridge.connections() == 0);
    }
  }

  @Test
  void aClientThatTakesALockGoesHomeAndStaysThere() {
    start(plain(), false);
    try (RawClient client = RawClient.known(bridge.port())) {
      String probe = distantProbe(client);
      client.create("lock", "door");
      visit(client, probe);
      client.call("door", new JsonObject().put("op", "acquire"));
      until("it has returned", () -> !isDirect(client, probe));
      assertThat(isDirectAfterMany(client, probe)).isFalse();
    }
  }

  private Future<ProbeView> probeOnThisLoop() {
    return SharedObjects.connectOnThisLoop(vertx, BridgeAddress.of("localhost", bridge.port(), RawClient.KEY))
        .map(objects -> objects.existing(ProbeView.class, "0"));
  }

  @Test
  void aVerticleGetsItsAnswersOnTheLoopThatReadsThem() {
    start(plain(), false);
    await(vertx.deployVerticle(context -> probeOnThisLoop().compose(ProbeView::next)
        .map(served -> assertThat(new Throwable().getStackTrace()).extracting(StackTraceElement::getClassName)
            .contains("io.holdfast.client.BridgeLink"))));
  }

  @Test
  void aCallOnTheClientsLoopOvertakesNoneOfAnotherThread() {
    start(plain(), false);
    await(vertx.deployVerticle(context -> probeOnThisLoop().compose(probe -> probe.next().compose(found -> {
      Future<Served> earlier = CompletableFuture.supplyAsync(probe::next).join();
      return probe.next().compose(later -> earlier.map(first -> assertThat(first.number()).isLessThan(later.number())));
    }))));
  }
}
