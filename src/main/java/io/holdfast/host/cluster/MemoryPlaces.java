package io.holdfast.host.cluster;

import io.holdfast.host.link.Message;
import io.holdfast.host.objects.MoveRoutes;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the nodes of a cluster without a log tell each other about objects that move, or might be lost. Runs on the
 * core's thread.
 */
final class MemoryPlaces implements MoveRoutes {
  /** For nodes that may be paused. */
  private static final long ANNOUNCEMENT_MS = 2_000;
  private static final int MOST_NAMES_OF_LEADER = 1_000;

  private final PartitionCore core;
  private final PartitionCore.Node node;
  private final Peers peers;
  private Set<String> ofLeader = new HashSet<>(); // as far as it has named them
  private String leader = ""; // who has named those
  private List<?> told = List.of();
  private final List<Runnable> reports = new ArrayList<>(); // of losses, while it is unknown who leads next

  /** The sender runs these objects now. */
  @Message.Topic("name.moved")
  private record HaveMoved(List<String> names, String from) implements Message<Void> {
  }

  /** The leader knows the names of all other nodes. This lets its successor say what was lost with the leader. */
  @Message.Topic("name.own")
  private record OwnNames(List<String> names) implements Message<Void> {
  }

  MemoryPlaces(PartitionCore core, PartitionCore.Node node) {
    this.core = core;
    this.node = node;
    peers = node.peers();
    node.link().answer(HaveMoved.class, Message.notice((from, said) -> {
      moved(said.names, said.from, from);
      settle(said.names, from);
    }));
    node.link().answer(OwnNames.class, Message.notice((from, said) -> {
      if (from.equals(core.leadership.leader())) {
        leader = from;
        ofLeader = new HashSet<>(said.names);
      }
    }));
  }

  /** At the leader: tells the others when its names have changed. */
  void look() {
    if (!core.leads() || peers.hasElections()) {
      told = List.of();
      return;
    }
    List<String> others = peers.those(said -> said.phase() != Peer.HostPhase.UNKNOWN
        && said.follows(core.leadership.nodeId(), 0));
    List<?> news = List.of(node.local().objects().changes(), others);
    if (!news.equals(told)) {
      told = news;
      OwnNames own = new OwnNames(node.local().objects().all().headMap("~").keySet().stream()
          .limit(MOST_NAMES_OF_LEADER).toList());
      others.forEach(other -> node.link().ask(other, own));
    }
  }

  /** The leader reports the loss, because it knows the most, and one report is enough. */
  void lost(String other, String address, Set<String> names) {
    reports.add(() -> node.local().lostObjects().left(other, address, names));
  }

  /** Call this when the leader may have changed. */
  void reportLosses() {
    if (node.oldest().ownTerm().isPresent()) {
      reports.forEach(Runnable::run);
      reports.clear();
    } else if (core.leadership.leader() != null) {
      reports.clear();
    }
  }

  /** The names that the node has said it has as the leader, unless it has named its objects to the next one since. */
  Set<String> namedBy(String other) {
    String now = core.leadership.leader();
    return other.equals(leader) && (now == null || now.equals(leader)) ? ofLeader : Set.of();
  }

  @Override
  public List<String> receivers() {
    List<String> hosts = new ArrayList<>(node.oldest().candidates());
    Collections.reverse(hosts); // in a rolling restart, the youngest is the last to stop
    return hosts;
  }

  @Override
  public Optional<String> obstacle() {
    return peers.those(said -> said.phase() == Peer.HostPhase.UNKNOWN).stream().findFirst().map(peers.all()::get)
        .map(old -> "nothing can be handed over while the node at " + old.address() + " has version " + old.version()
            + "; upgrade all nodes to 0.8 or later");
  }

  @Override
  public Future<?> resign() {
    List<String> successors = receivers();
    if (successors.isEmpty()) {
      return peers.sayLeaving();
    }
    Future<?> inherited = node.local().ledgers().bequeath(successors);
    node.oldest().resign(node.local().partitions().first());
    return node.clock().atMost(ANNOUNCEMENT_MS, inherited).compose(told -> peers.sayLeaving());
  }

  @Override
  public Future<?> arrived(List<String> names, String from, Future<?> running) {
    String self = core.leadership.nodeId();
    names.forEach(name -> core.forwarder.moves(name, running));
    return node.clock().here(running).compose(begun -> {
      moved(names, from, self);
      settle(names, self);
      return node.clock().atMost(ANNOUNCEMENT_MS, Future.join(peers.others().stream().map(other ->
          core.forwarder.insist(() -> node.link().ask(other, new HaveMoved(names, from)),
              lost -> peers.all().containsKey(other))).toList()));
    });
  }

  private void moved(List<String> names, String from, String to) {
    for (String name : names) {
      ofLeader.remove(name);
      core.places.moved(name, from, to);
      core.forwarder.moved(name);
    }
  }

  private void settle(List<String> names, String at) {
    if (core.leadership.keeping() != null) {
      core.names.haveCome(at, names);
    }
  }

  @Override
  public Future<?> departed(String name, String to, Function<Consumer<Call>, Future<?>> end) {
    return core.forwarder.departed(name, to, end);
  }

  @Override
  public String addressOf(String other) {
    return Optional.ofNullable(peers.all().get(other)).map(Peer::address).orElse("node " + other);
  }
}
