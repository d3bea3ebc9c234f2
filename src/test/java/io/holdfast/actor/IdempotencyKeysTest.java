package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.holdfast.actor.Till.TillActor;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers and idle actors go at once to a disk, which works only when the test says so. So does the journal. */
class IdempotencyKeysTest {
  private static final int RETENTION_SECONDS = 100;

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private final ManualLoop loop = new ManualLoop();
  private final ActorClasses classes = new ActorClasses();
  private final QuotaAccount quota = new QuotaAccount("tills");
  private final Map<QuotaAccount, Predicate<String>> quotas = Map.of(quota, name -> true);
  private final List<StoredRecord> log = new ArrayList<>();
  private final Life journal = new Life(log, new AtomicLong());
  private final KitHost kit = new KitHost(() -> this.table, journal);
  private final List<Call> atWorker = new ArrayList<>();
  private final ActorHost host = (ActorHost) Proxy.newProxyInstance(getClass().getClassLoader(),
      new Class<?>[] {ActorHost.class},
      (proxy, method, arguments) -> method.getName().equals("quotas") ? quotas
          : method.getName().equals("deliver") && arguments[0] instanceof Call call && call.operation().equals("act")
          ? atWorker.add(call) : method.invoke(kit, arguments));
  private ActorTable table;

  @BeforeEach
  void begin() {
    kit.limits().setIdempotencyMs(RETENTION_SECONDS * 1_000L);
    classes.add(this, Actors.of(TillActor.class).read(), List.of());
    lead(List.of());
  }

  @AfterEach
  void end() {
    TillActor.GATES.clear();
    done(table.close(new Unavailable("the test is over")));
  }

  private void lead(List<StoredRecord> records) {
    if (table != null) {
      done(table.close(new Unavailable("another host leads")));
      table.uncount();
    }
    ReplayedActors actors = new ReplayedActors((session, latest) -> true, () -> PartitionLayout.UNDIVIDED,
        disk.in(directory), quotas);
    for (StoredRecord record : records) {
      if (record instanceof Dropped) {
        actors.remove(record.incarnation());
      } else {
        actors.replay(record);
      }
    }
    loop.run(() -> table = new ActorTable(host, classes, List.of(loop), actors));
  }

  private List<StoredRecord> snapshot() {
    List<StoredRecord> all = new ArrayList<>();
    Replica.Capture capture = table.capture();
    for (Optional<Captured> next = done(capture.next()); next.isPresent(); next = done(capture.next())) {
      Captured actor = next.get();
      all.add(new Kept(actor.made(), actor.factNumber(), actor.sessions(), actor.latest(), actor.answers()));
      all.add(new KeptFacts(actor.made().incarnation(), actor.encodeAll()));
    }
    return all;
  }

  private static CallData data(String actor, String key, String operation, Object... arguments) {
    return new CallData(CallTarget.of(actor), operation,
        Arguments.positional(Stream.of(arguments).map(JavaValues::toValue).toList()), Caller.anonymous(),
        Call.NO_DEADLINE, null, null).withIdempotencyKey(key == null ? null : new IdempotencyKey(key));
  }

  private static CallData withDeadline(CallData call, long deadlineMs) {
    return new CallData(call.target(), call.operation(), call.arguments(), call.caller(), deadlineMs, call.guard(),
        call.origin(), call.trace(), call.idempotencyKey());
  }

  private PromisedCall start(CallData data, String user) {
    PromisedCall call = new PromisedCall(data);
    call.madeBy(new Author(Author.AuthorKind.CLIENT, user, ""));
    table.call(call);
    return call;
  }

  private Future<Value> call(String key, String operation, Object... arguments) {
    return settled(start(data("till/1", key, operation, arguments), "").answer());
  }

  private <T> Future<T> settled(Future<T> future) {
    do {
      journal.keep(Integer.MAX_VALUE);
      disk.finish();
    } while (!journal.unkept.isEmpty());
    return future;
  }

  private <T> T done(Future<T> future) {
    assertThat(settled(future).succeeded()).as("%s", future).isTrue();
    return future.result();
  }

  private void assertGives(long total, Future<Value> answer) {
    assertThat(done(answer)).isEqualTo(Value.of(total));
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      loop.advance(Duration.ofSeconds(1));
      settled(null);
    }
  }

  private List<String> listed() {
    List<String> names = new ArrayList<>();
    for (Iterator<Map.Entry<String, Made>> all = done(table.from("", true, 100)); all.hasNext();) {
      Optional.ofNullable(all.next().getValue()).ifPresent(made -> names.add(made.object()));
    }
    return names;
  }

  @Test
  void aRepeatGetsTheFirstAnswerAndDoesNotRun() {
    PromisedCall first = start(data("till/1", "a", "pay", 5), "");
    assertGives(5, first.answer());
    assertGives(12, call("b", "pay", 7));
    PromisedCall repeat = start(data("till/1", "a", "pay", 5), "");
    assertGives(5, repeat.answer());
    assertThat(List.of(first.isReplay(), repeat.isReplay())).containsExactly(false, true);
    assertGives(12, call(null, "total"));
  }

  @Test
  void theAnswerIsInTheRecordOfItsOperationWhoseFormIsFixed() {
    assertGives(5, call("evt_81", "pay", 5));
    assertThat(((StoredRecord.Turn) log.get(1)).facts())
        .map(fact -> new String(fact, StandardCharsets.UTF_8).replace('"', '\'')).containsExactly(
            "['state_set',{'version':1,'state':{'total':5}}]",
            "['answer_kept',{'generation':1,'id':'NnM_Peapr6aYoCOUo0F0','until_ms':1735689700000,"
                + "'answer':['dEL1N_TMD2rhsu2qsqpDwW3A4tgxvKBaMq79',5]}]");
    assertThat(((KeptFacts) snapshot().get(1)).facts())
        .map(fact -> new String(fact, StandardCharsets.UTF_8).replace('"', '\'')).endsWith(
            "['answers_counted',{'generation':1,'first_ms':1735689700000,'last_ms':1735689700000,'bytes':80}]",
            "['answers_stored',{'generation':1,'answers':[['NnM_Peapr6aYoCOUo0F0',1735689700000,"
                + "['dEL1N_TMD2rhsu2qsqpDwW3A4tgxvKBaMq79',5]]]}]");
  }

  @Test
  void aKeyBelongsToOneUserAndOneActor() {
    assertGives(5, start(data("till/1", "a", "pay", 5), "ana").answer());
    assertGives(10, start(data("till/1", "a", "pay", 5), "bob").answer());
    assertGives(15, start(data("till/1", "naa", "pay", 5), "a").answer());
    assertGives(6, start(data("till/2", "a", "pay", 6), "ana").answer());
    assertGives(5, start(data("till/1", "a", "pay", 5), "ana").answer());
  }

  @Test
  void otherArgumentsAreRefusedButNotAnotherSpellingOfTheSame() {
    assertGives(5, call("a", "pay", 5));
    for (Future<Value> other : List.of(call("a", "pay", 6), call("a", "pay", 5, "USD"), call("a", "pay_later", 5),
        call("a", "total"))) {
      assertThat(other.cause()).isInstanceOf(BadArguments.class).hasMessageContaining("use a new key");
    }
    CallData same = data("till/1", "a", "pay");
    assertGives(5, start(same.asking(same.target(), "pay",
        Arguments.named(DictValue.of("currency", "EUR", "cents", 5.0))), "").answer());
    assertGives(5, call(null, "total"));
  }

  /** A later version of the till. */
  @SharedType("till")
  public interface RenamedTill {
    @Formerly("pay")
    Future<Long> charge(@Formerly("cents") long amount, @Default("\"EUR\"") String currency);
  }

  public static final class RenamedTillActor extends Actor<TillActor.State> implements RenamedTill {
    @Override
    protected TillActor.State initial() {
      return new TillActor.State(0);
    }

    @Override
    public Future<Long> charge(long amount, String currency) {
      setState(new TillActor.State(state().total() + amount));
      return Future.succeededFuture(state().total());
    }
  }

  @Test
  void aRepeatMayHaveTheNamesOfAnotherVersion() {
    assertGives(5, call("a", "pay", 5));
    classes.add(this, Actors.of(RenamedTillActor.class).read(), List.of());
    lead(List.copyOf(log));
    CallData same = data("till/1", "a", "charge");
    assertGives(5, start(same.asking(same.target(), "charge", Arguments.named(DictValue.of("amount", 5))), "")
        .answer());
    assertGives(5, call("a", "pay", 5));
    assertThat(call("a", "charge", 6).cause()).hasMessageContaining("use a new key");
    assertGives(12, call("b", "charge", 7));
    classes.add(this, Actors.of(TillActor.class).read(), List.of());
    lead(List.copyOf(log));
    assertGives(12, call("b", "pay", 7, "EUR"));
  }

  @Test
  void aWorkerFinishesTheMethodAfterItsDeadlineAndTheRepeatGetsItsAnswer() {
    classes.offered((DictValue) ValueJson.fromText("""
        {"purse": {"doc": "", "methods": {"pay": {"doc": "", "reads": false}},
          "rules": {"handles_refusals": false, "state": {"version": 1, "components": {}}}}}"""), 1, WorkerClass::new,
        (type, why) -> fail(why));
    kit.stub(SharedPool.WORKERS, whoRunsIt -> "a worker");
    CallData pay = data("purse/1", "a", "pay");
    Future<Value> first = settled(start(withDeadline(pay, loop.nowMs() + 1_000), "").answer());
    pass(2);
    assertThat(first.cause()).isInstanceOf(Unknown.class);

    Future<Value> repeat = settled(start(pay, "").answer());
    atWorker.get(0).succeed(DictValue.of("result", 1, "messages", List.of(), "effects",
        JavaValues.toValue(new ActorEffects(false, 1, Optional.empty(), List.of(), List.of(), List.of()))));
    assertGives(1, repeat);
    assertThat(atWorker).extracting(Call::deadlineMs).containsExactly(Call.NO_DEADLINE);
  }

  @Test
  void anExceptionIsAnAnswerButACallThatDidNotRunIsNone() {
    Failed first = (Failed) call("a", "pay", -3).cause();
    assertThat(call("b", "pay", "much").cause()).isInstanceOf(BadArguments.class);
    journal.refusal = "the disk is full";
    assertThat(call("b", "pay", 10).cause()).isInstanceOf(Unavailable.class);
    journal.refusal = null;
    assertGives(10, call("b", "pay", 10));
    lead(snapshot());
    Failed again = (Failed) call("a", "pay", -3).cause();
    assertThat(again).hasMessage("the till has only 0").matches(error -> error.is(RuntimeException.class));
    assertThat(List.of(again.type(), again.remoteStack())).containsExactly(first.type(), first.remoteStack());
  }

  @Test
  void aReadingOperationRunsAgain() {
    assertGives(0, call("r", "total"));
    assertThat(log).isEmpty();
    assertGives(5, call(null, "pay", 5));
    assertGives(5, call("r", "total"));
  }

  @Test
  void aRepeatWaitsForTheFirstCallAlsoIfNobodyElseDoes() {
    PromisedCall first = start(withDeadline(data("till/1", "a", "pay_later", 5), loop.nowMs() + 500), "");
    Future<Value> repeat = call("a", "pay_later", 5);
    first.cancel();
    pass(1);
    assertThat(first.answer().cause()).isInstanceOf(Unknown.class);
    loop.run(TillActor.GATES.remove()::complete);
    disk.finish();
    assertThat(repeat.isComplete()).as("before the journal has the answer").isFalse();
    assertGives(5, repeat);
    assertThat(TillActor.GATES).isEmpty();
  }

  @Test
  void answersOutliveADeletedActorWhichStaysInvisible() {
    assertGives(5, call("a", "pay", 5));
    assertGives(5, call("b", "close"));
    for (Runnable event : List.<Runnable>of(() -> { }, () -> pass(6), () -> lead(log), () -> lead(snapshot()))) {
      event.run();
      assertThat(listed()).isEmpty();
      assertThat(List.of((long) table.size(), table.use().get(0).actors(), table.use().get(0).onDisk(),
          quota.usedHere().objects())).containsOnly(0L);
      assertGives(5, call("a", "pay", 5));
      assertGives(5, call("b", "close"));
      assertGives(0, call(null, "total"));
    }
    assertGives(1, call("c", "pay", 1));
    pass(6);
    assertThat(table.isInHeap("till/1")).isFalse();
    assertThat(listed()).containsExactly("till/1");
  }

  @Test
  void watchersAndTheNumberOfTheStateShowNothingOfAnswers() {
    assertGives(5, call("a", "pay", 5));
    DictValue watched = (DictValue) done(call(null, "facts", 0, 100, 0));
    assertThat(watched.toString()).contains("state_set").doesNotContain("answer");
    Value before = done(call(null, StateCalls.READ, DictValue.of("wait_ms", 0)));
    assertGives(5, call("b", "pay", 0));
    assertThat(call("c", "pay", -6).cause()).isInstanceOf(Failed.class);
    assertThat(done(call(null, StateCalls.READ, DictValue.of("wait_ms", 0)))).isEqualTo(before);
    assertThat(((DictValue) done(call(null, "facts", watched.get("next"), 100, 0))).get("facts"))
        .isEqualTo(Value.list());
  }

  @Test
  void eachAnswerExpiresAtItsOwnTimeThroughRestarts() {
    for (int i = 1; i <= 10; i++) {
      assertGives(i, call("key " + i, "pay", 1));
      pass(RETENTION_SECONDS / 10 - (i == 10 ? 1 : 0));
    }
    lead(snapshot());
    assertGives(1, call("key 1", "pay", 1));
    pass(1);
    assertGives(11, call("key 1", "pay", 1));
    assertGives(11, call("key 1", "pay", 1));
    assertGives(2, call("key 2", "pay", 1));
  }

  @Test
  void aNewLeaderSoonTellsNewKeysWithoutTheDiskAndMissesNoEarlierOne() {
    IntStream.range(0, 30).forEach(i -> done(start(data("till/" + i % 3, "key " + i, "pay", 1), "").answer()));
    lead(snapshot());
    assertGives(11, call("while the filter is built", "pay", 1));
    Future<Value> fresh = start(data("till/1", "new", "pay", 1), "").answer();
    journal.keep(1);
    assertThat(fresh.result()).isEqualTo(Value.of(12));
    assertGives(11, call("while the filter is built", "pay", 1));
    assertGives(12, call("new", "pay", 1));
    IntStream.range(0, 30).forEach(i ->
        assertGives(i / 3 + 1, start(data("till/" + i % 3, "key " + i, "pay", 1), "").answer()));
  }

  @Test
  void theSpaceComesBackWithoutACallAndWithoutTheClass() {
    assertGives(1, call(null, "pay", 1));
    long ofState = quota.usedHere().bytes();
    for (int i = 0; i < 20; i++) {
      done(call("print " + i, "print", "x", 10_000 - i));
      done(start(data("till/gone" + i, "a", "close"), "").answer());
    }
    assertThat(quota.usedHere().bytes()).isGreaterThan(190_000);
    pass(6);
    assertThat(disk.dataBytes).isGreaterThan(190_000);
    classes.add(this, List.of(), List.of());
    lead(log);
    pass(RETENTION_SECONDS + 10);
    disk.passTime();
    disk.finish();
    assertThat(quota.usedHere().bytes()).isEqualTo(ofState);
    assertThat(disk.dataBytes).isLessThan(20_000);
    assertThat(snapshot()).as("the one actor that has a state").hasSize(2);
    lead(log);
    assertThat(snapshot()).hasSize(2);
  }

  @Test
  void aFullQuotaRefusesNewKeysAndStillAnswersRepeats() {
    assertGives(5, call("a", "pay", 5));
    quota.limit(Long.MAX_VALUE, Long.MAX_VALUE, quota.usedHere().bytes());
    assertThat(call("b", "pay", 0).cause()).isInstanceOf(TooLarge.class).hasMessageContaining("quota");
    assertGives(5, call("a", "pay", 5));
    assertGives(5, call(null, "close"));
  }

  @Test
  void anErasureRemovesNamesAndResultsOfActorsWithoutAStateAndNoCallRunsAgain() {
    assertGives(5, call("a", "pay", 5));
    List<CallData> calls = new ArrayList<>();
    for (String actor : List.of("till/on-disk", "till/loaded")) {
      pass(6);
      List<CallData> own = IntStream.range(0, 40).mapToObj(key -> data(actor, "k" + key, "print", "secret", 1_000))
          .toList(); // several pages
      own.forEach(each -> done(start(each, "").answer()));
      done(start(data(actor, null, "close"), "").answer());
      calls.addAll(own);
    }
    done(table.removeDeleted());
    int records = log.size();
    done(table.removeDeleted());
    assertThat(log).as("after a second erasure").hasSize(records);
    for (List<StoredRecord> stored : List.of(List.copyOf(log), snapshot())) {
      lead(stored);
      assertThat(snapshot()).filteredOn(Kept.class::isInstance).map(StoredRecord::object)
          .doesNotContain("till/on-disk", "till/loaded");
      assertThat(snapshot()).filteredOn(KeptFacts.class::isInstance).flatMap(kept -> ((KeptFacts) kept).facts())
          .isNotEmpty().noneMatch(fact -> new String(fact, StandardCharsets.UTF_8).contains("secret"));
      assertThat(calls).allSatisfy(each -> assertThat(settled(start(each, "").answer()).cause())
          .isInstanceOf(Failed.class).hasMessageContainingAll("has succeeded", "erased"));
      assertGives(5, call("a", "pay", 5));
    }
    pass(2 * RETENTION_SECONDS);
    assertThat(snapshot()).filteredOn(Kept.class::isInstance).map(StoredRecord::object).containsExactly("till/1");
  }

  @Test
  void noKeyIsLostIfItsActorIsCalledDuringAnErasure() {
    assertGives(5, call("before", "pay", 5));
    assertGives(5, call(null, "close"));
    Future<?> erasure = table.removeDeleted();
    assertThat(erasure.isComplete()).isFalse();
    assertGives(7, call("during", "pay", 7));
    done(erasure);
    assertThat(call("before", "pay", 5).cause()).hasMessageContaining("erased");
    call("during", "pay", 7);
    assertGives(7, call(null, "close"));

    done(table.removeDeleted());
    assertThat(call("during", "pay", 7).cause()).hasMessageContaining("erased");
    assertThat(call("during", "pay", 8).cause()).isInstanceOf(BadArguments.class);
    assertGives(1, call("after", "pay", 1));
  }

  @Test
  void whatIsBeyondALimitIsRefusedWithoutEffect() {
    assertThatThrownBy(() -> new IdempotencyKey("k".repeat(256))).hasMessageContaining("1 to 255 characters");
    assertThatThrownBy(() -> new IdempotencyKey("")).isInstanceOf(BadArguments.class);
    assertThat(call("k".repeat(255), "print", "x", 1 << 20).cause()).isInstanceOf(TooLarge.class);
    assertThat(log).isEmpty();
  }

  @Test
  void aKeyIsRefusedWhereItCouldNotBeKept() {
    for (String operation : List.of("drop", StateCalls.MEND)) {
      assertThat(call("a", operation).cause()).hasMessageContaining("leave the key out");
    }
    assertThat(log).isEmpty();
  }

  @Test
  void aKitKeepsAnswersForADay() {
    ActorKit<Till> till = ActorKit.of(TillActor.class, "1");
    assertThat(till.idempotent("a").pay(5, "EUR").result()).isEqualTo(5);
    till.restart().advance(Duration.ofHours(24).minusMillis(1));
    assertThat(till.idempotent("a").pay(5, "EUR").result()).isEqualTo(5);
    till.advance(Duration.ofMillis(1));
    assertThat(till.idempotent("a").pay(5, "EUR").result()).isEqualTo(10);
  }
}
