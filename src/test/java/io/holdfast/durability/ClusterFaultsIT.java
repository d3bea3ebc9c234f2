package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.durability.CrashRun.Kind;
import io.holdfast.durability.CrashRun.Plan;
import io.holdfast.durability.ThreeHosts.Fault;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestExtent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts are one to their clients, whatever happens to them and to the network between them. There are at least
 * two runs: sessions outlast the faults of one, and end in those of the other. Each kind of fault happens in one of
 * them, and in a full run in both.
 *
 * <p>System properties: {@code holdfast.crash.seconds}, the least time; {@code holdfast.crash.seed}, for another seed;
 * {@code holdfast.crash.faults}, such as {@code FULL,KILLED}, instead of all.
 */
@StartsCluster
@Tag("lane:faults") @Tag("host/cluster") @Tag("host/network")
class ClusterFaultsIT {
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", TestExtent.of(30, 360));
  private static final long SEED = Long.getLong("holdfast.crash.seed", Seeds.of(1_000));
  private static final Set<Fault> FAULTS = Stream.of(System.getProperty("holdfast.crash.faults", "").split(","))
      .filter(name -> !name.isEmpty()).map(Fault::valueOf).collect(Collectors.toSet());
  /** A run with long leases must meet these, and one with short leases the others. */
  private static final Set<Fault> WITH_LONG_LEASES = Set.of(Fault.KILLED, Fault.FULL, Fault.FULL_AT_ELECTION,
      Fault.FROZEN, Fault.LOSSY, Fault.UNPLUGGED);
  private static final long SECONDS_OF_A_RUN = 180;
  private static final long SHORT_LEASE_MS = 1_500;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;
  private ThreeHosts hosts; // of the latest run

  @BeforeAll
  static void requireNamespaces() {
    HostNetwork.assumePossible();
  }

  @Test
  void clientsOfThreeHostsSeeOneThatNeverForgets() throws Exception {
    runEverySecond(0);
  }

  @ReleaseTest
  @Test
  void soTheyDoWhenFaultsOutlastTheirSessions() throws Exception {
    runEverySecond(1);
  }

  private void runEverySecond(int first) throws Exception {
    long runs = Math.max(2, (SECONDS + SECONDS_OF_A_RUN - 1) / SECONDS_OF_A_RUN);
    for (int i = first; i < runs; i += 2) {
      run(i, SECONDS * 1_000 / runs);
    }
  }

  private void run(int number, long ms) throws Exception {
    Path data = Files.createDirectory(directory.resolve("run-" + number));
    long seed = SEED + number; // it also decides what is special about the run
    boolean keeps = seed % 2 == 0; // else faults outlast leases, so that hosts end sessions and free their locks
    List<String> serve = new ArrayList<>();
    if ((seed + 1) % 4 < 2) { // hosts that were away then get snapshots instead of the log, and queues are on disk
      serve.addAll(List.of("--config", Files.writeString(data.resolve("often.json"), """
          {"journal": {"snapshotBytes": 20000, "spillBytes": 1}}
          """).toString()));
    }
    Predicate<Fault> isOwed = kind -> TestExtent.isFull() || !FAULTS.isEmpty()
        || WITH_LONG_LEASES.contains(kind) == keeps;
    Kind threeHosts = (vertx, files, arguments, random, log) -> {
      hosts = new ThreeHosts(files, arguments, random, log, Set.of(), "").withOnlookers(vertx, FAULTS, isOwed);
      return hosts;
    };
    Plan plan = new Plan(seed, data, serve, ms, Integer.MAX_VALUE, threeHosts,
        keeps ? CrashRun.LONG_LEASE_MS : SHORT_LEASE_MS, keeps);
    CrashIT.assertNothingIsWrong(plan, CrashRun.run(plan));
    assertThat(hosts.metFaults()).as("the faults of seed %d", seed).isNotEmpty()
        .containsAll(hosts.possibleFaults().stream().filter(isOwed).toList());
  }
}
