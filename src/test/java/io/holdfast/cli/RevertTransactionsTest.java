package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.SharedType;
import io.holdfast.undo.ActorPlan;
import io.holdfast.undo.HostRetries;
import io.holdfast.undo.RevertChoice;
import io.holdfast.undo.RevertPlan;
import io.holdfast.undo.RevertRun;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The history names the partners of a transaction, and a revert takes back all of it or nothing. */
@Timeout(120)
@LongTest
class RevertTransactionsTest {
  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;
  private String time;

  @SharedType("account")
  public interface AccountView {
    Future<Void> deposit(long amount);

    Future<Void> transfer(String to, long amount);

    Future<Void> payOut(long amount);

    Future<Long> cents();
  }

  public static class Account {
    private final transient SharedObjects objects;
    private long cents;
    private int transfers;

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
    SharedObjects inside = SharedObjects.connect(host.vertx()).await();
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
    return String.join("\n", ended.out());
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
    return new BatchedCall("account/" + key, "deposit", Value.list(Value.of(amount)), Optional.empty(),
        Optional.empty(), Optional.empty());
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

  @Test
  void aRevertThatWasCutOffSaysSoAndARepeatFinishesIt() throws Exception {
    account("a").transfer("b", 30).await();
    HostOperations refusing = (HostOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {HostOperations.class}, (proxy, method, arguments) ->
            method.getName().equals("undoActor") && arguments[0].equals("account/b")
                ? Future.failedFuture(new BadArguments("it does not fit")) : method.invoke(objects.host(), arguments));
    RevertPlan plan = planAt(refusing);
    RevertRun run = new RevertRun(plan, true);
    run.apply(plan.make(null));
    assertThat(run.failed.get("account/b")).contains("it does not fit", "half taken back, because account/a went back");
    revert(0, "account/ --changed-by transfer --before-first");
    assertThat(balances()).containsExactly(100L, 100L, 100L);
  }
}
