package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.TestCall;
import io.holdfast.journal.Journal;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.CommonFact.ExpirySet;
import io.holdfast.kit.FakeClock;
import io.holdfast.kit.FakeSessions;
import io.holdfast.kit.SteppedJournal;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An object that exceeds its share of the log waits with its calls, and goes on whatever happens. */
class LogShareTest {
  private static final int LARGE = 500_000;

  private final SteppedJournal journal = new SteppedJournal();
  private final FakeClock clock = new FakeClock();
  private final FakeSessions sessions = new FakeSessions();
  private final ObjectLimits limits = new ObjectLimits();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private long numbers;
  private final ObjectRuntime small = object("small", DictObject.class);
  private final ObjectRuntime large = object("large", QueueObject.class);

  @BeforeEach
  void holdTheLog() {
    journal.hold();
  }

  private ObjectRuntime object(String name, Class<? extends SharedObject<?>> implementation) {
    ObjectType type = ObjectType.of(implementation);
    DictValue options = type.completeOptions(DictValue.of());
    ObjectRuntime made = new ObjectRuntime(name, ++numbers, type, options, type.create(options), new OneLoop());
    made.begin();
    return made;
  }

  private Future<Value> send(ObjectRuntime to, TestCall call) {
    to.call(call);
    runTasks();
    return call.answer();
  }

  private Future<Value> call(ObjectRuntime to, String operation, Object... arguments) {
    return send(to, new TestCall(to.name(), operation, Caller.anonymous(), Call.NO_DEADLINE, arguments));
  }

  private List<Future<Value>> flood(ObjectRuntime queue, int calls, int bytes) {
    return IntStream.range(0, calls).mapToObj(i -> call(queue, "put", i + " ".repeat(bytes))).toList();
  }

  /** Leaves one call in the log, and the others waiting. */
  private List<Future<Value>> floodBesideSmall(int calls) {
    call(small, "set", "key", 0);
    List<Future<Value>> flood = flood(large, calls, LARGE);
    assertThat(large.queuedTurns()).isEqualTo(calls - 1);
    return flood;
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private boolean keepEntry() {
    boolean kept = journal.keepEntry();
    runTasks();
    return kept;
  }

  private void keepAll() {
    while (keepEntry()) {
      assertThat(journal.refusal()).isNull();
    }
  }

  @Test
  void theCallsThatWaitRunInOrder() {
    List<Future<Value>> flood = floodBesideSmall(30);
    List<Future<Value>> taken = IntStream.range(0, 30).mapToObj(i -> call(large, "get")).toList();
    keepAll();
    assertThat(flood).allMatch(Future::succeeded);
    for (int i = 0; i < 30; i++) {
      assertThat(taken.get(i).result().equals(Value.of(i + " ".repeat(LARGE)))).as("item %d", i).isTrue();
    }
    assertThat(clock.timersSet()).isZero();
  }

  @Test
  void severalLargeObjectsTakeTurnsAndASmallOneWaitsForOneOfThem() {
    List<ObjectRuntime> all = IntStream.range(0, 10).mapToObj(i -> object("large-" + i, QueueObject.class)).toList();
    all.forEach(each -> flood(each, 1, LARGE));
    keepAll();
    call(small, "set", "key", 0);
    List<Future<Value>> flood = new ArrayList<>();
    all.forEach(each -> flood.addAll(flood(each, 5, LARGE)));
    for (int i = 1; !flood.stream().allMatch(Future::isComplete); i++) {
      assertThat(journal.unkeptBytes()).isLessThan(2 * LARGE);
      Future<Value> beside = call(small, "set", "key", i);
      assertThat(keepEntry()).isTrue();
      keepEntry();
      assertThat(beside.succeeded()).isTrue();
    }
    assertThat(flood).allMatch(Future::succeeded);
    assertThat(journal.writers().stream().filter(name -> !name.equals("small")).skip(11).limit(10))
        .doesNotHaveDuplicates();
  }

  @Test
  void aLargeObjectWithoutNeighboursKeepsTwoEntriesFull() {
    flood(large, 1_000, 10_000);
    assertThat(journal.unkeptBytes()).isBetween(2L << 20, 3L << 20);
  }

  @Test
  void smallObjectsDoNotWaitForLargeOnes() {
    floodBesideSmall(3);
    IntStream.range(0, 256).forEach(i -> call(small, "set", i, i));
    assertThat(journal.writers()).filteredOn("small"::equals).hasSize(257);
  }

  @Test
  void aBusySmallObjectGoesOnWhenItsOwnRecordsAreStored() {
    IntStream.range(0, 1_000).forEach(i -> call(small, "set", i, " ".repeat(1_000)));
    keepAll();
    List<ObjectRuntime> all = IntStream.range(0, 5).mapToObj(i -> object("large-" + i, QueueObject.class)).toList();
    call(small, "set", "key", 0);
    all.forEach(each -> flood(each, 5, LARGE));
    List<Future<Value>> calls = IntStream.range(0, 50).mapToObj(i -> call(small, "set", i, "x".repeat(1_000))).toList();
    assertThat(small.queuedTurns()).isPositive();
    while (!calls.get(0).isComplete()) {
      assertThat(keepEntry()).isTrue();
    }
    assertThat(small.queuedTurns()).isZero();
  }

  @Test
  void anObjectThatWasLargeStopsWaiting() {
    ObjectRuntime once = object("once", QueueObject.class);
    flood(once, 1, LARGE);
    keepAll();
    IntStream.range(0, 20).forEach(i -> call(once, "size"));
    floodBesideSmall(3);
    call(once, "put", "small");
    assertThat(journal.writers()).last().isEqualTo("once");
  }

  @Test
  void theFirstRecordsOfEverNewObjectsDoNotHoldUpTheLineForEver() {
    List<Future<Value>> flood = floodBesideSmall(3);
    for (int i = 0; i < 30; i++) {
      while (journal.unkeptBytes() < 7 * LARGE) {
        flood(object("new-" + numbers, QueueObject.class), 1, LARGE);
      }
      keepEntry();
    }
    assertThat(flood).allMatch(Future::succeeded);
  }

  @Test
  void aReadDoesNotWaitForTheWritesOfOthers() {
    ObjectRuntime once = object("once", QueueObject.class);
    flood(once, 1, LARGE);
    keepAll();
    floodBesideSmall(3);
    assertThat(call(once, "size").result()).isEqualTo(Value.of(1));
    assertThat(call(once, "describe").succeeded()).isTrue();
  }

  @Test
  void aLeaseIsJudgedByWhenItsCallCame() {
    Caller worker = new Caller("s", "h", Call.NOT_REPEATED, 0);
    List<Value> ids = new ArrayList<>();
    for (int leaseMs : List.of(500, 1_000, 1_000, 1_000)) {
      call(large, "put", "job");
      Future<Value> lent = send(large, new TestCall("large", "lease", worker, Call.NO_DEADLINE, leaseMs));
      keepAll();
      ids.add(((DictValue) lent.result()).get("id"));
    }
    floodBesideSmall(2);
    clock.pass(600, this::runTasks); // the timer of the first lease is now ahead of the calls
    Future<Value> extended = send(large, new TestCall("large", "extend", worker, Call.NO_DEADLINE, ids.get(1), 1_000));
    Future<Value> done = send(large, new TestCall("large", "acknowledge", worker, Call.NO_DEADLINE, ids.get(2)));
    clock.pass(600, this::runTasks);
    Future<Value> late = send(large, new TestCall("large", "acknowledge", worker, Call.NO_DEADLINE, ids.get(3)));
    keepAll();
    assertThat(List.of(extended, done)).allMatch(Future::succeeded);
    assertThat(late.failed()).isTrue();
    assertThat(call(large, "leased").result()).isEqualTo(Value.of(1));
    clock.pass(1_001, this::runTasks);
    assertThat(journal.unkeptBytes()).as("the end of the extended lease").isPositive();
  }

  @Test
  void anObjectWhoseCallsWaitIsNotIdle() {
    large.expireAfter(new ExpirySet(1_000, true));
    List<Future<Value>> flood = floodBesideSmall(3);
    clock.pass(1_500, this::runTasks);
    keepAll();
    assertThat(flood).allMatch(Future::succeeded);
    assertThat(large.isClosed()).isFalse();
    clock.pass(1_001, this::runTasks);
    assertThat(large.isClosed()).isTrue();
  }

  @Test
  void aBurstThatOnlyWaitsForTheLogIsNotRefusedForItsNumber() {
    limits.setQueuedCalls(5);
    List<Future<Value>> flood = floodBesideSmall(20);
    keepAll();
    assertThat(flood).allMatch(Future::succeeded);
  }

  @Test
  void aDeadlinePassesWhileTheLogStandsStill() {
    floodBesideSmall(2);
    Future<Value> late = send(large, new TestCall("large", "put", Caller.anonymous(), clock.nowMs() + 1_000, "late"));
    clock.pass(1_100, this::runTasks);
    assertThat(late.cause()).isInstanceOf(Timeout.class);
    keepAll();
    assertThat(call(large, "size").result()).isEqualTo(Value.of(2));
  }

  @Test
  void theEndOfASessionComesAfterItsCalls() {
    Caller leaver = new Caller("s", "h", Call.NOT_REPEATED, 0);
    call(large, "put", "job");
    send(large, new TestCall("large", "lease", leaver, Call.NO_DEADLINE));
    floodBesideSmall(1);
    send(large, new TestCall("large", "lease", leaver, Call.NO_DEADLINE));
    sessions.end("s");
    runTasks();
    keepAll();
    assertThat(call(large, "leased").result()).isEqualTo(Value.of(0));
    assertThat(call(large, "size").result()).isEqualTo(Value.of(2));
  }

  @Test
  void aFullDiskEndsTheWait() {
    List<Future<Value>> flood = floodBesideSmall(5);
    journal.setFreeBytes(0);
    keepEntry();
    assertThat(large.isBusy()).isFalse();
    journal.setFreeBytes(Long.MAX_VALUE);
    keepAll();
    assertThat(flood.get(0).succeeded()).isTrue();
    assertThat(flood.subList(1, 5)).allSatisfy(each -> assertThat(each.cause()).isInstanceOf(Unavailable.class));
  }

  @Test
  void aLogThatFailsEndsTheWaitOfObjectsWithoutARecordInIt() {
    ObjectRuntime other = object("other", QueueObject.class);
    flood(other, 1, LARGE);
    keepAll();
    List<Future<Value>> flood = new ArrayList<>(floodBesideSmall(3));
    flood.addAll(flood(other, 3, LARGE));
    journal.fail("no quorum");
    runTasks();
    assertThat(flood).allMatch(Future::failed);
    assertThat(clock.timersSet()).isZero();
  }

  @Test
  void anObjectThatEndsLeavesTheLine() {
    ObjectRuntime other = object("other", QueueObject.class);
    List<Future<Value>> ended = floodBesideSmall(3);
    List<Future<Value>> behind = flood(other, 3, LARGE);
    large.end(new Unavailable("it has moved"));
    assertThat(large.isBusy()).isFalse();
    keepAll();
    assertThat(ended).allMatch(Future::isComplete);
    assertThat(behind).allMatch(Future::succeeded);
  }

  @Test
  void aHandOverDoesNotWaitForTheLine() {
    floodBesideSmall(3);
    Future<Value> passing = call(large, "put_nowait", "last");
    large.pause(call -> call.operation().equals("put_nowait"));
    runTasks();
    assertThat(large.runsCall()).isFalse();
    keepAll();
    assertThat(passing.succeeded()).isTrue();
    large.pause(null);
    runTasks();
    keepAll();
    assertThat(call(large, "size").result()).isEqualTo(Value.of(4));
  }

  private final class OneLoop implements ObjectEnvironment {
    @Override
    public Clock clock() {
      return clock;
    }

    @Override
    public Journal journal() {
      return journal;
    }

    @Override
    public ReplyContext replyContext() {
      return tasks::add;
    }

    @Override
    public SessionLedger sessions() {
      return sessions;
    }

    @Override
    public ObjectLimits limits() {
      return limits;
    }

    @Override
    public void run(Runnable task) {
      tasks.add(task);
    }

    @Override
    public <T> Future<T> runOnWorker(Callable<T> code) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long newToken() {
      return ++numbers;
    }

    @Override
    public boolean shortOfMemory() {
      return false;
    }

    @Override
    public Future<Void> drop() {
      return Future.succeededFuture();
    }
  }
}
