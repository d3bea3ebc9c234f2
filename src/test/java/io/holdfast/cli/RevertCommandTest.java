package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.undo.HostRetries;
import io.holdfast.undo.RevertChoice;
import io.holdfast.undo.RevertPlan;
import io.holdfast.undo.RevertRun;
import io.holdfast.undo.TurnText;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code holdfast revert} and {@code holdfast free-keys} do beyond states and entries, on actors in use. */
@Timeout(120)
@LongTest
@Tag("lane:commands") @Tag("undo")
class RevertCommandTest {
  private static final String FAULTY = "--changed-by bad --before-first ";
  private static final String HOUR = " 3600000";

  @TempDir
  private Path directory;
  private final List<String> charges = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Long> bank = new CompletableFuture<>();
  private DiskJournal journal;
  private AnasHost host;
  private SharedObjects objects;
  private String deployment;
  private String time;

  @BeforeEach
  void start() throws Exception {
    start("data");
  }

  private void start(String data) throws Exception {
    Path files = directory.resolve(data).resolve("journal");
    journal = DiskJournal.open(new JournalOptions(files), DiskJournal.Surroundings.of(files, Runnable::run, no -> { }));
    host = new AnasHost(directory, new HostOptions().setJournal(journal),
        new Permission(List.of(new NamePattern("locker/*")), List.of(), List.of("facts", "good", "revert_actor")));
    deployment = host.vertx().deployVerticle(Actors.of(Locker.LockerActor.class).withTasks(Locker.Till.class, key -> {
      charges.add(key);
      return bank.join();
    })).await();
    objects = host.connect("web");
    time = HistoryCommandTest.now();
  }

  @AfterEach
  void stop() {
    bank.complete(0L);
    host.close();
  }

  private Locker locker(Object key) {
    return objects.actor(Locker.class, "" + key);
  }

  private void good(int key, String steps) {
    locker(key).good(steps).await();
  }

  private void bad(int key, String steps) {
    locker(key).bad(steps).await();
  }

  private long keyed(int key, String event, String steps) {
    return objects.idempotent(locker(key), event).good(steps).await();
  }

  private String run(int code, String command) throws Exception {
    Ended ended = host.run(command.strip());
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return String.join("\n", ended.out()) + "\n" + String.join("\n", ended.err());
  }

  private String revert(int code, String options) throws Exception {
    return run(code, "revert locker/ --yes --time " + time + " " + options);
  }

  private Locker.Site site(int key) {
    return objects.host().actorState("locker/" + key, Optional.empty(), Wait.none()).await().state()
        .map(state -> JavaValues.toJava(state, Locker.Site.class)).orElse(null);
  }

  private void await(int key, Predicate<Locker.Site> isSo) {
    for (Optional<Long> seen = Optional.empty(); !isSo.test(site(key));) {
      seen = Optional.of(objects.host().actorState("locker/" + key, seen, Wait.ofMillis(1_000)).await().number());
    }
  }

  private Map<String, Object> reminders(int key) throws Exception {
    Matcher all = Pattern.compile("\"reminders\":(\\{.*?})").matcher(run(0, "call --json locker/" + key + " describe"));
    assertThat(all.find()).isTrue();
    return new JsonObject(all.group(1)).getMap();
  }

  /** Reverts go back to just after the actor's first change. */
  private void timeOfCreation(int key) {
    time = TurnText.time(objects.host().actorHistory(List.of("locker/" + key), 0, "", 1, false, false).await().changes()
        .get(0).timeMs());
  }

  /** Afterwards only the archive has the history so far. */
  private void replaceLog() throws Exception {
    run(0, "backup run archive --once");
    for (Erasure erasure = objects.host().erase().await(); !erasure.over();) {
      erasure = objects.host().eraseStatus(erasure.id()).await();
    }
  }

  /** Calls the actors without a pause until it is closed, and counts the answers. */
  private AutoCloseable traffic(AtomicLong answers, int... keys) {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    List<Future<Void>> ends = IntStream.of(keys).mapToObj(key -> Future.<Void>future(end ->
        report(key, answers, goesOn, end))).toList();
    return () -> {
      goesOn.set(false);
      Future.all(ends).await();
    };
  }

  private void report(int key, AtomicLong answers, AtomicBoolean goesOn, Promise<Void> end) {
    locker(key).good("read").onComplete(count -> {
      answers.incrementAndGet();
      if (goesOn.get()) {
        report(key, answers, goesOn, end);
      } else {
        end.complete();
      }
    }, end::fail);
  }

  @Test
  void anUndoneCallRunsAgainUnlessItHasSentSomethingAndTheRevertOfThatKeepsBothDone() throws Exception {
    keyed(1, "early", "read");
    time = HistoryCommandTest.now();
    keyed(1, "again", "read");
    keyed(1, "own", "read");
    keyed(1, "sends", "read, tell 2");
    await(2, Objects::nonNull);
    String damaged = HistoryCommandTest.now();
    assertThat(run(0, "revert locker/1 --force --yes --time " + time)).contains("1 key marked as undone; 2 keys freed",
        "  not whole: the message locker/2.good is not taken back", "locker/1 is not whole", "Not whole: 1.");

    assertThat(keyed(1, "early", "read")).isEqualTo(1);
    assertThatThrownBy(() -> keyed(1, "sends", "read, tell 2"))
        .isInstanceOfSatisfying(Failed.class, error -> assertThat(error.type()).isEqualTo("CallUndone"));
    keyed(1, "again", "read");
    keyed(1, "again", "read");
    assertThat(site(1).readings()).isEqualTo(2);

    run(0, "revert locker/1 --force --yes --time " + damaged);
    assertThat(List.of(keyed(1, "again", "read"), keyed(1, "own", "read"), keyed(1, "sends", "read, tell 2")))
        .containsExactly(2L, 3L, 4L);
    assertThat(site(1).readings()).isEqualTo(4);

    run(0, "revert locker/1 --force --yes --time " + time);
    assertThat(run(0, "free-keys locker/ --undone")).contains("Freed 1 key.");
    assertThat(keyed(1, "sends", "read, tell 2")).isEqualTo(2);
  }

  @Test
  void remindersBecomeWhatTheyWere() throws Exception {
    IntStream.rangeClosed(1, 4).forEach(key -> good(key, "city Bern, remind bill" + HOUR + ", every check" + HOUR));
    List<Map<String, Object>> before = List.of(reminders(1), reminders(2), reminders(3), reminders(4));
    time = HistoryCommandTest.now();
    bad(1, "delete");
    bad(2, "city Be, remind purge" + HOUR + " delete, remind bill 7200000");
    bad(3, "cancel bill");
    bad(4, "city Be, remind purge 1 delete");
    await(4, Objects::isNull);
    assertThat(run(0, "history locker/3 --all")).contains("reminder bill cancelled");
    assertThat(run(0, "history locker/3")).doesNotContain("bad");

    assertThat(revert(0, "--changed-by bad")).contains("reminder purge cancelled", "Reverted 4 of 4");
    assertThat(List.of(reminders(1), reminders(2), reminders(3), reminders(4))).isEqualTo(before);
    assertThat(revert(0, "--changed-by bad")).contains("No actor would change");
  }

  @Test
  void aReminderThatHasRunGivesWayToItsSuccessorUnlessTheOperatorAsks() throws Exception {
    bank.complete(5L);
    good(1, "city Bern, remind bill 50 charge+remind=bill=3600000");
    timeOfCreation(1);
    await(1, site -> site.status().equals("paid5"));
    Map<String, Object> next = reminders(1);
    bad(1, "delete");

    assertThat(revert(1, "")).contains("locker/1 is skipped: ", "its reminder bill has run since");
    assertThat(revert(0, "--force")).contains("Not whole: 1.");
    assertThat(reminders(1)).isEqualTo(next).hasSize(1);
    assertThat(charges).hasSize(1);
    revert(0, "--rerun --force");
    await(1, site -> site.status().equals("paid5"));
    assertThat(charges).hasSize(2);
  }

  @Test
  void aRevertOfPartsKeepsWhatLaterCallsAndTheCreationHaveDecided() throws Exception {
    good(1, "city Bern, every bill" + HOUR + " read+cancel=bill");
    bad(1, "city Be, every bill 100 read+cancel=bill");
    await(1, site -> site.readings() == 1);
    keyed(1, "move", "city Zug, read");
    bad(2, "city Be, read, remind bill" + HOUR);

    assertThat(revert(0, FAULTY + "--only reminder:bill --only log")).contains("No actor would change");
    assertThat(revert(1, FAULTY + "--only city --force")).contains("locker/2 is skipped: a faulty change has made it");
    assertThatThrownBy(() -> keyed(1, "move", "city Zug, read")).hasMessageContaining("free-keys");
  }

  @Test
  void aReminderThatALaterCallMayHaveMeantToCancelIsNamedAndNotSafe() throws Exception {
    IntStream.rangeClosed(1, 3).forEach(key -> good(key, "city Bern, remind bill" + HOUR));
    IntStream.of(1, 2).forEach(key -> bad(key, "cancel bill"));
    good(1, "status closed, cancel bill");
    String options = FAULTY + "--only reminder:bill";
    assertThat(revert(0, options + " --dry-run")).contains("'good' has run on locker/1 while a reminder was missing");

    good(3, "status closed, cancel bill");
    assertThat(revert(1, options)).contains("locker/1 is skipped: its reminder bill comes back, although good");
    assertThat(reminders(1)).isEmpty();
    assertThat(reminders(2)).containsOnlyKeys("bill");
  }

  @Test
  void anActorThatWasMadeAnewGetsNoSinglePartsAndIsRevertedOnce() throws Exception {
    good(1, "city Bern, read, fee 3, remind bill" + HOUR);
    host.vertx().undeploy(deployment).await();
    host.vertx().deployVerticle(Actors.of(Locker.LockerInCents.class)).await();
    bad(1, "delete");
    bad(1, "read");

    assertThat(revert(0, FAULTY + "--only city --force --dry-run")).contains("not whole: ", "made it anew");
    assertThat(revert(1, FAULTY + "--only reminder:bill")).contains("locker/1 is skipped");
    assertThat(revert(0, FAULTY + "--deleted --force")).contains("Reverted 1 of 1");
    good(1, "read");
    assertThat(revert(0, FAULTY + "--deleted")).contains("No actor would change");

    bad(1, "city Be");
    bad(1, "delete");
    good(1, "read");
    revert(0, FAULTY + "--deleted --force");
    assertThat(revert(0, FAULTY + "--only city")).contains("0 later changes", "Reverted 1 of 1");
    assertThat(site(1)).isEqualTo(new Locker.Site("Bern", 2, 300, ""));
  }

  @Test
  @ReleaseTest
  @Timeout(50)
  void moreCallsThanMayWaitEndTheHold() {
    objects.host().holdActor("locker/1", 60_000).await();
    Locker own = SharedObjects.connect(host.vertx()).await().actor(Locker.class, "1");
    Future.all(IntStream.rangeClosed(0, 10_000).mapToObj(any -> own.good("read")).toList()).await();
    assertThat(site(1).readings()).isEqualTo(10_001);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTurnWithoutAnAnswerIsFoundInTheHistoryOrMadeAgain(boolean hasRun) throws Exception {
    good(1, "city Bern, remind bill" + HOUR);
    long beforeMs = Instant.parse(HistoryCommandTest.now()).toEpochMilli();
    bad(1, "city Be, cancel bill, tell 2");
    AtomicBoolean isFirst = new AtomicBoolean(true);
    HostOperations dying = (HostOperations) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {HostOperations.class}, (self, method, arguments) -> {
          if (!method.getName().equals("undoActor") || !isFirst.getAndSet(false)) {
            return method.invoke(objects.host(), arguments);
          } else if (hasRun) {
            ((Future<?>) method.invoke(objects.host(), arguments)).await();
            good(1, "read");
          }
          return Future.failedFuture(new Unknown("the session was lost"));
        });
    RevertPlan plan = new RevertPlan(dying, new HostRetries(host.vertx()), new RevertChoice(List.of("locker/1"),
        beforeMs, Long.MAX_VALUE, List.of(), false, false, List.of(), false, false), () -> beforeMs, note -> { });
    RevertRun run = new RevertRun(plan, true);

    assertThat(run.apply(plan.make(null))).isEqualTo(1);
    assertThat(run.notWhole).containsOnlyKeys("locker/1");
    assertThat(site(1)).isEqualTo(new Locker.Site("Bern", hasRun ? 1 : 0, 0, ""));
    assertThat(reminders(1)).containsKey("bill");
  }

  @Test
  void thePermissionToRevertMakesNoOperationRun() throws Exception {
    good(1, "city Bern, remind bill" + HOUR);
    time = HistoryCommandTest.now();
    bad(1, "city Be, cancel bill, remind purge" + HOUR);
    String command = "revert locker/1 --yes --time " + time;

    assertThat(host.runAsAna(command).toString()).contains("has failed", "may not call 'due'");
    assertThat(site(1).city()).isEqualTo("Be");
    assertThat(host.runAsAna(command + " --force").toString())
        .contains("exit code 0", "is not whole", "may not call 'due'");
    assertThat(site(1).city()).isEqualTo("Bern");
    assertThat(reminders(1)).isEmpty();
    revert(0, "--only reminder:*");
    assertThat(reminders(1)).containsOnlyKeys("bill");
  }

  @Test
  void partnersGetTheirRemindersAndLivesBackTogetherWithTheSamePermissions() throws Exception {
    good(1, "city Bern, remind bill" + HOUR);
    good(2, "city Chur, read");
    time = HistoryCommandTest.now();
    objects.together(calls -> {
      calls.of(locker(1)).bad("city Be, cancel bill");
      calls.of(locker(2)).bad("delete");
      calls.of(locker(3)).bad("city Zug");
    }).await();
    String command = "revert locker/ --yes --time " + time;

    assertThat(host.runAsAna(command).text()).contains("locker/2 has failed", "may not call 'due'");
    assertThat(site(2)).isNull();
    assertThat(host.runAsAna(command + " --force").text()).contains("locker/1 is not whole", "Reverted 3 of 3");
    assertThat(reminders(1)).isEmpty();
    assertThat(site(2)).isEqualTo(new Locker.Site("Chur", 1, 0, ""));
    assertThat(site(3)).isNull();

    bad(2, "read");
    revert(0, "");
    assertThat(reminders(1)).containsOnlyKeys("bill");
    assertThat(site(2).readings()).isEqualTo(1);
  }

  @Test
  void aReminderThatMayHaveRunInAGapStaysCancelled() throws Exception {
    good(1, "city Bern, remind bill" + HOUR + " tell=2");
    time = HistoryCommandTest.now();
    bad(1, "city Be, cancel bill");
    run(0, "backup run early --once");
    good(1, "remind bill 1 tell=2");
    await(2, Objects::nonNull);
    replaceLog();
    assertThat(revert(1, "--archive early")).contains("locker/1 is skipped");
    assertThat(reminders(1)).isEmpty();
  }

  @Test
  @ReleaseTest
  void moreKeysThanOneTurnTakesAreFreed() throws Exception {
    good(1, "city Bern");
    time = HistoryCommandTest.now();
    Future.all(IntStream.rangeClosed(0, ActorUndo.MOST_KEYS)
        .mapToObj(i -> objects.idempotent(locker(1), "event" + i).good("read")).toList()).await();
    assertThat(revert(0, "")).contains("2001 keys freed", "in 2 turns");
    assertThat(keyed(1, "event" + ActorUndo.MOST_KEYS, "read")).isEqualTo(1);
  }

  @Test
  void aCallWhoseReminderHasChargedIsNotRunAgain() throws Exception {
    bank.complete(5L);
    keyed(1, "order", "city Bern, remind bill 1 charge");
    await(1, site -> site.status().equals("paid5"));
    revert(0, "--force");
    assertThatThrownBy(() -> keyed(1, "order", "city Bern, remind bill 1 charge")).hasMessageContaining("free-keys");
  }

  @Test
  void aStateThatWaitsForAnEndedTaskIsNamedAndCanGetItsOutcomeAgain() throws Exception {
    IntStream.of(1, 2).forEach(key -> good(key, "status charging, charge"));
    time = HistoryCommandTest.now();
    bad(2, "delete");
    bank.complete(7L);
    await(1, site -> site.status().equals("paid7"));

    assertThat(revert(0, "--force")).contains("locker/1 is not whole: its earlier state waits for the task",
        "locker/2 is not whole: the task", "was dropped");
    assertThat(site(1).status()).isEqualTo("charging");
    revert(0, "--rerun --force");
    await(1, site -> site.status().equals("paid7"));
    assertThat(charges).containsOnlyOnce("1");
  }

  @Test
  void theGuideRetriesAFailedMessageAndEditsAState() throws Exception {
    List<String> guide = Files.readString(Path.of("docs/history.md")).split("## See what is stuck")[1].lines()
        .filter(line -> line.startsWith("holdfast ")).map(line -> line.substring("holdfast ".length())).toList();
    assertThat(guide).hasSize(3);
    Locker.LockerActor.isBuggy = true;
    good(8, "city Zug");
    good(7, "city Bern, tell 8");
    until("the failure", () -> run(0, guide.get(1)).contains("NullPointerException"));
    Locker.LockerActor.isBuggy = false;
    assertThat(host.run(guide.get(0)).toString()).contains("ACTORS FAILED");
    assertThat(run(0, guide.get(2))).contains("Retried 1 message.");
    await(8, site -> site.readings() == 1);
    assertThat(run(0, "state locker/7")).contains("Bern");
    run(0, "state locker/7 --set city=Basel");
    assertThat(site(7).city()).isEqualTo("Basel");
  }

  @Test
  void theGuideRepairsBusyActorsByTheArchiveAndTheLog() throws Exception {
    IntStream.of(7, 8, 9).forEach(key -> good(key, "city Bern, remind bill" + HOUR));
    List<Map<String, Object>> before = List.of(reminders(7), reminders(8), reminders(9));
    IntStream.of(7, 8, 9).forEach(key -> bad(key, "city Be, cancel bill, fee 3"));
    bad(8, "delete");
    run(0, "backup run archive --once");
    journal.retention().orElseThrow().wantSnapshot(true);
    do {
      good(9, "city Zug, read");
    } while (run(0, "history locker/8").contains("bad"));
    journal.retention().orElseThrow().wantSnapshot(false);
    run(0, "backup run archive --once");
    good(2, "city Basel");
    bad(2, "city Ba");
    Locker.LockerActor.isBuggy = true;
    assertThatThrownBy(() -> keyed(9, "event", "trip")).isInstanceOf(Failed.class);
    Locker.LockerActor.isBuggy = false;
    List<String> page = Files.readString(Path.of("docs/history.md")).split("## Revert changes|## What a revert")[1]
        .replace("by report", "by bad").replace("archive backups", "archive archive")
        .replace("2026-12-30T09:04Z", time).replace("2026-12-30T09:30Z", HistoryCommandTest.now()).lines().toList();
    Files.write(directory.resolve("fault"), page.stream().filter(line -> line.startsWith("--")).toList());
    List<String> guide = page.stream().filter(line -> line.startsWith("holdfast "))
        .map(line -> line.substring("holdfast ".length())).toList();

    AtomicLong answers = new AtomicLong();
    AutoCloseable customers = traffic(answers, 7, 2);
    assertThat(run(0, guide.get(0))).contains("city \"Bern\" -> \"Be\"", "reminder bill cancelled");
    assertThat(run(0, guide.get(1))).contains("1 actor would get");
    run(0, guide.get(2));
    assertThat(run(1, guide.get(3))).contains("Reverted 3 of 3", "locker/9 is skipped: it would lose 1 later change");
    customers.close();
    for (String step : guide.subList(4, guide.size())) {
      run(0, step);
    }

    assertThat(Stream.of(7, 8, 2, 9).map(key -> site(key).city())).containsExactly("Bern", "Bern", "Basel", "Zug");
    assertThat(site(7).readings() + site(2).readings()).isEqualTo(answers.get());
    assertThat(site(7).fee()).isEqualTo(3);
    assertThat(List.of(reminders(7), reminders(8), reminders(9))).isEqualTo(before);
    keyed(9, "event", "trip");
    good(7, "city Sion");
    assertThat(run(0, guide.get(2)) + run(1, guide.get(3))).contains("repaired locker/2, locker/7, locker/8")
        .doesNotContain("Reverted", "locker/7 is skipped");
  }

  @Test
  void aWholeActorGoesBackThoughItNeverRests() throws Exception {
    good(1, "city Bern");
    bad(1, "city Be");
    AtomicLong answers = new AtomicLong();
    AutoCloseable customers = traffic(answers, 1, 1);
    List<String> lines = host.run("revert locker/ --force --yes --json " + FAULTY + "--time " + time).out();
    customers.close();

    assertThat(site(1).city()).isEqualTo("Bern");
    int lost = new JsonObject(lines.get(0)).getJsonArray("lost").size() + new JsonObject(lines.get(1))
        .getJsonObject("lost_meanwhile").getJsonArray("locker/1", new JsonArray()).size();
    assertThat(site(1).readings() + lost).isEqualTo(answers.get());
    assertThat(objects.host().actorState("locker/1", Optional.empty(), Wait.none()).await().entries()
        .map(sizes -> sizes.get("log")).orElse(0L)).isEqualTo(site(1).readings());
  }

  @Test
  void aFieldComesBackInTheUnitOfTheRunningClassAndEntriesOneByOne() throws Exception {
    IntStream.rangeClosed(1, 4).forEach(key -> good(key, "fee 3, read"));
    bad(1, "fee 9");
    bad(2, "fee 9");
    bad(4, "delete");
    host.vertx().undeploy(deployment).await();
    host.vertx().deployVerticle(Actors.of(Locker.LockerInCents.class)).await();
    good(2, "read");
    bad(3, "fee 9, wipe");
    good(3, "read");

    assertThat(revert(1, FAULTY + "--only fee --only log")).contains("fee 900 -> 300", "Reverted 3 of 3",
        "locker/4 is skipped: it is deleted");
    assertThat(revert(0, FAULTY + "--deleted")).contains("Reverted 1 of 1");
    assertThat(IntStream.rangeClosed(1, 4).mapToObj(key -> site(key).fee())).containsOnly(300L);
    assertThat(run(0, "state locker/3")).contains("log (2)");
    good(4, "read");
    assertThat(revert(0, FAULTY + "--deleted")).contains("No actor would change");
    assertThat(revert(1, "--only fees")).contains("no component 'fees'", "the entries log");
  }

  @Test
  void anErasedActorIsNamedAndOneThatChangedInAGapIsSkipped() throws Exception {
    IntStream.rangeClosed(1, 3).forEach(key -> good(key, "city Bern"));
    time = HistoryCommandTest.now();
    keyed(1, "event", "read");
    run(0, "state locker/1 --delete");
    IntStream.of(2, 3).forEach(key -> bad(key, "city Be"));
    run(0, "backup run early --once");
    good(3, "read");
    replaceLog();

    assertThat(revert(1, "--archive early")).contains("locker/1 is skipped: ", "brings erased data back",
        "locker/3 is skipped: it has changed since the end of the archive", "Reverted 1 of 1");
    assertThat(site(1)).isNull();
    assertThat(revert(0, "--archive archive --force")).contains("locker/1 is not whole", "Reverted 2 of 2");
    assertThat(keyed(1, "event", "read")).isEqualTo(site(1).readings()).isEqualTo(1);
  }

  @Test
  void anOperatorFreesOneKeyOrThoseOfFailedCalls() throws Exception {
    Locker.LockerActor.isBuggy = true;
    Future.join(IntStream.range(0, 1_400).mapToObj(i -> objects.idempotent(locker(Math.min(i, 260)), "event" + i)
        .good("trip, read")).toList()).otherwiseEmpty().await();
    Locker.LockerActor.isBuggy = false;
    assertThatThrownBy(() -> keyed(1, "no", "refuse")).isInstanceOf(Failed.class);
    assertThat(host.runAsAna("call --idempotency-key hers locker/1 good read").code()).isZero();

    String type = run(0, "free-keys locker/ --failed --dry-run").lines().filter(line -> line.startsWith("1400  "))
        .findAny().orElseThrow().substring(6);
    assertThatThrownBy(() -> keyed(2, "event2", "trip, read")).isInstanceOf(Failed.class);
    assertThat(run(0, "free-keys locker/ --failed --error " + type)).contains("Freed 1400 keys.");
    assertThat(run(0, "free-keys locker/1 --failed")).contains("Freed 1 key.");
    assertThat(run(1, "free-keys locker/1 hers")).contains("--of-user");
    assertThat(run(0, "free-keys locker/1 hers --of-user ana")).contains("1  done");
    host.close();
    start();
    assertThat(List.of(keyed(2, "event2", "trip, read"), keyed(2, "event2", "trip, read"))).containsOnly(1L);
    assertThat(host.runAsAna("call --idempotency-key hers locker/1 good read").out()).containsExactly("2");
    assertThat(host.runAsAna("free-keys locker/ --failed").onlyError()).contains("Denied");
    run(2, "free-keys locker/");
  }

  @Test
  void anArchiveIsReadOnlyAsFarAsNeededAndShowsWhatARestoreHasAbandoned() throws Exception {
    for (String city : List.of("Aarau", "Bern")) {
      good(1, "city " + city);
      replaceLog();
    }
    good(1, "city Chur");
    run(0, "backup run archive --once");
    time = HistoryCommandTest.now();
    good(1, "city Davos");
    run(0, "backup run archive --once");
    assertThat(run(0, "history locker/1 --last 9 --archive archive").lines().filter(line -> line.contains("by web")))
        .hasSize(4).isSorted();
    assertThat(run(0, "history locker/1 --archive archive --until " + time)).contains("Chur").doesNotContain("Davos");
    try (Stream<Path> files = Files.walk(directory.resolve("archive"))) {
      assertThat(files.filter(file -> file.toString().matches(".*/data/0+1\\D.*") && Files.isRegularFile(file)
          && !file.toString().contains("schema"))).isNotEmpty().allMatch(file -> file.toFile().delete());
    }
    assertThat(run(0, "history locker/1 --last 1 --archive archive")).contains("Davos", "were not read");

    assertThat(CommandRun.run(directory, Map.of(), "backup", "restore", "archive", "--data", "new", "--time", time)
        .code()).isZero();
    host.close();
    String restored = time;
    start("new");
    good(1, "city Zug");
    run(0, "backup run archive --once --continue-with " + host.run("backup run archive --once").onlyError()
        .replaceFirst("(?s).*--continue-with (\\w+).*", "$1"));
    assertThat(run(0, "history locker/ --archive archive --abandoned " + restored)).contains("Davos")
        .doesNotContain("Zug", "Bern");
  }

  @Test
  void theHostRefusesWhatIsBeyondARevertAndAHoldEndsByItself() {
    HostOperations operations = objects.host();
    Function<String, ActorUndo> calling = operation -> new ActorUndo(0, Optional.empty(), false, Optional.empty(),
        List.of(), List.of(), List.of(new ReminderChange("r", Optional.empty(),
            Optional.of(new PastReminder(0, 0, operation, Value.list())))), Map.of(), List.of());
    for (Future<?> refused : List.of(operations.undoActor("locker/1", calling.apply("drop")),
        operations.undoActor("locker/1", calling.apply("$mend")), operations.holdActor("locker/1", 60_001),
        operations.convertStates(List.of(), 1),
        operations.freeKeys("locker/1", Optional.empty(), "", true, Optional.empty(), false, false, "x"))) {
      assertThatThrownBy(refused::await).isInstanceOf(BadArguments.class);
    }
    assertThatThrownBy(operations.undoActor("locker/1", new ActorUndo(0, Optional.empty(), false, Optional.empty(),
        List.of(), List.of(), List.of(), IntStream.rangeClosed(0, ActorUndo.MOST_KEYS).boxed()
            .collect(Collectors.toMap(String::valueOf, any -> KeyStatus.FREE)), List.of()))::await)
        .isInstanceOf(TooLarge.class);

    operations.holdActor("locker/1", 60_000).await();
    Future<Long> waiting = locker(1).good("read");
    assertThat(site(1)).isNull();
    operations.holdActor("locker/1", 1).await();
    assertThat(waiting.await()).isEqualTo(1);
  }
}
