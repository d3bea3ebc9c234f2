package io.holdfast.host.cluster;

import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The voters of partition 0. The oldest hosts begin the log of a new cluster together; later, the leader gives other
 * hosts a vote until there are enough, or the {@link Balancer} does. Runs on the core's thread.
 */
final class FirstVoters {
  private static final Logger logger = LoggerFactory.getLogger(FirstVoters.class);
  /** The leader makes so many hosts voters by itself, or more if they expect more. */
  static final int ENOUGH = 3;

  private final ReplicatedLog log; // null if this node cannot vote
  private final Voters voters;
  private final Leadership leadership;
  private final Peers peers;
  private final Membership members;
  private final Layouts layouts;
  private final int expected;

  /** @param expected how many hosts begin the log; 0 if this one leaves that to others */
  FirstVoters(ReplicatedLog log, PartitionCore first, Peers peers, Membership members, Layouts layouts, int expected) {
    this.log = log;
    this.peers = peers;
    this.members = members;
    this.layouts = layouts;
    this.expected = expected;
    voters = first.voters;
    leadership = first.leadership;
  }

  /** Whether this node has its vote, unless it gets none, and has replayed the log. */
  boolean isUpToDate() {
    return log == null || (log.isVoter() ? log.isCurrent() : log.hasVoted() || peers.hasWaitedLongEnough()
        || layouts.current().isDivided() || peers.those(Peer::hasLog).size() >= Math.max(ENOUGH, expected));
  }

  /** Begins the log or changes the voters, if that is due. */
  void look() {
    if (log == null || voters.isChanging()) {
      return;
    }
    if (leadership.serving() != null) {
      adjust();
    } else if (!log.isVoter() && !log.hasVoted() && expected > 0) {
      found();
    }
  }

  /** The oldest of the hosts that a new cluster expects begins the log, when all are there and no member has one. */
  private void found() {
    String nodeId = leadership.nodeId();
    List<String> others = peers.those(Peer::canVote);
    List<String> hosts = members.nodes().stream().filter(node -> node.equals(nodeId) || others.contains(node)).toList();
    boolean hasBegun = peers.self().share().isMember()
        || !peers.those(peer -> peer.hasLog() || peer.share().isMember()).isEmpty();
    if (hasBegun || !peers.haveMet() || hosts.size() < expected || !hosts.get(0).equals(nodeId)) {
      return;
    }
    List<String> first = hosts.subList(0, expected);
    List<String> ids = first.stream().map(node -> node.equals(nodeId) ? log.id() : peers.all().get(node).voter())
        .toList();
    String cluster = log.node().orElseThrow();
    List<Future<Value>> agreed = first.stream().skip(1).map(node -> voters.askToVote(node, cluster, ids)).toList();
    voters.changeByItself(() -> Future.all(agreed).compose(all -> log.begin(cluster, ids)));
  }

  /** Makes one change if one is needed. What this node knows of a host may be old, so it asks the host first. */
  private void adjust() {
    peers.all().forEach((node, known) -> {
      if (!voters.isChanging() && adjustment(node, known).isPresent()) {
        voters.changeByItself(() -> peers.hello(node).compose(said ->
            adjustment(node, said).map(Supplier::get).orElse(Future.succeededFuture())));
      }
    });
  }

  private Optional<Supplier<Future<Void>>> adjustment(String node, Peer said) {
    List<String> ids = voters.ids();
    if (!said.canVote()) {
      return Optional.empty();
    } else if (ids.contains(said.voter())) {
      return said.hasLog() ? Optional.empty() : Optional.of(() -> takeVoteWithoutLog(said.voter()));
    } else if (!said.hasVoted() && ids.size() < Math.max(ENOUGH, said.expected()) && !layouts.current().isDivided()) {
      return Optional.of(() -> voters.giveVote(node));
    }
    // It was removed, or the change that should give it a vote has failed. It would wait for entries for ever.
    return said.hasLog() ? Optional.of(() -> voters.dismiss(node)) : Optional.empty();
  }

  /** With an empty log and its old vote, the host could help to elect a leader that lacks something. */
  private Future<Void> takeVoteWithoutLog(String voter) {
    logger.warn("the host {} has lost its log; it gets a vote again when it has the log of the others", voter);
    return voters.takeVote(voter);
  }
}
