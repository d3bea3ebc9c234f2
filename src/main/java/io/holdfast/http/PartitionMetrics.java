package io.holdfast.http;

import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The metrics of a cluster with partitions. A host has series only for those of which it keeps a copy, so that their
 * number does not grow with the cluster.
 */
final class PartitionMetrics {
  private final MeterRegistry registry;
  private final MultiGauge partitions;
  private final MultiGauge spare;
  private final MultiGauge leader;
  private final MultiGauge copies;
  private final MultiGauge objects;
  private final MultiGauge bytes;
  private final MultiGauge lag;

  PartitionMetrics(MeterRegistry registry) {
    this.registry = registry;
    partitions = gauge("holdfast.cluster.partitions", "Partitions that run, and that are stopped");
    spare = gauge("holdfast.cluster.spare.hosts", "Hosts that can be lost, whichever, before a partition stops");
    leader = gauge("holdfast.partition.leader", "1 if this host leads the partition, 0 if it only keeps a copy");
    copies = gauge("holdfast.partition.copies", "Copies of the partition that work, and that are missing");
    objects = gauge("holdfast.partition.objects", "Durable objects and actors; only the leader reports it");
    bytes = gauge("holdfast.partition.bytes", "The size of one copy on the disk; only the leader reports it");
    lag = gauge("holdfast.partition.lag.entries", "Entries by which a copy is behind; only the leader reports it");
  }

  private MultiGauge gauge(String name, String description) {
    return MultiGauge.builder(name).description(description).register(registry);
  }

  /** @param node the id of this host's node */
  void update(ClusterStatus status, String node) {
    if (status.partitioning().isEmpty()) {
      return;
    }
    List<PartitionStatus> all = status.partitioning().get().partitions();
    long running = all.stream().filter(PartitionStatus::runs).count();
    partitions.register(List.of(Row.of(Tags.of("state", "running"), running),
        Row.of(Tags.of("state", "stopped"), all.size() - running)), true);
    spare.register(List.of(Row.of(Tags.empty(), status.spare())), true);
    Optional<String> self = status.hosts().stream().filter(host -> host.node().equals(node)).map(ClusterHost::id)
        .findAny();
    List<PartitionStatus> kept = all.stream()
        .filter(one -> one.copies().stream().anyMatch(copy -> self.equals(Optional.of(copy.host())))).toList();
    List<PartitionStatus> led = kept.stream().filter(one -> one.leader().equals(self)).toList();
    leader.register(rows(kept, one -> one.leader().equals(self) ? 1 : 0), true);
    copies.register(kept.stream().<Row<?>>mapMulti((one, rows) -> {
      long working = one.copies().stream().filter(PartitionCopy::works).count();
      rows.accept(Row.of(tags(one).and("state", "working"), working));
      rows.accept(Row.of(tags(one).and("state", "missing"), one.copies().size() - working));
    }).toList(), true);
    objects.register(rows(led, PartitionStatus::objects), true);
    bytes.register(rows(led, PartitionStatus::bytes), true);
    Map<String, String> addresses = status.hosts().stream().filter(ClusterHost::present)
        .collect(Collectors.toMap(ClusterHost::id, ClusterHost::address, (one, other) -> one));
    lag.register(led.stream().<Row<?>>flatMap(one -> one.copies().stream()
        .filter(copy -> addresses.containsKey(copy.host()) && copy.behind().isPresent())
        .map(copy -> Row.of(tags(one).and("voter", addresses.get(copy.host())), copy.behind().get()))).toList(), true);
  }

  private static List<Row<?>> rows(List<PartitionStatus> some, ToLongFunction<PartitionStatus> value) {
    return some.stream().<Row<?>>map(one -> Row.of(tags(one), value.applyAsLong(one))).toList();
  }

  private static Tags tags(PartitionStatus one) {
    return Tags.of("partition", String.valueOf(one.partition()));
  }
}
