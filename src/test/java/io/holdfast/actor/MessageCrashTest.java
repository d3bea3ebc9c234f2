package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.java.ActorDeployment;
import io.holdfast.actor.run.ActorShard;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.call.TraceContext;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Actors send numbered messages to each other while the journal lags, targets are unavailable, refuse and delete
 * themselves, and the host crashes. A seed replays exactly.
 */
@LongTest
class MessageCrashTest {
  private static final TraceContext TRACE = TraceContext.of("00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01",
      "shop=1");
  private static final int SENDERS = 4;
  private static final int TARGETS = 3;

  @SharedType("sender")
  interface Sender {
    Future<Void> go(String target, int count);

    Future<SenderActor.State> all();
  }

  @SharedType("target")
  interface Target {
    Future<Void> take(String sender, int number);
  }

  /** Numbers its messages to each target. */
  static final class SenderActor extends Actor<SenderActor.State> implements Sender {
    record State(Map<String, Integer> sent, List<String> refused) {
    }

    @Override
    protected State initial() {
      return new State(new TreeMap<>(), new ArrayList<>());
    }

    @Override
    public Future<Void> go(String target, int count) {
      for (int i = 0; i < count; i++) {
        int number = state().sent().merge(target, 1, Integer::sum);
        send(Target.class, target, Target::take, key(), number);
      }
      return Future.succeededFuture();
    }

    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      state().refused().add(call.object() + " " + ((ListValue) call.args()).items().get(1));
    }

    @Override
    public Future<State> all() {
      return Future.succeededFuture(state());
    }
  }

  /** Sends a message for each that it takes. That is its trace in the journal, also if it deletes itself. */
  static final class TargetActor extends Actor<TargetActor.State> implements Target {
    record State(String sender, int number) {
    }

    private final Random random;

    TargetActor(Random random) {
      this.random = random;
    }

    @Override
    protected State initial() {
      return new State("", 0);
    }

    @Override
    public Future<Void> take(String sender, int number) {
      int luck = random.nextInt(20);
      if (luck < 2) { // a second attempt may go otherwise
        return Future.failedFuture(luck == 0 ? new Unavailable("busy") : new IllegalStateException("no"));
      } else if (luck < 8) {
        delete();
      } else {
        setState(new State(sender, number));
      }
      send(ObjectCall.of("trace", "took", "sender/" + sender + " target/" + key(), number));
      return Future.succeededFuture();
    }
  }

  private final List<StoredRecord> log = new ArrayList<>();
  private final AtomicLong numbers = new AtomicLong();
  private final ActorClasses classes = new ActorClasses();
  private final SlowDisk slow = new SlowDisk();
  private ActorDisk disk = ActorDisk.NONE;
  private Life life;

  private void start() {
    if (life != null && disk.exists()) { // or its file would stay open
      life.table.close(new Unavailable("the host has crashed"));
    }
    ReplayedActors actors = new ReplayedActors(disk);
    for (StoredRecord record : log) {
      if (record instanceof Made || record instanceof StoredRecord.Turn) {
        actors.replay(record);
      } else {
        actors.remove(record.incarnation());
      }
    }
    Life next = new Life(log, numbers);
    next.loop.run(() -> next.table = new ActorTable(next.host, classes, List.of(next.loop), actors));
    life = next;
  }

  private Sender sender(int number) {
    return (Sender) TypedProxies.of(TypedProxies.model(Sender.class), (operation, arguments) -> {
      PromisedCall call = new PromisedCall(CallTarget.of("sender/" + number), operation.name(), arguments,
          Caller.anonymous());
      life.table.call(call);
      return call.answer();
    });
  }

  private void settle() {
    for (int i = 0; i < 400; i++) {
      while (!life.unkept.isEmpty() || !slow.isIdle()) {
        life.keep(Integer.MAX_VALUE);
        slow.finish();
      }
      life.loop.advance(Duration.ofMillis(500));
    }
    assertThat(life.table.use()).allMatch(use -> use.waiting() == 0);
  }

  /** The numbers that each target has taken of each sender, in the order of the journal. */
  private Map<String, List<Integer>> taken() {
    Map<String, List<Integer>> taken = new TreeMap<>();
    log.stream().filter(StoredRecord.Turn.class::isInstance)
        .flatMap(turn -> ((StoredRecord.Turn) turn).facts().stream())
        .map(FactObject.STORED.facts()::decode).forEach(fact -> {
          if (fact instanceof ActorFact.MessageSent sent && sent.call().object().equals("trace")) {
            List<Value> arguments = ((ListValue) sent.call().args()).items();
            taken.computeIfAbsent(((StringValue) arguments.get(0)).value(), first -> new ArrayList<>())
                .add((int) ((IntValue) arguments.get(1)).value());
          }
        });
    return taken;
  }

  static IntStream seeds() {
    return IntStream.range(0, TestExtent.of(20, 40, 40));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
  void alsoIfEachIdleActorGoesToASlowDiskThatSometimesFails(int seed, @TempDir Path directory) {
    slow.heapBytes = new long[] {0, 30_000, 300_000, slow.heapBytes}[seed % 4];
    disk = slow.in(directory);
    eachMessageIsTakenOrRefusedOnceAndInOrder(seed);
    assertThat(life.table.use()).anyMatch(use -> use.onDisk() > 0);
    life.table.close(new Unavailable("the test is over"));
    slow.finish();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachMessageIsTakenOrRefusedOnceAndInOrder(int seed) {
    Random random = Seeds.random(seed);
    classes.add(this, Actors.of(SenderActor.class).and(TargetActor.class, () -> new TargetActor(random)).read(),
        List.of());
    start();
    for (int step = 0; step < 300; step++) {
      if (disk.exists()) {
        slow.isFull = random.nextInt(30) == 0;
        slow.work(random.nextInt(4));
        slow.isFull = false;
      }
      int luck = random.nextInt(40);
      if (luck == 0) {
        start();
      } else if (luck < 12) {
        sender(random.nextInt(SENDERS)).go("" + random.nextInt(TARGETS), 1 + random.nextInt(6));
      } else if (luck < 34) {
        life.keep(1 + random.nextInt(12));
      } else {
        life.loop.advance(Duration.ofMillis(luck == 39 ? ActorShard.IDLE_MS + 600 : 30));
      }
    }
    settle();

    Map<String, List<Integer>> taken = taken();
    assertThat(taken).isNotEmpty();
    for (int number = 0; number < SENDERS; number++) {
      String sender = "sender/" + number;
      Future<SenderActor.State> all = sender(number).all();
      slow.finish();
      SenderActor.State state = all.result();
      state.sent().forEach((target, sent) -> assertThat(taken.getOrDefault(sender + " target/" + target, List.of()))
          .as("what target %s has taken of %s", target, sender).isEqualTo(IntStream.rangeClosed(1, sent)
              .filter(one -> !state.refused().contains("target/" + target + " " + one)).boxed().toList()));
      assertThat(state.refused()).doesNotHaveDuplicates();
    }
  }

  @Test
  void nothingOfATurnIsStoredWhileAHostCannotReadOneOfItsFacts() {
    classes.add(this, Actors.of(Scripted.class, () -> new Scripted(Map.of("pay", actor -> {
      actor.task(Buyer.Bank.class, Buyer.Bank::ring);
      return Future.succeededFuture();
    }))).read(), List.of());
    start();
    life.protocol = ActorFact.PROTOCOL;
    PromisedCall call = new PromisedCall(CallTarget.of("script/1"), "run", Arguments.positional(Value.of("pay")),
        Caller.anonymous());
    life.table.call(call);
    life.keep(Integer.MAX_VALUE);
    assertThat(call.answer().cause()).isInstanceOf(Unavailable.class).hasMessageContaining("later version");
    assertThat(log).isEmpty();
  }

  @Test
  void aTaskThatEndsWhileTheDiskIsFullDoesNotRunAgain() {
    AtomicLong runs = new AtomicLong();
    Actors actors = Actors.of(Scripted.class, () -> new Scripted(Map.of("pay", actor -> {
      actor.task(TasksTest.Echo.class, TasksTest.Echo::of, "a");
      return Future.succeededFuture();
    }))).withTasks(TasksTest.Echo.class, text -> life.refusal = "full after run " + runs.incrementAndGet());
    classes.add(this, actors.read(), actors.readTasks(new ActorDeployment((Vertx) null)));
    start();
    runScript("pay", null);
    life.keep(Integer.MAX_VALUE);
    life.loop.advance(Duration.ofMinutes(1));
    assertThat(life.table.use().get(0).tasks().get(0).open()).isOne();
    life.refusal = null;
    settle();
    assertThat(life.table.use().get(0).tasks().get(0).open()).isZero();
    assertThat(runs).hasValue(1);
  }

  private void runScript(String step, TraceContext trace) {
    life.table.call(new PromisedCall(new CallData(CallTarget.of("script/1"), "run",
        Arguments.positional(Value.of(step)), Caller.anonymous(), Call.NO_DEADLINE, null, null, trace)));
  }

  /** Each step but the first two sends its name to a queue. */
  private void deployStepsOfAnOrder() {
    Map<String, Function<Scripted, Future<?>>> steps = new HashMap<>();
    steps.put("order", actor -> {
      actor.send(Script.class, "2", Script::run, "message");
      List.of("once", "anew").forEach(name -> actor.remind(name, Duration.ofSeconds(10), Script::run, name));
      actor.remindEvery("every", Duration.ofSeconds(90), Script::run, "every");
      return Future.succeededFuture();
    });
    steps.put("put off", actor -> {
      actor.remind("anew", Duration.ofSeconds(20), Script::run, "anew");
      return Future.succeededFuture();
    });
    List.of("message", "once", "anew", "every").forEach(name -> steps.put(name, actor -> {
      actor.send(ObjectCall.of("jobs", "put", name));
      return Future.succeededFuture();
    }));
    classes.add(this, Actors.of(Scripted.class, () -> new Scripted(steps)).read(), List.of());
    start();
  }

  /** Each step that has sent to the queue, and whether the journal has a trace with that message. */
  private List<String> stepsInTheJournal() {
    List<String> steps = new ArrayList<>();
    log.stream().filter(StoredRecord.Turn.class::isInstance).forEach(turn -> {
      ActorData data = new ActorData();
      ((StoredRecord.Turn) turn).facts().stream().map(FactObject.STORED.facts()::decode)
          .filter(ActorFact.class::isInstance).forEach(fact -> data.apply((ActorFact) fact));
      data.outbox().stream().filter(sent -> sent.call().object().equals("jobs"))
          .forEach(sent -> steps.add(sent.call().args() + " " + TRACE.equals(data.traces().of(sent))));
    });
    return steps;
  }

  @Test
  void messagesAndRemindersKeepTheirTraceThroughACrashAndAnUnloading() {
    deployStepsOfAnOrder();
    life.host.stub("script/2", call -> {
      throw new Unavailable("not before the crash");
    });
    runScript("order", TRACE);
    runScript("put off", null);
    life.keep(Integer.MAX_VALUE);
    start();
    settle();
    assertThat(stepsInTheJournal()).containsExactly("['message'] true", "['once'] true", "['anew'] false",
        "['every'] true", "['every'] false");
    assertThat(life.table.dataOf("script/1").result().snapshot()).as("what is left").singleElement()
        .isInstanceOf(ActorFact.ReminderSet.class);
  }

  @Test
  void aFollowerForgetsEndedSessionsWithItsSnapshot() {
    Set<String> sessions = new HashSet<>(Set.of("ended"));
    ReplayedActors copy = new ReplayedActors((session, latest) -> sessions.contains(session),
        () -> PartitionLayout.UNDIVIDED, ActorDisk.NONE, Map.of());
    copy.replay(StoredActor.made("sender/0", 1));
    copy.replay(new StoredRecord.Turn(1, 1, List.of(), List.of(new JournalRecord.Progress("ended", 1, null)),
        List.of(), null));
    assertThat(copy.capture().next().result().orElseThrow().sessions()).hasSize(1);
    sessions.clear();
    assertThat(copy.capture().next().result().orElseThrow().sessions()).isEmpty();
    assertThat(copy.handOver()).allMatch(actor -> actor.packed().sessions().isEmpty());
  }

  @Test
  void theMessagesOfADroppedSenderMayComeAgainUntilItsEndIsDurable() {
    classes.add(this, Actors.of(SenderActor.class).and(TargetActor.class, () -> new TargetActor(new Random(1))).read(),
        List.of());
    start();
    sender(0).go("0", 1);
    life.keep(2); // the sender's creation and its turn

    life.table.call(new PromisedCall(CallTarget.of("sender/0"), "drop", Arguments.positional(List.of()),
        Caller.anonymous()));
    assertThat(life.table.outboxes.messages.hasMessagesFor("target/0")).isTrue();

    settle();
    assertThat(life.table.outboxes.messages.hasMessagesFor("target/0")).isFalse();
  }

  @Test
  void theTableOfAnEndedTermKeepsNoActors() {
    classes.add(this, Actors.of(SenderActor.class).read(), List.of());
    start();
    sender(0).go("0", 1);
    assertThat(life.table.inHeapFrom("", true)).hasNext();
    life.table.close(new Unavailable("another host leads"));
    life.table.uncount();
    assertThat(life.table.inHeapFrom("", true)).isExhausted();
  }

  @Test
  void aTargetThatHasTakenManyLaterMessagesStillTakesTheEarliest() {
    classes.add(this, Actors.of(SenderActor.class).and(TargetActor.class, () -> new TargetActor(new Random(1))).read(),
        List.of());
    start();
    life.host.limits().setAnswersPerSession(3);
    for (int round = 0; round < 10; round++) {
      IntStream.range(0, SENDERS).forEach(number -> sender(number).go("0", 5));
    }
    settle();
    int refused = IntStream.range(0, SENDERS).map(number -> sender(number).all().result().refused().size()).sum();
    assertThat(taken().values().stream().mapToInt(List::size).sum() + refused).isEqualTo(10 * SENDERS * 5);
  }
}
