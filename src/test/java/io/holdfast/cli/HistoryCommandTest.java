package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Passbook;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.Wait;
import io.holdfast.overview.PastValue;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast history} and {@code holdfast revert} at a running host. */
@Timeout(120)
@LongTest
@Tag("lane:commands") @Tag("actor") @Tag("undo")
class HistoryCommandTest {
  private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]{12}Z";

  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;

  private void start(long snapshotRecords) throws Exception {
    Path journal = directory.resolve("journal");
    host = new AnasHost(directory, new HostOptions().setJournal(DiskJournal.open(
        new JournalOptions(journal).setSnapshotRecords(snapshotRecords).setSnapshotBytes(1 << 30),
        DiskJournal.Surroundings.of(journal, Runnable::run, progress -> { }))),
        new Permission(List.of(new NamePattern("account/1*")), List.of(), List.of("facts", "deposit")));
    host.vertx().deployVerticle(Actors.of(Passbook.PassbookActor.class).withTasks(Passbook.Clerk.class, () -> { }))
        .await();
    objects = host.connect("web-3");
  }

  private void start() throws Exception {
    start(1_000_000);
  }

  private Passbook account(int key) {
    return objects.actor(Passbook.class, "" + key);
  }

  private static String said(int code, Ended ended) {
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return (String.join("\n", ended.out()) + String.join("\n", ended.err())).replaceAll(TIME, "T")
        .replaceAll("  +", "  ");
  }

  /** Returns a time after all changes so far, and before all later ones. */
  static String now() {
    long now = System.currentTimeMillis();
    while (System.currentTimeMillis() == now) {
      Thread.onSpinWait();
    }
    return Instant.ofEpochMilli(now).toString();
  }

  private long number(int key) {
    return objects.host().actorState("account/" + key, Optional.empty(), Wait.none()).await().number();
  }

  @Test
  void eachChangeHasItsOperationCallerAndDifference() throws Exception {
    start();
    account(1).deposit(100).await();
    said(0, host.runAsAna("call", "account/1", "deposit", "50"));
    account(1).write(0, 2, "a", false).await();
    account(1).write(1, 1, "b\u001b\u202e", true).await();
    said(0, host.run("state account/1 --set balance=7"));
    account(1).close().await();
    assertThat(said(0, host.run("history account/1")).replaceAll("(call|state) \\d+", "$1").lines()).containsExactly(
        "T  deposit  by web-3  created {\"balance\":100,\"tags\":{}}",
        "T  deposit  by holdfast call (user ana)  balance 100 -> 150",
        "T  write  by web-3  lines[0] added \"a\"; lines[1] added \"a\"",
        "T  write  by web-3  lines cleared of 2 entries; lines[1] \"a\" -> \"b\\u001B?\"",
        "T  mend_state  by an operator, holdfast state  balance 150 -> 7",
        "T  close  by web-3  deleted {\"balance\":7,\"tags\":{}}; lines cleared of 1 entry",
        "", "The host's log has the history from the very beginning.");
    List<String> json = host.run("history account/1 --last 1 --json").out();
    assertThat(json).hasSize(2).last().isEqualTo("{\"begins_ms\":0,\"gaps\":[]}");
    assertThat(json.get(0)).contains("\"operation\":\"close\"", "\"kind\":\"client\"", "\"key\":1,\"before\":{");
  }

  @Test
  void actorsTasksRequestsAndRemindersAreNamedAsCallers() throws Exception {
    start();
    account(1).stir("2").await();
    while (account(1).balance().await() < 3) {
      objects.host().actorState("account/1", Optional.of(number(1)), Wait.ofMillis(50)).await();
    }
    assertThat(said(0, host.run("history account/"))).contains("account/1  noted  by its task  ",
        "account/1  noted  by its request  ", "account/1  noted  by its reminder soon  ",
        "account/2  charge_fee  by actor account/1  ");
  }

  @Test
  void aUserSeesOnlyWhatTheyMayWatchAndRevertsNothingWithoutThePermission() throws Exception {
    start();
    String before = now();
    List.of(1, 2).forEach(key -> account(key).deposit(5).await());
    assertThat(said(0, host.runAsAna("history account/"))).contains("account/1").doesNotContain("account/2");
    assertThat(said(1, host.runAsAna("history account/2"))).contains("Denied");
    assertThat(said(1, host.runAsAna("history cart/"))).contains("Denied");
    assertThat(said(1, host.runAsAna("revert account/ --yes --time " + before)))
        .contains("may not call 'revert_actor'");
    assertThat(account(1).balance().await()).isEqualTo(5);
  }

  @Test
  void aRevertIsANewChangeThatBringsBackStatesEntriesAndDeletedActors() throws Exception {
    start();
    SharedQueue<Object> changes = objects.queue("account-changes", Object.class);
    for (int key = 1; key <= 3; key++) {
      account(key).tag("b").await();
      account(key).write(0, 2, "old", false).await();
    }
    String before = now();
    account(1).write(1, 2, "new", false).await();
    account(1).deposit(9).await();
    account(2).close().await();
    account(4).deposit(4).await();
    long number = number(1);
    String command = "revert account/ --time " + before;
    assertThat(said(0, host.run(command + " --dry-run"))).contains(
        "account/1: balance 9 -> 0; lines[1] \"new\" -> \"old\"; lines[2] removed \"new\"",
        "  lost: T  deposit  by web-3  balance 0 -> 9", "account/2: created", "account/4: deleted",
        "3 actors would get the state and entries of T. 4 later changes would be lost.").doesNotContain("account/3");
    assertThat(said(1, host.run(command))).contains("Nothing was changed.", "use --yes");
    assertThat(number(1)).isEqualTo(number);

    assertThat(said(0, host.run(command + " --yes"))).contains("Reverted 3 of 3 actors.");
    for (int key = 1; key <= 3; key++) {
      assertThat(account(key).lines().await()).isEqualTo(Map.of(0, "old", 1, "old"));
      assertThat(account(key).balance().await()).isZero();
      assertThat(account(key).hasSortedTags().await()).isTrue();
    }
    assertThat(number(1)).isGreaterThan(number);
    assertThat(number(4)).isZero();
    assertThat(said(0, host.run("history account/2 --last 1"))).contains("revert_actor  by an operator");
    assertThat(said(0, host.run(command))).contains("No actor would change.");
    List<Object> items = Stream.generate(() -> changes.get().await()).limit(6 + 4 + 3).toList();
    assertThat(items.toString()).contains("number=" + number(1), "number=" + number(2));
  }

  @Test
  void anActorThatChangesWhileTheQuestionIsOpenIsSkipped() throws Exception {
    start();
    List.of(1, 2).forEach(key -> account(key).deposit(5).await());
    String before = now();
    List.of(1, 2).forEach(key -> account(key).chargeFee().await());
    InputStream slowYes = new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)) {
      @Override
      public synchronized int read(byte[] bytes, int from, int length) {
        account(2).deposit(available()).await();
        return super.read(bytes, from, length);
      }
    };
    assertThat(said(1, host.run(slowYes, "revert account/1 account/2 --time " + before)))
        .contains("account/2 is skipped: it has changed since", "Reverted 1 of 2 actors.");
    assertThat(account(1).balance().await()).isEqualTo(5);
    assertThat(account(2).balance().await()).isEqualTo(8);
  }

  @Test
  @ReleaseTest
  void entriesBeyondTheLimitsOfOneTurnComeBackInSeveral() throws Exception {
    start();
    objects.queue("account-changes", Object.class).size().await();
    String text = "x".repeat(100_000);
    account(1).write(0, 65, text, false).await();
    String before = now();
    account(1).close().await();
    assertThat(said(0, host.run("revert account/1 --yes --time " + before))).contains("in 2 turns", "Reverted 1 of 1");
    assertThat(said(0, host.run("state account/1"))).contains("lines (65)");
  }

  @Test
  void aTimeBeforeTheSnapshotIsRefused() throws Exception {
    start(20);
    account(1).deposit(1).await();
    String early = now();
    String history;
    do {
      account(1).deposit(1).await();
      history = said(0, host.run("history account/1 --last 1"));
      IntStream.range(0, 20).forEach(any -> account(2).deposit(1).await());
    } while (!history.contains("The history begins at T."));
    assertThat(said(1, host.run("revert account/1 --yes --time " + early))).contains("not all changes after T are "
        + "known", "--archive");
  }

  @Test
  void badInputIsRefused() throws Exception {
    start();
    account(1).deposit(1).await();
    assertThat(said(2, host.run("history account"))).contains("TYPE/KEY");
    assertThat(said(2, host.run("history account/ --last 3"))).contains("one actor");
    assertThat(said(2, host.run("revert account/ --time soon"))).contains("--time");
    HostOperations operations = objects.host();
    List<String> one = List.of("account/1");
    for (Future<?> refused : List.of(operations.actorHistory(one, 0, "0:x", 1, false, false),
        operations.actorHistory(one, 0, "7:", 1, false, false),
        operations.actorHistory(one, 0, "", HistoryQuery.LONGEST_PAGE + 1, false, false),
        operations.actorHistory(Collections.nCopies(HistoryQuery.MOST_PATTERNS + 1, "a/1"), 0, "", 1, false, false),
        revertTo(Value.of(1), Optional.empty()), revertTo(DictValue.of("balance", "much"), Optional.empty()),
        revertTo(DictValue.of("balance", 1), Optional.of(List.of(List.of(9), List.of()))))) {
      assertThatThrownBy(refused::await).isInstanceOf(BadArguments.class);
    }
  }

  private Future<Long> revertTo(Value state, Optional<List<List<Integer>>> sorted) {
    return objects.host().revertActor("account/1", number(1), Optional.of(new PastValue(1, state, sorted)), List.of());
  }
}
