package io.holdfast.http;

import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;

/** The metrics of a cluster as one host sees it. A host without a cluster has none of them. */
final class ClusterMetrics {
  private final MultiGauge leader;
  private final MultiGauge voters;
  private final MultiGauge lag;
  private final PartitionMetrics partitions;

  ClusterMetrics(MeterRegistry registry) {
    leader = MultiGauge.builder("holdfast.cluster.leader").description("1 if this host is the leader, else 0")
        .register(registry);
    voters = MultiGauge.builder("holdfast.cluster.voters").description("Voters that this host sees, and that it misses")
        .register(registry);
    lag = MultiGauge.builder("holdfast.cluster.lag.entries")
        .description("Entries of the log by which a voter is behind; only the leader reports it").register(registry);
    partitions = new PartitionMetrics(registry);
  }

  static boolean leads(ClusterStatus status, String node) {
    return status.hosts().stream().anyMatch(host -> host.owner() && host.node().equals(node));
  }

  /** @param node the id of this host's node */
  void update(ClusterStatus status, String node) {
    partitions.update(status, node);
    boolean leads = leads(status, node);
    List<ClusterHost> all = status.hosts().stream().filter(ClusterHost::voter).toList();
    List<ClusterHost> present = all.stream().filter(ClusterHost::present).toList();
    leader.register(List.of(Row.of(Tags.empty(), leads ? 1 : 0)), true);
    voters.register(List.of(Row.of(Tags.of("state", "present"), present.size()),
        Row.of(Tags.of("state", "missing"), all.size() - present.size())), true);
    // A follower that gets no entries does not learn how far the leader is, either.
    lag.register(present.stream().filter(host -> leads && host.behind().isPresent())
        .<Row<?>>map(host -> Row.of(Tags.of("voter", host.address()), host.behind().get())).toList(), true);
  }
}
