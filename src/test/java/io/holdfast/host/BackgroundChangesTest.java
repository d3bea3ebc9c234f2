package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.FaultyJournal;
import io.holdfast.kit.LogLines;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.overview.Losses;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What durable objects change without a call, in each threading model and with both kinds of state. {@code
 * StandingScriptsTest} checks the times, on a simulated clock.
 */
class BackgroundChangesTest {
  /** Each starts on the object's context, and runs the change there once the trigger completes. */
  private static final Map<String, BiConsumer<Future<Void>, Runnable>> WAYS = Map.of(
      "timer", (go, change) -> go.onComplete(onContext(() -> owner().setTimer(60, fired -> change.run()))),
      "periodic", (go, change) -> owner().setPeriodic(60, id -> {
        if (go.isComplete() && owner().cancelTimer(id)) {
          change.run();
        }
      }),
      "consumer", (go, change) -> {
        Vertx vertx = owner();
        String address = "change" + System.identityHashCode(change);
        vertx.eventBus().consumer(address, message -> change.run());
        go.onComplete(now -> vertx.eventBus().send(address, ""));
      },
      "callback", (go, change) -> Future.fromCompletionStage(go.toCompletionStage(), Vertx.currentContext())
          .onComplete(now -> change.run()),
      "executor", (go, change) -> {
        Executor own = ObjectExecutor.current();
        go.onComplete(now -> own.execute(change));
      },
      "proxy", (go, change) -> {
        Future<SharedObjects> client = SharedObjects.connect(owner());
        go.onComplete(onContext(() -> owner().setTimer(60, fired ->
            client.result().describe("idle").onComplete(answered -> change.run()))));
      },
      "blocking", (go, change) -> owner().executeBlocking(() -> {
        go.toCompletionStage().toCompletableFuture().join();
        change.run();
        return null;
      }, false),
      "socket", (go, change) -> {
        Vertx vertx = owner();
        vertx.createNetServer().connectHandler(socket -> socket.handler(data -> change.run()).write("ready"))
            .listen(0, "127.0.0.1").onSuccess(server -> go.onComplete(now -> sendTo(vertx, server.actualPort())));
      });

  @TempDir
  private Path data;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final LogLines log = new LogLines(StandingInstance.class).quiet();
  private Host host;
  private SharedObjects objects;

  public static class Counter implements AutoCloseable {
    final transient Context context = Vertx.currentContext();
    volatile int count;
    List<Object> items = new ArrayList<>();

    public int get() {
      return count;
    }

    public int add() {
      return ++count;
    }

    public void fill(int bytes) {
      items.add("x".repeat(bytes));
    }

    public Future<Integer> addLater() {
      return context.owner().timer(1, TimeUnit.MILLISECONDS).map(fired -> add());
    }

    public Future<Void> addAndHang() {
      context.owner().setPeriodic(1, fired -> add());
      return Promise.<Void>promise().future();
    }

    public Future<Void> hang() {
      return Promise.<Void>promise().future();
    }

    /** What closing changes must not be stored. */
    @Override
    public void close() {
      count = -1;
    }
  }

  @StateVersion(1)
  public static class FormCounter extends Counter implements StateForm<FormCounter.State> {
    public record State(int count, List<Object> items) {}

    @Override
    public State state() {
      return new State(count, items);
    }

    @Override
    public void restore(State state) {
      count = state.count;
      items = new ArrayList<>(state.items);
    }
  }

  /** One deployed object, and its latest instance. */
  private final class Subject {
    private final String name;
    private final AtomicInteger made = new AtomicInteger();
    private final SharedVerticle verticle;
    private final DeploymentOptions options;
    private volatile Counter instance;
    private String id;

    Subject(String prefix, ThreadingModel model, boolean hasForm) {
      name = prefix + "-" + model + (hasForm ? "-form" : "-fields");
      verticle = SharedVerticle.durable(name, Counter.class, () -> {
        made.incrementAndGet();
        return instance = hasForm ? new FormCounter() : new Counter();
      }, "get", "add", "addLater", "addAndHang", "hang", "fill").reading("get", "hang");
      options = new DeploymentOptions().setThreadingModel(model);
    }

    Subject deploy(SharedVerticle changed) {
      id = await(vertx.deployVerticle(changed, options));
      return this;
    }

    Value call(String operation) {
      return await(objects.call(name, operation));
    }

    long writes() {
      return ((IntValue) await(objects.describe(name)).get("facts")).value();
    }

    void addOnContext() {
      await(Future.future(done -> instance.context.runOnContext(there -> done.complete(instance.add()))));
    }

    /** What a new instance finds. */
    Value stored() {
      await(vertx.undeploy(id));
      return deploy(verticle).call("get");
    }
  }

  private static Vertx owner() {
    return Vertx.currentContext().owner();
  }

  private static <T> Handler<T> onContext(Runnable code) {
    Context context = Vertx.currentContext();
    return event -> context.runOnContext(there -> code.run());
  }

  private static void sendTo(Vertx vertx, int port) {
    ((VertxInternal) vertx).createEventLoopContext().runOnContext(elsewhere -> {
      NetClient client = vertx.createNetClient(); // Vert.x closes it when nothing refers to it any more
      client.connect(port, "127.0.0.1").onSuccess(socket -> socket.handler(ready ->
          vertx.setTimer(60, later -> socket.write("x").onComplete(sent -> Reference.reachabilityFence(client)))));
    });
  }

  @BeforeEach
  void startHost() {
    host = await(Host.start(vertx, new HostOptions().setData(data)));
    objects = await(SharedObjects.connect(vertx));
  }

  private List<Subject> subjects(String prefix) {
    return Stream.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER, ThreadingModel.VIRTUAL_THREAD)
        .filter(model -> model != ThreadingModel.VIRTUAL_THREAD || ((VertxInternal) vertx).isVirtualThreadAvailable())
        .flatMap(model -> Stream.of(new Subject(prefix, model, false), new Subject(prefix, model, true))).toList();
  }

  private List<Subject> deployed() {
    return subjects("counter").stream().map(one -> one.deploy(one.verticle)).toList();
  }

  private static void untilWritten(List<Subject> all, int writes) {
    all.forEach(one -> until(one.name + " has written", () -> one.writes() >= writes));
  }

  /** A handler that went unnoticed would be found in a round, and be taken for another thread. */
  @Test
  void whatRunsOnItsContextIsStoredWithoutACallAndWithoutAWarning() {
    Promise<Void> go = Promise.promise();
    List<Subject> all = new ArrayList<>();
    WAYS.forEach((way, start) -> subjects(way).forEach(one -> all.add(one.deploy(
        one.verticle.afterRestore(Counter.class, counter -> start.accept(go.future(), counter::add))))));
    go.complete();

    untilWritten(all, 2);
    assertThat(log.messages()).isEmpty();
    assertThat(all).allSatisfy(one -> assertThat(one.writes()).isEqualTo(2))
        .allSatisfy(one -> assertThat(one.stored()).as(one.name).isEqualTo(Value.of(1)));
  }

  @Test
  void aVirtualThreadMayWaitBeforeItChangesTheState() {
    for (Subject one : deployed()) {
      if (one.options.getThreadingModel() == ThreadingModel.VIRTUAL_THREAD) {
        one.instance.context.runOnContext(there -> {
          vertx.timer(100).await();
          one.instance.add();
        });
        untilWritten(List.of(one), 2);
      }
    }
    assertThat(log.messages()).isEmpty();
  }

  @Test
  void aChangeByAnotherThreadStopsTheObjectWhileIdleObjectsWriteNothing() {
    try (LogLines losses = new LogLines(Losses.class).quiet()) {
      List<Subject> idle = subjects("idle").stream().map(one -> one.deploy(one.verticle)).toList();
      List<Subject> all = deployed();
      all.forEach(one -> one.call("add"));
      all.forEach(one -> one.instance.add());
      until("the log has each", () -> losses.messages().size() == all.size());

      assertThat(losses.messages()).allSatisfy(line -> assertThat(line).contains("another thread", "ObjectExecutor"));
      for (Subject one : all) {
        assertThat(failureOf(objects.call(one.name, "get"))).hasMessageContaining("another thread has changed");
        assertThat(one.made).hasValue(1);
        assertThat(one.stored()).as(one.name).isEqualTo(Value.of(1));
      }
      assertThat(idle).allMatch(one -> one.writes() == 1);
    }
  }

  @Test
  void anUndeploymentStoresTheLastChangeAlsoWhileACallWaits() {
    for (Subject one : deployed()) {
      one.addOnContext();
      assertThat(one.stored()).as(one.name).isEqualTo(Value.of(1));

      one.addOnContext();
      Future<Void> undeployed = vertx.undeploy(one.id);
      List<Future<Value>> reads = IntStream.range(0, 20).mapToObj(i -> objects.call(one.name, "get")).toList();
      await(undeployed);
      one.deploy(one.verticle);
      assertThat(reads).allMatch(read -> await(read).equals(Value.of(2)));
      assertThat(one.stored()).isEqualTo(Value.of(2));
    }
  }

  @Test
  void aMethodThatIsDeclaredAsReadingButWritesIsRefused() {
    for (Subject one : subjects("counter")) {
      one.deploy(one.verticle.reading("get", "add"));
      assertThat(failureOf(objects.call(one.name, "add"))).hasMessageContainingAll("add", "reading()");
      assertThat(one.call("get")).as(one.name).isEqualTo(Value.of(0));
    }
  }

  @Test
  void nothingOfAnAbortedCallIsStored() {
    List<Subject> all = subjects("counter").stream()
        .map(one -> one.deploy(one.verticle.timeLimit(Duration.ofMillis(300)))).toList();
    all.stream().map(one -> objects.call(one.name, "add_and_hang")).toList()
        .forEach(call -> assertThat(failureOf(call)).isInstanceOf(Unknown.class));

    assertThat(all).allSatisfy(one -> assertThat(one.stored()).isEqualTo(Value.of(0)));
  }

  @Test
  void anAbortedReadTakesNoChangeWithIt() {
    List<Subject> all = subjects("counter").stream()
        .map(one -> one.deploy(one.verticle.timeLimit(Duration.ofMillis(20)))).toList();
    for (Subject one : all) {
      one.addOnContext();
      assertThat(failureOf(objects.call(one.name, "hang"))).isInstanceOf(Unknown.class);
      assertThat(one.stored()).as(one.name).isEqualTo(Value.of(1));
    }
  }

  @Test
  void aTimerMayGrowAFullStateThatCallsMayNot() {
    List<Subject> all = deployed();
    all.forEach(one -> await(objects.call(one.name, "fill", (1 << 20) - 1_000)));
    all.forEach(one -> one.instance.context.runOnContext(there -> one.instance.fill(2_000)));
    untilWritten(all, 3);
    for (Subject one : all) {
      assertThat(one.call("add")).as(one.name).isEqualTo(Value.of(1));
      assertThat(failureOf(objects.call(one.name, "fill", 1))).isInstanceOf(TooLarge.class);
      assertThat(one.stored()).isEqualTo(Value.of(1));
      assertThat(one.instance.items).hasSize(2);
    }
  }

  /** The second change comes too soon for a comparison of its own, and would be made again by the next instance. */
  @Test
  void aCallThatIsRefusedForItsSizeTakesNoChangeOfATimerWithIt() {
    for (Subject one : deployed()) {
      await(objects.call(one.name, "fill", (1 << 20) - 1_000));
      one.instance.context.runOnContext(there -> one.instance.add());
      untilWritten(List.of(one), 3);
      one.addOnContext();
      assertThat(failureOf(objects.call(one.name, "fill", 2_000))).isInstanceOf(TooLarge.class);
      assertThat(one.call("get")).as(one.name).isEqualTo(Value.of(2));
    }
  }

  @Test
  void aStateThatCannotBeStoredIsShownToTheOperatorAndKeptUntilItCan() {
    try (LogLines losses = new LogLines(Losses.class).quiet()) {
      List<Subject> all = deployed();
      all.forEach(one -> one.instance.context.runOnContext(there -> {
        one.instance.add();
        one.instance.fill(2 << 20);
      }));
      until("the log has each", () -> losses.messages().size() == all.size());
      assertThat(losses.messages()).allMatch(line -> line.contains("A change outside a call") && line.contains("JSON"));
      assertThat(await(host.overview()).toString()).contains("attempts to store its state");

      all.forEach(one -> one.instance.context.runOnContext(there -> one.instance.items.clear()));
      untilWritten(all, 2);
      assertThat(all).allMatch(one -> one.made.get() == 1 && one.stored().equals(Value.of(1)));
    }
  }

  @Test
  void aChangeThatTheJournalRefusesIsShownToTheOperatorAndStoredWhenThereIsRoom() {
    await(host.stop());
    FaultyJournal journal = new FaultyJournal(DiskJournal.open(new JournalOptions(data),
        DiskJournal.Surroundings.of(data, Runnable::run, progress -> { })));
    host = await(Host.start(vertx, new HostOptions().setJournal(journal)));
    objects = await(SharedObjects.connect(vertx));
    try (LogLines losses = new LogLines(Losses.class).quiet()) {
      Subject one = subjects("counter").get(0);
      one.deploy(one.verticle).call("get");
      journal.refuse("the disk is full");
      one.instance.context.runOnContext(there -> one.instance.add());
      until("the log has it", () -> !losses.messages().isEmpty());
      assertThat(losses.messages()).allMatch(line -> line.contains(one.name) && line.contains("the disk is full"));

      journal.refuse(null);
      assertThat(one.stored()).isEqualTo(Value.of(1));
    }
  }

  @Test
  void whatCloseOnlyResetsIsNeitherStoredNorReported() {
    try (LogLines losses = new LogLines(Losses.class).quiet()) {
      assertThat(deployed()).allMatch(one -> one.stored().equals(Value.of(0)));
      assertThat(losses.messages()).isEmpty();
      assertThat(log.messages()).noneMatch(line -> line.contains("close()"));
    }
  }
}
