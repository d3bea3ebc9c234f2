package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.code.Effects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OnWorker;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateModel;
import io.holdfast.overview.ActorUse;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the code of an actor can do, and do wrong. */
class ActorTest extends Steps {
  // ---------------------------------------------------------------- state

  @Test
  void theNextOperationWaitsForTheFutureOfThisOne() {
    Promise<Void> database = Promise.promise();
    Future<Object> first = run(actor -> actor.note("before").compose(noted -> database.future())
        .compose(stored -> actor.note("after")));
    Future<Object> second = run(actor -> actor.note("second"));
    kit.advance(Duration.ofMinutes(1));
    assertThat(second.isComplete()).isFalse();
    assertThat(kit.isDeleted()).as("nothing is stored so far").isTrue();
    database.complete();
    assertThat(first.succeeded()).isTrue();
    assertThat(notes()).containsExactly("before", "after", "second");
  }

  @Test
  void aStateThatCannotBeStoredFailsItsCallAndLeavesTheOldOne() {
    run(actor -> actor.note("a"));
    assertThat(run(actor -> actor.note("x".repeat(StateModel.MOST_BYTES))).cause()).isInstanceOf(TooLarge.class)
        .hasMessageContaining(Scripted.class.getName());
    assertThat(run(actor -> actor.note(Thread.currentThread())).cause()).isInstanceOf(Failed.class)
        .hasMessageContaining("cannot be kept");
    assertThat(run(actor -> actor.note(actor.state().notes())).cause()).isInstanceOf(Failed.class)
        .hasMessageContaining("cannot be kept");
    assertThat(let(actor -> actor.setState(null)).cause()).hasMessageContaining("call delete()");
    assertThat(notes()).containsExactly("a");
  }

  @Test
  void anOperationWithoutAnAnswerHasNoEffect() {
    assertThat(run(actor -> actor.note("a").map(Thread.currentThread())).cause())
        .hasMessageContaining("The operation had no effect");
    assertThat(run(actor -> {
      actor.note("b");
      return null;
    }).cause()).hasMessageContaining("Scripted.run has returned null");
    assertThat(kit.isDeleted()).isTrue();
  }

  @Test
  void codeThatOutlivesItsOperationIsRefused() {
    List<Scripted> leaked = new ArrayList<>();
    let(leaked::add);
    assertThatThrownBy(() -> leaked.get(0).note("late")).hasMessageContaining("no operation of 'script/one' runs");
    assertThatThrownBy(() -> new Scripted(steps).notes()).hasMessageContaining("ActorKit.of");
  }

  @Test
  void codeThatOutlivesAFailedOperationIsNoPartOfTheNext() {
    Promise<Void> database = Promise.promise();
    Promise<Void> timeout = Promise.promise();
    Promise<Void> next = Promise.promise();
    run(actor -> Future.all(database.future().compose(stored -> actor.note("late")), timeout.future()));
    timeout.fail("too slow");
    run(actor -> next.future().compose(done -> actor.note("next")));
    database.complete();
    next.complete();
    assertThat(notes()).containsExactly("next");
  }

  static Stream<Consumer<Scripted>> effects() {
    return Stream.of(actor -> actor.setState(new Scripted.State(List.of("late"))), Scripted::delete,
        actor -> actor.send(ObjectCall.of("jobs", "put", 1)), actor -> actor.cancelReminder("r"),
        actor -> actor.remind("late", Duration.ofDays(1), Script::run, "none"),
        actor -> actor.ask(ObjectCall.of("a", "b")));
  }

  @ParameterizedTest
  @MethodSource("effects")
  void codeThatOutlivesASuccessfulOperationIsNoPartOfALaterOne(Consumer<Scripted> effect) {
    Promise<Void> slow = Promise.promise();
    Promise<Void> timeout = Promise.promise();
    Promise<Void> next = Promise.promise();
    List<Future<?>> late = new ArrayList<>();
    Consumer<Scripted> leave = actor -> late.add(slow.future().andThen(answered -> effect.accept(actor)));
    let(leave.andThen(actor -> actor.remind("r", Duration.ofDays(1), Script::run, "none")));
    run(actor -> {
      leave.accept(actor);
      return timeout.future();
    });
    timeout.complete();
    run(actor -> next.future().compose(done -> actor.note("next")));
    slow.complete();
    next.complete();
    assertThat(late).hasSize(2).allSatisfy(one -> assertThat(one.cause()).hasMessageContaining("no operation of"));
    assertThat(notes()).containsExactly("next");
    assertThat(kit.reminders()).containsOnlyKeys("r");
    assertThat(kit.sent()).isEmpty();
  }

  @Test
  void aListOfTheStateThatIsChangedLateIsNotStored() {
    Promise<Void> timeout = Promise.promise();
    List<List<Object>> leaked = new ArrayList<>();
    run(actor -> timeout.future().map(leaked.add(actor.state().notes())));
    timeout.complete();
    leaked.get(0).add("late");
    run(actor -> actor.note("next"));
    assertThat(notes()).containsExactly("next");
  }

  @Test
  void norIsOneThatAnOperationHasLeftToACallbackWithoutWaitingForIt() {
    Promise<String> slow = Promise.promise();
    let(actor -> slow.future().onSuccess(actor.state().notes()::add));
    slow.complete("late");
    run(actor -> actor.note("next"));
    assertThat(notes()).containsExactly("next");
  }

  @Test
  void norIsOneOfAnOperationThatHasReturnedAValueOrChangedTheState() {
    List<List<Object>> leaked = new ArrayList<>();
    run(actor -> actor.note("first").map(leaked.add(actor.state().notes())));
    run(actor -> Future.succeededFuture(leaked.add(actor.state().notes())));
    leaked.forEach(list -> list.add("between two operations"));
    Promise<Void> slow = Promise.promise();
    run(actor -> slow.future().compose(done -> actor.note("the next sees " + actor.state().notes().size())));
    leaked.forEach(list -> list.add("during the next"));
    slow.complete();
    assertThat(notes()).containsExactly("first", "the next sees 1");
  }

  /** The first call leaves a callback behind, and the second waits for what that waits for. */
  static final class HandlingActor extends CachingActor {
    private final Map<String, Supplier<Future<Integer>>> handlers = Map.of("count", this::handle);
    private final Future<Void> slow;
    private final List<Future<Integer>> late;

    HandlingActor(Future<Void> slow, List<Future<Integer>> late) {
      this.slow = slow;
      this.late = late;
    }

    private Future<Integer> handle() {
      late.add(slow.map(answered -> add()));
      return late.size() == 1 ? Future.succeededFuture(0) : late.get(1);
    }

    @Override
    public Future<Integer> count() {
      return handlers.get("count").get();
    }
  }

  @Test
  void aLateCallbackIsAlsoRefusedIfAHandlerOfTheConstructorHasMadeIt() {
    Promise<Void> slow = Promise.promise();
    List<Future<Integer>> late = new ArrayList<>();
    Tally tally = ActorKit.of(Actors.of(HandlingActor.class, () -> new HandlingActor(slow.future(), late)), Tally.class,
        "1").actor();
    tally.count();
    Future<Integer> second = tally.count();
    slow.complete();
    assertThat(late.get(0).cause()).hasMessageContaining("no operation of");
    assertThat(second.result()).isOne();
  }

  @SharedType("tally")
  interface Tally {
    Future<Integer> count();
  }

  record Count(int count) {
  }

  static class CachingActor extends Actor<Count> implements Tally {
    private transient int cached;

    @Override
    protected Count initial() {
      return new Count(0);
    }

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(++cached);
    }

    int add() {
      setState(new Count(state().count() + 1));
      return state().count();
    }
  }

  static final class HelpedActor extends CachingActor {
    private Supplier<Integer> helper;

    @Override
    public Future<Integer> count() {
      helper = helper == null ? this::add : helper;
      return Future.succeededFuture(helper.get());
    }
  }

  static final class DispatchingActor extends CachingActor {
    private final Map<String, Supplier<Integer>> handlers = Map.of("add", this::add);

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(handlers.get("add").get());
    }
  }

  static final class LazilyDispatchingActor extends CachingActor {
    private final transient Map<String, Supplier<Integer>> handlers = new HashMap<>();

    @Override
    public Future<Integer> count() {
      return Future.succeededFuture(handlers.computeIfAbsent("add", name -> this::add).get());
    }
  }

  /** Its service has a proxy, which is no way back to the actor. */
  static final class ServedActor extends CachingActor {
    record Service(Tally other) {
    }

    final Service service = new Service(() -> Future.succeededFuture(0));
  }

  static final class ConnectingActor extends CachingActor {
    private Object client;
    private transient boolean isConnected;

    @Override
    public Future<Integer> count() {
      client = isConnected ? client : new Object();
      isConnected = true;
      return super.count();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {CachingActor.class, HelpedActor.class, DispatchingActor.class, LazilyDispatchingActor.class,
      ServedActor.class, ConnectingActor.class})
  void fieldsServeTheNextOperationAlsoIfTheyReferToTheActor(Class<? extends Tally> type) {
    Tally tally = ActorKit.<Tally>of(type, "1").actor();
    assertThat(Stream.generate(() -> tally.count().result()).limit(3)).containsExactly(1, 2, 3);
  }

  @Test
  void anActorThatRefersToAnAnonymousObjectIsLoadedAlsoAfterARestart() {
    run(actor -> actor.note(new RefValue("~1", "queue", 1)));
    steps.put("named", actor -> actor.note(new RefValue("jobs", "queue", 2)));
    kit.actor(Script.class, "two").run("named");
    assertThat(kit.advance(Duration.ofMinutes(1)).use().loaded()).isEqualTo(1);
    assertThat(kit.restart().advance(Duration.ofMinutes(1)).use().loaded()).isEqualTo(1);
  }

  @Test
  void aFactoryThatFailsOrSharesItsInstanceFailsTheCall() {
    Scripted only = new Scripted(steps);
    ActorKit<Script> shared = ActorKit.of(Actors.of(Scripted.class, () -> only), Script.class, "one");
    assertThat(shared.actor().notes().succeeded()).isTrue();
    assertThat(shared.actor(Script.class, "two").notes().cause()).hasMessageContaining("the same instance twice");
    shared.restart(Actors.of(Scripted.class, () -> {
      throw new IllegalStateException("no database");
    }));
    assertThat(shared.actor().notes().cause()).isInstanceOf(Failed.class).hasMessageContaining("no database");
  }

  // ---------------------------------------------------------------- messages

  @Test
  void anOutboxThatIsFullOfMessagesToItsOwnActorEmpties() {
    steps.put("pass on", actor -> {
      actor.send(ObjectCall.of("jobs", "put", 1));
      return Future.succeededFuture();
    });
    let(actor -> IntStream.range(0, Effects.MOST_MESSAGES)
        .forEach(i -> actor.send(Script.class, "one", Script::run, "pass on")));
    assertThat(kit.advance(Duration.ofSeconds(5)).use().waiting()).isZero();
    assertThat(kit.sent()).hasSize(2 * Effects.MOST_MESSAGES);
  }

  @Test
  void aMessageWhoseOperationFindsNoObjectIsRefused() {
    steps.put("ask", actor -> actor.ask(ObjectCall.of("nowhere", "size")));
    let(actor -> actor.send(Script.class, "two", Script::run, "ask"));
    assertThat(kit.use()).extracting(ActorUse::failed, ActorUse::waiting).containsExactly(1L, 0L);
  }

  @Test
  void anErrorOfTheFactoryLetsARefusalWait() {
    kit.stub("jobs", call -> {
      throw new Unavailable("not now");
    });
    let(actor -> actor.send(ObjectCall.of("jobs", "put", 1)));
    kit.restart(Actors.of(Scripted.class, () -> {
      throw new AssertionError("no database");
    })).stub("jobs", call -> {
      throw new BadArguments("never");
    }).advance(Duration.ofSeconds(1));
    assertThat(kit.actor().notes().cause()).isInstanceOf(Failed.class);
    assertThat(kit.restart(Actors.of(Scripted.class, () -> new Scripted(steps))).use().failed()).isEqualTo(1);
  }

  @Test
  void callsRunWhileTheMessagesOfAJournalLeave() {
    List<String> targets = IntStream.range(0, 1_000).mapToObj(i -> "jobs" + i).toList();
    targets.forEach(target -> kit.stub(target, call -> {
      throw new Unavailable("not now");
    }));
    let(actor -> targets.forEach(target -> actor.send(ObjectCall.of(target, "put", 1))));
    List<ObjectCall> taken = new ArrayList<>();
    targets.forEach(target -> kit.stub(target, taken::add));
    kit.stub(targets.get(0), call -> run(actor -> actor.note(taken.size())).isComplete()).restart();
    assertThat(taken).hasSize(targets.size() - 1);
    assertThat(((Number) notes().get(0)).intValue()).isLessThan(taken.size());
  }

  // ---------------------------------------------------------------- reminders

  @Test
  void aRepeatedReminderGoesOnAfterTheClockWasAYearAhead() {
    Duration year = Duration.ofDays(365);
    steps.put("tick", actor -> actor.note("tick"));
    let(actor -> actor.remindEvery("tick", Duration.ofMinutes(1), Script::run, "tick"));
    for (boolean restarts : List.of(false, true)) {
      kit.moveClock(year).advance(Duration.ofMinutes(2)).moveClock(year.negated());
      (restarts ? kit.restart() : kit).advance(Duration.ofSeconds(20));
      int before = notes().size();
      kit.advance(Duration.ofMinutes(3));
      assertThat(notes()).hasSize(before + 3);
    }
  }

  @Test
  void aShortJumpOfTheClockBringsNoReminderEarly() {
    Instant time = kit.now().plus(Duration.ofDays(30));
    let(actor -> actor.remind("late", time, Script::run, "none"));
    kit.advance(Duration.ofSeconds(1)).moveClock(Duration.ofDays(365)).advance(Duration.ofSeconds(9))
        .moveClock(Duration.ofDays(-365)).advance(Duration.ofMinutes(1));
    assertThat(kit.reminders()).containsEntry("late", time);
  }

  @Test
  void missedTimesAreMadeUpForOnce() {
    steps.put("tick", actor -> actor.note("tick"));
    let(actor -> actor.remindEvery("tick", Duration.ofMinutes(10), Script::run, "tick"));
    kit.restart(Actors.of()).advance(Duration.ofMinutes(95));
    kit.restart(Actors.of(Scripted.class, () -> new Scripted(steps))).advance(Duration.ofMinutes(4));
    assertThat(notes()).hasSize(1);
    assertThat(kit.reminders()).containsEntry("tick", kit.now().plusSeconds(60));
  }

  @Test
  void aReminderThatIsSetAnewWhileItsCallIsQueuedDoesNotCome() {
    Promise<Void> slow = Promise.promise();
    steps.put("timeout", actor -> actor.note("timeout"));
    let(actor -> actor.remind("timeout", Duration.ofSeconds(1), Script::run, "timeout"));
    run(actor -> slow.future().onSuccess(done ->
        actor.remind("timeout", Duration.ofSeconds(60), Script::run, "timeout")));
    kit.advance(Duration.ofSeconds(2));
    slow.complete();
    assertThat(notes()).isEmpty();
    kit.advance(Duration.ofSeconds(60));
    assertThat(notes()).containsExactly("timeout");
  }

  @Test
  void aReminderThatFailsIsShownAndOneThatIsUnavailableIsTriedAgain() {
    steps.put("fails", actor -> actor.note("lost").compose(noted -> Future.failedFuture("a bug")));
    steps.put("waits", actor -> Future.failedFuture(new Unavailable("the database is down")));
    let(actor -> {
      actor.remind("fails", Duration.ofSeconds(1), Script::run, "fails");
      actor.remind("waits", Duration.ofSeconds(1), Script::run, "waits");
    });
    ActorUse use = kit.advance(Duration.ofMinutes(10)).use();
    assertThat(use.failed()).isEqualTo(1);
    assertThat(use.lastFailure().orElseThrow().text()).contains("a bug");
    assertThat(use.delay().orElseThrow().text()).contains("The reminder 'waits' of 'script/one'", "database is down");
    steps.put("other", actor -> actor.note("on time"));
    let(actor -> actor.remind("other", Duration.ofSeconds(1), Script::run, "other"));
    kit.advance(Duration.ofSeconds(1));
    assertThat(notes()).containsExactly("on time");
    steps.put("waits", actor -> actor.note("came"));
    assertThat(kit.advance(Duration.ofMinutes(1)).use().delay()).isEmpty();
    assertThat(notes()).containsExactly("on time", "came");
    assertThat(kit.reminders()).isEmpty();
  }

  @Test
  void remindersHaveLimits() {
    assertThat(let(actor -> IntStream.rangeClosed(0, Effects.MOST_REMINDERS)
        .forEach(i -> actor.remind("r" + i, Duration.ofDays(1), Script::run, "none"))).cause())
        .isInstanceOf(TooLarge.class);
    assertThat(let(actor -> IntStream.range(0, 17)
        .forEach(i -> actor.remind("r" + i, Duration.ofDays(1), Script::run, "x".repeat(1_000_000)))).cause())
        .isInstanceOf(TooLarge.class).hasMessageContaining("bytes");
    Stream.<Consumer<Scripted>>of(actor -> actor.remind("", Duration.ZERO, Script::run, "none"),
        actor -> actor.remind("x".repeat(201), Duration.ZERO, Script::run, "none"),
        actor -> actor.remind("late", Duration.ofDays(365_000), Script::run, "none"),
        actor -> actor.remindEvery("often", Duration.ofMillis(99), Script::run, "none"))
        .forEach(wrong -> assertThat(let(wrong).cause()).isInstanceOf(BadArguments.class));
    assertThat(kit.isDeleted()).isTrue();
  }

  // ---------------------------------------------------------------- versions

  @Test
  void aRecordMayRemoveAndReorderItsItems() {
    record Shuffled(List<Map<String, Integer>> items) {
      Shuffled {
        Collections.reverse(items);
        items.forEach(item -> item.remove("expired"));
      }
    }
    StateModel form = StateModel.ofActor(Shuffled.class, Shuffled.class);
    DictValue kept = DictValue.of("items", Value.list(DictValue.of("tea", 1), DictValue.of("rice", 2, "expired", 3)));
    List<Object> read = new ArrayList<>();
    form.read(1, kept, null, read::add);
    assertThat(((Shuffled) read.get(0)).items()).containsExactly(Map.of("rice", 2), Map.of("tea", 1));
  }

  sealed interface Payment permits Card {
  }

  record Card(String number) implements Payment {
  }

  @Test
  void aComponentIsFoundInMapsOptionalsAndSealedInterfaces() {
    record Payments(Optional<Map<String, Payment>> byDay) {
    }
    StateModel form = StateModel.ofActor(Payments.class, Payments.class);
    Consumer<Value> readWithOwner = owner -> form.read(1, DictValue.of("by_day", DictValue.of("monday",
        DictValue.of("type", "card", "number", "1", "owner", owner))), null, state -> { });
    readWithOwner.accept(Value.none());
    assertThatThrownBy(() -> readWithOwner.accept(Value.of("ann"))).hasMessageContaining("the component 'owner'");
  }

  @Test
  void aComponentThatAnItemWouldLoseIsFound() {
    record Item(int count) {
    }
    record Items(List<Item> items) {
    }
    DictValue kept = DictValue.of("items", Value.list(DictValue.of("count", 1), DictValue.of("count", 1, "note", "x")));
    assertThatThrownBy(() -> StateModel.ofActor(Items.class, Items.class).read(1, kept, null, state -> { }))
        .isInstanceOf(Unavailable.class).hasMessageContaining("the component 'note'");
  }

  // ---------------------------------------------------------------- classes

  @SharedType("wrong")
  interface Blocking {
    int count();
  }

  @SharedType("wrong")
  interface Dropping {
    Future<String> drop();
  }

  @SharedType("Not a name")
  interface Misnamed {
  }

  @SharedType("fine")
  interface Fine {
  }

  record Nothing() {
  }

  record Unstorable(Thread thread) {
  }

  static class Undeclared<S extends Record> extends Actor<S> {
    @Override
    protected S initial() {
      return null;
    }
  }

  static final class BlockingActor extends Undeclared<Nothing> implements Blocking {
    @Override
    public int count() {
      return 0;
    }
  }

  static final class DroppingActor extends Undeclared<Nothing> implements Dropping {
    @Override
    public Future<String> drop() {
      return null;
    }
  }

  static final class MisnamedActor extends Undeclared<Nothing> implements Misnamed {
  }

  static final class UnstorableActor extends Undeclared<Unstorable> implements Fine {
  }

  static final class VagueActor extends Undeclared<Record> implements Fine {
  }

  static final class LoneActor extends Undeclared<Nothing> {
  }

  @OnWorker
  static final class WorkerActor extends Undeclared<Nothing> implements Fine {
  }

  @Test
  void aClassWithAWrongShapeIsRefusedWithWhatToChange() {
    Map.of(BlockingActor.class, "Blocking.count returns int", DroppingActor.class, "Dropping.drop cannot be",
        MisnamedActor.class, "lower-case letters", UnstorableActor.class, "component 'thread'", VagueActor.class,
        "must extend Actor<State>", LoneActor.class, "no interface marked @SharedType", WorkerActor.class,
        "executeBlocking", Scripted.class, "give a factory")
        .forEach((type, message) -> assertThatThrownBy(() -> Actors.of().and(type).types())
            .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message));
    assertThatThrownBy(() -> Actors.of(Shop.StockActor.class, Shop.SecondStockActor.class).types())
        .hasMessageContaining("are both of the type 'stock'");
  }
}
