package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Dues;
import io.holdfast.cli.PreflightOrders.Bank;
import io.holdfast.cli.PreflightOrders.ClosedBank;
import io.holdfast.cli.PreflightOrders.FirstActor;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorUse;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command and its report. {@link VersionChangesIT} has the verdicts on each kind of change. */
@LongTest
class PreflightCommandTest {
  private static final int ORDERS = 2_100; // more than a page of any kind
  private static final String CLASSES = PreflightOrders.class.getName();

  @TempDir
  static Path directory;
  @Closing
  private static PreflightHost host;

  @BeforeAll
  static void placeOrders() throws IOException {
    host = new PreflightHost(directory, JsonObject.of("journal", JsonObject.of("spillBytes", 1)));
    await(host.vertx.deployVerticle(Actors.of(FirstActor.class).withTasks(Bank.class, new ClosedBank())));
    await(Future.all(IntStream.rangeClosed(1, ORDERS).mapToObj(key ->
        host.objects.call("order/" + key, "place", key, key <= 20 ? 1 : key == 21 ? 1_001 : 0)).toList()));
    await(host.objects.call("order/1", "pay"));
    until("orders on disk, and a failed message", () -> orders().onDisk() > ORDERS / 2 && orders().kept() == 1);
  }

  private static ActorUse orders() {
    return await(host.objects.host().overview()).actors().get(0);
  }

  @Test
  void theRunningClassFitsEachValueOnceAlsoOnDisk() throws Exception {
    Files.writeString(directory.resolve("serve.json"), JsonObject.of("actors", List.of(FirstActor.class.getName()),
        "tasks", List.of(ClosedBank.class.getName())).encode());

    assertThat(succeeded(host.preflight(directory, "--config", "serve.json")).out()).containsExactly(
        "bank: 1 task fits",
        "order: 2,100 states, 1,021 entries, 1 continuation, 1 failed message and 2,100 reminders fit",
        "Found no problems.");
  }

  @Test
  void problemsHaveCountsExamplesAndCuresAndNothingChanges() throws Exception {
    Supplier<List<?>> stored = () -> List.of(await(host.objects.host().actorSchemas("order")),
        await(host.objects.host().actorStates("order/", List.of(), "", 100)),
        await(host.objects.host().storedCalls(List.of("order"), "", 100)));
    List<?> before = stored.get();

    Ended ended = host.preflight(directory, "--factory", CLASSES + ".careless");

    assertThat(ended.code()).isEqualTo(1);
    assertThat(String.join("\n", ended.out()).replaceAll("id \\d+", "id N")).contains(
        "order: 2,100 reminders would be declined (order/1 id reminder:expiry, order/10 id reminder:expiry, "
            + "order/100 id reminder:expiry, ...): the operation 'expire' is gone; keep it, or mark its successor "
            + "@Formerly(\"expire\")",
        "1,021 entries would be declined (order/1 notes[0], ",
        "1 continuation would be declined (order/1 id N): 'charged' could not take the result that it waits for",
        "1 failed message would be read with a loss (order/1 id N): in 'move', the parameter 'from' has moved",
        "order: running callers of 'move' would fail: the parameter 'from' has moved",
        "order: running callers of 'pay' would fail: the operation is gone",
        "order: states would be misread: 'seats.*.row' has moved", "Found 10 problems.");
    assertThat(stored.get()).isEqualTo(before);
    assertThat(host.preflight(directory, "--factory", CLASSES + ".careless", "--stored-only").out())
        .contains("Found 5 problems.");
  }

  @Test
  void aMarkedRenameConcernsOnlyThoseWhoCannotLearnTheNewName() throws Exception {
    assertThat(succeeded(host.preflight(directory, "--actors", CLASSES + "$RenamingActor")).out())
        .filteredOn(line -> line.contains("'total'"))
        .containsExactly("  sum  is renamed in 2,100  {'total': 1} -> {'sum': 1}  (order/1)");
    assertThat(host.preflight(directory, "--actors", CLASSES + "$FeedingRenamingActor").out())
        .anyMatch(line -> line.contains("running consumers") && line.contains("'total' has a new name"));
  }

  @Test
  void anUpgradeIsTriedAndTheReportStaysShort() throws Exception {
    List<String> lines = host.preflight(directory, "--actors", CLASSES + "$UpgradingActor").out();

    assertThat(lines).hasSize(33).endsWith("Found 21 problems and 4 warnings, but not everything was checked.");
    assertThat(String.join("\n", lines)).contains("order: 1 state, ", "no rate for x10.", "on the interface, too",
        "2,079 states would be declined", "bank: 1 task could not be checked");
  }

  @Test
  void cautionsAboutSchedulesAndRenamedEntriesFailUnlessTheyAreAccepted() throws Exception {
    await(host.vertx.deployVerticle(Actors.of(Dues.DuesInEuros.class)));
    await(host.objects.call("dues/1", "due", 30));
    await(host.objects.host().create("schedule", Optional.of("plans"), DictValue.of()));
    await(host.objects.call("plans", "after", "yearly", 86_400_000, ObjectCall.of("dues/1", "due", 120)));
    String code = "--actors=" + Dues.DuesAsRevenue.class.getName();
    String renamed = "dues: caution: 1 entry may be misread (dues/1 months['may'])";

    Ended cautious = host.preflight(directory, code, "--stored-only");
    assertThat(cautious.out().toString())
        .contains(renamed, "dues: caution: 1 scheduled call may be misread (plans job yearly)", "Check 2 cautions.");
    assertThat(cautious.code()).isEqualTo(1);
    succeeded(host.preflight(directory, code, "--stored-only", "--fail-on-cautions", "--accept=dues.due@2",
        "--accept=dues.months@2"));

    await(host.vertx.deployVerticle(Actors.of(Dues.DuesAsRevenue.class)));
    Ended migration = CommandRun.run(directory, TestHost.WITH_KEY, "migrate", "--at", host.address, "dues/");
    assertThat(migration.out()).anyMatch(line -> line.startsWith(renamed));
    assertThat(migration.code()).isEqualTo(1);
  }

  @Test
  void pythonReadsTheSameValuesAndMayPrint() throws Exception {
    PreflightHost.python();
    Files.writeString(directory.resolve("orders.py"), """
        import holdfast
        print("a module may print")
        class Order(holdfast.Actor, type="order"):
            total: str = ""
            notes: holdfast.Entries[str, str]
            def expire(self): raise SystemExit
            def charged(self, receipt: str): raise SystemExit
        """);

    assertThat(String.join("\n", host.preflight(directory, "orders").out())).contains(
        "order: 1 continuation and 2,100 reminders fit", "2,100 states would be declined",
        "the keys of the entries 'notes' are stored as numbers", "@holdfast.Formerly(\"move\")");
    refused("Python has ended", "no_such_module");
    refused("it has no class of actors", "json");
  }

  @Test
  void codeThatCannotBeLoadedIsBadUsage() throws Exception {
    refused("give either");
    refused("give either", "shop", "--actors", FirstActor.class.getName());
    refused("cannot load the class", "--actors", "shop.Missing");
    refused("give a factory", "--actors", CLASSES + "$CarelessActor");
    refused("give CLASS.METHOD", "--factory", CLASSES + ".missing");
  }

  private static void refused(String says, String... arguments) throws Exception {
    Ended ended = host.preflight(directory, arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.err()).singleElement().asString().contains(says);
  }
}
