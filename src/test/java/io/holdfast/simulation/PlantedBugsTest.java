package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.SourceCode;
import io.holdfast.host.Host;
import io.holdfast.kit.ReleaseTest;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whether the simulation would notice a bug. Each test compiles a class with one, and runs random seeds with that.
 * Votes that are given too early lie below it: {@code RatisBehaviourTest} finds those.
 */
@ReleaseTest
class PlantedBugsTest {
  private static final int MOST_SEEDS = 3_000;

  /** A class, a piece of its source, what replaces that, and what the simulation says. */
  enum Bug {
    ANSWERS_BEFORE_A_QUORUM_HAS_IT("journal.write.LeaderTerm", "toVoters.accept(batch.entry());",
        "toVoters.accept(batch.entry()); batch.kept();", "the log"),
    TRUSTS_ITS_LEASE_FOR_EVER("journal.write.LeaderTerm", "nanos.getAsLong() - trustedUntilNs < 0", "true",
        "a read gave"),
    KEEPS_OBJECTS_THAT_IT_DOES_NOT_OWN("host.objects.Partition", "objects.disown(index, reason)",
        "Future.succeededFuture()", ""),
    FORGETS_ANSWERS_WITH_THE_LEADER("object.ObjectSessions",
        "session.restore(answer.callId(), answer.result(), answer.failure(), ways(answer.removed(), ways));", "",
        "ran"),
    REPEATS_A_CALL_WITHOUT_A_NUMBER("host.cluster.Forwarder", "mayRunTwice || call.caller().repeatable()", "true",
        "ran"),
    SAYS_THAT_A_DOUBTFUL_CALL_DID_NOT_RUN("host.cluster.Forwarder", "call.fail(new Unknown(why));\n        return;",
        "call.fail(new Unavailable(why));\n        return;", "ran, though"),
    LETS_AN_ENDED_SESSION_COME_BACK("host.session.SessionRegistry", "ended.put(id, last);", "", "ran"),
    CHANGES_A_SESSION_ON_ANY_THREAD("host.session.Connections", "return clock.ask(() -> {\n      Line before",
        "return ((java.util.function.Function<Supplier<Future<T>>, Future<T>>) Supplier::get).apply(() -> {\n"
            + "      Line before", "only the core's thread"),
    FORGETS_THE_ANSWER_OF_A_REPEAT_WITHOUT_A_CHANGE("object.CallChecks", "call.keepAnswer();", "", "ran, though"),
    ASKS_NO_PARTITION_FOR_THE_LAST_FLOOR("host.session.Ledgers", "Collections.max(all.<Long>list())", "floor",
        "has come back"),
    TELLS_A_PARTITION_TOO_HIGH_A_FLOOR_OF_MESSAGES("actor.outbox.MessageRelay", "Math.min(earliest, latest + 1)",
        "latest + 1_000", "every message of an actor has arrived"),
    GIVES_ALL_PARTITIONS_THE_SAME_NUMBERS("journal.format.LogHead", "own == null ?", "true ?", "number of another"),
    FORGETS_CONTINUATIONS_WITH_THE_LEADER("actor.store.ActorData", "outcomes.snapshot()",
        "Stream.<ActorFact>empty()", "every message of an actor has arrived"),
    ENDS_A_TASK_THAT_NEVER_BEGAN("actor.java.TaskClass", "run.began();", "", "cannot go from Offered"),
    COMMITS_WHILE_AN_OPERATION_RUNS("actor.run.ActorObject", "last = become(IDLE);", "last = phase;", "broke"),
    FOUNDS_WITH_ANY_HOSTS("host.cluster.Founders", "2 * away.size() < deciding.size()", "true", "a second log"),
    IGNORES_WHAT_HOSTS_HAVE_ACCEPTED("host.cluster.Founding", "!each.accepted.isEmpty()", "false", ""),
    FORGETS_ITS_CONSENT("host.cluster.Founding", "Consent.of(log.note(Note.FOUNDING))", "Consent.of(List.of())", ""),
    LEAVES_A_FOUNDING_HALF_DONE("host.cluster.Founding", "step(() -> begin(own));", "", "all hosts are ready");

    private final String name;
    private final String right;
    private final String wrong;
    private final String finding;

    Bug(String name, String right, String wrong, String finding) {
      this.name = "io.holdfast." + name;
      this.right = right;
      this.wrong = wrong;
      this.finding = finding;
    }

    /** The kind of run that should find it. */
    Method run(ClassLoader loader) throws ReflectiveOperationException {
      boolean founds = compareTo(FOUNDS_WITH_ANY_HOSTS) >= 0;
      return loader.loadClass((founds ? FoundingRun.class : RandomRun.class).getName()).getMethod(
          !founds && compareTo(FORGETS_CONTINUATIONS_WITH_THE_LEADER) >= 0 ? "withOrders"
              : founds || compareTo(ASKS_NO_PARTITION_FOR_THE_LAST_FLOOR) < 0 ? "of" : "withPartitions", long.class);
    }

    void plant(Path classes) throws Exception {
      String source = Files.readString(Path.of("src", "main", "java").resolve(name.replace('.', '/') + ".java"));
      assertThat(source).as("the source of %s; if it has changed, plant the bug in another way", name)
          .containsOnlyOnce(right);
      SourceCode.compile(classes, name, source.replace(right, wrong));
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

  @ParameterizedTest
  @EnumSource
  void aPlantedBugIsFound(Bug bug, @TempDir Path classes) throws Exception {
    bug.plant(classes);
    try (WithBug loader = new WithBug(classes)) {
      Method run = bug.run(loader);
      for (long seed = 1; seed <= MOST_SEEDS; seed++) {
        try {
          run.invoke(null, seed);
        } catch (InvocationTargetException found) {
          String finding = found.getCause().getMessage().lines().findFirst().orElseThrow();
          System.out.println(bug + ": " + finding);
          assertThat(finding).startsWith("seed ").contains(bug.finding).doesNotContain("Error", "Exception");
          return;
        }
      }
    }
    throw new AssertionError(bug + " was not found with " + MOST_SEEDS + " seeds");
  }
}
