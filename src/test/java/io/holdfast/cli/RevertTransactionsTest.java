package io.holdfast.cli;

import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.routing.AuditLog;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.PastTurn;
import io.holdfast.undo.ActorPlan;
import io.holdfast.undo.HostRetries;
import io.holdfast.undo.RevertChoice;
import io.holdfast.undo.RevertPlan;
import io.holdfast.undo.RevertRun;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history names the partners of a transaction, and a revert takes back all of it or nothing. */
@Timeout(120)
@LongTest
class RevertTransactionsTest {
  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;
  private SharedObjects inside;
  private String time;

  @SharedType("account")
  public interface AccountView {
    Future<Void> deposit(long amount);

    Future<Void> transfer(String to, long amount);

    Future<Void> payOut(long amount);

    Future<Void> note(String text);

    Future<Long> cents();
  }

  public static class Account {
    private final transient SharedObjects objects;
    private long cents;
    private int transfers;
    private String note = "";

    Account(SharedObjects objects) {
      this.objects = objects;
    }

    public void deposit(long amount) {
      cents += amount;
    }

    public Future<Void> transfer(String to, long amount) {
      cents -= amount;
      transfers++;
      return objects.actor(AccountView.class, to).deposit(amount);
    }

    public void note(String text) {
      note = text;
    }

    public Future<Void> payOut(long amount) {
      cents -= amount;
      return objects.queue("payouts", Long.class).put(amount).mapEmpty();
    }

    public long cents() {
      return cents;
    }
  }

  @BeforeEach
  void start() throws Exception {
    Path files = directory.resolve("journal");
    host = new AnasHost(directory, new HostOptions().setJournal(DiskJournal.open(new JournalOptions(files),
        DiskJournal.Surroundings.of(files, Runnable::run, no -> { }))),
        new Permission(List.of(new NamePattern("account/a")), List.of(), List.of("facts", "revert_actor")),
        new Permission(List.of(new NamePattern("account/c")), List.of(), List.of("facts")));
    inside = SharedObjects.connect(host.vertx()).await();
    host.vertx().deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(inside))).await();
    objects = host.connect("web");
    Stream.of("a", "b", "c").forEach(key -> account(key).deposit(100).await());
    time = HistoryCommandTest.now();
  }

  private AccountView account(String key) {
    return objects.actor(AccountView.class, key);
  }

  private List<Long> balances() {
    return Stream.of("a", "b", "c").map(key -> account(key).cents().await()).toList();
  }

  private static String output(int code, Ended ended) {
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return ended.text();
  }

  private String revert(int code, String arguments) throws Exception {
    return output(code, host.run("revert " + arguments + " --yes --time " + time));
  }

  @Test
  void halfATransferIsRefusedEvenByForceAndTheWholeGoesBack() throws Exception {
    account("a").transfer("b", 30).await();
    assertThat(output(0, host.run("history account/b"))).contains("cents 100 -> 130; together with account/a");
    assertThat(revert(1, "account/a --force")).contains("account/a is skipped", "is one transaction with account/b",
        "name all of them", "Nothing was changed");
    assertThat(balances()).containsExactly(70L, 130L, 100L);

    time = HistoryCommandTest.now();
    account("a").transfer("b", 5).await();
    assertThat(revert(0, "account/ --changed-by transfer --before-first")).contains("Reverted 2 of 2 actors.");
    assertThat(balances()).containsExactly(70L, 130L, 100L);
    assertThat(revert(0, "account/ --changed-by transfer --before-first")).contains("No actor would change.");
  }

  @Test
  void anAccountThatHasPassedTheMoneyOnConnectsItsPartners() throws Exception {
    account("a").transfer("b", 30).await();
    objects.host().batch(List.of(deposit("b", -30), deposit("c", 30))).await();
    assertThat(revert(1, "account/a account/b")).contains("account/a is skipped: transactions connect it with "
        + "account/b", "is one transaction with account/c");
    assertThat(balances()).containsExactly(70L, 100L, 130L);
    revert(0, "account/");
    assertThat(balances()).containsExactly(100L, 100L, 100L);
  }

  @Test
  void aBatchWhoseFirstActorOnlyKeepsTheAnswerGoesBackWithThatActor() throws Exception {
    objects.idempotent(objects.host(), "order 8").batch(List.of(deposit("a", 0), deposit("b", -5), deposit("c", 5)))
        .await();
    revert(0, "account/");
    assertThat(balances()).containsExactly(100L, 100L, 100L);
  }

  private static BatchedCall deposit(String key, long amount) {
    return call(key, "deposit", Value.of(amount));
  }

  private static BatchedCall call(String key, String operation, Value... arguments) {
    return new BatchedCall("account/" + key, operation, Value.list(arguments), Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  @Test
  void aPartnerThatIsSkippedOrOnlyPartlyRevertedKeepsTheOthersAsTheyAre() throws Exception {
    account("a").transfer("b", 30).await();
    assertThat(revert(1, "account/ --only cents")).contains("--only keeps a part of it", "Skipped: 2.");
    String until = HistoryCommandTest.now();
    account("b").deposit(1).await();
    assertThat(revert(1, "account/ --until " + until)).contains("account/a is skipped: its change of",
        "account/b is skipped: it would lose 1 later change by deposit");
    assertThat(balances()).containsExactly(70L, 131L, 100L);
    revert(0, "account/ --only cents --only transfers");
    assertThat(balances()).containsExactly(100L, 100L, 100L);
  }

  @Test
  void aRevertedTransferRunsAgainWithItsIdempotencyKey() throws Exception {
    objects.idempotent(account("a"), "order 7").transfer("b", 30).await();
    revert(0, "account/");
    objects.idempotent(account("a"), "order 7").transfer("b", 30).await();
    assertThat(balances()).containsExactly(70L, 130L, 100L);
  }

  @Test
  void aTransactionWithAQueueIsNeverReverted() throws Exception {
    objects.host().create("queue", Optional.of("payouts"), DictValue.of()).await();
    account("a").payOut(30).await();
    assertThat(revert(1, "account/ --force")).contains("is one transaction with payouts, and a revert takes back only "
        + "actors", "correcting operation");
    assertThat(balances()).containsExactly(70L, 100L, 100L);
  }

  @Test
  void aUserLearnsOnlyHowManyOtherPartnersThereAreAndCannotRevertThem() throws Exception {
    account("a").transfer("b", 30).await();
    assertThat(output(0, host.runAsAna("history account/a"))).contains("together with 1 other object");
    assertThat(output(0, host.runAsAna("history account/a --json"))).doesNotContain("account/b");
    assertThat(output(1, host.runAsAna("revert account/ --yes --time " + time))).contains("with 1 other object");
  }

  @Test
  void anArchiveHasThePartnersToo() throws Exception {
    account("a").transfer("b", 30).await();
    output(0, host.run("backup run archive --once"));
    assertThat(output(0, host.run("history account/a --archive archive"))).contains("together with account/b");
  }

  private RevertPlan planAt(HostOperations operations) {
    RevertChoice choice = new RevertChoice(List.of("account/*"), Instant.parse(time).toEpochMilli(), Long.MAX_VALUE,
        List.of(), false, false, List.of(), true, false);
    return new RevertPlan(operations, new HostRetries(host.vertx()), choice, System::currentTimeMillis, note -> { });
  }

  /** Makes the plan, lets something happen, and carries the plan out. */
  private RevertPlan revertAfter(Runnable meanwhile) throws Exception {
    RevertPlan plan = planAt(objects.host());
    List<ActorPlan> planned = plan.make(null);
    meanwhile.run();
    new RevertRun(plan, true).apply(planned);
    return plan;
  }

  @Test
  void aChangeAfterThePlanLeavesNoHalf() throws Exception {
    account("a").deposit(1).await();
    assertThat(revertAfter(() -> account("a").transfer("b", 30).await()).skipped).containsOnlyKeys("account/a");
    assertThat(balances()).containsExactly(71L, 130L, 100L);
    assertThat(revertAfter(() -> account("b").transfer("c", 5).await()).skipped)
        .containsOnlyKeys("account/a", "account/b");
    assertThat(balances()).containsExactly(71L, 125L, 105L);
    assertThat(revertAfter(() -> account("c").transfer("a", 2).await()).skipped).isEmpty();
    assertThat(balances()).containsExactly(100L, 100L, 100L);
  }

  @Test
  void aRevertAmidTransfersKeepsTheTotal() throws Exception {
    account("a").transfer("b", 30).await();
    AtomicBoolean goesOn = new AtomicBoolean(true);
    Future<?> traffic = Future.all(payWhile(goesOn, "a", "b"), payWhile(goesOn, "b", "a"));
    Ended ended = host.run("revert account/ --yes --time " + time);
    goesOn.set(false);
    traffic.await();
    assertThat(balances().stream().mapToLong(cents -> cents).sum()).as("%s", ended).isEqualTo(300);
  }

  private Future<Void> payWhile(AtomicBoolean goesOn, String from, String to) {
    return Future.future(end -> pay(goesOn, from, to, end));
  }

  private void pay(AtomicBoolean goesOn, String from, String to, Promise<Void> end) {
    if (goesOn.get()) {
      account(from).transfer(to, 1).onComplete(paid -> pay(goesOn, from, to, end), end::fail);
    } else {
      end.complete();
    }
  }

  @Test
  void aUserWhoMayRevertOnlyOnePartnerChangesNone() throws Exception {
    account("a").transfer("c", 30).await();
    assertThat(output(1, host.runAsAna("revert account/ --yes --time " + time)))
        .contains("account/a has failed", "may not call 'revert_actor' on 'account/c'");
    assertThat(balances()).containsExactly(70L, 100L, 130L);
  }

  /** Its class can be told to refuse the state that all accounts begin with. */
  public static class Purse implements StateForm<Purse.Content> {
    private final transient SharedObjects objects;
    private final transient BooleanSupplier refuses;
    private long cents;

    public record Content(long cents) {
    }

    Purse(SharedObjects objects, BooleanSupplier refuses) {
      this.objects = objects;
      this.refuses = refuses;
    }

    public void deposit(long amount) {
      cents += amount;
    }

    public Future<Value> transfer(String to, long amount) {
      cents -= amount;
      return objects.call(to, "deposit", amount);
    }

    public long cents() {
      return cents;
    }

    @Override
    public Content state() {
      return new Content(cents);
    }

    @Override
    public void restore(Content state) {
      if (state.cents == 100 && refuses.getAsBoolean()) {
        throw new IllegalArgumentException("100 is no longer allowed");
      }
      cents = state.cents;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void nothingGoesBackIfOneClassRefusesItsEarlierState(String refusing) throws Exception {
    AtomicBoolean refuses = new AtomicBoolean();
    host.vertx().deployVerticle(SharedVerticle.perKey("purse", Purse.class,
        key -> new Purse(inside, () -> refuses.get() && key.equals(refusing)))).await();
    List<String> purses = List.of("purse/a", "purse/b");
    purses.forEach(name -> objects.call(name, "deposit", 100).await());
    time = HistoryCommandTest.now();
    objects.call("purse/a", "transfer", "purse/b", 30).await();

    refuses.set(true);
    String said = revert(1, "purse/");
    assertThat(purses).map(name -> objects.call(name, "cents").await()).containsExactly(Value.of(70), Value.of(130));
    assertThat(said).contains("purse/a has failed", "purse/b has failed", "'purse/" + refusing + "' was not changed",
        "100 is no longer allowed");
    refuses.set(false);
    revert(0, "purse/");
    assertThat(purses).map(name -> objects.call(name, "cents").await()).containsOnly(Value.of(100));
  }

  /** Connects so many new accounts with the account a, and returns the keys of all. */
  private List<String> spread(int accounts) {
    List<String> keys = IntStream.range(0, accounts).mapToObj(number -> "n" + number).toList();
    Future.all(keys.stream().map(key -> account("a").transfer(key, 1)).toList()).await();
    return Stream.concat(Stream.of("a"), keys.stream()).toList();
  }

  private long total(List<String> keys) {
    return objects.host().batch(keys.stream().map(key -> call(key, "cents")).toList()).await().stream()
        .mapToLong(cents -> ((IntValue) cents).value()).sum();
  }

  @Test
  void aReaderWhoSumsTheAccountsNeverSeesHalfOfTheRevert() throws Exception {
    // The reader begins at an account that does not change, and goes against the order of the revert.
    List<String> keys = Stream.concat(Stream.of("0"), spread(100).stream().sorted(Comparator.reverseOrder())).toList();
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      var reverting = thread.submit(() -> revert(0, "account/"));
      while (!reverting.isDone()) {
        assertThat(total(keys)).isEqualTo(100);
      }
      assertThat(reverting.get()).contains("Reverted 101 of 101 actors.");
    }
    assertThat(balances()).containsOnly(100L);
  }

  @Test
  void theRevertIsOneRecordOfAnOperatorAndCanItselfBeRevertedOnlyAsAWhole() throws Exception {
    account("a").transfer("b", 30).await();
    String beforeRevert = HistoryCommandTest.now();
    try (LogLines audit = new LogLines(AuditLog.LOGGER).withInfo()) {
      revert(0, "account/");
      List<PastTurn> turns = objects.host().actorTurns(List.of("account/*"), Instant.parse(beforeRevert).toEpochMilli(),
          "", 10, false, false).await().turns();
      assertThat(turns).hasSize(2).extracting(turn -> List.of(turn.index(), turn.change().timeMs(),
          turn.change().operation(), turn.change().by().kind()))
          .containsOnly(List.of(turns.getFirst().index(), turns.getFirst().change().timeMs(), "revert_actor",
              "operator"));
      assertThat(output(0, host.run("history account/b"))).contains("cents 130 -> 100; together with account/a");
      assertThat(String.join("\n", audit.messages()))
          .contains("called revert_actor on 'account/a'", "called revert_actor on 'account/b'");
    }
    time = beforeRevert;
    assertThat(revert(1, "account/a")).contains("is one transaction with account/b");
    revert(0, "account/");
    assertThat(balances()).containsExactly(70L, 130L, 100L);
  }

  @Test
  void moreActorsThanABatchOfAClientTakesGoBackTogether() throws Exception {
    spread(1_001);
    assertThat(revert(0, "account/")).contains("Reverted 1002 of 1002 actors.");
    assertThat(balances()).containsOnly(100L);
    assertThat(account("n1000").cents().await()).isZero();
  }

  @Test
  void aMemberThatNeedsSeveralTurnsKeepsAllAsTheyAre() throws Exception {
    Future.all(IntStream.rangeClosed(0, ActorUndo.MOST_KEYS)
        .mapToObj(number -> objects.idempotent(account("a"), "order " + number).transfer("b", 1)).toList()).await();
    assertThat(revert(1, "account/ --force")).contains("account/a is skipped", "account/b is skipped",
        "does not fit into one turn", "choose a later time");
    assertThat(balances()).containsExactly(-1901L, 2101L, 100L);
  }

  @Test
  void aGroupThatIsTooLargeForOneCallStaysAsItIs() throws Exception {
    List<String> keys = IntStream.range(0, 30).mapToObj(number -> "large" + number).toList();
    keys.forEach(key -> account(key).note("x".repeat(600_000)).await());
    time = HistoryCommandTest.now();
    keys.forEach(key -> account(key).note("").compose(noted -> account("a").transfer(key, 1)).await());
    assertThat(revert(1, "account/")).contains("account/a has failed", "16777216", "choose a later time");
    assertThat(balances()).containsExactly(70L, 100L, 100L);
    assertThat(total(keys)).isEqualTo(30);
  }

  @Test
  void aBatchCannotMixARevertWithOtherCallsNorRevertAnActorTwice() {
    long number = objects.host().actorState("account/a", Optional.empty(), Wait.none()).await().number();
    BatchedCall deletion = call("a", "$undo", JavaValues.toValue(new ActorUndo(number, Optional.empty(), true,
        Optional.empty(), List.of(), List.of(), List.of(), Map.of(), List.of())));
    for (BatchedCall other : List.of(deposit("a", 1), deposit("b", 1), deletion)) {
      assertThat(failureOf(objects.host().batch(List.of(deletion, other)))).hasMessageContaining("call this one alone");
    }
    assertThat(balances()).containsOnly(100L);
  }

  /** No batch of a client could have both, because nothing binds them to one partition. */
  @Test
  @StartsCluster
  void partnersWithoutATagGoBackInADividedClusterThroughAHostThatDoesNotLead() throws Exception {
    PartitionLayout layout = new PartitionLayout(1, "", 2, 1, 0, Map.of("account", true), Set.of(), List.of(),
        List.of());
    List<String> keys = IntStream.range(0, 100).mapToObj(number -> "n" + number)
        .filter(key -> layout.partitionOf("account/" + key) == 1).limit(2).toList();
    try (LocalCluster cluster = new LocalCluster()) {
      Vertx leader = cluster.host(new HostOptions().setPartitions(2)).vertx();
      SharedObjects own = SharedObjects.connect(leader).await();
      leader.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(own))).await();
      objects = SharedObjects.connect(cluster.host(new HostOptions()).vertx()).await();
      keys.forEach(key -> account(key).deposit(100).await());
      time = HistoryCommandTest.now();
      account(keys.getFirst()).transfer(keys.getLast(), 30).await();
      assertThat(failureOf(objects.host().batch(keys.stream().map(key -> deposit(key, 0)).toList())))
          .hasMessageContaining("not bound to be in the same partition");

      RevertPlan plan = planAt(objects.host());
      RevertRun run = new RevertRun(plan, true);
      assertThat(run.apply(plan.make(null))).as("%s", run.failed).isEqualTo(2);
      assertThat(keys).map(key -> account(key).cents().await()).containsOnly(100L);
    }
  }

  @Test
  void theKeysThatAnErasureHasMovedAwayAreNotFreedWithoutTheRevert() throws Exception {
    objects.idempotent(account("a"), "order 7").transfer("b", 30).await();
    output(0, host.run("state account/a --delete"));
    output(0, host.run("backup run archive --once"));
    output(0, host.run("erase"));
    assertThat(revert(1, "account/ --archive archive --force")).contains("an erasure has moved", "free-keys");
    objects.idempotent(account("a"), "order 7").transfer("b", 30).await(); // a repeat, which must not run
    assertThat(balances()).containsExactly(0L, 130L, 100L);

    output(0, host.run("free-keys account/a", "order 7"));
    revert(0, "account/ --archive archive --force");
    assertThat(balances()).containsOnly(100L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRevertWithoutAnAnswerIsFoundInTheHistoryOrMadeAgain(boolean hasRun) throws Exception {
    account("a").transfer("b", 30).await();
    AtomicBoolean isFirst = new AtomicBoolean(true);
    HostOperations dying = (HostOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {HostOperations.class}, (proxy, method, arguments) -> {
          if (!method.getName().equals("undoActors") || !isFirst.getAndSet(false)) {
            return method.invoke(objects.host(), arguments);
          } else if (hasRun) {
            ((Future<?>) method.invoke(objects.host(), arguments)).await();
            account("a").transfer("b", 1).await();
          }
          return Future.failedFuture(new Unknown("the session was lost"));
        });
    RevertPlan plan = planAt(dying);
    assertThat(new RevertRun(plan, true).apply(plan.make(null))).isEqualTo(2);
    assertThat(balances()).isEqualTo(hasRun ? List.of(99L, 101L, 100L) : List.of(100L, 100L, 100L));
  }
}
