package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What holds for a flooded object, on every way to it. Its host has one event loop, which all objects share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class Floods {
  static final String KEY = "the key of the flood tests";
  static final VertxOptions ONE_LOOP = new VertxOptions().setEventLoopPoolSize(1);
  /** The deadline of its calls, and the patience of a client. */
  static final Duration LONGEST_BURST = Duration.ofMinutes(5);

  protected Host host;
  protected SharedObjects caller;
  private Grinder grinder = new Grinder();
  private int names;

  /** How {@link FloodMain} reaches the host. */
  abstract String entrance();

  private Grinder.Calls deploy(ThreadingModel model) {
    grinder = new Grinder();
    await(host.vertx().deployVerticle(SharedVerticle.ofPlain("slow" + ++names, grinder),
        new DeploymentOptions().setThreadingModel(model)));
    Grinder.Calls slow = caller.existing(Grinder.Calls.class, "slow" + names);
    await(slow.grind(0, ""));
    return slow;
  }

  private static List<Future<Integer>> flood(Grinder.Calls slow, int calls) {
    return IntStream.rangeClosed(1, calls).mapToObj(i -> slow.grind(i, "")).toList();
  }

  @AfterEach
  void endFlood() {
    grinder.hurries = true;
  }

  @Test
  void aNeighbourWaitsForAFewCallsAndABurstArrivesWhole() {
    await(host.create("dict", "neighbour", DictValue.of()));
    SharedDict<String, Integer> neighbour = caller.dict("neighbour", String.class, Integer.class);
    await(neighbour.set("a", 0));
    List<Future<Integer>> burst = flood(caller.within(deploy(ThreadingModel.EVENT_LOOP), LONGEST_BURST),
        100_000);

    int[] passed = IntStream.range(0, 21).map(i -> {
      int before = grinder.runs.get();
      await(neighbour.set("a", i));
      return grinder.runs.get() - before;
    }).sorted().toArray();
    assertThat(passed[10]).as("the median of the slow calls that ran during one of the neighbour").isLessThan(30);

    grinder.hurries = true;
    await(Future.all(burst));
    assertThat(grinder.runs).hasValue(100_001);
    assertThat(grinder.isInOrder).isTrue();
  }

  @Test
  void aNeighbourTakesMoreCallsThanItUsuallyKeepsAnswersFor() {
    List<Future<Integer>> flood = flood(deploy(ThreadingModel.WORKER), 6_000);
    await(host.create("counter", "busy", DictValue.of()));
    SharedCounter counter = caller.counter("busy");

    await(Future.all(IntStream.range(0, 15_000).mapToObj(i -> counter.add(1)).toList()));

    assertThat(flood.get(4_000).isComplete()).isFalse();
    grinder.hurries = true;
    await(Future.all(flood));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aCallThatNeverRanSaysSo(ThreadingModel model) {
    List<Future<Integer>> flood = flood(caller.within(deploy(model), Duration.ofSeconds(1)), 6_000);

    await(Future.join(flood).otherwiseEmpty());

    long mayHaveRun = flood.stream().filter(call -> !(call.cause() instanceof Timeout)).count();
    until("all the others have run", () -> grinder.runs.get() - 1 == mayHaveRun);
    assertThat(mayHaveRun).isLessThan(1_000);
  }

  /** They end together, because a call with a later deadline may take the place of one that has expired. */
  private List<Future<Integer>> largeCallsForASecond(Grinder.Calls slow) {
    String large = "x".repeat(20_000);
    long endNs = System.nanoTime() + 1_000_000_000;
    return IntStream.rangeClosed(1, 2_000).mapToObj(i -> caller.within(slow,
        Duration.ofNanos(Math.max(1_000_000, endNs - System.nanoTime()))).grind(i, large)).toList();
  }

  @Test
  void largeCallsWaitAtTheirCallerAndNotInItsConnection() {
    List<Future<Integer>> flood = largeCallsForASecond(deploy(ThreadingModel.WORKER));

    await(Future.join(flood).otherwiseEmpty());

    assertThat(flood.stream().filter(call -> call.cause() instanceof Timeout late
        && late.getMessage().matches(".*(before it could be sent|behind earlier calls of this client).*")).count())
        .isGreaterThan(1_000);
  }

  @Test
  void largeCallsThatExpireTogetherFailOneAfterTheOther() {
    Grinder.Calls slow = deploy(ThreadingModel.WORKER);
    AtomicInteger deepest = new AtomicInteger();

    await(Future.all(largeCallsForASecond(slow).stream().map(call -> call.recover(late -> {
      grinder.hurries = true;
      deepest.accumulateAndGet(new Throwable().getStackTrace().length, Math::max);
      return slow.grind(0, "");
    })).toList()));

    assertThat(deepest.get()).as("the frames below a handler that repeats its call").isBetween(1, 200);
  }

  /** Answers no call before the last one has come. */
  public static class Meeting {
    private final Promise<Integer> complete = Promise.promise();
    private int arrived;

    public Future<Integer> grind(int parties, String load) {
      if (++arrived == parties) {
        complete.complete(arrived);
      }
      return complete.future();
    }
  }

  @Test
  void largeCallsThatWaitForALaterOneDoNotHoldItBack() {
    await(host.vertx().deployVerticle(SharedVerticle.ofPlain("meeting", new Meeting()).reentrant()));
    Grinder.Calls meeting = caller.existing(Grinder.Calls.class, "meeting");

    await(Future.all(IntStream.range(0, 150).mapToObj(i -> meeting.grind(150, "x".repeat(20_000))).toList()));
  }

  @Test
  void aCancelledCallNeverRuns() {
    Promise<Void> signal = Promise.promise();
    List<Future<Integer>> flood = flood(caller.cancelledBy(deploy(ThreadingModel.EVENT_LOOP), signal.future()), 6_000);

    signal.complete();
    await(Future.join(flood).otherwiseEmpty());

    assertThat(flood.stream().filter(call -> call.cause() instanceof Cancelled).count())
        .isEqualTo(6_001 - grinder.runs.get()).isGreaterThan(4_000);
  }

  /** It comes last, because its program leaves the cluster without a word. */
  @Order(Integer.MAX_VALUE)
  @Test
  void largeArgumentsAreRefusedBeforeTheyFillTheCallersHeap() throws IOException {
    deploy(ThreadingModel.EVENT_LOOP);
    List<String> command = HostJvm.java("-Xmx256m");
    command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", FloodMain.class.getName(), "slow" + names, entrance()));

    try (CommandRun program = CommandRun.program(Path.of("."), Map.of(), command)) {
      assertThat(Integer.parseInt(program.awaitLine("REFUSED ").split(" ")[1])).isBetween(30_000, 46_000);
    }
  }
}
