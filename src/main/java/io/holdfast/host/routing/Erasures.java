package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Partitions;
import io.holdfast.host.routing.OwnErasures.Report;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.HostErasure;
import io.holdfast.system.LruMap;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Asks all hosts to erase their files, and how far they are. Nothing runs here between two questions of the client.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class Erasures {
  private static final int REMEMBERED = 64;
  private static final long LONGEST_ANSWER_MS = 10_000;

  private final Messenger messenger;
  private final ClusterService cluster;
  private final Scheduler clock;
  private final Supplier<String> ids;
  private final Set<String> begun = Collections.synchronizedSet(Collections.newSetFromMap(new LruMap<>(REMEMBERED)));

  public Erasures(Directory directory, Partitions partitions, ClusterService cluster,
      Scheduler clock, Supplier<String> ids) {
    messenger = directory;
    this.cluster = cluster;
    this.clock = clock;
    this.ids = ids;
    new OwnErasures(directory, partitions, clock, () -> cluster.overview().cluster().flatMap(ClusterControl::problem)
        .map(problem -> Report.of(HostErasure.FAILED, problem))
        .or(() -> directory.ready().succeeded() ? Optional.empty() // it may not have opened all its copies yet
            : Optional.of(Report.of(HostErasure.AWAY, "it is starting; wait until it is ready"))));
  }

  @Needs(Right.HOST)
  Future<Erasure> erase(HostCall asked) {
    String id = ids.get();
    begun.add(id);
    return eraseStatus(asked, id);
  }

  @Needs(value = Right.HOST, as = "erase")
  Future<Erasure> eraseStatus(HostCall asked, String id) {
    if (!begun.contains(id)) {
      throw new BadArguments("this host knows no such erasure: it has restarted since, or another host has begun it; "
          + "begin another one");
    } else if (messenger.isAlone()) {
      String node = messenger.nodeId();
      return ask(id, new ClusterHost(node, node, "", true, true, true, Optional.empty(), ""))
          .map(own -> erasure(id, List.of(own)));
    }
    // During the first round, a host that has answered may get a new copy from one that has not erased it yet.
    return round(asked, id).compose(first -> first.over() ? round(asked, id) : Future.succeededFuture(first));
  }

  private Future<Erasure> round(HostCall asked, String id) {
    return cluster.clusterStatus(asked).compose(status ->
        Future.all(status.hosts().stream().map(host -> ask(id, host)).toList()).map(all -> {
          List<HostErasure> hosts = all.list();
          if (!status.available() && hosts.stream().allMatch(host -> host.state().equals(HostErasure.ERASED))) {
            throw new Unavailable("this host may not know all voters now. " + status.summary());
          }
          return erasure(id, hosts);
        }));
  }

  private static Erasure erasure(String id, List<HostErasure> hosts) {
    return new Erasure(id, hosts.stream().noneMatch(host -> host.state().equals(HostErasure.WORKING)), hosts);
  }

  private Future<HostErasure> ask(String id, ClusterHost host) {
    Future<Report> answer = host.present() ? messenger.ask(host.node(), new OwnErasures.Erase(id))
        : Future.succeededFuture(Report.of(HostErasure.AWAY, "it is not in the cluster now; start it, or remove it "
            + "with 'holdfast cluster remove' and wipe its disk"));
    return clock.atMost(LONGEST_ANSWER_MS, answer).map(over -> answer.succeeded() ? answer.result()
        : Report.of(HostErasure.AWAY, "it does not answer; check that it runs, and its network"))
        .map(said -> new HostErasure(host.id(), host.address(), said.state(), said.percent(), said.detail(),
            said.deleted()));
  }
}
