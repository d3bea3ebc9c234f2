package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Passbook;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that the guide of version 0.5 had, from a faulty deployment to 200 right accounts. */
@Timeout(180)
@ReleaseTest
@Tag("lane:commands") @Tag("undo")
class HistoryGuideTest {
  private static final String REVERT =
      "revert account/ --time 2026-12-30T09:04Z --changed-by charge_fee --archive backups --force";
  private static final int ACCOUNTS = 200;
  private static final Map<Integer, String> LINES = Map.of(0, "rent", 1, "rent");

  private AnasHost host;
  private String time;

  private String run(int code, String line) throws Exception {
    Ended ended = host.run(line.replace("2026-12-30T09:04Z", time));
    assertThat(ended.code()).as("%s: %s", line, ended).isEqualTo(code);
    return String.join("\n", ended.out()).replaceAll("  +", "  ");
  }

  private static void forAll(SharedObjects objects, int count, Function<Passbook, Future<?>> call) {
    Future.all(IntStream.range(0, count).<Future<?>>mapToObj(key -> call.apply(objects.actor(Passbook.class, "" + key)))
        .toList()).await();
  }

  @Test
  void theGuideRepairsTwoHundredAccountsThatTheHostKnowsNoHistoryOf(@TempDir Path directory) throws Exception {
    List<String> guide = List.of("history account/7 --archive backups", REVERT + " --dry-run", REVERT + " --yes",
        "call account/7 deposit 5");
    Path journal = directory.resolve("journal");
    host = new AnasHost(directory, new HostOptions().setJournal(DiskJournal.open(
        new JournalOptions(journal).setSnapshotRecords(500),
        DiskJournal.Surroundings.of(journal, Runnable::run, progress -> { }))));
    try {
      host.vertx().deployVerticle(Actors.of(Passbook.PassbookActor.class)).await();
      SharedObjects web = host.connect("web-3");
      web.queue("account-changes", Object.class).size().await();
      time = HistoryCommandTest.now();
      String backup = "backup run backups --once";
      forAll(web, 1, Passbook::balance);
      run(0, backup);
      forAll(web, ACCOUNTS + 1, account -> account.deposit(100).compose(done -> account.write(0, 2, "rent", false)));
      run(0, backup);

      time = HistoryCommandTest.now();
      String faulty = host.vertx().deployVerticle(Actors.of(Passbook.FaultyPassbook.class)).await();
      forAll(host.connect("billing"), ACCOUNTS, Passbook::chargeFee);
      host.vertx().undeploy(faulty).await();
      web.actor(Passbook.class, "7").deposit(5).await();
      Passbook healthy = web.actor(Passbook.class, "" + ACCOUNTS);
      do { // until a snapshot has replaced the host's log
        Future.all(IntStream.range(0, 200).mapToObj(any -> healthy.deposit(1)).toList()).await();
      } while (run(0, "history account/3").contains("charge_fee"));
      long ofHealthy = healthy.balance().await();
      run(1, guide.get(1).replace(" --archive backups", ""));
      run(0, backup);

      assertThat(run(0, guide.get(0))).contains("deposit  by web-3  created {\"balance\":100",
          "charge_fee  by billing  balance 100 -> 0; lines cleared of 2 entries", "by web-3  balance 0 -> 5");
      assertThat(run(0, guide.get(1))).contains(
          "account/7: balance 5 -> 100; lines[0] added \"rent\"; lines[1] added \"rent\"\n  lost: ",
          "200 actors would get", "1 later change by other operations would be lost.");
      web.actor(Passbook.class, "8").deposit(1).await();
      web.actor(Passbook.class, "10").deposit(1).await();
      web.actor(Passbook.class, "10").close().await(); // so it is as the archive has it, but has changed
      run(0, backup);
      assertThat(run(0, guide.get(2))).contains("Reverted 200 of 200 actors.");
      run(0, guide.get(3));

      for (int key = 0; key < ACCOUNTS; key++) {
        Passbook account = web.actor(Passbook.class, "" + key);
        assertThat(account.balance().await()).as("account/%d", key).isEqualTo(key == 7 ? 105 : 100);
        assertThat(account.lines().await()).as("account/%d", key).isEqualTo(LINES);
      }
      assertThat(healthy.balance().await()).isEqualTo(ofHealthy);
    } finally {
      host.close();
    }
  }
}
