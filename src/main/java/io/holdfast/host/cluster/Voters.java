package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who votes in one partition, and how its leader changes that. Runs on the core's thread, unless a method says so. */
final class Voters {
  private static final Logger logger = LoggerFactory.getLogger(Voters.class);

  private final OwnCopy copy;
  private final Peers peers;
  private final NodeLink link;
  private final Leadership leadership;
  private final Scheduler clock;
  private Future<Void> lastChange = Future.succeededFuture();

  /** See {@link #askToVote}. */
  @Message.Topic("node.vote")
  private record Vote(String cluster, List<String> voters) implements Message<String> {
  }

  /** See {@link #dismiss}. Gives the {@link Peer} that has left. */
  @Message.Topic("node.leave")
  private record Leave(long term) implements Message<Value> {
  }

  /** See {@link #handOver}. */
  @Message.Topic("node.next")
  private record Next(String voter, long term) implements Message<Void> {
  }

  Voters(OwnCopy copy, Peers peers, NodeLink link, Leadership leadership, Layouts layouts, Scheduler clock) {
    this.copy = copy;
    this.peers = peers;
    this.link = link;
    this.leadership = leadership;
    this.clock = clock;
    link.answer(leadership.partition(), Vote.class, (from, said) -> {
      Optional<String> refusal = !peers.self().canVote() ? Optional.of("this node has no journal, so it cannot vote")
          : leadership.partition() > 0 && !said.voters.isEmpty() && layouts.current().founders().isEmpty()
              ? Optional.of("this log has begun already") : peers.refusal(said.cluster);
      return refusal.isPresent() ? Future.failedFuture(new Denied(refusal.get()))
          : copy.vote(said.cluster, said.voters);
    });
    link.answer(leadership.partition(), Leave.class,
        (from, said) -> copy.leave(said.term).map(left -> peers.self().toValue()));
    link.answer(leadership.partition(), Next.class, Message.notice((from, said) ->
        Optional.ofNullable(copy.log()).ifPresent(log -> log.allow(said.voter, said.term))));
  }

  // ---------------------------------------------------------------- what this node knows; on any thread

  /** Whether this node has the log, which says who votes. */
  boolean hasLog() {
    ReplicatedLog log = copy.log();
    return log != null && log.isVoter();
  }

  /** Empty if this node has no log. */
  List<Voter> all() {
    ReplicatedLog log = copy.log();
    return log == null ? List.of() : log.voters();
  }

  List<String> ids() {
    return all().stream().map(Voter::id).toList();
  }

  /** Whether this node is a voter that hears of no leader. */
  boolean missesLeader() {
    ReplicatedLog log = copy.log();
    return log != null && log.isVoter() && !log.hasOwner();
  }

  /** What the hosts of the other voters have said, by the names of these. Those that are away are missing. */
  Map<String, Peer> others() {
    Map<String, Peer> others = new TreeMap<>();
    ids().forEach(id -> peers.nodeOf(id).map(peers.all()::get).ifPresent(said -> others.put(id, said)));
    return others;
  }

  /** The voter that can lead next; empty if there is no other. */
  Optional<String> successor() {
    return successor(any -> true);
  }

  /** The same among those whose host is like that. */
  Optional<String> successor(Predicate<Peer> like) {
    Map<String, Peer> others = others();
    others.values().removeIf(host -> !host.problem().isEmpty() || host.stop() != StopStage.NONE || !like.test(host));
    Set<String> outdone = ClassCheck.outdone(List.copyOf(others.values()));
    return all().stream().filter(voter -> others.containsKey(voter.id()))
        .max(Comparator.comparing((Voter voter) -> others.get(voter.id()).takesWork())
            .thenComparing(voter -> !outdone.contains(VoterIds.hostOf(voter.id())))
            .thenComparingLong(Voter::index)).map(Voter::id);
  }

  // ---------------------------------------------------------------- what the leader does

  /** This host stops to lead for good, and the other voters hear who may take over at once. */
  Future<Void> handOver(String next) {
    ReplicatedLog log = copy.log();
    long term = log.endLease();
    log.allow(next, term);
    return peers.announce(ids().stream().flatMap(id -> peers.nodeOf(id).stream()).toList(), leadership.partition(),
        new Next(next, term)).compose(told -> log.handOver(next));
  }

  /** All voters must read what is written from now on, also those that are away: they may come back as they were. */
  void raiseProtocol() {
    ReplicatedLog log = copy.log();
    Map<String, Peer> others = others();
    if (log != null && ids().stream().allMatch(id -> id.equals(log.id()) || others.containsKey(id))) {
      log.raise(others.values().stream().mapToInt(Peer::protocol).reduce(Protocol.OWN.latest(), Math::min));
    }
  }

  /** Changes follow one another: each begins with the voters that the one before has left. */
  Future<Void> change(Supplier<Future<Void>> voters) {
    lastChange = lastChange.transform(done -> clock.ask(voters));
    return lastChange;
  }

  void changeByItself(Supplier<Future<Void>> voters) {
    change(voters).onFailure(e -> logger.warn("could not change the voters{} yet: {}", ofPartition(), e.getMessage()));
  }

  private String ofPartition() {
    return leadership.partition() == 0 ? "" : " of partition " + leadership.partition();
  }

  boolean isChanging() {
    return !lastChange.isComplete();
  }

  /** Has that node begin the log with these voters, or wait for the leader if there are none. Gives its name. */
  Future<String> askToVote(String node, String cluster, List<String> voters) {
    return link.ask(node, leadership.partition(), new Vote(cluster, voters));
  }

  /** A {@link #change}. Fails unless this host leads. */
  Future<Void> giveVote(String node) {
    Peer said = peers.all().get(node);
    if (said == null || !said.canVote()) {
      return Future.failedFuture(new Denied("node " + node + " cannot vote: it is not in the cluster, or it has no "
          + "journal"));
    }
    List<String> voters = new ArrayList<>(ids());
    if (voters.stream().map(VoterIds::hostOf).anyMatch(said.voter()::equals)) {
      return Future.succeededFuture();
    }
    return askToVote(node, copy.log().cluster(), List.of()).compose(name -> {
      voters.add(name);
      return setVoters(voters);
    });
  }

  /** A {@link #change}. Takes a vote away, and tells its host if that is there. Fails unless this host leads. */
  Future<Void> remove(String voter) {
    return takeVote(voter)
        .compose(taken -> peers.nodeOf(voter).map(this::dismiss).orElse(Future.succeededFuture()).otherwiseEmpty());
  }

  Future<Void> takeVote(String voter) {
    return setVoters(ids().stream().filter(id -> !id.equals(voter)).toList());
  }

  private Future<Void> setVoters(List<String> voters) {
    return copy.log().setVoters(voters).onSuccess(done -> {
      if (leadership.partition() == 0) {
        logger.info("hosts of the cluster that vote now: {}", voters.size());
      }
    });
  }

  /**
   * Tells a host that it has lost its vote. Otherwise it would ask for votes again and again. It may delete its copy,
   * so a quorum must have stored that first.
   */
  Future<Void> dismiss(String node) {
    ReplicatedLog log = copy.log();
    long term = log.term();
    return log.confirmRead().compose(leads -> link.ask(node, leadership.partition(), new Leave(term)))
        .compose(left -> peers.hello(node)).mapEmpty();
  }

  /** In a partition other than the first: dismisses a host that has a copy and no vote. It may have been away. */
  void dismissStray() {
    List<String> voters = ids();
    peers.those(said -> isStray(said, voters)).stream().findFirst().filter(node -> !isChanging()).ifPresent(node ->
        changeByItself(() -> peers.hello(node).compose(said -> leadership.serving() != null && isStray(said, ids())
            ? dismiss(node) : Future.succeededFuture())));
  }

  private boolean isStray(Peer said, List<String> voters) {
    return !voters.isEmpty()
        && said.share().copyOf(leadership.partition()).filter(its -> !voters.contains(its.voter())).isPresent();
  }
}
