package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.SourceCode;
import io.holdfast.durability.CrashRun.Kind;
import io.holdfast.durability.CrashRun.Plan;
import io.holdfast.durability.CrashRun.Report;
import io.holdfast.durability.ThreeHosts.Fault;
import io.holdfast.kit.StartsCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whether {@link ClusterFaultsIT} would notice a bug. Each test starts hosts with one that was put into their source.
 * That votes are given too early is found by {@code RatisBehaviourTest} instead.
 *
 * <p>This takes some minutes, so it runs on demand: {@code -Dholdfast.crash.planted=true}.
 */
@EnabledIfSystemProperty(named = "holdfast.crash.planted", matches = "true",
    disabledReason = "takes minutes; -Dholdfast.crash.planted=true includes it")
@StartsCluster
class PlantedBugsIT {
  private static final int MOST_RUNS = 8;
  private static final long RUN_MS = 15_000;
  private static final int LINES_SHOWN = 3;

  /** What is wrong, the fault that shows it soonest, and a seed with which it did. */
  enum Bug {
    ANSWERS_BEFORE_MOST_HOSTS_HAVE_IT("journal.Ownership", """
            } catch (IOException e) {
              terms.lost(this, e);
            }
        """, """
            } catch (IOException e) {
              terms.lost(this, e);
            }
            batch.kept();
        """, Fault.ISOLATED, 1),
    TRUSTS_ITS_LEASE_FOR_EVER("journal.Ownership", "System.nanoTime() - trustedUntilNs < 0", "true", Fault.PAUSED, 3),
    KEEPS_OBJECTS_THAT_IT_DOES_NOT_OWN("host.KeptState", "objects.disown(", "String.valueOf(", Fault.ISOLATED, 1),
    FORGETS_ANSWERS_WITH_THE_OWNER("object.ObjectSessions",
        "find(answer.session()).restore(answer.callId(), answer.result(), answer.failure());", "", Fault.DEAF, 1);

    private final String name;
    private final String right;
    private final String wrong;
    private final Fault fault;
    private final long seed;

    Bug(String name, String right, String wrong, Fault fault, long seed) {
      this.name = "io.holdfast." + name;
      this.right = right;
      this.wrong = wrong;
      this.fault = fault;
      this.seed = seed;
    }

    /** Compiles the class with the bug. */
    void plant(Path classes) throws Exception {
      String source = Files.readString(Path.of("src", "main", "java").resolve(name.replace('.', '/') + ".java"));
      assertThat(source).as("the source of %s; if it has changed, plant the bug in another way", name)
          .containsOnlyOnce(right);
      SourceCode.compile(classes, name, source.replace(right, wrong));
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @BeforeAll
  static void requireNamespaces() {
    HostNetwork.assumePossible();
  }

  @ParameterizedTest
  @EnumSource
  void aPlantedBugIsFound(Bug bug) throws Exception {
    Path classes = directory.resolve("classes");
    bug.plant(classes);
    Kind hosts = (vertx, data, arguments, random, log) ->
        new ThreeHosts(data, arguments, random, log, Set.of(bug.fault), classes.toString());
    for (long seed = bug.seed; seed < bug.seed + MOST_RUNS; seed++) {
      Path data = Files.createDirectory(directory.resolve("run-" + seed));
      Report report = CrashRun.run(new Plan(seed, data, List.of(), RUN_MS, Integer.MAX_VALUE, hosts,
          CrashRun.LONG_LEASE_MS, true));
      if (!report.findings().isEmpty()) {
        System.out.println(bug + " was found by seed " + seed + " after " + report.kills() + " faults: "
            + report.findings().get(0).lines().limit(LINES_SHOWN).collect(Collectors.joining("\n")));
        return;
      }
    }
    throw new AssertionError(bug + " was not found in " + MOST_RUNS + " runs");
  }
}
