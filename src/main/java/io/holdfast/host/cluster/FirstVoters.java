package io.holdfast.host.cluster;

import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Note;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The voters of partition 0, once its log has begun ({@link Founding}). The leader gives other hosts a vote until there
 * are enough, also in the place of a lost one, or the {@link Balancer} does. Runs on the core's thread.
 */
final class FirstVoters {
  private static final Logger logger = LoggerFactory.getLogger(FirstVoters.class);
  /** The leader makes so many hosts voters by itself, or more if they expect more. */
  static final int ENOUGH = 3;
  /** The leader takes that vote away at once, unless it is lost itself. */
  private static final int LOOKS_TO_REPLACE = 20;

  private final ReplicatedLog log; // null if this node cannot vote
  private final Voters voters;
  private final Leadership leadership;
  private final Peers peers;
  private final Layouts layouts;
  private final Scheduler clock;
  private final int expected;
  private final boolean isNew;
  private List<String> awaited = List.of(); // the leader from which this host expects its vote
  private int awaitedSince; // in looks
  private int currentSince = Integer.MAX_VALUE; // in looks

  /** @param expected how many hosts begin the log; 0 if this one leaves that to others */
  FirstVoters(ReplicatedLog log, PartitionCore first, Peers peers, Layouts layouts, Scheduler clock, int expected) {
    this.clock = clock;
    this.log = log;
    this.peers = peers;
    this.layouts = layouts;
    this.expected = expected;
    isNew = log != null && !log.hasVoted();
    voters = first.voters;
    leadership = first.leadership;
  }

  /** Whether this node has its vote, unless it gets none, and has replayed the log. */
  boolean isUpToDate() {
    if (log == null) {
      return true;
    } else if (log.isVoter() || !peers.claimants().equals(awaited) || awaited.isEmpty()) {
      awaited = peers.claimants(); // that leader has had no time yet
      awaitedSince = peers.looks();
    }
    return log.isVoter() ? log.isCurrent() && !countsReplaced()
        : log.hasVoted() || !log.note(Note.SPARE).isEmpty() || layouts.current().isDivided()
            || peers.looks() - awaitedSince > Peers.MOST_LOOKS
            || peers.those(Peer::hasLog).size() >= Math.max(ENOUGH, expected);
  }

  /** A spare host that restarts must not take the vote of one that restarts with it. */
  void started() {
    if (log != null && !log.isVoter() && !layouts.current().isDivided() && log.note(Note.SPARE).isEmpty()) {
      log.note(Note.SPARE, List.of("yes")).onFailure(e -> logger.debug("a note was not stored", e));
    }
  }

  /** While the voter that this one replaces still counts, the loss of another would cost the quorum. */
  private boolean countsReplaced() {
    currentSince = Math.min(currentSince, peers.looks());
    return isNew && !layouts.current().isDivided() && voters.ids().size() > Math.max(ENOUGH, expected)
        && away().findAny().isPresent() && peers.looks() - currentSince < LOOKS_TO_REPLACE;
  }

  /** Changes the voters, if that is due. */
  void look() {
    if (log != null && leadership.serving() != null) {
      adjust();
    }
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
    } else if (said.standsIn() && !said.hasLog() && !layouts.current().isDivided()) {
      return away().max(Comparator.comparing(voter -> peers.away(voter).map(Peer::address)
          .equals(Optional.of(said.address())))).map(lost -> () -> replace(lost, node));
    }
    // It was removed, or the change that should give it a vote has failed. It would wait for entries for ever.
    return said.hasLog() ? Optional.of(() -> voters.dismiss(node)) : Optional.empty();
  }

  private Stream<String> away() {
    return voters.ids().stream().filter(voter -> !voter.equals(log.id()) && peers.nodeOf(voter).isEmpty());
  }

  /** Mostly the new host is the same machine, with a new disk. It has its copy before the other loses its vote. */
  private Future<Void> replace(String lost, String node) {
    return voters.giveVote(node).compose(votes -> clock.ask(() -> {
      if (away().noneMatch(lost::equals)) {
        return Future.succeededFuture();
      }
      logger.warn("a host with an empty data directory has taken the place of host {}, which is away", lost);
      return voters.takeVote(lost);
    }));
  }

  /** With an empty log and its old vote, the host could help to elect a leader that lacks something. */
  private Future<Void> takeVoteWithoutLog(String voter) {
    logger.warn("the host {} has lost its log; it gets a vote again when it has the log of the others", voter);
    return voters.takeVote(voter);
  }
}
