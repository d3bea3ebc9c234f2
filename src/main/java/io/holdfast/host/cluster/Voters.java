package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who votes. The oldest hosts begin the log of a new cluster together; later, the leader gives other hosts a vote until
 * there are enough. Runs on the core's thread, unless a method says otherwise.
 */
final class Voters {
  private static final Logger logger = LoggerFactory.getLogger(Voters.class);
  private static final String VOTE = "node.vote";
  private static final String LEAVE = "node.leave";
  private static final String NEXT = "node.next";
  /** The leader makes so many hosts voters by itself, or more if they expect more. */
  private static final int ENOUGH = 3;

  private final ReplicatedLog log; // null if this node cannot vote
  private final Peers peers;
  private final NodeLink link;
  private final Membership members;
  private final Leadership leadership;
  private final Scheduler clock;
  private final int expected;
  private Future<Void> lastChange = Future.succeededFuture();

  /** @param expected how many hosts begin the log; 0 if this one leaves that to others */
  Voters(ReplicatedLog log, Peers peers, NodeLink link, Membership members, Leadership leadership, Scheduler clock,
      int expected) {
    this.log = log;
    this.peers = peers;
    this.link = link;
    this.members = members;
    this.leadership = leadership;
    this.clock = clock;
    this.expected = expected;
    link.answer(VOTE, (from, said) -> vote(said.text(0), said.list(1).texts()));
    link.answer(LEAVE, (from, said) -> leave(said.number(0)));
    link.answer(NEXT, (from, said) -> {
      if (log != null) {
        log.allow(said.text(0), said.number(1));
      }
      return Future.succeededFuture(Value.none());
    });
  }

  // ---------------------------------------------------------------- what this node knows; on any thread

  /** Whether this node has the log, which says who votes. */
  boolean hasLog() {
    return log != null && log.isVoter();
  }

  /** Empty if this node has no log. */
  List<Voter> all() {
    return log == null ? List.of() : log.voters();
  }

  private List<String> ids() {
    return all().stream().map(Voter::id).toList();
  }

  /** Whether this node is a voter that hears of no leader. */
  boolean missesLeader() {
    return hasLog() && !log.hasOwner();
  }

  /** Whether this node has its vote, unless it gets none, and has replayed the log. */
  boolean isUpToDate() {
    return log == null || (log.isVoter() ? log.isCurrent() : log.hasVoted() || peers.hasWaitedLongEnough()
        || peers.those(Peer::hasLog).size() >= Math.max(ENOUGH, expected));
  }

  private Optional<String> nodeOf(String voter) {
    return peers.those(peer -> peer.voter().equals(voter)).stream().findFirst();
  }

  /** The voter that can lead next; empty if there is no other. */
  Optional<String> successor() {
    return all().stream().filter(voter -> !voter.id().equals(log.id())
        && !peers.those(peer -> peer.voter().equals(voter.id()) && peer.problem().isEmpty()).isEmpty())
        .max(Comparator.comparingLong(Voter::index)).map(Voter::id);
  }

  // ---------------------------------------------------------------- what the leader does

  /** This host stops to lead for good, and the other voters hear who may take over at once. */
  Future<Void> handOver(String next) {
    long term = log.endLease();
    log.allow(next, term);
    return peers.announce(peers.those(Peer::canVote), NEXT, Value.of(next), Value.of(term))
        .compose(told -> log.handOver(next));
  }

  /** Begins the log or changes the voters, if that is due. */
  void look() {
    if (log == null || isChanging()) {
      return;
    }
    if (leadership.serving() != null) {
      raiseProtocol();
      adjust();
    } else if (!log.isVoter() && !log.hasVoted() && expected > 0) {
      found();
    }
  }

  /** All voters must read what is written from now on, also those that are away: they may come back as they were. */
  void raiseProtocol() {
    List<Optional<String>> others = ids().stream().filter(id -> !id.equals(log.id())).map(this::nodeOf).toList();
    if (log != null && others.stream().allMatch(Optional::isPresent)) {
      log.raise(others.stream().mapToInt(node -> peers.all().get(node.get()).protocol())
          .reduce(Protocol.OWN.latest(), Math::min));
    }
  }

  /** The oldest of the hosts that a new cluster expects begins the log, when all are there and no member has one. */
  private void found() {
    String nodeId = leadership.nodeId();
    List<String> others = peers.those(Peer::canVote);
    List<String> hosts = members.nodes().stream().filter(node -> node.equals(nodeId) || others.contains(node)).toList();
    if (!peers.those(Peer::hasLog).isEmpty() || !peers.haveMet() || hosts.size() < expected
        || !hosts.get(0).equals(nodeId)) {
      return;
    }
    List<String> first = hosts.subList(0, expected);
    List<String> voters = first.stream().map(node -> node.equals(nodeId) ? log.id() : peers.all().get(node).voter())
        .toList();
    String cluster = log.node().orElseThrow();
    List<Future<Value>> agreed = first.stream().skip(1)
        .map(node -> link.ask(node, VOTE, Value.of(cluster), Value.from(voters))).toList();
    changeByItself(() -> Future.all(agreed).compose(all -> log.begin(cluster, voters)));
  }

  private void changeByItself(Supplier<Future<Void>> voters) {
    change(voters).onFailure(e -> logger.warn("could not change the voters yet: {}", e.getMessage()));
  }

  /** Changes follow one another: each begins with the voters that the one before has left. */
  private Future<Void> change(Supplier<Future<Void>> voters) {
    lastChange = lastChange.transform(done -> clock.ask(voters));
    return lastChange;
  }

  private boolean isChanging() {
    return !lastChange.isComplete();
  }

  /** Makes one change if one is needed. What this node knows of a host may be old, so it asks the host first. */
  private void adjust() {
    peers.all().forEach((node, known) -> {
      if (!isChanging() && adjustment(node, known).isPresent()) {
        changeByItself(() -> peers.hello(node).compose(said ->
            adjustment(node, said).map(Supplier::get).orElse(Future.succeededFuture())));
      }
    });
  }

  private Optional<Supplier<Future<Void>>> adjustment(String node, Peer said) {
    List<String> voters = ids();
    if (!said.canVote()) {
      return Optional.empty();
    } else if (voters.contains(said.voter())) {
      return said.hasLog() ? Optional.empty() : Optional.of(() -> takeVoteWithoutLog(said.voter()));
    } else if (said.hasVoted()) { // somebody has removed it
      return said.hasLog() ? Optional.of(() -> dismiss(node)) : Optional.empty();
    }
    return voters.size() < Math.max(ENOUGH, said.expected()) ? Optional.of(() -> giveVote(node)) : Optional.empty();
  }

  /** With an empty log and its old vote, the host could help to elect a leader that lacks something. */
  private Future<Void> takeVoteWithoutLog(String voter) {
    logger.warn("the host {} has lost its log; it gets a vote again when it has the log of the others", voter);
    return takeVote(voter);
  }

  /** Gives a host a vote. Fails unless this host leads. */
  Future<Void> add(String node) {
    return change(() -> giveVote(node));
  }

  private Future<Void> giveVote(String node) {
    Peer said = peers.all().get(node);
    if (said == null || !said.canVote()) {
      return Future.failedFuture(new Denied("node " + node + " cannot vote: it is not in the cluster, or it has no "
          + "journal"));
    }
    List<String> voters = new ArrayList<>(ids());
    if (voters.contains(said.voter())) {
      return Future.succeededFuture();
    }
    voters.add(said.voter());
    return link.ask(node, VOTE, Value.of(log.cluster()), Value.list(List.of())).compose(ready -> setVoters(voters));
  }

  /** Takes a vote away. Fails unless this host leads. */
  Future<Void> remove(String voter) {
    return change(() -> takeVote(voter)
        .compose(taken -> nodeOf(voter).map(this::dismiss).orElse(Future.succeededFuture()).otherwiseEmpty()));
  }

  private Future<Void> takeVote(String voter) {
    return setVoters(ids().stream().filter(id -> !id.equals(voter)).toList());
  }

  private Future<Void> setVoters(List<String> voters) {
    return log.setVoters(voters)
        .onSuccess(done -> logger.info("hosts of the cluster that vote now: {}", voters.size()));
  }

  /** Tells a host that it has lost its vote. Otherwise it would ask for votes again and again. */
  private Future<Void> dismiss(String node) {
    return link.ask(node, LEAVE, Value.of(log.term())).map(said -> peers.met(node, Peer.of((DictValue) said)))
        .mapEmpty();
  }

  // ---------------------------------------------------------------- what it tells this node

  /** This host begins to vote. @param voters all of them; none if the leader will say */
  private Future<Value> vote(String cluster, List<String> voters) {
    Optional<String> refusal = log == null ? Optional.of("this node has no journal, so it cannot vote")
        : peers.refusal(cluster);
    return refusal.isPresent() ? Future.failedFuture(new Denied(refusal.get()))
        : (log.isVoter() ? Future.<Void>succeededFuture() : log.begin(cluster, voters)).map(Value.none());
  }

  /** This host has lost its vote. @param term that of the leader who says so; a former leader may be wrong */
  private Future<Value> leave(long term) {
    return term < log.term() ? Future.failedFuture(new Unavailable("there is a later owner"))
        : log.leave().map(left -> peers.self().toValue());
  }
}
