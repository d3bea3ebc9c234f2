package io.holdfast.host.cluster;

import io.holdfast.host.link.Message;
import io.holdfast.host.objects.MoveRoutes;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the nodes of a cluster tell each other about objects in memory that might be lost, or that move, which they do
 * only without a log. Runs on the core's thread.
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
  private final Map<String, List<String>> ofVoters = new HashMap<>(); // likewise, by node; partitions have many leaders
  private boolean hasNamedAny;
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
      if (peers.hasElections()) {
        ofVoters.put(from, said.names);
      } else if (from.equals(core.leadership.leader())) {
        leader = from;
        ofLeader = new HashSet<>(said.names);
      }
    }));
  }

  /** Tells the others when its names in the partitions that it leads have changed. */
  void look(List<Integer> led) {
    if (led.isEmpty() && !(hasNamedAny && peers.hasElections())) {
      told = List.of();
      return;
    }
    List<String> others = peers.those(said -> peers.hasElections() ? said.canVote()
        : said.follows(core.leadership.nodeId(), 0));
    List<?> news = List.of(node.local().objects().changes(), others, led);
    if (!news.equals(told)) {
      told = news;
      OwnNames own = new OwnNames(node.local().objects().all().headMap("~").values().stream()
          .filter(entry -> !entry.lasts && led.contains(entry.partition)).map(entry -> entry.name)
          .limit(MOST_NAMES_OF_LEADER).toList());
      if (hasNamedAny || !own.names.isEmpty() || !peers.hasElections()) { // most voters never have any
        others.forEach(other -> node.link().ask(other, own));
      }
      hasNamedAny = !own.names.isEmpty();
    }
  }

  /** The leader reports the loss, because it knows the most, and one report is enough. */
  void lost(String other, String address, Set<String> names, Set<String> types) {
    reports.add(() -> node.local().lostObjects().left(other, address, names, types, false));
  }

  /**
   * The same in a cluster with voters. What the node had in the partitions that it led, no other leader knows, so the
   * leader of partition 0 reports that.
   *
   * @param names those in the partitions that this node leads
   */
  void lostAmongVoters(String other, String address, Set<String> names) {
    List<String> named = ofVoters.remove(other);
    Set<String> all = new TreeSet<>(names);
    all.addAll(named == null || peers.hasStopped(other) ? List.of() : named);
    node.local().lostObjects().left(other, address, core.leads() ? all : names, Set.of(), true);
    all.removeAll(names);
    if (!core.leads() && !all.isEmpty()) {
      reports.add(() -> node.local().lostObjects().left(other, address,
          peers.all().containsKey(other) ? Set.of() : all, Set.of(), true));
    }
  }

  /** Call this when the leader may have changed. */
  void reportLosses() {
    if (node.oldest() == null ? core.leads() : node.oldest().ownTerm().isPresent()) {
      reports.forEach(Runnable::run);
      reports.clear();
    } else if (core.leadership.leader() != null) {
      reports.clear();
    }
  }

  /** The names that the node has said it has as the leader, unless it has named its objects to the next one since. */
  Set<String> namedBy(String other) {
    return wasLeader(other) ? ofLeader : Set.of();
  }

  /** Whether the node leads, or no other one has since it did. */
  boolean wasLeader(String other) {
    String now = core.leadership.leader();
    return other.equals(leader) && (now == null || now.equals(leader));
  }

  @Override
  public List<String> receivers() {
    List<String> hosts = new ArrayList<>(node.oldest().candidates());
    Collections.reverse(hosts); // in a rolling restart, the youngest is the last to stop
    return hosts;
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
      core.forwarder.changePlace(() -> {
        core.places.moved(name, from, to);
        core.forwarder.moved(name);
      });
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
