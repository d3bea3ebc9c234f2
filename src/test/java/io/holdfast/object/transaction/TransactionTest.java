package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static io.holdfast.object.transaction.Bank.add;
import static io.holdfast.object.transaction.Bank.atOnce;
import static io.holdfast.object.transaction.Bank.attempt;
import static io.holdfast.object.transaction.Bank.call;
import static io.holdfast.object.transaction.Bank.fail;
import static io.holdfast.object.transaction.Bank.start;
import static io.holdfast.object.transaction.Bank.step;
import static io.holdfast.object.transaction.Bank.waitAt;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.object.transaction.Account.Step;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A call and its calls, on a real host with a journal. */
class TransactionTest {
  private static final String ANN = "account/ann";
  private static final String BOB = "account/bob";
  private static final String EVE = "account/eve";

  @TempDir
  Path data;
  private Bank bank;

  /** Who calls whom, and where their methods run. */
  record Pair(String first, String second, ThreadingModel threads) {
  }

  static Stream<Pair> pairs() {
    return Stream.of(new Pair(ANN, BOB, ThreadingModel.EVENT_LOOP), new Pair(ANN, "safe", ThreadingModel.WORKER),
        new Pair("till", BOB, ThreadingModel.VIRTUAL_THREAD), new Pair("till", "safe", ThreadingModel.EVENT_LOOP));
  }

  private void open() {
    open(ThreadingModel.EVENT_LOOP);
  }

  private void open(ThreadingModel threads) {
    bank = new Bank(data, threads);
  }

  private void restart() {
    bank.close();
    open();
  }

  @AfterEach
  void close() {
    bank.close();
  }

  private List<Long> items(String queue) {
    return await(bank.objects.queue(queue, Long.class).peekMany(100));
  }

  private Value lines(String account) {
    return await(bank.objects.call(account, "lines"));
  }

  @Test
  void aKeyThatFailsTakesBackAllThatItsCallsHaveDone() {
    open();
    Step[] all = {add(-7), step("put", "jobs", 1), call(BOB, add(3), step("line", "paid", 0), step("send", "count", 1),
        step("remind", "fee", 100), call("safe", add(4), step("put", "jobs", 2)))};
    await(bank.objects.counter("count").get());
    assertThat(failureOf(bank.run(ANN, Stream.concat(Stream.of(all), Stream.of(fail())).toArray(Step[]::new))))
        .hasMessage("declined");
    assertThat(bank.cents(ANN, BOB, "safe")).containsExactly(0L, 0L, 0L);
    assertThat(items("jobs")).isEmpty();
    assertThat(lines(BOB)).isEqualTo(Value.list());

    await(bank.run(ANN, all));
    until("the reminder and the message have come", () -> bank.cents(BOB) == 103
        && await(bank.objects.counter("count").get()) == 1);
    restart();
    assertThat(bank.cents(ANN, BOB, "safe")).containsExactly(-7L, 103L, 4L);
    assertThat(items("jobs")).containsExactly(1L, 2L);
    assertThat(lines(BOB)).isEqualTo(Value.list(Value.of("paid")));
    assertThat(await(bank.objects.counter("count").get())).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void aCaughtFailureTakesBackOnlyItsOwnCallAlsoOfAnObjectThatWasChangedBefore(Pair pair) {
    open(pair.threads);
    await(bank.run(pair.first, add(1), call(pair.second, add(10), step("put", "jobs", 1)),
        attempt(pair.second, add(100), step("put", "jobs", 2), fail()),
        attempt(EVE, add(5), call(pair.second, add(1_000), step("put", "jobs", 3)), fail()),
        call(pair.second, add(10_000), step("put", "jobs", 4))));
    assertThat(bank.cents(pair.first, pair.second, EVE)).containsExactly(1L, 10_010L, 0L);
    restart();
    assertThat(bank.cents(pair.first, pair.second, EVE)).containsExactly(1L, 10_010L, 0L);
    assertThat(items("jobs")).containsExactly(1L, 4L);
  }

  @Test
  void aLaterCallSeesTheEntriesAndTheDeletionOfAnEarlierOne() {
    open();
    await(bank.run(BOB, add(50), step("line", "stored", 0)));
    await(bank.run(ANN, call(BOB, step("line", "a", 0)), call(BOB, step("line", "b", 0)), call(BOB, add(1)),
        attempt(EVE, call(BOB, step("line", "x", 0)), call(BOB, step("delete", "", 0)), call(BOB, add(2)),
            call(BOB, add(2)), fail()),
        call(BOB, step("line", "c", 0))));
    assertThat(lines(BOB)).isEqualTo(Value.from(List.of("stored", "a", "b", "c")));
    assertThat(bank.cents(BOB)).isEqualTo(51);
    await(bank.run(ANN, call(BOB, step("line", "d", 0), step("remind", "fee", 100)), call(BOB, step("delete", "", 0)),
        call(BOB, add(2), step("line", "anew", 0))));
    restart();
    assertThat(lines(BOB)).isEqualTo(Value.from(List.of("anew")));
    assertThat(bank.cents(BOB)).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void twoThatPayEachOtherBothSucceedOnce(Pair pair) {
    open(pair.threads);
    Future<Value> one = bank.run(pair.first, add(-1), call(EVE, add(1)), waitAt("one"), add(-5),
        call(pair.second, add(5)));
    await(bank.gate("one").reached().future());
    Future<Value> other = bank.run(pair.second, add(-70), step("put", "jobs", 1), waitAt("other"),
        call(pair.first, add(70)));
    await(bank.gate("other").reached().future());
    bank.gate("one").opened().complete();
    bank.gate("other").opened().complete();
    await(Future.all(one, other));
    assertThat(bank.gate("one").arrivals()).as("the older one runs once").hasValue(1);
    assertThat(bank.gate("other").arrivals()).hasValue(2);
    restart();
    assertThat(bank.cents(pair.first, pair.second, EVE)).containsExactly(64L, -65L, 1L);
    assertThat(items("jobs")).containsExactly(1L);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void aSumNeverSeesMoneyInTransitAndEachTransferCountsOnce(ThreadingModel threads) {
    open(threads);
    List<String> accounts = List.of(ANN, BOB, EVE, "account/joe", "safe");
    Random random = new Random(Seeds.of(1));
    long[] expected = new long[accounts.size()];
    List<Future<Value>> transfers = new ArrayList<>();
    List<Future<Value>> sums = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      int from = random.nextInt(accounts.size() - 1);
      int to = (from + 1 + random.nextInt(accounts.size() - 1)) % accounts.size();
      expected[from] -= i;
      expected[to] += i;
      transfers.add(bank.run(accounts.get(from), add(-i), call(accounts.get(to), add(i))));
      if (i % 10 == 0) {
        sums.add(bank.objects.call("account/auditor" + i, "sum", accounts));
      }
    }
    await(Future.all(transfers));
    assertThat(await(Future.all(sums)).<Value>list()).containsOnly(Value.of(0));
    restart();
    assertThat(accounts.stream().mapToLong(bank::cents).toArray()).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void aCallThatNobodyWaitsForBelongsToItAndSoDoesItsFailure(Pair pair) {
    open(pair.threads);
    for (int i = 0; i < 50; i++) {
      assertThat(failureOf(bank.run(pair.first, add(-5), start(pair.second, add(5), fail())))).hasMessage("declined");
    }
    await(bank.run(pair.first, add(-5), start(pair.second, add(2), start(EVE, add(3)))));
    assertThat(bank.cents(pair.first, pair.second, EVE)).containsExactly(-5L, 2L, 3L);
  }

  @ParameterizedTest
  @EnumSource(names = {"WORKER", "VIRTUAL_THREAD"})
  void moreBlockingTransfersThanThreadsAllEnd(ThreadingModel threads) {
    open(threads);
    int accounts = 2 * VertxOptions.DEFAULT_WORKER_POOL_SIZE;
    await(Future.all(IntStream.range(0, accounts).mapToObj(i -> bank.run("account/k" + i, add(-i),
        new Step("block", "account/k" + (i ^ 1), 0, List.of(add(i))))).toList()));
    assertThat(failureOf(bank.run(ANN, new Step("block", "account/k0", 0, List.of(add(5))), fail())))
        .hasMessage("declined");
    assertThat(bank.cents("account/k0", "account/k39")).containsExactly(1L, -1L);
  }

  @Test
  void aBatchThatAMethodMakesIsAPartOfIt() {
    open();
    assertThat(failureOf(bank.run(ANN, step("batch", "count", 1), fail()))).hasMessage("declined");
    await(bank.run(ANN, step("batch", "count", 10), step("count", "count", 100)));
    assertThat(await(bank.objects.counter("count").get())).isEqualTo(110);
  }

  public interface Audience {
    Future<Void> listen(Consumer<String> listener);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void listenersHearOnlyWhatIsCommittedAndOnlyThen(Pair pair) {
    open(pair.threads);
    List<String> heard = new CopyOnWriteArrayList<>();
    await(bank.objects.existing(Audience.class, pair.second).listen(heard::add));
    failureOf(bank.run(EVE, call(pair.second, step("tell", "taken back", 0)), fail()));
    Future<Value> open = bank.run(pair.first, call(pair.second, step("tell", "first", 0)),
        attempt(EVE, call(pair.second, add(1), step("tell", "caught", 0)), fail()),
        call(pair.second, add(1), step("tell", "second", 0)), waitAt("end"));
    await(bank.gate("end").reached().future());
    await(bank.run("account/other", add(1))); // a write takes longer than an event
    assertThat(heard).isEmpty();
    bank.gate("end").opened().complete();
    await(open);
    await(bank.run(pair.second, step("tell", "last", 0)));
    until("the last event", () -> heard.contains("last"));
    assertThat(heard).containsExactly("first", "second", "last");
  }

  @Test
  @LongTest
  void anOperatorSeesWhoWaitsForWhom() {
    open();
    bank.run(ANN, call(BOB, add(5)), step("put", "jobs", 1), waitAt("end"));
    await(bank.gate("end").reached().future());
    bank.run("till", call(BOB, add(1)));
    until("the wait shows", () -> await(bank.objects.call(BOB, "who")).toString().contains("till"));
    assertThat(await(bank.objects.call("jobs", "who")).toString()).contains("the transaction of account/ann.run");
    until("both findings", () -> {
      String overview = await(bank.objects.host().overview()).toString();
      return overview.contains("Its transaction also holds account/bob, jobs")
          && overview.contains("It waits for account/bob, which account/ann.run holds");
    });
  }

  @Test
  void aCallMayComeBackToAnObjectOnlyWhenItsMethodHasEnded() {
    open();
    assertThat(failureOf(bank.run(ANN, add(1), call(BOB, add(1), call(ANN, add(1))))))
        .isInstanceOf(Denied.class).hasMessageContaining("account/ann -> account/bob -> account/ann");
    assertThat(bank.cents(ANN, BOB)).containsExactly(0L, 0L);
    await(bank.run(ANN, add(1), start(ANN, add(10))));
    await(bank.run("till", add(1), start("till", add(10))));
    assertThat(bank.cents(ANN, "till")).containsExactly(11L, 11L);
  }

  @Test
  void anOutermostDurableObjectThatThrowsKeepsItsChangesAndThoseOfItsCalls() {
    open();
    assertThat(failureOf(bank.run("till", add(-5), call(BOB, add(5)), fail()))).hasMessage("declined");
    restart();
    assertThat(bank.cents("till", BOB)).containsExactly(-5L, 5L);
  }

  @Test
  void nobodySeesAChangeBeforeTheCommit() {
    open();
    await(bank.run(BOB, add(1)));
    Future<Value> transfer = bank.run(ANN, call(BOB, add(5)), step("put", "jobs", 1), waitAt("end"), fail());
    await(bank.gate("end").reached().future());
    Future<Value> read = bank.objects.call(BOB, "cents");
    Future<Integer> size = bank.objects.queue("jobs", Long.class).size();
    assertThat(await(bank.objects.states("account/", Value.class).where("cents", 6).count())).isZero();
    bank.gate("end").opened().complete();
    assertThat(failureOf(transfer)).hasMessage("declined");
    assertThat(await(read)).isEqualTo(Value.of(1));
    assertThat(await(size)).isZero();
  }

  @Test
  void codeThatGoesOnAfterItsAbortChangesNobody() {
    open();
    Future<Value> aborted = bank.run(ANN, add(-5), waitAt("hanging"), attempt(BOB, add(5)), waitAt("gone on"));
    await(bank.gate("hanging").reached().future());
    until("the abort", () -> await(bank.objects.host().abortOperation(ANN)).isPresent());
    assertThat(failureOf(aborted)).hasMessageContaining("had no effect");
    bank.gate("hanging").opened().complete();
    await(bank.gate("gone on").reached().future());
    assertThat(bank.cents(ANN, BOB)).containsExactly(0L, 0L);
  }

  @Test
  void aReadingMethodChangesNothingThroughItsCalls() {
    open();
    assertThat(failureOf(bank.objects.call(ANN, "look", List.of(call(BOB, call(EVE, add(1)))))))
        .hasMessageContaining("is declared as reading");
    await(bank.objects.call(ANN, "look", List.of(call(BOB))));
    assertThat(bank.cents(EVE)).isZero();
  }

  @Test
  void locksWaitsAndObjectsInMemoryStayOutside() {
    open();
    await(bank.objects.host().create("counter", Optional.of("hits"), DictValue.of("durability", "memory")));
    await(bank.objects.lock("door").locked());
    await(bank.objects.queue("jobs", Long.class).put(9L));
    assertThat(failureOf(bank.run(ANN, step("count", "hits", 1), step("get", "jobs", 0), step("acquire", "door", 0),
        fail()))).hasMessage("declined");
    assertThat(await(bank.objects.call("hits", "get"))).isEqualTo(Value.of(1));
    assertThat(await(bank.objects.lock("door").locked())).isTrue();
    assertThat(items("jobs")).isEmpty();
    assertThat(failureOf(bank.run(ANN, step("put", "jobs", 1), step("get", "jobs", 0))))
        .isInstanceOf(Denied.class).hasMessageContaining("holds 'jobs'");
  }

  @Test
  void aPutIntoAFullQueueFailsAtOnce() {
    open();
    await(bank.objects.host().create("queue", Optional.of("jobs"), DictValue.of("maxsize", 1)));
    assertThat(failureOf(bank.run(ANN, add(1), step("put", "jobs", 1), step("put", "jobs", 2))))
        .isInstanceOf(Full.class);
    assertThat(items("jobs")).isEmpty();
  }

  @Test
  void anObjectThatIsDroppedMeanwhileLetsTheTransactionRunAgain() {
    open();
    await(bank.run(BOB, add(100)));
    Future<Value> transfer = bank.run(ANN, add(-5), call(BOB, add(5), waitAt("inside")));
    await(bank.gate("inside").reached().future());
    await(bank.objects.drop(BOB));
    bank.gate("inside").opened().complete();
    await(transfer);
    assertThat(bank.cents(ANN, BOB)).containsExactly(-5L, 5L);
  }

  @Test
  void aCallThatWaitsForAHeldObjectKeepsItsDeadline() {
    open();
    Future<Value> slow = bank.run(ANN, call(BOB, add(5)), waitAt("end"));
    await(bank.gate("end").reached().future());
    assertThat(failureOf(bank.objects.call(BOB, "run", Arguments.positional(JavaValues.toValue(List.of(add(1)))),
        Duration.ofMillis(50)))).isInstanceOf(Timeout.class);
    bank.gate("end").opened().complete();
    await(slow);
    assertThat(bank.cents(BOB)).isEqualTo(5);
  }

  @Test
  void aThousandKeysChangeTogetherAndSoDoesOneKeyAThousandTimes() {
    open();
    await(bank.run(ANN, atOnce(IntStream.range(0, 1_000).mapToObj(i -> call("account/k" + i, add(i))).toList())));
    await(bank.run(ANN, atOnce(IntStream.range(0, 1_000).mapToObj(i -> call(BOB, step("line", "l" + i, 0))).toList())));
    restart();
    assertThat(await(bank.objects.call(ANN, "sum", IntStream.range(0, 1_000).mapToObj(i -> "account/k" + i).toList())))
        .isEqualTo(Value.of(999 * 500));
    assertThat(lines(BOB)).isEqualTo(Value.from(IntStream.range(0, 1_000).mapToObj(i -> "l" + i).toList()));
  }

  @Test
  @LongTest
  void tooManyObjectsOrBytesFailWithoutEffect() {
    open();
    assertThat(failureOf(bank.run(ANN, add(1), atOnce(IntStream.range(0, Transaction.MOST_OBJECTS)
        .mapToObj(i -> attempt("account/k" + i, add(1))).toList())))).isInstanceOf(TooLarge.class)
        .hasMessageContaining("at most 10000 objects");
    Step large = step("large", "", 60_000);
    assertThat(failureOf(bank.run(ANN, add(1), atOnce(IntStream.range(0, 600)
        .mapToObj(i -> attempt("account/k" + i, add(1), large)).toList())))).isInstanceOf(TooLarge.class)
        .hasMessageContaining("bytes of changes");
    assertThat(bank.cents(ANN, "account/k0")).containsExactly(0L, 0L);
  }
}
