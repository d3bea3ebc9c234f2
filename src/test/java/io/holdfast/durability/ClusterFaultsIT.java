package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.durability.CrashRun.Kind;
import io.holdfast.durability.CrashRun.Plan;
import io.holdfast.durability.CrashRun.Report;
import io.holdfast.durability.ThreeHosts.Fault;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestExtent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts are one to their clients, whatever happens to them and to the network between them. A run
 * lasts until each kind of fault has happened.
 *
 * <p>System properties: {@code holdfast.crash.seconds}, the least time; {@code holdfast.crash.seed}, for another seed;
 * {@code holdfast.crash.faults}, such as {@code FULL,KILLED}, instead of all.
 */
@StartsCluster
class ClusterFaultsIT {
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", TestExtent.of(30, 180));
  private static final long SEED = Long.getLong("holdfast.crash.seed", Seeds.of(1_000));
  private static final Set<Fault> FAULTS = Stream.of(System.getProperty("holdfast.crash.faults", "").split(","))
      .filter(name -> !name.isEmpty()).map(Fault::valueOf).collect(Collectors.toSet());
  private static final long SECONDS_OF_A_RUN = 180;
  private static final long SHORT_LEASE_MS = 1_500;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;
  private ThreeHosts hosts; // of the latest run

  @BeforeAll
  static void requireNamespaces() {
    HostNetwork.assumePossible();
  }

  @LongTest
  @Test
  void clientsOfThreeHostsSeeOneThatNeverForgets() throws Exception {
    Kind threeHosts = (vertx, data, arguments, random, log) -> {
      hosts = new ThreeHosts(data, arguments, random, log, Set.of(), "").withOnlookers(vertx, FAULTS);
      return hosts;
    };
    for (int i = 0; i * SECONDS_OF_A_RUN < SECONDS; i++) {
      long seconds = Math.min(SECONDS_OF_A_RUN, SECONDS - i * SECONDS_OF_A_RUN);
      Path data = Files.createDirectory(directory.resolve("run-" + i));
      long seed = SEED + i; // it also decides what is special about the run
      List<String> serve = new ArrayList<>();
      if (seed % 2 == 0) { // hosts that were away then get snapshots instead of the log, and queues are on disk
        serve.addAll(List.of("--config", Files.writeString(data.resolve("often.json"), """
            {"journal": {"snapshotBytes": 20000, "spillBytes": 1}}
            """).toString()));
      }
      boolean keeps = seed % 4 < 2; // else faults outlast leases, so that hosts end sessions and free their locks
      Plan plan = new Plan(seed, data, serve, seconds * 1_000, Integer.MAX_VALUE, threeHosts,
          keeps ? CrashRun.LONG_LEASE_MS : SHORT_LEASE_MS, keeps);
      Report report = CrashRun.run(plan);
      CrashIT.assertNothingIsWrong(plan, report);
      assertThat(hosts.metFaults()).as("the faults of seed %d", seed).isNotEmpty().containsAll(hosts.possibleFaults());
    }
  }
}
