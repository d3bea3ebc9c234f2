package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.object.ObjectLimits;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Methods that hang, wait or block. Their node is not the leader, and a third one calls them. */
class SlowMethodsTest {
  @Closing
  private static final LocalManagers CLUSTER = new LocalManagers();
  private static final int MOST_CALLS = 8;
  private static Vertx vertx;
  private static SharedObjects objects;
  private static int names;

  private final String name = "service" + ++names;
  private final Service service = new Service();

  public interface Calls {
    Future<List<String>> fetch(String what);

    Future<Integer> count();

    Future<Integer> countThroughProxy();

    Future<Void> block(boolean ignoresInterrupts);

    Future<Void> awaitAnswer();
  }

  public static class Service {
    private final List<Promise<Void>> asked = new CopyOnWriteArrayList<>();
    private final List<String> fetched = new ArrayList<>();
    private final Semaphore gate = new Semaphore(0);
    private Calls itself;

    public Future<List<String>> fetch(String what) {
      Promise<Void> web = ((ContextInternal) Vertx.currentContext()).promise();
      Future<List<String>> all = web.future().map(answered -> fetched.add(what)).map(fetched);
      asked.add(web);
      return all;
    }

    public int count() {
      return asked.size();
    }

    public Future<Integer> countThroughProxy() {
      return itself.count();
    }

    public void block(boolean ignoresInterrupts) throws Exception {
      if (ignoresInterrupts) {
        gate.acquireUninterruptibly();
      } else {
        gate.acquire();
      }
    }

    public void awaitAnswer() {
      fetch("").await();
    }
  }

  @BeforeAll
  static void start() {
    List<Host> hosts = Stream.of("a", "b", "c").map(node -> await(Host.start(CLUSTER.join(node), new HostOptions()
        .setJournal(new MemoryJournal())
        .setStuck(new Thresholds(1, 1)).setLimits(new ObjectLimits().setParkedCalls(MOST_CALLS)
            .setQueuedCalls(MOST_CALLS))))).toList();
    vertx = hosts.get(1).vertx();
    objects = await(SharedObjects.connect(hosts.get(2).vertx()));
  }

  static Stream<ThreadingModel> blockingModels() {
    return Stream.of(ThreadingModel.WORKER, ThreadingModel.VIRTUAL_THREAD);
  }

  static Stream<ThreadingModel> models() {
    return Stream.concat(Stream.of(ThreadingModel.EVENT_LOOP), blockingModels());
  }

  private Calls deploy(ThreadingModel model, UnaryOperator<SharedVerticle> options) {
    await(vertx.deployVerticle(options.apply(SharedVerticle.ofPlain(name, service)),
        new DeploymentOptions().setThreadingModel(model)));
    service.itself = await(SharedObjects.connect(vertx)).existing(Calls.class, name);
    return objects.existing(Calls.class, name);
  }

  @AfterEach
  void drop() {
    await(objects.call(name, "drop").otherwiseEmpty());
  }

  private List<String> findings(Finding kind) {
    return await(objects.host().overview()).stuck().stream()
        .filter(each -> each.objects().contains(name) && Finding.of(each) == kind).map(each -> each.text()).toList();
  }

  private void untilFinding(Finding kind, String text) {
    until("the finding '" + text + "'", () -> findings(kind).stream().anyMatch(each -> each.contains(text)));
  }

  @Test
  void anOperatorSeesAFutureThatNeverCompletesAndAbortsIt() {
    Calls calls = deploy(ThreadingModel.EVENT_LOOP, same -> same);
    assertThat(await(objects.host().abortOperation(name))).isEmpty();
    Future<?> hanging = calls.fetch("a");
    Future<Integer> behind = calls.count();
    untilFinding(Finding.METHOD_HANGS, "fetch");
    assertThat(await(objects.call(name, "who")).toString()).contains("fetch", "count");
    for (int i = 0; i < 2 * MOST_CALLS; i++) { // calls that have timed out take no room
      assertThat(failureOf(objects.within(calls, Duration.ofMillis(5)).count())).isInstanceOf(Timeout.class);
    }

    assertThat(await(objects.host().abortOperation(name))).contains("fetch");

    assertThat(failureOf(hanging)).isInstanceOf(Unknown.class).hasMessageContaining("aborted by an operator");
    assertThat(await(behind)).isOne();
    assertThat(findings(Finding.METHOD_HANGS)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("models")
  void aTimeLimitEndsEveryKindOfWait(ThreadingModel model) {
    Calls calls = deploy(model, verticle -> verticle.timeLimit(Duration.ofMillis(500)));
    List<Future<?>> waits = new ArrayList<>(List.of(calls.fetch("a")));
    if (model != ThreadingModel.EVENT_LOOP) {
      waits.add(calls.block(false));
    }
    if (model == ThreadingModel.VIRTUAL_THREAD) {
      waits.add(calls.awaitAnswer());
    }

    waits.forEach(each -> assertThat(failureOf(each)).isInstanceOf(Unknown.class).hasMessageContaining("500 ms"));
    service.asked.forEach(Promise::complete);
    assertThat(await(calls.count())).isEqualTo(service.asked.size());
  }

  @ParameterizedTest
  @MethodSource("blockingModels")
  void aThreadThatIgnoresTheInterruptKeepsTheTurn(ThreadingModel model) {
    Calls calls = deploy(model, same -> same);
    Future<Void> blocked = calls.block(true);
    Future<Void> behind = calls.block(false);
    until("an abort", () -> await(objects.host().abortOperation(name)).isPresent());

    assertThat(failureOf(blocked)).isInstanceOf(Unknown.class);
    untilFinding(Finding.METHOD_HANGS, "ignores the interrupt");
    assertThat(service.gate.getQueueLength()).isOne();
    service.gate.release(2);
    await(behind); // which the interrupt has not reached
  }

  public static class Stubborn {
    private final transient Semaphore gate;
    private int count;

    Stubborn(Semaphore gate) {
      this.gate = gate;
    }

    public int count() {
      return count;
    }

    public void block(boolean ignoresInterrupts) {
      count++;
      gate.acquireUninterruptibly();
    }
  }

  @Test
  void aDurableObjectTakesNoSecondThreadAndItsVictimsNameThePool() {
    DeploymentOptions oneThread = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)
        .setWorkerPoolName(name).setWorkerPoolSize(1);
    await(vertx.deployVerticle(SharedVerticle.ofPlain(name + "-victim", service), oneThread));
    await(vertx.deployVerticle(SharedVerticle.durable(name, Stubborn.class, () -> new Stubborn(service.gate)),
        oneThread));
    Calls calls = objects.existing(Calls.class, name);
    Future<Void> blocked = calls.block(true);
    until("an abort", () -> await(objects.host().abortOperation(name)).isPresent());
    Future<Value> victim = objects.call(name + "-victim", "count");

    assertThat(failureOf(blocked)).hasMessageContaining("Nothing of it is stored");
    untilFinding(Finding.METHOD_HANGS, "ignores the interrupt");
    until("the victim's finding", () -> await(objects.host().overview()).stuck().toString().contains("worker pool"));
    assertThat(failureOf(objects.host().abortOperation(name))).hasMessageContaining("ignores the interrupt");
    service.gate.release();

    assertThat(await(calls.count())).isZero();
    await(victim);
  }

  @ParameterizedTest
  @MethodSource("models")
  void aReentrantObjectRunsCallsWhileOthersWait(ThreadingModel model) {
    Calls calls = deploy(model, SharedVerticle::reentrant);
    List<Future<List<String>>> five = Stream.of("a", "b", "c", "d", "e").map(calls::fetch).toList();

    assertThat(await(calls.countThroughProxy())).isEqualTo(5);
    service.asked.get(3).complete();
    service.asked.get(0).complete();
    service.asked.get(1).fail("no route");

    assertThat(await(five.get(3))).containsExactly("d");
    assertThat(await(five.get(0))).containsExactly("d", "a");
    assertThat(failureOf(five.get(1))).hasMessageContaining("no route");
    await(objects.call(name, "drop"));
    assertThat(failureOf(five.get(2))).isInstanceOf(Unknown.class);
  }

  /** The first calls go to the leader, which returns them with the place. This thread learns it in between. */
  @LongTest
  @Test
  void noCallOvertakesThoseThatWereMadeWhileThePlaceWasUnknown() {
    SharedObjects owner = await(SharedObjects.connect(vertx));
    for (int round = 0; round < 300; round++) {
      await(owner.counter(name + round).get());
      List<Future<Value>> sums = new ArrayList<>();
      do {
        sums.add(objects.call(name + round, "add", 1));
      } while (sums.size() < 200 && !sums.get(0).isComplete());
      assertThat(await(Future.all(sums)).<IntValue>list()).map(IntValue::value).isSorted();
    }
  }

  @Test
  void overlappingCallsHaveALimitAndAnAbortEndsTheOldest() {
    Calls calls = deploy(ThreadingModel.EVENT_LOOP, SharedVerticle::reentrant);
    List<Future<List<String>>> all = Stream.generate(() -> calls.fetch("")).limit(MOST_CALLS).toList();

    assertThat(failureOf(calls.count())).isInstanceOf(Unavailable.class).hasMessageContaining("did not run");
    until("an abort", () -> await(objects.host().abortOperation(name)).isPresent());

    assertThat(failureOf(all.get(0))).isInstanceOf(Unknown.class);
    assertThat(await(calls.count())).isEqualTo(MOST_CALLS);
  }

  /** Its own code does not show that it blocks. */
  public static class Mill {
    private final Grinder grinder = new Grinder();

    public int grind(int number, String load) {
      return grinder.grind(number, load);
    }
  }

  @Test
  void aMethodThatIsMeasuredToBlockIsNamedWithTheLineToAdd() {
    try (LogLines log = new LogLines(SharedVerticle.class)) {
      await(vertx.deployVerticle(SharedVerticle.ofPlain(name, new Mill())));
      for (int i = 0; i < 150; i++) {
        await(objects.call(name, "grind", i, ""));
      }

      assertThat(findings(Finding.BLOCKS_LOOP)).singleElement().asString().contains("grind", "ThreadingModel.WORKER");
      assertThat(log.messages()).filteredOn(line -> line.contains("loop in grind")).singleElement().asString()
          .contains(name, "setThreadingModel(ThreadingModel.WORKER)");
    }
  }

  public static class Sleeper {
    public boolean isOnLoop() throws Exception {
      LockSupport.parkNanos(0);
      return Context.isOnEventLoopThread();
    }
  }

  public static class Accounts {
    private Connection database;

    public boolean isOnLoop() throws SQLException {
      return database == null ? Context.isOnEventLoopThread() : database.isClosed();
    }
  }

  public static class Neighbour {
    private final IntSupplier other = objects.blocking().existing(IntSupplier.class, "other");

    public boolean isOnLoop() {
      return Context.isOnEventLoopThread() || other.getAsInt() > 0;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Sleeper.class, Accounts.class, Neighbour.class})
  void aClassThatSeemsToBlockGetsAWarningAndStaysWhereItIs(Class<?> type) throws ReflectiveOperationException {
    try (LogLines log = new LogLines(SharedVerticle.class)) {
      await(vertx.deployVerticle(SharedVerticle.ofPlain(name, type.getConstructor().newInstance())));

      until("the warning", () -> log.messages().stream().anyMatch(line -> line.contains(type.getName() + " seems to")));
      assertThat(await(objects.call(name, "is_on_loop"))).isEqualTo(Value.of(true));
    }
  }
}
