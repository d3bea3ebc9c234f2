package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.BackupFile;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Caller;
import io.holdfast.model.TypeModel;
import io.holdfast.value.BytesValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A backup of a cluster with partitions has one moment of all logs, and never stops them for long. */
@LongTest
class BackupScriptsTest {
  private static final int PARTITIONS = 4;

  /** A cluster in which callers keep all logs busy. */
  private static final class Busy {
    private final SimulatedCluster cluster;
    private final World world;
    /** How many entries each log had, after each change. */
    private final List<List<Long>> moments = new ArrayList<>();
    private int calls;
    private boolean isStopped;

    Busy(SimulatedCluster cluster) {
      this.cluster = cluster;
      world = cluster.world;
      cluster.awaitBalance(List.of(0, 1, 2), 60_000);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        String name = cluster.nameIn(partition, "busy");
        cluster.create(Ledger.TYPE.name(), name);
        call(name);
      }
      world.afterEachEvent(() -> {
        if (moments.isEmpty() || !moments.get(moments.size() - 1).equals(now())) {
          moments.add(now());
        }
      });
      world.run(50);
    }

    private void call(String name) {
      if (!isStopped) {
        cluster.withoutVote().call(Caller.anonymous(), name, "add", Value.of("busy-" + calls++))
            .onComplete(done -> world.after(done.succeeded() ? world.random.nextInt(10) : 100, () -> call(name)));
      }
    }

    void stop() {
      isStopped = true;
    }

    List<Long> now() {
      return IntStream.range(0, PARTITIONS).mapToObj(each -> (long) cluster.consensus(each).entries.size()).toList();
    }

    Future<Backup> backup() {
      return cluster.command(cluster.withoutVote(), "backup")
          .map(answer -> (Backup) TypeModel.of(HostOperations.class).operation("backup").resultObject(answer));
    }

    Future<byte[]> read(Backup backup, long from) {
      return cluster.command(cluster.withoutVote(), "backup_read", Value.of(backup.id()), Value.of(from))
          .map(bytes -> ((BytesValue) bytes).value());
    }

    void requireOneMoment(Backup backup, int since) {
      assertThat(moments.subList(since - 1, moments.size()))
          .contains(backup.files().stream().map(BackupFile::bytes).toList());
    }

    /** At the hosts that run. */
    int openCopies() {
      return IntStream.range(0, PARTITIONS).boxed().flatMap(each -> cluster.consensus(each).logs.values().stream())
          .filter(log -> log.host.runs()).mapToInt(log -> log.openCopies).sum();
    }

    /** Stops the core of one leader as soon as the first log is copied. Its own log goes on. */
    SimulatedHost delayOneLeader() {
      world.until("the first copy", 5_000, () -> openCopies() > 0);
      SimulatedHost late = cluster.leader(elsewhere());
      late.core.hold();
      return late;
    }

    /** A partition that another host leads than partition 0. */
    int elsewhere() {
      return IntStream.range(1, PARTITIONS).filter(each -> cluster.leader(each) != cluster.leader()).findFirst()
          .orElseThrow();
    }
  }

  @Test
  void aBackupHasOneMomentOfAllLogs() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      int since = busy.moments.size();
      List<Future<Backup>> atOnce = List.of(busy.backup(), busy.backup());
      SimulatedHost late = busy.delayOneLeader();
      busy.world.run(100);
      late.core.release();
      atOnce.forEach(backup -> busy.requireOneMoment(busy.world.await("a backup", backup), since));
    });
  }

  @Test
  void theFilesAreReadFromTheLeadersHoweverLongThatTakes() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      Backup backup = busy.world.await("a backup", busy.backup());
      busy.stop();
      assertThat(backup.files()).extracting(BackupFile::path)
          .containsExactly("log", "partitions/1/log", "partitions/2/log", "partitions/3/log");
      long at = 0;
      for (int partition = 0; partition < PARTITIONS; partition++) {
        busy.world.run(25_000);
        byte[] bytes = busy.world.await("a piece", busy.read(backup, at));
        assertThat(bytes).containsOnly(partition).hasSize((int) backup.files().get(partition).bytes());
        at += bytes.length;
      }
      assertThat(busy.world.failureOf(busy.read(backup, at + 1))).isInstanceOf(BadArguments.class);
      assertThat(busy.world.await("the end", busy.read(backup, at))).isEmpty();
      busy.world.until("all copies are closed", 5_000, () -> busy.openCopies() == 0);
    });
  }

  @Test
  void anAttemptThatOutlastsTheHoldsDoesNotCount() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      int since = busy.moments.size();
      Future<Backup> backup = busy.backup();
      SimulatedHost late = busy.delayOneLeader();
      cluster.leader().core.hold(); // so it misses its own time limit
      busy.world.run(2_200);
      late.core.release();
      busy.world.run(100);
      cluster.leader().core.release();
      busy.requireOneMoment(busy.world.await("a backup", backup), since);
    });
  }

  @Test
  void theCopyOfADeposedLeaderDoesNotCount() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      Consensus deposed = cluster.consensus(busy.elsewhere());
      SimulatedLog first = cluster.consensus.leader();
      first.applier.hold();
      int since = busy.moments.size();
      Future<Backup> backup = busy.backup();
      busy.world.until("it holds", 5_000, () -> deposed.leader().openCopies == 1);
      deposed.leader().endLease();
      deposed.elect(deposed.logs.values().stream().filter(log -> log.host == first.host).findAny().get(), true);
      long entries = deposed.entries.size();
      busy.world.until("the next leader stores an entry", 5_000, () -> deposed.entries.size() > entries);
      first.applier.release();
      assertThat(busy.world.await("a backup", backup).files().get(deposed.partition).bytes()).isGreaterThan(entries);
      busy.requireOneMoment(backup.result(), since);
    });
  }

  @Test
  void theLogsGoOnWhenTheHostThatAskedIsGone() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      Consensus held = cluster.consensus(busy.elsewhere());
      cluster.consensus.leader().applier.hold();
      busy.backup();
      busy.world.until("it holds", 5_000, () -> held.leader().openCopies == 1);
      cluster.leader().kill();
      int entries = held.entries.size();
      busy.world.until("its log goes on", 3_000, () -> held.entries.size() > entries);
      busy.stop();
      busy.world.until("all copies are closed", 65_000, () -> busy.openCopies() == 0);
    });
  }

  @Test
  void aPartitionThatStoresNothingIsNamed() {
    SimulatedCluster.script(PARTITIONS, cluster -> {
      Busy busy = new Busy(cluster);
      Consensus stuck = cluster.consensus(busy.elsewhere());
      stuck.holdEntries(true);
      busy.world.until("an entry is on its way", 1_000, stuck::hasEntryOnItsWay);
      busy.stop();
      assertThat(busy.world.failureOf(busy.backup())).isInstanceOf(Unavailable.class)
          .hasMessageContaining("partition " + stuck.partition + " cannot be backed up");
      stuck.holdEntries(false);
      busy.world.run(1_000);
      assertThat(busy.openCopies()).isZero();
    });
  }
}
