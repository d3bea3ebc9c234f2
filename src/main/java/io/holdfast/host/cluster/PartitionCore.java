package io.holdfast.host.cluster;

import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.host.objects.Partition;
import io.holdfast.host.objects.PartitionEvents;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition as this node sees it: who leads it, and where its calls go. Each node has one for each partition, with
 * or without a copy.
 */
final class PartitionCore implements PartitionEvents {
  private static final Logger logger = LoggerFactory.getLogger(PartitionCore.class);
  /** After so many looks, a leader that cannot store changes tries to hand over again. */
  private static final int LOOKS_TO_RELIEVE = 2;

  final int index;
  final Leadership leadership;
  final OwnCopy copy;
  final ObjectPlaces places;
  final Forwarder forwarder;
  final ClusterNames names;
  final Voters voters;
  final Succession succession;
  private final Node node;
  private final LocalParts local;
  private volatile boolean hasFullFollower;

  /**
   * What all partitions of a node have in common.
   *
   * @param first the log of partition 0; null if this node cannot vote
   * @param oldest stands in for its elections; null if this node can vote
   * @param routeAgain has this node route a call anew
   */
  record Node(ReplicatedLog first, OldestLeads oldest, NodeLink link, Peers peers, Layouts layouts, Scheduler clock,
      LocalParts local, ClassCheck classes, Consumer<Call> routeAgain) {
  }

  /** See {@link #whenLed}. */
  @Message.Topic("owner.decides")
  private record Serves() implements Message<Void> {
  }

  PartitionCore(Leadership leadership, Node node) {
    this.leadership = leadership;
    this.node = node;
    index = leadership.partition();
    local = node.local;
    copy = new OwnCopy(index, node.first, local, node.layouts, node.clock);
    places = new ObjectPlaces(leadership.nodeId(), node.peers::mayBeThere);
    forwarder = new Forwarder(leadership, node.link, places, node.clock, node.layouts, node.routeAgain,
        this::whyNoLeader, node.peers, local);
    names = new ClusterNames(leadership, forwarder, node.link, places, local, node.layouts, node.peers);
    voters = new Voters(copy, node.peers, node.link, leadership, node.layouts, node.clock);
    succession = new Succession(leadership, copy, node.peers, voters, node.link, forwarder, names, node.clock,
        local::windDown, this::betterLeader, this::introduceSessions);
    node.link.answer(index, Serves.class, (from, said) -> leads() ? Future.succeededFuture()
        : Future.failedFuture(NodeLink.ELSEWHERE));
  }

  private void introduceSessions(String leader, boolean hasNoLog) {
    if (index == 0) {
      local.sessions().introduce(leader, hasNoLog);
    }
  }

  boolean leads() {
    return leadership.serving() != null;
  }

  // ---------------------------------------------------------------- events of its copy

  @Override
  public void elected(long restoredMs) {
    Optional<Term> own = node.oldest != null ? node.oldest.ownTerm()
        : Optional.ofNullable(copy.log()).flatMap(ReplicatedLog::ownTerm);
    own.ifPresent(term -> node.clock.run(() -> succession.takeOver(term, restoredMs)));
  }

  @Override
  public void deposed() {
    node.clock.run(leadership::stepDownIfOver);
  }

  @Override
  public void discarded() {
    node.clock.run(succession::discarded);
  }

  @Override
  public void layoutRead(PartitionLayout layout) {
    node.clock.run(() -> node.layouts.adopt(layout));
  }

  @Override
  public boolean hasFullFollower() {
    return hasFullFollower;
  }

  // ---------------------------------------------------------------- events of the cluster; on the core's thread

  void look() {
    if (!leads()) {
      return;
    }
    voters.raiseProtocol();
    lookAtFollowers();
    if (index > 0) {
      voters.dismissStray();
    }
    if (node.peers.looks() % LOOKS_TO_RELIEVE == 0) {
      copy.problem().ifPresent(why -> voters.successor().ifPresent(next -> succession.handOverAtOnce(next)
          .onSuccess(done -> logger.warn("this host has handed {} over to host {}, because {}",
              index == 0 ? "the objects of the cluster" : "partition " + index, VoterIds.hostOf(next), why))));
      succession.yieldToBetter();
    }
  }

  /** A voter that can run objects which this host cannot. */
  private Optional<Succession.BetterLeader> betterLeader() {
    Predicate<String> isOwn = name -> node.layouts.current().partitionOf(name) == index;
    return voters.successor(other -> other.takesWork() && !node.layouts.current().retired().contains(other.voter())
        && local.partitions().find(index).filter(own -> node.classes.shouldLead(other, own, isOwn)).isPresent())
        .map(voter -> new Succession.BetterLeader(voter, node.classes.whyYields(voters.others().get(voter), isOwn)));
  }

  void met(String other, Peer said, boolean isNew) {
    succession.met(other, said, isNew);
    if (said.share().isFull() && leads()) {
      lookAtFollowers();
    }
  }

  private void lookAtFollowers() {
    hasFullFollower = !node.peers.those(said -> said.share().isFull()).isEmpty()
        && voters.others().values().stream().anyMatch(said -> said.share().isFull());
  }

  /**
   * Returns the names of the objects that were lost with it.
   *
   * @param more further names that it had
   */
  Set<String> left(String other, String address, Collection<String> more) {
    if (other.equals(leadership.leader())) {
      leadership.follow(null);
    }
    Set<String> lost = places.left(other, address, more);
    names.removeSurvivors(lost);
    return lost;
  }

  /** Completes when a host runs its calls. The one that has the votes still reads the log and meets the others. */
  Future<Void> whenLed() {
    return forwarder.ask(new Serves());
  }

  /** What this node says of its copy; empty if it has none. On any thread. */
  Optional<Share.Copy> described() {
    Term term = leadership.serving();
    return Optional.ofNullable(copy.log()).filter(log -> index > 0 || log.isVoter()).map(log -> new Share.Copy(index,
        log.id(), log.isVoter(), copy.problem().isEmpty(), term == null ? 0 : term.number(), log.voters(),
        local.partitions().find(index).map(Partition::size).orElse(0L), log.bytes()));
  }

  // ---------------------------------------------------------------- calls; on any thread

  /** See {@link Directory#call}. */
  void call(Call call) {
    String name = call.target().name();
    Optional<String> at = places.find(name);
    if (at.isPresent()) {
      forwarder.toNode(at.get(), call);
    } else if (knowsMissing(name) || ObjectPlaces.saysNode(name)) {
      call.fail(Missing.of(call.target(), places.missing(name)));
    } else if (leads() && isHere(name)) {
      forwarder.queueUp(call);
    } else if (leads()) {
      forwarder.postpone(call);
    } else {
      forwarder.toLeader(call);
    }
  }

  /** Runs a call of another node, or returns it there. */
  void receive(NodeCall call) {
    if (local.router().isClosed()) { // this host is stopping, so the call is for the next leader
      call.notHere(node.peers.hasElections() ? null : places.find(call.target().name()).orElse(null));
    } else if (!local.router().callHere(call)) {
      String name = call.target().name();
      String at = places.find(name).orElse(null);
      if (at != null && !at.equals(call.from())) {
        call.notHere(at);
      } else if (knowsMissing(name)) {
        call.fail(Missing.of(call.target(), places.missing(name)));
      } else if (leadership.isElected()) { // in a moment, or another host does
        forwarder.postpone(call);
      } else {
        call.notHere(null);
      }
    }
  }

  /**
   * Whether this node can say that there is no such object, after the router has found none. A term may have begun
   * since then, and brought the object back from the log; or the name may have gone to another partition.
   */
  boolean knowsMissing(String name) {
    Term term = leadership.serving();
    return term != null && node.layouts.isSettled(name) && !isHere(name) && !term.isOver() && succession.knowsAllNames()
        && node.layouts.current().partitionOf(name) == index && !local.recipeObjects().isExpected(name);
  }

  private boolean isHere(String name) {
    return local.objects().has(name) || local.extension().tableOf(name) != null;
  }

  private String whyNoLeader() {
    if (leadership.role() instanceof Role.Stopped) {
      return "this host has stopped; connect to another host, or try again later";
    } else if (node.layouts.current().isDivided()) {
      return "partition " + index + " has no leader that this host can reach; 'holdfast cluster status' says why";
    }
    return (voters.missesLeader() ? "this host cannot reach most hosts that vote"
        : "the cluster has no leader now") + "; 'holdfast cluster status' says why";
  }
}
