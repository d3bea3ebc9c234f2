package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.backup.BackupReports;
import io.holdfast.host.backup.Backups;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.monitor.HostOverview;
import io.holdfast.host.objects.Directory;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Shows and changes the hosts and partitions of the cluster, and backs it up. */
@ApiStatus.Internal
public record ClusterService(Directory directory, HostOverview overview, Backups backups, BackupReports archives) {

  private ClusterControl cluster() {
    return overview.cluster().orElseThrow(() -> new BadArguments("this host has no cluster; to make it part of "
        + "one, restart it with --cluster HOST:PORT, or with the setting cluster.address"));
  }

  @Needs(Right.HOST_READS)
  Future<ClusterStatus> clusterStatus(HostCall asked) {
    ClusterControl cluster = cluster();
    Optional<String> owner = cluster.owner();
    if (!asked.alone() && !cluster.hasLog() && !cluster.isDivided() && owner.isPresent()) {
      return asked.ask(owner.get(), "cluster_status");
    }
    ClusterStatus status = cluster.status();
    return overview.problemsOfClasses(cluster.leaders(status)).map(problems -> problems.isEmpty() ? status
        : new ClusterStatus(status.hosts(), status.available(), status.spare(),
            status.summary() + " " + String.join(" ", problems), status.partitioning()));
  }

  @Needs(value = Right.HOST_READS, as = "cluster_status")
  Future<List<PartitionStatus>> partitions(HostCall asked) {
    return Future.succeededFuture(cluster().partitions());
  }

  @Needs(Right.HOST)
  Future<String> clusterAdd(HostCall asked, String host) {
    return atOwner(asked, () -> cluster().add(host));
  }

  @Needs(Right.HOST)
  Future<String> clusterRemove(HostCall asked, String host) {
    return atOwner(asked, () -> cluster().remove(host));
  }

  @Needs(Right.HOST)
  Future<String> clusterMove(HostCall asked, Optional<String> host) {
    return atOwner(asked, () -> cluster().move(host));
  }

  @Needs(Right.HOST)
  Future<Integer> clusterPartitions(HostCall asked, int count) {
    return atOwner(asked, () -> cluster().divide(count));
  }

  @Needs(Right.NOTHING)
  Future<ClusterTime> clusterTime(HostCall asked) {
    return atOwner(asked, () -> Future.succeededFuture(backups.time(directory.nodeId())));
  }

  /** The owner has all that is stored; other hosts may lack the latest changes. */
  @Needs(Right.HOST)
  Future<Backup> backup(HostCall asked) {
    return atOwner(asked, backups::begin);
  }

  @Needs(value = Right.HOST, as = "backup")
  Future<byte[]> backupRead(HostCall asked, String id, long from) {
    return atOwner(asked, () -> backups.read(id, from));
  }

  @Needs(value = Right.HOST, as = "backup")
  Future<Void> backupReport(HostCall asked, String archive, long everyMs, Optional<Long> ageMs, List<Long> copied,
      List<Integer> snapshots, String problem) {
    return archives.report(new BackupReports.Report(archive, everyMs, ageMs.orElse(-1L), copied, snapshots, problem));
  }

  @Needs(value = Right.HOST, as = "backup")
  Future<List<String>> backupForget(HostCall asked, String archive) {
    return archives.forget(archive);
  }

  /** Runs the task here, or passes the call to the owner once: another owner would misunderstand a repeated call. */
  private <T> Future<T> atOwner(HostCall asked, Supplier<Future<T>> task) {
    if (directory.decides()) {
      return task.get();
    }
    ClusterControl cluster = cluster();
    String owner = cluster.owner().orElseThrow(() -> new Unavailable(cluster.status().summary()));
    return asked.alone() ? Future.failedFuture(new Unavailable("another host is the leader now; try again"))
        : asked.passTo(owner);
  }
}
