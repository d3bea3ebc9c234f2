package io.holdfast.host.cluster;

import io.holdfast.journal.format.PartitionLayout;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All partitions of the cluster as this node sees them. Changed on the core's thread; any thread may read. */
final class PartitionCores implements Peers.Own {
  /** Calls that were sent by an earlier layout have come back within this time. */
  private static final long RETURN_MS = 200;
  /** A host that has handed over is mostly about to stop, so it is given no work for this long. */
  private static final long REST_MS = 30_000;

  private final PartitionCore.Node node;
  private final BooleanSupplier isReady;
  private final List<Consumer<PartitionCore>> setUps = new ArrayList<>();
  private volatile List<PartitionCore> all;
  private volatile long restUntilMs = Long.MIN_VALUE;

  /** @param isReady whether this node has started */
  PartitionCores(Leadership ofFirst, PartitionCore.Node node, BooleanSupplier isReady) {
    this.node = node;
    this.isReady = isReady;
    all = List.of(new PartitionCore(ofFirst, node));
  }

  List<PartitionCore> all() {
    return all;
  }

  PartitionCore first() {
    return all.get(0);
  }

  PartitionCore get(int partition) {
    return all.get(partition);
  }

  /** That of a name. */
  PartitionCore of(String name) {
    return get(node.layouts().current().partitionOf(name));
  }

  /** Runs the task for each, also for those that come later. To be called before the link is opened. */
  void forEachEver(Consumer<PartitionCore> task) {
    setUps.add(task);
    all.forEach(task);
  }

  /** Takes the next version of the layout. @param publish makes it the current one */
  void adopt(PartitionLayout next, Runnable publish) {
    if (first().leadership.role() instanceof Role.Stopped) {
      return;
    }
    PartitionLayout before = node.layouts().current();
    List<PartitionCore> more = IntStream.range(all.size(), next.count()).mapToObj(partition ->
        new PartitionCore(new Leadership(first().leadership.nodeId(), partition, node.clock()), node)).toList();
    all = Stream.concat(all.stream(), more.stream()).toList();
    more.forEach(core -> setUps.forEach(task -> task.accept(core)));
    if (!more.isEmpty() || !next.actorTypes().equals(before.actorTypes())) {
      all.stream().skip(1).forEach(core -> core.forwarder.hold(RETURN_MS));
    }
    first().forwarder.changeLayout(publish);
    more.forEach(core -> core.copy.openStored());
    node.peers().greetAll();
  }

  /** Whether each partition has a leader, and each copy here has caught up. */
  boolean areUpToDate() {
    return all.stream().skip(1).allMatch(core -> core.leadership.leader() != null && !core.copy.isChanging()
        && Optional.ofNullable(core.copy.log()).filter(log -> !log.isCurrent()).isEmpty());
  }

  Future<Void> handOver() {
    restUntilMs = node.clock().nowMs() + REST_MS;
    Future<Void> told = all.size() == 1 ? Future.succeededFuture() : node.peers().greetAll();
    List<Future<Void>> each = all.stream().map(PartitionCore::handOver).toList();
    return told.compose(heard -> Future.join(each)).mapEmpty();
  }

  @Override
  public Share share(String receiver) {
    PartitionLayout layout = node.layouts().current();
    if (!layout.isDivided()) {
      return node.first() == null || node.first().storedPartitions().isEmpty() ? Share.NONE
          : new Share(0, true, false, false, false, List.of(), List.of());
    }
    return new Share(layout.version(), true, all.stream().noneMatch(core -> core.copy.isChanging()),
        isReady.getAsBoolean() && node.clock().nowMs() >= restUntilMs, node.local().isShortOfMemory().getAsBoolean(),
        all.stream().filter(core -> receiver.equals(core.leadership.leader())).map(core -> core.index).toList(),
        all.stream().flatMap(core -> core.described().stream()).toList());
  }

  @Override
  public Optional<String> problem() {
    return all.stream().flatMap(core -> core.copy.problem().stream()).findFirst();
  }
}
