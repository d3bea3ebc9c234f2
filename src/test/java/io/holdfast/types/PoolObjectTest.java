package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.JavaValues;
import io.holdfast.object.ObjectType;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.PoolObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.UntypedState;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workers are sessions w1, w2 …; their ids are made of these names. */
@Tag("lane:objects") @Tag("types")
class PoolObjectTest {
  private static final ObjectType TYPE = ObjectType.inMemory(PoolObject.class);

  private ObjectKit kit = ObjectKit.of(TYPE);

  private static String id(String worker) {
    return "the secret id of " + worker;
  }

  private void attach(String worker, String... functions) {
    Map<String, Object> employee = Map.of("doc", "", "methods",
        Map.of("raise_salary", Map.of("doc", "", "reads", false)));
    kit.call(worker, "", "attach", id(worker), worker, List.of(functions), Map.of("Employee", employee), true).result();
  }

  private KitCall take(String worker, Object... done) {
    return kit.call(worker, "", "take", id(worker), List.of(done));
  }

  /** Hands in answers, without waiting for another call. */
  private KitCall handIn(String worker, Object... done) {
    return kit.call(worker, "", "take", id(worker), List.of(done), 1, 0);
  }

  /** The only task that was taken. */
  private static DictValue task(KitCall take) {
    List<Value> tasks = ((ListValue) take.result()).items();
    assertThat(tasks).hasSize(1);
    return (DictValue) tasks.get(0);
  }

  private static long number(DictValue task) {
    return ((IntValue) task.get("id")).value();
  }

  private static Map<String, Object> answer(DictValue task, Object result) {
    return Map.of("id", number(task), "result", result);
  }

  private String makeEmployee(String worker) {
    return makeEmployee(worker, "7f");
  }

  private String makeEmployee(String worker, String own) {
    KitCall made = kit.callAnonymously("make", "Employee", List.of("bob"));
    DictValue task = task(take(worker));
    assertThat(task.get("type")).isEqualTo(Value.of("make_object"));
    handIn(worker, Map.of("id", number(task), "object", Map.of("id", own, "typeid", "Employee", "methods",
        List.of("raise_salary"))));
    return ((StringValue) ((DictValue) made.result()).get("id")).value();
  }

  private Value detail(String name) {
    return ((DictValue) kit.callAnonymously("describe").result()).get(name);
  }

  @Test
  void callersCanWaitForTheEndOfAWorker() {
    long number = ((IntValue) kit.call("w1", "", "attach", id("w1"), "w1").result()).value();
    attach("w2");
    assertThat(kit.callAnonymously("lost", number, 0).result()).isEqualTo(Value.of(false));
    KitCall waiting = kit.callAnonymously("lost", number);
    kit.endSession("w2");
    assertThat(waiting.isAnswered()).isFalse();
    kit.endSession("w1");
    assertThat(waiting.result()).isEqualTo(Value.of(true));
    assertThat(kit.callAnonymously("lost", number).result()).isEqualTo(Value.of(true));
  }

  @Test
  void aWorkerLeavesWhenItsCallsAreAnsweredAndGetsNoMore() {
    attach("w1", "score");
    String bob = makeEmployee("w1");
    KitCall runs = kit.callAnonymously("call", "score");
    DictValue task = task(take("w1"));
    KitCall next = kit.callAnonymously("call", "score");
    KitCall leaving = kit.call("w1", "", "leave", id("w1"));
    assertThat(leaving.isAnswered()).isFalse();
    assertThat(kit.callAnonymously("invoke", bob, "raise_salary").failure()).isInstanceOf(ObjectGone.class);
    assertThat(kit.callAnonymously("make", "Employee").isAnswered()).isFalse(); // another worker may come
    assertThat(handIn("w1", answer(task, 5)).result()).isEqualTo(Value.list());
    assertThat(runs.result()).isEqualTo(Value.of(5));
    assertThat(leaving.result()).isEqualTo(Value.of(true));
    assertThat(next.isAnswered()).isFalse();
    attach("w2", "score");
    assertThat(task(take("w2")).get("attempt")).isEqualTo(Value.of(1));
    kit.endSession("w1");
    assertThat(kit.call("w2", "", "leave", id("w1")).failure()).isInstanceOf(ObjectGone.class);
  }

  // ---------------------------------------------------------------- functions

  @Test
  void aFunctionRunsInAWorkerThatOffersIt() {
    attach("w1", "other");
    attach("w2", "score");
    KitCall idle = take("w1");
    KitCall taker = take("w2");
    KitCall call = kit.callAnonymously("call", "score", List.of(7), Map.of("fast", true));
    assertThat(idle.isAnswered()).isFalse();
    DictValue task = task(taker);
    assertThat(task).isEqualTo(DictValue.of("type", "call_function", "id", number(task), "function", "score", "args",
        List.of(7), "named", Map.of("fast", true), "attempt", 1, "timeout", null));
    assertThat(call.isAnswered()).isFalse();
    handIn("w2", answer(task, 49));
    assertThat(call.result()).isEqualTo(Value.of(49));
  }

  @Test
  void aFunctionThatTheCallerSendsAlongRunsWhereCodeIsAccepted() {
    kit.call("w1", "", "attach", id("w1"), "w1", List.of("score")).result();
    assertThat(kit.callAnonymously("run", "code").failure()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("accepts functions by value");
    attach("w2");
    KitCall call = kit.callAnonymously("run", "code", List.of(1));
    DictValue task = task(take("w2"));
    assertThat(task.get("code")).isEqualTo(Value.of("code"));
    handIn("w2", answer(task, "done"));
    assertThat(call.result()).isEqualTo(Value.of("done"));
  }

  @Test
  void tasksOfPoolsAreSharedOutEvenly() {
    attach("w1");
    attach("w2");
    IntStream.range(0, 5).forEach(n -> kit.callAnonymously("run", "code"));
    assertThat(((ListValue) kit.call("w1", "", "take", id("w1"), List.of(), 16).result()).items()).hasSize(3);
    assertThat(((ListValue) kit.call("w2", "", "take", id("w2"), List.of(), 16).result()).items()).hasSize(1);
  }

  @Test
  void aCallThatAWorkerGivesBackHasNotBegun() {
    attach("w1", "score");
    attach("w2", "score");
    KitCall only = kit.callAnonymously("call", "score", List.of(), Map.of(), 1);
    DictValue task = task(take("w1"));
    KitCall other = take("w2");
    kit.call("w1", "", "take", id("w1"), List.of(Map.of("id", number(task), "unstarted", true)), 0, 0).result();
    assertThat(task(other)).isEqualTo(task);
    kit.endSession("w1");
    handIn("w2", answer(task, 5));
    assertThat(only.result()).isEqualTo(Value.of(5));
  }

  private KitCall decline(String worker, KitCall take, String lacks) {
    return take(worker, Map.of("id", number(task(take)), "lacks", lacks));
  }

  @Test
  void aDeclinedCallWaitsForAWorkerThatHasNotDeclinedIt() {
    attach("w1");
    attach("w2");
    KitCall once = kit.callAnonymously("run", "code", List.of(), Map.of(), 1);
    KitCall first = decline("w1", take("w1"), "module 'a'");
    assertThat(detail("workers_lack")).as("w2 has not tried").isNull();
    KitCall second = decline("w2", take("w2"), "module 'b'");
    assertThat(List.of(first, second, once)).noneMatch(KitCall::isAnswered);
    assertThat(detail("workers_lack")).isEqualTo(Value.of("module 'b'"));
    assertThat(((DictValue) kit.callAnonymously("offered").result()).get("declined")).isEqualTo(Value.of(1));

    attach("w3");
    DictValue task = task(take("w3"));
    assertThat(task.get("attempt")).isEqualTo(Value.of(1));
    handIn("w3", answer(task, 5));
    assertThat(once.result()).isEqualTo(Value.of(5));
    assertThat(((DictValue) kit.callAnonymously("offered").result()).get("declined")).isNull();
  }

  @Test
  void aWorkerThatDeclinesACallGetsThoseBehindIt() {
    attach("w1");
    kit.callAnonymously("run", "foreign");
    kit.callAnonymously("run", "own");
    assertThat(task(decline("w1", take("w1"), "m".repeat(1_000))).get("code")).isEqualTo(Value.of("own"));
    assertThat(detail("workers_lack")).isEqualTo(Value.of("m".repeat(255) + "…"));
  }

  @Test
  void aDeclinedCallGoesToAnIdleWorkerAtOnce() {
    attach("w1");
    attach("w2");
    kit.callAnonymously("run", "code");
    KitCall taken = take("w1");
    KitCall idle = take("w2");
    decline("w1", taken, "module 'a'");
    assertThat(task(idle)).isEqualTo(task(taken));
  }

  @Test
  void aDeclinedCallHasNotRunWhenTheLastWorkerStaysAway() {
    attach("w1");
    KitCall call = kit.callAnonymously("run", "code");
    decline("w1", take("w1"), "module 'a'");
    kit.passTime(60_000);
    assertThat(call.isAnswered()).isFalse();
    kit.endSession("w1");
    kit.passTime(30_000);
    assertThat(call.failure()).isInstanceOf(Unavailable.class);
  }

  @Test
  void aFunctionThatNobodyOffersIsRefusedAndTheMessageNamesThoseThereAre() {
    attach("w1", "score", "rank");
    assertThat(kit.callAnonymously("call", "scor").failure()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("'scor'").hasMessageContaining("rank, score");
  }

  @Test
  void callsAreTakenInTheirOrderAndSpreadOverIdleWorkers() {
    attach("w1", "f");
    attach("w2", "f");
    KitCall first = take("w1");
    KitCall second = take("w2");
    KitCall third = take("w1");
    List<KitCall> calls = IntStream.range(0, 5).mapToObj(i -> kit.callAnonymously("call", "f", List.of(i))).toList();
    assertThat(task(first).get("args")).isEqualTo(Value.list(Value.of(0)));
    assertThat(task(second).get("args")).isEqualTo(Value.list(Value.of(1)));
    assertThat(task(third).get("args")).isEqualTo(Value.list(Value.of(2)));
    KitCall both = kit.call("w2", "", "take", id("w2"), List.of(), 10);
    assertThat(((ListValue) both.result()).items()).extracting(task -> ((DictValue) task).get("args"))
        .containsExactly(Value.list(Value.of(3)), Value.list(Value.of(4)));
    assertThat(calls).noneMatch(KitCall::isAnswered);
  }

  @Test
  void whatAFunctionRaisesReachesItsCaller() {
    attach("w1", "f");
    KitCall call = kit.callAnonymously("call", "f");
    handIn("w1", Map.of("id", number(task(take("w1"))), "error", Map.of("type", "NoMoney", "message", "only 4 left",
        "arguments", List.of("only 4 left", 5), "stack", "line 1", "instance", "itself")));
    Failed failure = (Failed) call.failure();
    assertThat(failure.type()).isEqualTo("NoMoney");
    assertThat(failure).hasMessage("only 4 left");
    assertThat(failure.remoteStack()).isEqualTo("line 1");
    assertThat(failure.instance()).isEqualTo(Value.of("itself"));
    assertThat(failure.arguments()).isEqualTo(List.of(Value.of("only 4 left"), Value.of(5)));
  }

  @Test
  void anErrorFitsTheCallersFrame() {
    attach("w1", "f");
    KitCall call = kit.callAnonymously("call", "f");
    handIn("w1", Map.of("id", number(task(take("w1"))), "error", Map.of("type", "ValueError", "message",
        "m".repeat(1 << 20), "arguments", List.of("a".repeat(1 << 20)), "stack", "s".repeat(5_000) + "!")));
    Failed failure = (Failed) call.failure();
    assertThat(failure.getMessage()).hasSize((1 << 16) + 1).endsWith("m…");
    assertThat(failure.arguments()).isEqualTo(List.of(Value.of(failure.getMessage())));
    assertThat(failure.remoteStack()).hasSize(4_096).endsWith("s!");
  }

  @Test
  void theDeadlineOfTheCallerIsTheWorkersTimeout() {
    attach("w1", "f");
    kit.request("call", "f").within(500).send();
    kit.passTime(200);
    assertThat(task(take("w1")).get("timeout")).isEqualTo(Value.of(300));
  }

  // ---------------------------------------------------------------- what holds when: not taken yet

  @Test
  void aCallThatNobodyHasTakenEndsWithoutHavingRun() {
    attach("w1", "f");
    KitCall late = kit.request("call", "f").within(100).send();
    KitCall cancelled = kit.callAnonymously("call", "f");
    KitCall orphan = kit.call("c1", "", "call", "f");
    kit.passTime(100);
    kit.cancel(cancelled);
    kit.endSession("c1");
    assertThat(late.failure()).isInstanceOf(Timeout.class);
    assertThat(cancelled.failure()).isInstanceOf(Cancelled.class);
    assertThat(orphan.failure()).isInstanceOf(Cancelled.class);
    assertThat(take("w1").isAnswered()).isFalse(); // nothing is handed out
    assertThat(detail("waiting_calls")).isEqualTo(Value.of(0));
    assertThat(detail("bytes")).isEqualTo(Value.of(0));
  }

  @Test
  void aCallWaitsForAnotherWorkerWhenTheLastOneIsGone() {
    attach("w1", "f");
    KitCall call = kit.callAnonymously("call", "f");
    kit.endSession("w1");
    assertThat(call.isAnswered()).isFalse();
    attach("w2", "f");
    handIn("w2", answer(task(take("w2")), 1));
    assertThat(call.result()).isEqualTo(Value.of(1));
  }

  @Test
  void callsWaitForAWorkerToComeBackButNotForEver() {
    kit = ObjectKit.of(TYPE, "patience_ms", 1_000);
    attach("w1", "f");
    KitCall begun = kit.callAnonymously("call", "f");
    task(take("w1"));
    kit.endSession("w1");
    kit.passTime(400);
    KitCall later = kit.callAnonymously("call", "f");
    assertThat(kit.callAnonymously("call", "g").failure()).isInstanceOf(Unavailable.class);
    kit.passTime(599);
    assertThat(List.of(begun, later)).noneMatch(KitCall::isAnswered);
    kit.passTime(1);
    assertThat(begun.failure()).isInstanceOf(Unknown.class).hasMessageContaining("within 1000 ms");
    assertThat(later.failure()).isInstanceOf(Unavailable.class);
    assertThat(kit.callAnonymously("call", "f").failure()).isInstanceOf(Unavailable.class);
    assertThat(detail("waiting_calls")).isEqualTo(Value.of(0));
  }

  @Test
  void aRepeatedCallJoinsTheOneThatWaits() {
    attach("w1", "f");
    KitCall call = kit.request("call", "f").as("c1", "").numbered(1, 0).send();
    KitCall repeat = kit.request("call", "f").as("c1", "").numbered(1, 0).send();
    DictValue task = task(take("w1"));
    KitCall another = kit.request("call", "f").as("c1", "").numbered(1, 0).send();
    assertThat(take("w1").isAnswered()).isFalse();
    handIn("w1", answer(task, 5));
    KitCall late = kit.request("call", "f").as("c1", "").numbered(1, 0).send();
    assertThat(List.of(call, repeat, another, late)).extracting(KitCall::result).containsOnly(Value.of(5));
  }

  // ---------------------------------------------------------------- what holds when: taken

  @Test
  void aFunctionWhoseWorkerIsLostRunsAgainElsewhereWithTheSameIdAndTheNextAttempt() {
    attach("w1", "f");
    attach("w2", "f");
    KitCall call = kit.callAnonymously("call", "f");
    DictValue first = task(take("w1"));
    KitCall idle = take("w2");
    kit.endSession("w1");
    DictValue second = task(idle);
    assertThat(second.get("id")).isEqualTo(first.get("id"));
    assertThat(List.of(first.get("attempt"), second.get("attempt"))).containsExactly(Value.of(1), Value.of(2));
    handIn("w2", answer(second, "ok"));
    assertThat(call.result()).isEqualTo(Value.of("ok"));
  }

  @Test
  void aFunctionRunsNoMoreThanTriesTimes() {
    KitCall call = null;
    for (int i = 1; i <= 3; i++) {
      attach("w" + i, "f");
      call = call == null ? kit.callAnonymously("call", "f", List.of(), Map.of(), 3) : call;
      assertThat(task(take("w" + i)).get("attempt")).isEqualTo(Value.of(i));
      assertThat(call.isAnswered()).isFalse();
      kit.endSession("w" + i);
    }
    assertThat(call.failure()).isInstanceOf(Unknown.class).hasMessageContaining("w3 was lost");
  }

  @Test
  void aTakenCallWhoseCallerLeavesIsUnknownAndItsWorkerIsTold() {
    attach("w1", "f");
    KitCall late = kit.request("call", "f").within(100).send();
    KitCall cancelled = kit.callAnonymously("call", "f");
    KitCall orphan = kit.call("c1", "", "call", "f");
    List<Value> taken = ((ListValue) kit.call("w1", "", "take", id("w1"), List.of(), 3).result()).items();
    KitCall listener = kit.call("w1", "", "take", id("w1"), List.of(), 0);
    kit.passTime(100);
    assertThat(late.failure()).isInstanceOf(Unknown.class);
    assertThat(task(listener)).isEqualTo(DictValue.of("type", "cancel_task", "id", number((DictValue) taken.get(0))));
    kit.cancel(cancelled);
    kit.endSession("c1");
    assertThat(cancelled.failure()).isInstanceOf(Unknown.class);
    assertThat(orphan.failure()).isInstanceOf(Unknown.class);
    KitCall news = take("w1", answer((DictValue) taken.get(0), "too late"));
    assertThat(((ListValue) news.result()).items()).extracting(one -> ((DictValue) one).get("type"))
        .containsOnly(Value.of("cancel_task")).hasSize(2);
  }

  @Test
  void aRepeatOfACallThatBecameUnknownDoesNotRun() {
    attach("w1", "f");
    kit.request("call", "f").as("c1", "").numbered(1, 0).within(100).send();
    task(take("w1"));
    kit.passTime(100);
    KitCall repeat = kit.request("call", "f").as("c1", "").numbered(1, 0).send();
    assertThat(repeat.failure()).isInstanceOf(Unknown.class);
  }

  @Test
  void aCallBelongsToTheSessionThatTookIt() {
    attach("w1", "f");
    KitCall call = kit.callAnonymously("call", "f");
    task(kit.call("thread", "", "take", id("w1")));
    kit.endSession("thread");
    DictValue again = task(take("w1"));
    assertThat(again.get("attempt")).isEqualTo(Value.of(2));
    handIn("w1", answer(again, 1));
    assertThat(call.result()).isEqualTo(Value.of(1));
  }

  @Test
  void whatTheTakerCannotReceiveGoesToAnotherAndIsRefusedInTheEnd() {
    attach("w1", "f");
    KitCall call = kit.callAnonymously("call", "f");
    TooLarge why = new TooLarge("the frame is too short");
    for (int i = 0; i < 3; i++) {
      assertThat(call.isAnswered()).isFalse();
      assertThat(kit.request("take", id("w1")).as("w1", "").refusing(why).send().failure()).isSameAs(why);
    }
    assertThat(call.failure()).isInstanceOf(TooLarge.class).hasMessageContaining("did not run");
  }

  @Test
  void aDroppedPoolSaysWhichCallsMayHaveRun() {
    attach("w1", "f");
    KitCall taken = kit.callAnonymously("call", "f");
    task(take("w1"));
    KitCall waiting = kit.callAnonymously("call", "f");
    kit.callAnonymously("drop");
    assertThat(taken.failure()).isInstanceOf(Unknown.class);
    assertThat(waiting.failure()).isInstanceOf(ObjectGone.class);
  }

  // ---------------------------------------------------------------- objects

  @Test
  void anObjectLivesInTheWorkerThatMadeIt() {
    attach("w1");
    attach("w2");
    String bob = makeEmployee("w1");
    KitCall idle = take("w2");
    KitCall call = kit.callAnonymously("invoke", bob, "raise_salary", List.of(10));
    assertThat(idle.isAnswered()).isFalse();
    DictValue task = task(take("w1"));
    assertThat(task).isEqualTo(DictValue.of("type", "call_method", "id", number(task), "object", "7f", "method",
        "raise_salary", "args", List.of(10), "named", Map.of(), "timeout", null));
    handIn("w1", answer(task, 55_000));
    assertThat(call.result()).isEqualTo(DictValue.of("result", 55_000, "object", null));
  }

  @Test
  void aMethodCanReturnAnotherObject() {
    attach("w1");
    String bob = makeEmployee("w1");
    KitCall call = kit.callAnonymously("invoke", bob, "reports");
    Map<String, Object> iterator = Map.of("id", "80", "typeid", "Iterator", "methods", List.of("__next__"));
    handIn("w1", Map.of("id", number(task(take("w1"))), "object", iterator));
    DictValue shared = (DictValue) ((DictValue) call.result()).get("object");
    String prefix = bob.substring(0, bob.indexOf('.'));
    assertThat(shared).isEqualTo(DictValue.of("id", prefix + ".80", "typeid", "Iterator", "methods",
        List.of("__next__")));
    KitCall function = kit.callAnonymously("run", "f");
    handIn("w1", Map.of("id", number(task(take("w1"))), "object", iterator));
    assertThat(function.failure()).isInstanceOf(Failed.class).hasMessageContaining("only classes and methods");
  }

  @Test
  void aMethodNeverRunsTwiceAndItsObjectEndsWithTheWorker() {
    attach("w1");
    attach("w2");
    String bob = makeEmployee("w1");
    KitCall running = kit.callAnonymously("invoke", bob, "raise_salary");
    task(take("w1"));
    KitCall waiting = kit.callAnonymously("invoke", bob, "raise_salary");
    KitCall idle = take("w2");
    kit.endSession("w1");
    assertThat(running.failure()).isInstanceOf(Unknown.class);
    assertThat(waiting.failure()).isInstanceOf(ObjectGone.class).hasMessageContaining("before the call ran");
    assertThat(kit.callAnonymously("invoke", bob, "raise_salary").failure()).isInstanceOf(ObjectGone.class);
    assertThat(idle.isAnswered()).isFalse();
  }

  @Test
  void makingAnObjectNeverRunsTwice() {
    attach("w1");
    attach("w2");
    KitCall made = kit.callAnonymously("make", "Employee");
    task(take("w1"));
    kit.endSession("w1");
    assertThat(made.failure()).isInstanceOf(Unknown.class);
    assertThat(take("w2").isAnswered()).isFalse();
  }

  @Test
  void aClassThatNobodyOffersIsNull() {
    assertThat(kit.callAnonymously("make", "Employee").result()).isEqualTo(Value.none());
  }

  @Test
  void theWorkerIsToldToForgetObjectsThatNobodyNeeds() {
    attach("w1");
    String bob = makeEmployee("w1");
    kit.callAnonymously("forget", bob).result();
    assertThat(task(take("w1"))).isEqualTo(DictValue.of("type", "forget_object", "object", "7f"));

    KitCall left = kit.callAnonymously("make", "Employee");
    DictValue task = task(take("w1"));
    kit.cancel(left);
    task(take("w1")); // that the call was cancelled
    KitCall news = handIn("w1", Map.of("id", number(task), "object", Map.of("id", "90", "typeid", "Employee", "methods",
        List.of())));
    assertThat(task(news)).isEqualTo(DictValue.of("type", "forget_object", "object", "90"));
    kit.endSession("w1");
    assertThat(kit.callAnonymously("forget", bob).result()).isEqualTo(Value.none());
  }

  // ---------------------------------------------------------------- threads with objects of their own

  private KitCall takeOfThread(String worker, String thread) {
    return kit.call(worker, "", "take", id(worker), List.of(), 1, null, thread);
  }

  @Test
  void whatConcernsAnObjectGoesToItsThreadAlone() {
    attach("w1", "f");
    String bob = makeEmployee("w1", "t1/7f");
    KitCall any = take("w1");
    KitCall other = takeOfThread("w1", "t2");
    KitCall first = kit.callAnonymously("invoke", bob, "raise_salary"); // before the thread has ever asked
    KitCall second = kit.callAnonymously("invoke", bob, "raise_salary");
    kit.callAnonymously("forget", bob).result();
    assertThat(any.isAnswered()).isFalse();
    List<Value> taken = ((ListValue) takeOfThread("w1", "t1").result()).items();
    assertThat(taken).extracting(task -> ((DictValue) task).get("type"))
        .containsExactly(Value.of("forget_object"), Value.of("call_method"));
    assertThat(((DictValue) taken.get(1)).get("object")).isEqualTo(Value.of("t1/7f"));
    handIn("w1", answer((DictValue) taken.get(1), 1));
    assertThat(first.result()).isEqualTo(DictValue.of("result", 1, "object", null));
    assertThat(second.isAnswered()).isFalse();
    KitCall function = kit.callAnonymously("call", "f");
    handIn("w1", answer(task(any), 2));
    assertThat(function.result()).isEqualTo(Value.of(2));
    assertThat(other.isAnswered()).isFalse();
    kit.endSession("w1");
    assertThat(second.failure()).isInstanceOf(ObjectGone.class);
    assertThat(other.failure()).isNotNull();
  }

  @Test
  void aCallThatItsThreadCannotReceiveWaitsForItAgain() {
    attach("w1");
    String bob = makeEmployee("w1", "t1/7f");
    KitCall call = kit.callAnonymously("invoke", bob, "raise_salary");
    TooLarge why = new TooLarge("the frame is too short");
    assertThat(kit.request("take", id("w1"), List.of(), 1, null, "t1").as("w1", "").refusing(why).send().failure())
        .isSameAs(why);
    handIn("w1", answer(task(takeOfThread("w1", "t1")), 1));
    assertThat(call.result()).isEqualTo(DictValue.of("result", 1, "object", null));
  }

  @Test
  void aWorkerHasAThousandThreadsAtMostAndTheirNamesAreShort() {
    attach("w1");
    for (int i = 0; i < 1000; i++) {
      kit.call("w1", "", "take", id("w1"), List.of(), 1, 0, "t" + i).result();
    }
    assertThat(takeOfThread("w1", "one more").failure()).isInstanceOf(Unavailable.class).hasMessageContaining("1000");
    assertThat(takeOfThread("w1", "t".repeat(256)).failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("255");
    assertThat(takeOfThread("w1", "a/b").failure()).isInstanceOf(BadArguments.class).hasMessageContaining("'/'");
    assertThat(kit.call("w1", "", "take", id("w1"), List.of(), 0, 0, "t1").failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("at least 1");
  }

  // ---------------------------------------------------------------- workers

  @Test
  void aWorkerNeedsASessionAndEndsWithIt() {
    assertThat(kit.callAnonymously("attach", id("w1"), "w1").failure()).isInstanceOf(Denied.class);
    attach("w1", "f");
    KitCall taker = kit.call("thread", "", "take", id("w1"));
    kit.endSession("w1");
    assertThat(taker.failure()).isInstanceOf(ObjectGone.class).hasMessageContaining("Attach again");
    assertThat(kit.call("thread", "", "take", id("w1")).failure()).isInstanceOf(ObjectGone.class);
  }

  @Test
  void offeredShowsWhatThereIsAndWhatEachWorkerDoes() {
    attach("w1", "score", "rank");
    attach("w2", "score");
    take("w2");
    kit.callAnonymously("call", "rank");
    task(take("w1"));
    DictValue offered = (DictValue) kit.callAnonymously("offered").result();
    assertThat(offered.get("functions")).isEqualTo(Value.from(List.of("rank", "score")));
    assertThat(((DictValue) offered.get("classes")).entries()).containsOnlyKeys(Value.of("Employee"));
    List<String> workers = new ArrayList<>();
    ((ListValue) offered.get("workers")).items().stream().map(DictValue.class::cast).forEach(worker ->
        workers.add(worker.get("name") + " " + worker.get("running") + " " + worker.get("idle")));
    assertThat(workers).containsExactlyInAnyOrder("'w1' 1 0", "'w2' 0 1");
  }

  @Test
  void aCallInABatchIsRefused() {
    attach("w1", "f");
    assertThat(kit.callAnonymously("batch", List.of(Map.of("op", "call", "args", List.of("f")))).failure())
        .isInstanceOf(BadArguments.class).hasMessageContaining("batch");
    assertThat(take("w1").isAnswered()).isFalse();
  }

  // ---------------------------------------------------------------- limits

  @Test
  void unansweredCallsAndTheirBytesAreLimited() {
    kit = ObjectKit.of(TYPE, "calls", 2, "bytes", 1_000);
    attach("w1", "f");
    assertThat(kit.callAnonymously("call", "f", List.of("x".repeat(1_000))).failure()).isInstanceOf(TooLarge.class)
        .hasMessageContaining("1000 bytes");
    kit.callAnonymously("call", "f", List.of("x".repeat(900)));
    assertThat(kit.callAnonymously("call", "f", List.of("x".repeat(200))).failure()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("bytes");
    kit.callAnonymously("call", "f");
    assertThat(kit.callAnonymously("call", "f").failure()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("2 unanswered calls");
    handIn("w1", answer(task(take("w1")), 1));
    kit.callAnonymously("call", "f", List.of("x".repeat(900))); // there is room again
    assertThat(detail("waiting_calls")).isEqualTo(Value.of(1));
  }

  @Test
  void workersAndWhatTheyOfferAreLimited() {
    kit = ObjectKit.of(TYPE, "workers", 1);
    assertThat(kit.call("w1", "", "attach", id("w1"), "n", List.of("f".repeat(1 << 18))).failure())
        .isInstanceOf(TooLarge.class).hasMessageContaining("262144");
    assertThat(kit.call("w1", "", "attach", "short", "n").failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("16 to 255");
    assertThat(kit.call("w1", "", "attach", id("w1"), "n".repeat(256)).failure()).isInstanceOf(BadArguments.class);
    attach("w1");
    assertThat(kit.call("w1", "", "attach", id("w1"), "n").failure()).isInstanceOf(BadArguments.class)
        .hasMessageContaining("attached already");
    assertThat(kit.call("w2", "", "attach", id("w2"), "n").failure()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("1 workers");
    assertThat(kit.call("w1", "", "take", id("w1"), List.of(), 1_001).failure()).isInstanceOf(BadArguments.class);
    assertThat(kit.callAnonymously("run", "f", List.of(), Map.of(), 101).failure()).isInstanceOf(BadArguments.class);
  }

  @Test
  void optionsHaveLimits() {
    for (String option : List.of("calls", "bytes", "workers", "patience_ms")) {
      assertThatThrownBy(() -> ObjectKit.of(TYPE, option, 0)).isInstanceOf(BadArguments.class)
          .hasMessageContaining("'" + option + "' is 1 to");
    }
  }

  @Test
  void theJournalHasTheWorkersButNeitherTheirIdsNorTheirCalls() {
    attach("w1", "score");
    KitCall call = kit.call("ann", "", "call", "score", List.of(1));
    handIn("w1", answer(task(take("w1")), 2));
    assertThat(call.result()).isEqualTo(Value.of(2));
    assertThat(kit.facts()).singleElement().asString().contains("w1", "score").doesNotContain(id("w1"));
    assertThat(kit.runtime().capture().factNumber()).as("from where other hosts count on").isEqualTo(1);
  }

  private KitCall offerActor(String type, String method, String doc) {
    return kit.call("w1", "", "offer_actor", type, id("w1"),
        Map.of("doc", doc, "methods", Map.of(method, Map.of("doc", "", "reads", false))));
  }

  private KitCall act(String type) {
    return kit.callAnonymously("act",
        JavaValues.toValue(new ActorTurn(type, "1", "add", 0, DictValue.of(), Map.of(), 0)));
  }

  @ReleaseTest
  @Test
  void offersOfActorsHaveLimits() {
    attach("w1");
    assertThat(offerActor("Cart", "add", "").failure()).hasMessageContaining("lower-case");
    assertThat(offerActor("cart", "drop", "").failure()).hasMessageContaining("method 'drop'");
    assertThat(offerActor("cart", "a b", "").failure()).hasMessageContaining("method 'a b'");
    assertThat(offerActor("cart", "add", "x".repeat(1 << 18)).failure()).hasMessageContaining("shorten the docs");
    IntStream.range(0, 1_000).forEach(number -> offerActor("type" + number, "add", "").result());
    assertThat(offerActor("cart", "add", "").failure()).hasMessageContaining("1000 types");
  }

  @Test
  void actorsWithoutAWorkerLeaveRoomForOthers() {
    attach("w1");
    offerActor("cart", "add", "").result();
    IntStream.range(0, 1_000).forEach(number -> act("stock"));
    assertThat(act("stock").failure()).hasMessageContaining("1000 calls wait for the actor type 'stock'");
    KitCall served = act("cart");
    DictValue task = task(take("w1"));
    kit.call("of an earlier attempt", "", "take", id("w1"), List.of(answer(task, 1)), 0, 0).result();
    handIn("w1", answer(task, 2)).result();
    assertThat(((DictValue) served.result()).get("result")).isEqualTo(Value.of(2));
  }

  @Test
  void onlyTheSessionThatRunsAMethodSendsAsksAndReadsForIt() {
    attach("w1");
    offerActor("cart", "add", "").result();
    KitCall call = act("cart");
    DictValue task = task(take("w1"));
    Map<String, Object> message = Map.of("object", "jobs", "op", "size", "args", List.of());
    assertThat(kit.call("other", "", "actor_asks", id("w1"), number(task), message).failure())
        .hasMessageContaining("another session");
    assertThat(kit.call("other", "", "actor_entries", id("w1"), number(task), Map.of("name", "lines")).failure())
        .hasMessageContaining("another session");
    assertThat(kit.call("w1", "", "actor_schemas", id("w1"), "order").failure()).hasMessageContaining("its own types");
    kit.call("w1", "", "actor_sends", id("w1"), number(task), List.of(message)).result();
    handIn("w1", answer(task, 1)).result();
    assertThat(call.failure()).hasMessageContaining("'to_actors' has 0");
  }

  private KitCall offerOrder(String worker, List<String> methods, List<String> internal, Map<String, Integer> tasks) {
    return kit.call(worker, "", "offer_actor", "order", id(worker), Map.of("doc", "", "methods",
        methods.stream().collect(Collectors.toMap(name -> name, name -> Map.of("doc", "", "reads", false))),
        "rules", Map.of("handles_refusals", false, "internal", internal, "tasks", tasks)));
  }

  @Test
  void aMethodThatTheRemainingWorkersHaveDeclinedDoesNotWaitForOneThatLeaves() {
    for (String worker : List.of("w1", "w2")) {
      attach(worker);
      offerOrder(worker, List.of("add"), List.of(), Map.of()).result();
    }
    KitCall method = act("order");
    KitCall next = decline("w2", take("w2"), "a reader");
    assertThat(method.isAnswered()).as("w1 has not tried").isFalse();
    kit.call("w1", "", "leave", id("w1"));
    decline("w2", next, "a reader");
    assertThat(((DictValue) method.result()).get("lacks")).isEqualTo(Value.of("a reader"));
  }

  private KitCall attempt(String function) {
    return attempt(function, 4_000, 0);
  }

  private KitCall attempt(String function, long timeoutMs, int losses) {
    return attempt(function, timeoutMs, losses, Optional.empty());
  }

  private KitCall attempt(String function, long timeoutMs, int losses, Optional<Long> slotMs) {
    return kit.callAnonymously("act", JavaValues.toValue(new ActorTurn("order", "1", function, 0, DictValue.of(),
        Map.of(), 0, Optional.empty(), Optional.of(timeoutMs), Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.of(new ActorTurn.AttemptOfTask("id", 1, true, Optional.empty(), Optional.of(losses),
            Optional.empty(), Optional.empty(), slotMs)))));
  }

  private KitCall takeAttempt(String worker) {
    return kit.call(worker, "", "take", id(worker), List.of(), 1, null, "tasks");
  }

  @Test
  void anAttemptGoesOnlyToTheThreadForTasksAndItsTimeBeginsThere() {
    attach("w1");
    attach("old");
    offerOrder("w1", List.of(), List.of(), Map.of("charge", 1)).result();
    offerOrder("old", List.of(), List.of(), Map.of()).result();
    assertThat(attempt("refund").result().toString()).contains("the task 'order.refund'");
    List<KitCall> others = List.of(take("w1"), takeAttempt("old"));
    KitCall call = attempt("charge");
    kit.passTime(60_000);
    long id = number(task(takeAttempt("w1")));
    KitCall news = takeAttempt("w1");
    kit.passTime(3_999);
    assertThat(call.isAnswered()).isFalse();
    kit.passTime(1);
    assertThat(call.failure()).hasMessageContaining("longer than 4000 ms");
    assertThat(task(news)).isEqualTo(DictValue.of("type", "cancel_task", "id", id));
    assertThat(others).noneMatch(KitCall::isAnswered);
  }

  @Test
  void anAttemptWithASlotPassesALongLineAndIsReturnedOnlyIfNoWorkerHasBegunIt() {
    attach("w1");
    offerOrder("w1", List.of(), List.of(), Map.of("charge", 9, "mail", 9)).result();
    List<KitCall> unrated = List.of(attempt("charge"), attempt("charge"), attempt("charge"));
    KitCall taken = attempt("mail", 4_000, 0, Optional.of(300L));
    KitCall left = attempt("mail", 4_000, 0, Optional.of(300L));
    assertThat(task(takeAttempt("w1")) + " " + task(takeAttempt("w1"))).contains("charge", "mail");
    kit.passTime(300);
    assertThat(left.failure()).hasMessageContaining("during its slot");
    assertThat(taken.isAnswered()).isFalse();
    assertThat(unrated).noneMatch(KitCall::isAnswered);
  }

  @Test
  void suspectAttemptsBeginApartAndRunAloneBeforeALossCounts() {
    attach("w1");
    offerOrder("w1", List.of(), List.of(), Map.of("charge", 9)).result();
    List.of(2, 4, 3, 1).forEach(losses -> attempt("charge", 3_600_000, losses));
    assertThat(task(takeAttempt("w1")).toString()).contains("'losses': 2");
    assertThat(task(takeAttempt("w1")).toString()).contains("'losses': 1");
    KitCall second = takeAttempt("w1");
    kit.passTime(10_000);
    KitCall third = takeAttempt("w1");
    kit.passTime(600_000);
    assertThat(third.isAnswered()).isFalse();
    kit.call("w1", "", "take", id("w1"), List.of(Map.of("id", number(task(second)), "result", 1)), 0, 0).result();
    assertThat(task(third).toString()).contains("'losses': 3");
  }

  @Test
  void anAttemptThatOutlastsTheGraceOfItsWorkerIsNoLoss() {
    attach("w1");
    offerOrder("w1", List.of(), List.of(), Map.of("charge", 1)).result();
    KitCall call = attempt("charge");
    takeAttempt("w1").result();
    kit.call("w1", "", "leave", id("w1"), 0).result();
    kit.endSession("w1");
    assertThat(call.failure()).isInstanceOf(Unavailable.class).hasMessageContaining("--grace");
  }

  @Test
  void reportsInAnotherPoolThanThatOfTheHostReachNoActor() {
    attach("w1");
    offerOrder("w1", List.of(), List.of(), Map.of("charge", 1)).result();
    KitCall call = attempt("charge");
    assertThat(kit.call("w1", "", "task_reports", id("w1"), number(task(takeAttempt("w1"))), 0,
        List.of(List.of("add", List.of()))).result()).isEqualTo(Value.none());
    assertThat(call.isAnswered()).isFalse();
  }

  @Test
  void attemptsLeaveHalfOfThePoolToOtherCalls() {
    kit = ObjectKit.of(TYPE, "calls", 4);
    attach("w1");
    offerOrder("w1", List.of("add"), List.of(), Map.of("charge", 9)).result();
    assertThat(List.of(attempt("charge"), attempt("charge"), act("order"))).noneMatch(KitCall::isAnswered);
    assertThat(attempt("charge").failure()).hasMessageContaining("half of the pool");
  }

  @Test
  void offersOfInternalMethodsAndTasksHaveLimits() {
    attach("w1");
    assertThat(List.of(offerOrder("w1", List.of(), List.of("drop"), Map.of()),
        offerOrder("w1", List.of(), List.of(), Map.of("a.b", 1)),
        offerOrder("w1", List.of(), List.of(), Map.of("a", 2_001))))
        .allMatch(offer -> offer.failure() instanceof BadArguments);
    assertThat(offerOrder("w1", List.of(), Collections.nCopies(1 << 18, "a"), Map.of()).failure())
        .hasMessageContaining("offer less");
  }

  private KitCall act(String type, String key, Optional<Long> limitMs) {
    return kit.callAnonymously("act",
        JavaValues.toValue(new ActorTurn(type, key, "add", 0, DictValue.of(), Map.of(), 0, Optional.empty(), limitMs,
            Optional.empty(), Optional.empty())));
  }

  private List<DictValue> takeAll(String session) {
    return Stream.generate(() -> takeBatch(session)).takeWhile(batch -> !batch.isEmpty()).flatMap(List::stream)
        .toList();
  }

  private List<DictValue> takeBatch(String session) {
    return ((ListValue) kit.call(session, "", "take", id("w1"), List.of(), 1_000, 0).result()).items().stream()
        .map(DictValue.class::cast).filter(task -> task.get("type").equals(Value.of("call_actor"))).toList();
  }

  private static DictValue cartOf(int lines) {
    return DictValue.of("lines", Value.list(IntStream.range(0, lines).mapToObj(at -> DictValue.of("at", at)).toList()));
  }

  @Test
  void aCallKeepsOnlyTheNewRecordsOfItsAnswer() {
    attach("w1");
    offerActor("cart", "add", "").result();
    DictValue stored = UntypedState.after(null, cartOf(20));
    KitCall call = kit.callAnonymously("act",
        JavaValues.toValue(new ActorTurn("cart", "1", "add", 1, stored, Map.of(), 0)));
    handIn("w1", Map.of("id", number(task(take("w1"))), "effects", Map.of("deleted", false, "version", 1,
        "state", cartOf(21), "reminders", List.of(), "cancelled", List.of(), "to_actors", List.of()))).result();
    DictValue next = (DictValue) ((DictValue) ((DictValue) call.result()).get("effects")).get("state");
    assertThat(next).isEqualTo(cartOf(21));
    assertThat(((ListValue) next.get("lines")).items().get(19))
        .isSameAs(((ListValue) stored.get("lines")).items().get(19));
  }

  @Test
  void actorsWithABacklogTakeTurnsWithAllOthers() {
    attach("w1");
    offerActor("cart", "add", "").result();
    IntStream.range(0, 100).forEach(key -> act("cart", "idle", Optional.empty()));
    List.of("x", "y").forEach(key -> kit.callAnonymously("act", Map.of("type", "cart", "key", key, "method", "add",
        "version", 0, "state", Map.of(), "reminders", Map.of(), "now_ms", 0, "has_backlog", true)));
    assertThat(takeAll("w1")).map(task -> ((DictValue) task.get("turn")).get("key").toString()).hasSize(102)
        .startsWith("'x'", "'idle'", "'y'", "'idle'");
  }

  @Test
  void aMethodThatHasLostAWorkerOrHasAShortTimeLimitIsTakenAlone() {
    attach("w1");
    offerActor("cart", "add", "").result();
    List.of("a", "b").forEach(key -> act("cart", key, Optional.empty()));
    assertThat(takeBatch("killed")).hasSize(2);
    kit.endSession("killed");
    act("cart", "c", Optional.empty());
    act("cart", "d", Optional.of(10_000L));
    act("cart", "e", Optional.of(9_999L));
    act("cart", "f", Optional.empty());
    assertThat(Stream.generate(() -> takeBatch("w1").size()).limit(5)).containsExactly(1, 1, 2, 1, 1);
  }

  @Test
  void theMethodsOfABatchThatItsTakerCannotReceiveAreTakenAlone() {
    attach("w1");
    offerActor("cart", "add", "").result();
    List.of("a", "b").forEach(key -> act("cart", key, Optional.empty()));
    TooLarge why = new TooLarge("the frame is too short");
    assertThat(kit.request("take", id("w1"), List.of(), 2, 0).as("w1", "").refusing(why).send().failure())
        .isSameAs(why);
    assertThat(Stream.generate(() -> takeBatch("w1").size()).limit(2)).containsExactly(1, 1);
  }

  private static Map<String, Object> answerWithMessages(DictValue task, int count) {
    return Map.of("id", number(task), "result", 1, "effects", Map.of("deleted", false, "version", 1, "reminders",
        List.of(), "cancelled", List.of(), "to_actors", Collections.nCopies(count, false)));
  }

  private void sendForNextAnswers(String session, String... objects) {
    kit.call(session, "", "actor_sends", id("w1"), 0,
        Stream.of(objects).map(object -> Map.of("object", object, "op", "put", "args", List.of())).toList()).result();
  }

  @Test
  void theAnswersOfABatchShareOutItsMessagesAlsoIfOneCallerHasLeft() {
    attach("w1");
    offerActor("cart", "add", "").result();
    List<KitCall> calls = Stream.of("a", "b", "c").map(key -> act("cart", key, Optional.empty())).toList();
    List<DictValue> taken = takeBatch("w1");
    calls.get(1).cancel();
    sendForNextAnswers("w1", "one", "two", "lost", "last");
    kit.call("w1", "", "take", id("w1"), List.of(answerWithMessages(taken.get(0), 2),
        answerWithMessages(taken.get(1), 1), answerWithMessages(taken.get(2), 1)), 0, 0).result();
    assertThat(Stream.of(0, 2).map(at -> ((ListValue) ((DictValue) calls.get(at).result()).get("messages")).items()
        .stream().map(message -> ((DictValue) message).get("object")).toList()))
        .containsExactly(List.of(Value.of("one"), Value.of("two")), List.of(Value.of("last")));
  }

  @Test
  void messagesForTheNextAnswersCountOnlyInTheirSessionAndNumber() {
    attach("w1");
    offerActor("cart", "add", "").result();
    for (List<String> senderAndMessages : List.of(List.of("other", "one"), List.of("w1", "one", "two"))) {
      KitCall call = act("cart");
      DictValue task = task(take("w1"));
      takeBatch("other");
      sendForNextAnswers(senderAndMessages.get(0), senderAndMessages.stream().skip(1).toArray(String[]::new));
      kit.call("w1", "", "take", id("w1"), List.of(answerWithMessages(task, 1)), 0, 0).result();
      assertThat(call.failure()).hasMessageContaining("has sent 0 messages");
    }
  }

  @Test
  void onlyTheMethodThatKillsItsWorkerFails() {
    attach("w1");
    offerActor("cart", "add", "").result();
    List<KitCall> calls = IntStream.range(0, 21).mapToObj(key -> act("cart", "" + key, Optional.empty())).toList();
    for (int round = 0; round < 30; round++) {
      String session = "process" + round;
      List<DictValue> taken = takeAll(session);
      kit.passTime(2_000);
      if (taken.stream().anyMatch(task -> ((DictValue) task.get("turn")).get("key").equals(Value.of("7")))) {
        kit.endSession(session);
      } else {
        kit.call(session, "", "take", id("w1"), taken.stream().map(task -> answer(task, 1)).toList(), 0, 0).result();
      }
    }
    assertThat(calls.get(7).failure()).hasMessageContaining("5 workers were lost");
    calls.stream().filter(call -> call != calls.get(7)).forEach(KitCall::result);
  }

  @Test
  void slowMethodsOfOneTypeLeaveAWorkerRoomForOthers() {
    attach("w1");
    offerActor("cart", "add", "").result();
    offerActor("stock", "add", "").result();
    IntStream.range(0, 300).forEach(key -> act("cart", "" + key, Optional.empty()));
    act("stock");
    List<DictValue> taken = takeAll("w1");
    assertThat(taken).hasSize(257);
    assertThat(((DictValue) taken.get(256).get("turn")).get("type")).isEqualTo(Value.of("stock"));
    KitCall idle = kit.call("another thread", "", "take", id("w1"));
    kit.call("w1", "", "take", id("w1"), List.of(answer(taken.get(0), 1)), 0, 0).result();
    task(idle);
  }

  @Test
  void aHostCanWaitUntilAMethodWithoutACallerIsOver() {
    attach("w1");
    offerActor("cart", "add", "").result();
    KitCall call = act("cart");
    DictValue task = task(take("w1"));
    call.cancel();
    assertThat(kit.callAnonymously("actor_worker", "cart", "1", 0).result()).isEqualTo(Value.of("w1"));
    KitCall over = kit.callAnonymously("actor_worker", "cart", "1");
    assertThat(over.isAnswered()).isFalse();
    handIn("w1", answer(task, 1));
    assertThat(over.result()).isEqualTo(Value.none());
  }

  @Test
  void theTimeLimitOfAMethodCountsFromWhenAWorkerTakesIt() {
    attach("w1");
    offerActor("cart", "add", "").result();
    KitCall call = act("cart", "1", Optional.of(5_000L));
    kit.passTime(60_000);
    task(take("w1"));
    kit.passTime(4_999);
    assertThat(call.isAnswered()).isFalse();
    kit.passTime(1);
    assertThat(call.failure()).hasMessageContaining("time limit");
    assertThat(kit.call("w1", "", "offer_actor", "cart", id("w1"), Map.of("doc", "", "methods", Map.of(), "rules",
        Map.of("handles_refusals", true, "time_limit_ms", 0))).failure()).hasMessageContaining("1 ms or more");
  }

  @Test
  void theTimeLimitAlsoEndsTheWaitForAMethodWithoutACaller() {
    attach("w1");
    offerActor("cart", "add", "").result();
    KitCall call = act("cart", "1", Optional.of(5_000L));
    task(take("w1"));
    call.cancel();
    KitCall over = kit.callAnonymously("actor_worker", "cart", "1");
    kit.passTime(4_999);
    assertThat(over.isAnswered()).isFalse();
    kit.passTime(1);
    assertThat(over.result()).isEqualTo(Value.none());
  }

  @Test
  void methodsThatNobodyWaitsForCountUntilTheirWorkerAnswersOrIsLost() {
    attach("w1");
    offerActor("cart", "add", "").result();
    List<KitCall> calls = IntStream.range(0, 256).mapToObj(key -> act("cart", "" + key, Optional.of(5_000L))).toList();
    List<DictValue> taken = takeAll("threads");
    calls.subList(0, 100).forEach(KitCall::cancel);
    kit.passTime(5_000);
    IntStream.range(0, 256).forEach(key -> act("cart", "" + key, Optional.empty()));
    assertThat(takeAll("w1")).isEmpty();
    kit.call("threads", "", "take", id("w1"), List.of(answer(taken.get(0), 1), answer(taken.get(255), 1)), 0, 0)
        .result();
    assertThat(takeAll("w1")).hasSize(2);
    kit.endSession("threads");
    assertThat(takeAll("w1")).hasSize(254);
  }

  @Test
  void aSuspectThatHangsLetsTheNextOneBegin() {
    attach("w1");
    offerActor("cart", "add", "").result();
    IntStream.range(0, 3).forEach(key -> act("cart", "" + key, Optional.empty()));
    for (String session : List.of("first", "second")) {
      assertThat(takeAll(session)).hasSize(3);
      kit.passTime(2_000);
      kit.endSession(session);
    }
    assertThat(takeAll("w1")).hasSize(1);
    kit.passTime(9_999);
    assertThat(takeAll("w1")).isEmpty();
    kit.passTime(1);
    assertThat(takeAll("w1")).hasSize(1);
  }

  @Test
  void sessionsThatEndTogetherCostAnActorOneTry() {
    attach("w1");
    offerActor("cart", "add", "").result();
    KitCall call = act("cart");
    for (int thread = 0; thread < 24; thread++) {
      kit.passTime(thread < 20 ? 1 : 1_000);
      task(kit.call("thread" + thread, "", "take", id("w1")));
      kit.endSession("thread" + thread);
    }
    assertThat(call.failure()).hasMessageContaining("5 workers were lost");
  }
}
