package io.holdfast.host.cluster;

import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.RecipeOffer;
import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All partitions of the cluster as this node sees them. Changed on the core's thread; any thread may read. */
final class PartitionCores implements Peers.Own {
  /** Calls that were sent by an earlier layout have come back within this time. */
  private static final long RETURN_MS = 200;
  /** A host that has handed over is mostly about to stop, so it is given no work for this long. */
  private static final long REST_MS = 30_000;
  /** How long a host that stops waits for the others to say whether they do. */
  private static final long STAGES_MS = 500;
  private static final long STAGES_POLL_MS = 50;
  private static final int MOST_DESCRIBED = 3;

  private final PartitionCore.Node node;
  private final BooleanSupplier hasStarted;
  private final List<Consumer<PartitionCore>> setUps = new ArrayList<>();
  private volatile List<PartitionCore> all;
  private volatile boolean hasCaughtUp;
  private volatile long restUntilMs = Long.MIN_VALUE;

  PartitionCores(Leadership ofFirst, PartitionCore.Node node, BooleanSupplier hasStarted) {
    this.node = node;
    this.hasStarted = hasStarted;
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

  /**
   * The partitions beyond the first for which a start has to wait: until they have a leader, and the copy here is
   * complete and replayed. One without a quorum must not keep the host from serving the others for long.
   */
  List<Integer> incomplete(Placement now) {
    String host = node.peers().self().voter();
    return all.stream().skip(1).filter(core -> {
      Placement.Group group = now.groups().get(core.index);
      ReplicatedLog log = core.copy.log();
      boolean isLed = core.leadership.leader() != null;
      boolean isBehind = log == null ? group.isAt(host) : !log.isCurrent();
      return core.copy.isChanging()
          || (node.peers().hasWaitedLongEnough() ? isBehind && group.spare() >= 0 : isBehind || !isLed);
    }).map(core -> core.index).toList();
  }

  /** Names the first few of these partitions, and says how far their copies here are. */
  String describe(List<Integer> partitions) {
    return partitions.stream().limit(MOST_DESCRIBED)
        .map(partition -> "partition " + partition + " (" + get(partition).copy.position() + ")")
        .collect(Collectors.joining(", ", "", partitions.size() > MOST_DESCRIBED ? " and others" : ""));
  }

  /** Says how far this host has read its copies; empty if it has nothing to read now. */
  Optional<String> progress() {
    double percent = all.stream().flatMapToInt(core -> core.copy.percentRead().stream()).average().orElse(100);
    return percent < 100 ? Optional.of("reading the journal, " + (int) percent + " %") : Optional.empty();
  }

  /** This node has what it had before its start, so it may be given more. */
  void caughtUp() {
    hasCaughtUp = true;
  }

  @Override
  public boolean hasStarted() {
    return hasStarted.getAsBoolean();
  }

  @Override
  public boolean takesWork() {
    return hasCaughtUp && node.clock().nowMs() >= restUntilMs;
  }

  @Override
  public HostClasses classes() {
    return node.classes().own();
  }

  @Override
  public Map<String, RecipeOffer> offers() {
    return node.classes().offers();
  }

  Future<Void> handOver() {
    restUntilMs = node.clock().nowMs() + REST_MS;
    Future<Void> told = node.peers().greetAll();
    // The answers say which voters stop, too. To hand over to one of them would only wait for timeouts.
    Future<Void> known = stopStage() == StopStage.NONE || node.first() == null ? Future.succeededFuture()
        : node.clock().here(node.clock().atMost(STAGES_MS, told));
    return known.compose(heard -> {
      List<Future<Void>> each = all.stream().map(core -> core.succession.handOverToAnybody()).toList();
      return (all.size() == 1 ? each.get(0) : told.compose(over -> Future.join(each))).mapEmpty();
    });
  }

  /** See {@link Directory#awaitStoppingLeaders}. Without this, a stop of all hosts would be a crash of the leader. */
  Future<Void> awaitStoppingLeaders(long untilMs) {
    List<Future<Peer>> leaders = all.stream().filter(core -> core.voters.hasLog()).map(core -> core.leadership.leader())
        .filter(leader -> leader != null && node.peers().all().containsKey(leader)).distinct().map(node.peers()::hello)
        .toList();
    return node.clock().atMost(STAGES_MS, Future.join(leaders)).compose(heard -> node.clock().nowMs() < untilMs
        && leaders.stream().anyMatch(said -> said.succeeded() && said.result().stop() == StopStage.WINDING_DOWN)
        ? node.clock().pause(STAGES_POLL_MS).compose(paused -> awaitStoppingLeaders(untilMs))
        : Future.succeededFuture());
  }

  @Override
  public StopStage stopStage() {
    return node.local().windDown().stage();
  }

  @Override
  public List<String> failingTypes() {
    return node.classes().failingTypes();
  }

  @Override
  public Share share(String receiver) {
    PartitionLayout layout = node.layouts().current();
    if (!layout.isDivided()) {
      return node.first() == null || node.first().storedPartitions().isEmpty() ? Share.NONE
          : new Share(0, true, false, false, false, List.of(), List.of());
    }
    return new Share(layout.version(), true, all.stream().noneMatch(core -> core.copy.isChanging()),
        takesWork(), node.local().objects().services().shortOfMemory().getAsBoolean(),
        all.stream().filter(core -> receiver.equals(core.leadership.leader())).map(core -> core.index).toList(),
        all.stream().flatMap(core -> core.described().stream()).toList());
  }

  @Override
  public Optional<String> problem() {
    return all.stream().flatMap(core -> core.copy.problem().stream()).findFirst();
  }
}
