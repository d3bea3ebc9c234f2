package io.holdfast.simulation;

import static io.holdfast.simulation.Workload.Kind.CALLS;
import static io.holdfast.simulation.Workload.Kind.CLASSES;
import static io.holdfast.simulation.Workload.Kind.DELETIONS;
import static io.holdfast.simulation.Workload.Kind.EDITS;
import static io.holdfast.simulation.Workload.Kind.FAILURES;
import static io.holdfast.simulation.Workload.Kind.HANDLES;
import static io.holdfast.simulation.Workload.Kind.KEYS;
import static io.holdfast.simulation.Workload.Kind.MESSAGES;
import static io.holdfast.simulation.Workload.Kind.ORDERS;
import static io.holdfast.simulation.Workload.Kind.PAUSES;
import static io.holdfast.simulation.Workload.Kind.PER_KEY;
import static io.holdfast.simulation.Workload.Kind.QUEUE;
import static io.holdfast.simulation.Workload.Kind.RATES;
import static io.holdfast.simulation.Workload.Kind.REFERENCES;
import static io.holdfast.simulation.Workload.Kind.REMINDERS;
import static io.holdfast.simulation.Workload.Kind.SEARCHES;
import static io.holdfast.simulation.Workload.Kind.SORTING;
import static io.holdfast.simulation.Workload.Kind.UNDOS;
import static io.holdfast.simulation.Workload.Kind.VERSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.SourceCode;
import io.holdfast.host.Host;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whether the simulation would notice a bug. All bugs are compiled into one copy of Holdfast, each behind a switch, so
 * that its classes are loaded only once. Each test turns one bug on, and runs random seeds.
 *
 * <p>Votes that are given too early lie below the simulation: {@code RatisBehaviourTest} finds those.
 */
@ReleaseTest
@Tag("lane:objects") @Tag("host/cluster")
public final class PlantedBugsTest {
  private static final int MOST_SEEDS = 3_000;
  /** These need races that are too rare for the seeds of the continuous build, which must find the others. */
  private static final Set<Bug> RARE = EnumSet.of(Bug.TRUSTS_ITS_LEASE_FOR_EVER, Bug.REPEATS_A_CALL_WITHOUT_A_NUMBER,
      Bug.SAYS_THAT_A_DOUBTFUL_CALL_DID_NOT_RUN, Bug.LETS_AN_ENDED_SESSION_COME_BACK,
      Bug.FORGETS_THE_ANSWER_OF_A_REPEAT_WITHOUT_A_CHANGE, Bug.TELLS_A_FLOOR_ABOVE_THE_BACKLOG,
      Bug.DELIVERS_AN_OUTCOME_AFTER_A_DELETION);

  private static WithBug loader;

  /**
   * The workload that should find the bug, null for a {@link FoundingRun}, or nothing for a {@link TransactionRun}.
   * Then a class, a piece of its source, what replaces that, and what the simulation says. The piece is an expression
   * or a statement. If it occurs twice, it stands in «quotes» within its surroundings.
   */
  enum Bug {
    COMMITS_WITHOUT_A_PARTNER("object.transaction.TransactionCommit",
        "records.add(member.record);", "",
        "only a part"),
    WRITES_A_TRANSACTION_IN_PIECES("object.Participant",
        "turn.append(all.size() == 1 ? all.getFirst() : new BatchRecord(all))",
        "all.stream().map(turn::append).toList().getLast()", "not one record"),
    ANSWERS_A_SUM_OF_UNCOMMITTED_STATES("object.Participant",
        "own.seen = seen.get().mapEmpty();", "",
        "no serial order"),
    KEEPS_THE_CHANGES_OF_A_CAUGHT_FAILURE("object.transaction.Transaction",
        "before.member.drafts = before.drafts;", "",
        "serial"),
    KEEPS_AN_INSTANCE_THAT_WAS_TAKEN_BACK("actor.run.ActorDrafts",
        "Optional.ofNullable(home.code()).ifPresent(ActorCode::forget);", "",
        "serial"),
    OVERLOOKS_A_DEADLOCK_OF_THREE("object.transaction.WaitCycles",
        "chain.size() > 1", "chain.size() == 2",
        "every call is answered"),
    FORGETS_THE_LOSER_OF_A_DEADLOCK("object.Participant",
        "turns.runAgain(call);", "",
        "every call is answered"),
    KEEPS_THE_CHANGES_OF_THE_LOSER("object.Participant",
        "leave(own, () -> drafts.keepFirst(0), isRoot ? why : null, isRoot && why == null);",
        "leave(own, () -> { }, isRoot ? why : null, isRoot && why == null);",
        "serial"),
    ANSWERS_BEFORE_A_QUORUM_HAS_IT(CALLS, "journal.write.LeaderTerm",
        "toVoters.accept(batch.entry());",
        "toVoters.accept(batch.entry()); batch.kept();", "the log"),
    TRUSTS_ITS_LEASE_FOR_EVER(CALLS, "journal.write.LeaderTerm",
        "nanos.getAsLong() - trustedUntilNs < 0", "true",
        "a read gave"),
    KEEPS_OBJECTS_THAT_IT_DOES_NOT_OWN(CALLS, "host.objects.Partition",
        "objects.disown(index, reason)",
        "Future.succeededFuture()", ""),
    FORGETS_ANSWERS_WITH_THE_LEADER(CALLS, "object.session.ObjectSessions",
        "session.restore(answer.callId(), answer.result(), answer.failure(), ways(answer.removed(), ways));", "",
        "ran"),
    REPEATS_A_CALL_WITHOUT_A_NUMBER(CALLS, "host.cluster.Forwarder",
        "mayRunTwice || call.caller().repeatable()", "true",
        "ran"),
    SAYS_THAT_A_DOUBTFUL_CALL_DID_NOT_RUN(CALLS, "host.cluster.Forwarder",
        "«call.fail(new Unknown(why));»\n        return;",
        "call.fail(new Unavailable(why));", "Unavailable"),
    LETS_AN_ENDED_SESSION_COME_BACK(CALLS, "host.session.SessionRegistry",
        "ended.put(id, last);", "", "ran"),
    CHANGES_A_SESSION_ON_ANY_THREAD(CALLS, "host.session.Connections",
        "«»return clock.ask(() -> {\n      Line before", "return step.get();", "only the core's thread"),
    FORGETS_THE_ANSWER_OF_A_REPEAT_WITHOUT_A_CHANGE(CALLS, "object.CallChecks",
        "call.keepAnswer();", "", "ran, though"),
    ASKS_NO_PARTITION_FOR_THE_LAST_FLOOR(QUEUE, "host.session.Ledgers",
        "Collections.max(all.<Long>list())", "floor",
        "has come back"),
    TELLS_A_PARTITION_TOO_HIGH_A_FLOOR_OF_MESSAGES(MESSAGES, "actor.outbox.MessageRelay",
        "Math.min(earliest, latest + 1)",
        "latest + 1_000", "the watermark"),
    GIVES_ALL_PARTITIONS_THE_SAME_NUMBERS(CALLS, "journal.format.LogHead",
        "«own == null» ?", "true", "number of another"),
    FORGETS_CONTINUATIONS_WITH_THE_LEADER(ORDERS, "actor.store.ActorData",
        "outcomes.addTo(facts);",
        "", "the audit"),
    ENDS_A_TASK_THAT_NEVER_BEGAN(ORDERS, "actor.java.TaskClass",
        "run.began();", "", "cannot go from Offered"),
    COMMITS_WHILE_AN_OPERATION_RUNS(ORDERS, "actor.run.ActorObject",
        "last = «become(IDLE)»;", "phase", "broke"),
    IGNORES_A_DECLARED_RATE(RATES, "actor.rate.Pacer",
        "return «rule.isDeclared()» ||", "false", "is exceeded"),
    FORGETS_KEYS_IN_A_SNAPSHOT(KEYS, "actor.store.ActorData",
        "answers.generations()", "List.of()", "the audit"),
    KEEPS_NO_EXCEPTION_FOR_A_KEY(KEYS, "actor.run.ActorObject",
        "KeyedCall.isKept(failure)", "false", "ran"),
    KEEPS_THE_ENTRIES_OF_A_DELETED_ACTOR(DELETIONS, "actor.store.ActorData",
        "setEntries(Map.of());", "", "the count of entries"),
    KEEPS_THE_REMINDERS_OF_A_DELETED_ACTOR(REMINDERS, "actor.store.ActorData",
        "reminders.clear();", "", "its reminder had ended"),
    FORGETS_REMINDERS_IN_A_SNAPSHOT(REMINDERS, "actor.store.ActorData",
        "List.of() : «reminders.values()»", "List.of()", "the audit"),
    FORGETS_A_PAUSE_AT_A_RESTART(PAUSES, "host.objects.Partition",
        "pauses.adopt(read);", "", "during a pause"),
    SEARCHES_ONLY_ONE_PARTITION(SEARCHES, "actor.search.MergedSearch",
        "Optional.of(partitions.peek() + \":\")", "Optional.empty()", "a search has found"),
    COMPARES_CENTS_WITH_EUROS(SEARCHES, "actor.state.StateFilter",
        "condition.version(), «sight.converted()»", "state.state()", "the books have not had"),
    MIGRATES_ENTRIES_WITHOUT_CONVERTING(VERSIONS, "actor.state.ActorMigration",
        "before.key(), «all.get(i).value()»", "before.value()", "$migrate has changed the books wrongly"),
    ENDS_A_ROLLBACK_WITH_THE_FIRST_RESTART(VERSIONS, "actor.host.Migrations",
        "one != null && one.version() > stored", "false", "the rollback has ended"),
    REVERTS_WHAT_HAS_CHANGED_MEANWHILE(EDITS, "actor.state.ActorRevert",
        "else if («asked.number() != number»", "false", "$revert has changed the books wrongly"),
    REVERTS_ENTRIES_WITHOUT_CONVERTING(EDITS, "actor.state.ActorRevert",
        "values.entries().get(name)", "page.get(name)", "$revert has changed the books wrongly"),
    REVERTS_A_FIELD_THAT_HAS_CHANGED_MEANWHILE(UNDOS, "actor.state.ActorRevert",
        "!field.in(seen).equals(each.seen())", "false", "$revert has changed the books wrongly"),
    GIVES_UP_A_READ_WITH_ITS_LEADER(SEARCHES, "actor.host.StateService",
        "tries > 1", "false", "a failover"),
    SEARCHES_AN_INDEX_THAT_LAGS(SORTING, "actor.run.TableIndexes",
        "own.types.add(cell.counts.type);", "", "a sorted page"),
    INDEXES_EUROS_AS_CENTS(SORTING, "schema.IndexSchema",
        "return «storedVersion == version» ||", "true", ""),
    REVERTS_WITHOUT_THE_INDEX(EDITS, "actor.run.Commit",
        "home.changed();", "if (!StateCalls.REVERT.equals(operation)) { home.changed(); return; }"
            + "home.cell.count(home.object().summary()); home.cell.shard.weigh(home);"
            + "home.cell.shard.planReminder(home.cell); home.cell.shard.reads.changed(home.name());"
            + "home.journal().skipNumbers(StateNumbers.sum(home.runtime, data));", "the index"),
    REMINDS_FROM_DISK_ONLY_WHEN_AN_ANSWER_EXPIRES(REMINDERS, "actor.store.ActorFile",
        "Math.min(actor.reminderMs(), actor.expiryMs())",
        "actor.answerBytes() > 0 ? actor.expiryMs() : actor.reminderMs()", "during a rest"),
    STARTS_A_DURABLE_OBJECT_AFRESH(CLASSES, "object.instance.StandingInstance",
        "StateBecame stored = «unstored.latest()»;", "(StateBecame) null", ""),
    TAKES_OVER_THE_STATE_BEFORE_THE_EDITS(CLASSES, "object.instance.KeptState",
        "«whole = null;»\n    } else", "{ }", ""),
    SENDS_AN_EVENT_BEFORE_IT_IS_DURABLE(REFERENCES, "object.reference.ListenerTable",
        "«owner.durable()».onSuccess", "io.vertx.core.Future.succeededFuture()", "before it was durable"),
    HIDES_THE_GAP_OF_A_FAILOVER(REFERENCES, "object.reference.ListenerTable",
        "if («isNew») {\n      add(", "!isNew", "heard"),
    KEEPS_THE_INSTANCE_OF_A_KEY_THAT_HAS_THROWN(PER_KEY, "actor.plain.PerKeyCode",
        "«!keepsInstance» ||", "false", "one call has turned"),
    KEEPS_A_KEY_THAT_HAS_DELETED_ITSELF(HANDLES, "actor.code.Effects",
        "facts.add(new Deleted());", "", "has deleted itself"),
    LISTS_NO_FAILED_MESSAGE_FROM_DISK(FAILURES, "actor.store.ActorFile",
        "change.after.summary().hasMessages()", "change.after.summary().waiting() > 0", "the senders on disk"),
    DELIVERS_AN_OUTCOME_AFTER_A_DELETION(DELETIONS, "actor.store.Outcomes",
        "partOf(one) == part", "!one.isOutcome() && partOf(one) == part", ""),
    FORGETS_THE_KEYS_OF_A_DELETED_ACTOR_ON_DISK(KEYS, "actor.run.ActorSpill",
        "type.hasAnyOnDisk()", "type.onDisk.get() > 0", "is made again"),
    TRUSTS_THE_INDEX_FOR_AN_EARLIER_VERSION(VERSIONS, "schema.IndexSchema",
        "«since <= storedVersion» &&", "true", "the index"),
    TELLS_A_FLOOR_ABOVE_THE_BACKLOG(MESSAGES, "actor.outbox.MessageRelay",
        "long earliest = «earliest()»;",
        "targets.values().stream().mapToLong(each -> each.byAge.first().first()).min().orElse(Long.MAX_VALUE)",
        "the watermark"),
    RESTORES_A_REMINDER_WITHOUT_ITS_PERIOD(REMINDERS, "actor.state.ActorRevert",
        "wanted.everyMs() == 0", "true", "has not restored"),
    FOUNDS_WITH_ANY_HOSTS(null, "host.cluster.Founders",
        "2 * away.size() < deciding.size()", "true", "a second log"),
    IGNORES_WHAT_HOSTS_HAVE_ACCEPTED(null, "host.cluster.Founding",
        "!each.accepted.isEmpty()", "false", ""),
    FORGETS_ITS_CONSENT(null, "host.cluster.Founding",
        "Consent.of(log.note(Note.FOUNDING))", "Consent.of(List.of())", ""),
    LEAVES_A_FOUNDING_HALF_DONE(null, "host.cluster.Founding",
        "step(() -> begin(own));", "", "all hosts are ready");

    private final Workload.Kind workload;
    private final boolean isOfTransactions;
    private final String name;
    private final String right;
    private final String wrong;
    private final String finding;

    Bug(Workload.Kind workload, String name, String right, String wrong, String finding) {
      this(workload, false, name, right, wrong, finding);
    }

    Bug(String name, String right, String wrong, String finding) {
      this(null, true, name, right, wrong, finding);
    }

    Bug(Workload.Kind workload, boolean isOfTransactions, String name, String right, String wrong, String finding) {
      this.isOfTransactions = isOfTransactions;
      this.workload = workload;
      this.name = "io.holdfast." + name;
      this.right = right;
      this.wrong = wrong;
      this.finding = finding;
    }

    /** Leaves out the seeds that do not draw its workload. */
    long[] seeds() {
      if (isOfTransactions) {
        return LongStream.rangeClosed(1, SimulationTest.USUAL_SEEDS / 5).toArray();
      }
      return (workload == null || RARE.contains(this) ? LongStream.rangeClosed(1, MOST_SEEDS) : LongStream.concat(
          LongStream.rangeClosed(1, SimulationTest.USUAL_SEEDS), LongStream.of(SimulationTest.FURTHER_SEED)))
          .filter(seed -> workload == null || Mix.of(seed).workloads().contains(workload)).toArray();
    }

    String plantIn(String source) {
      String[] parts = (right.contains("«") ? right : "«" + right + "»").split("[«»]", -1);
      String place = String.join("", parts);
      assertThat(source).as("the source of %s; if it has changed, plant %s in another way", name, this)
          .containsOnlyOnce(place);
      String isOn = Runs.class.getCanonicalName() + ".bug == " + ordinal();
      String choice = (parts[1] + wrong).contains(";") ? "if (%s) { %s } else { %s }" : "(%s ? %s : %s)";
      return source.replace(place, parts[0] + choice.formatted(isOn, wrong, parts[1]) + parts[2]);
    }
  }

  /** Loads Holdfast and its tests once more, and prefers the classes in that directory. */
  private static final class WithBug extends URLClassLoader {
    WithBug(Path classes) throws IOException {
      super(new URL[] {classes.toUri().toURL(), placeOf(Host.class), placeOf(RandomRun.class)},
          PlantedBugsTest.class.getClassLoader());
      setDefaultAssertionStatus(true); // Maven turns them on only for its own class loader
    }

    private static URL placeOf(Class<?> type) {
      return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("io.holdfast.") || name.startsWith(SimulationThread.class.getName())) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  /** The way into the classes of a {@link WithBug}. */
  public static final class Runs {
    /** The ordinal of the bug that is turned on. */
    public static int bug;

    public static void run(int planted, long seed, Path files) {
      bug = planted;
      if (Bug.values()[bug].isOfTransactions) {
        TransactionRun.of(seed, files);
      } else if (Bug.values()[bug].workload == null) {
        FoundingRun.of(seed);
      } else {
        RandomRun.of(seed, files, new Coverage());
      }
    }
  }

  @BeforeAll
  static void plantAll(@TempDir Path classes) throws Exception {
    Map<String, String> sources = new TreeMap<>();
    for (Bug bug : Bug.values()) {
      String original = Files.readString(Path.of("src/main/java", bug.name.replace('.', '/') + ".java"));
      sources.put(bug.name, bug.plantIn(sources.getOrDefault(bug.name, original)));
    }
    SourceCode.compile(classes, sources, List.of("-parameters"));
    loader = new WithBug(classes);
  }

  @AfterAll
  static void closeLoader() throws IOException {
    if (loader != null) {
      loader.close();
      loader = null; // which lets the JVM unload the copy
    }
  }

  @Test
  void theContinuousBuildFindsABugOfEachWorkload() {
    assertThat(Stream.of(Bug.values()).filter(bug -> !RARE.contains(bug)).map(bug -> bug.workload))
        .contains(Workload.Kind.values());
  }

  /** The rare ones may take hundreds of seeds each. */
  static Stream<Bug> bugs() {
    String chosen = System.getProperty("holdfast.bugs");
    return Stream.of(Bug.values())
        .filter(bug -> chosen != null ? bug.name().matches(chosen) : TestExtent.isFull() || !RARE.contains(bug));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void aPlantedBugIsFound(Bug bug, @TempDir Path files) throws Exception {
    Method run = loader.loadClass(Runs.class.getName()).getMethod("run", int.class, long.class, Path.class);
    for (long seed : bug.seeds()) {
      try {
        run.invoke(null, bug.ordinal(), seed, files);
      } catch (InvocationTargetException found) {
        String finding = found.getCause().getMessage().lines().findFirst().orElseThrow();
        System.out.println(bug + ": " + finding);
        if (finding.contains(bug.finding)) { // else another check was first with this seed
          assertThat(finding).startsWith("seed ").doesNotContain("Error", "Exception");
          return;
        }
      }
    }
    throw new AssertionError(bug + " was not found with " + bug.seeds().length + " seeds");
  }
}
