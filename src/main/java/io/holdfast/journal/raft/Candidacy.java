package io.holdfast.journal.raft;

import io.holdfast.journal.write.ReplicatedLog.Phase;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a follower stand for election as early as the read lease allows, and measures the phases of a failover.
 *
 * <p>Ratis sleeps for a whole random timeout before it looks whether the leader is silent, so it may notice a death
 * after two. A connection of the leader that closes is a hint, and no proof. After one, this voter opens connections to
 * the others, waits until its {@link VoteGuard} would give a vote, and then does what Ratis would do later: it asks for
 * preliminary votes. Voters that hear the leader refuse them, so a wrong hint changes no term. Thread-safe, and without
 * a lock, because Ratis calls it with its own.
 */
final class Candidacy {
  private static final Logger log = LoggerFactory.getLogger(Candidacy.class);
  /** The voters take turns, so that they do not split the votes. An election takes less, unless a disk is slow. */
  private static final long TURN_NS = 60_000_000;
  /** The others may have heard the leader a little later. */
  private static final long MARGIN_NS = 10_000_000;
  /** After so many turns of its own, a voter leaves it to the timeouts of Ratis: there may be no quorum. */
  private static final int MOST_TURNS = 5;
  /** A voter that has more entries to replay lets the others go first: they can serve sooner. */
  private static final long FAR_BEHIND = 100;
  private static final long NEVER = Long.MIN_VALUE;

  private final VoteGuard guard;
  private final Supplier<Optional<RaftServer.Division>> division;
  private final Consumer<String> connectAhead;
  private final ScheduledExecutorService timer;
  private final AtomicReference<Object> hint = new AtomicReference<>(); // null unless the leader seems to be gone
  private volatile long yieldedNs = NEVER; // when another candidate got a preliminary vote of this voter
  private volatile long heardNs = NEVER;
  private volatile long stoodNs = NEVER;
  private volatile long wonNs = NEVER;

  /** @param connectAhead opens a connection to the voter with an id, and returns at once */
  Candidacy(VoteGuard guard, Supplier<Optional<RaftServer.Division>> division, Consumer<String> connectAhead,
      ScheduledExecutorService timer) {
    this.guard = guard;
    this.division = division;
    this.connectAhead = connectAhead;
    this.timer = timer;
  }

  /** A request of a leader has come. */
  void heard() {
    hint.set(null);
    heardNs = System.nanoTime();
    stoodNs = NEVER;
  }

  /** Another candidate has got a vote of this voter, and needs time to win. */
  void granted(boolean preliminary) {
    yieldedNs = System.nanoTime();
    if (!preliminary) {
      hint.set(null);
    }
  }

  /** A connection has closed on which a leader sent entries. */
  void suspect() {
    division.get().filter(Candidacy::mayStand).ifPresent(own -> {
      RaftPeerId leader = own.getInfo().getLeaderId();
      List<String> voters = own.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId)
          .filter(id -> !id.equals(leader)).map(RaftPeerId::toString).sorted().toList();
      voters.stream().filter(id -> !id.equals(own.getId().toString())).forEach(connectAhead);
      boolean isBehind = own.getRaftLog().getLastCommittedIndex() - VoterServer.applied(own) > FAR_BEHIND;
      long roundNs = voters.size() * TURN_NS;
      long turnNs = voters.indexOf(own.getId().toString()) * TURN_NS + (isBehind ? roundNs : 0);
      Object latest = new Object();
      hint.set(latest);
      awaitTurn(latest, Math.max(0, guard.quietForNs()) + MARGIN_NS + turnNs, roundNs + turnNs, MOST_TURNS);
    });
  }

  /** @param againNs differs between voters, so that two who have collided do not collide again */
  private void awaitTurn(Object since, long delayNs, long againNs, int turns) {
    timer.schedule(() -> {
      if (turns == 0) {
        hint.compareAndSet(since, null);
      } else if (hint.get() == since) {
        awaitTurn(since, againNs, againNs, turns - 1);
        if (yieldedNs == NEVER || System.nanoTime() - yieldedNs > 2 * TURN_NS) {
          division.get().ifPresent(this::stand);
        }
      }
    }, delayNs, TimeUnit.NANOSECONDS);
  }

  /** Ratis closes the server of a candidate that has no vote. */
  private static boolean mayStand(RaftServer.Division own) {
    return own.getInfo().isFollower() && own.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
        && own.getRaftConf().getCurrentPeers().stream().anyMatch(peer -> peer.getId().equals(own.getId()));
  }

  /** The public way, {@code startLeaderElection}, skips the preliminary votes, and could depose a leader that works. */
  private void stand(RaftServer.Division own) {
    try {
      Method change = own.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
      change.setAccessible(true);
      synchronized (own) { // a request that comes later makes it a follower again, before it is confirmed
        if (mayStand(own) && guard.quietForNs() <= 0 && (heardNs == NEVER || guard.isOver(heardNs))) {
          change.invoke(own, false);
        }
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      log.warn("this host cannot begin an election early, so a failover takes up to a second longer; use the version "
          + "of Ratis that Holdfast names as its dependency: {}", e.toString());
    }
  }

  /** Whether this voter may soon have to serve calls, or has been elected. */
  boolean mayLead() {
    return hint.get() != null || division.get().filter(own -> !own.getInfo().isFollower()).isPresent();
  }

  // ---------------------------------------------------------------- phases

  /** This voter asks another one for its vote. */
  void asks() {
    if (stoodNs == NEVER) {
      stoodNs = System.nanoTime();
    }
  }

  void won() {
    hint.set(null);
    wonNs = System.nanoTime();
  }

  /** The term of this voter begins. Returns the phases before it, as far as this voter has seen them. */
  List<Phase> phases() {
    List<Phase> phases = new ArrayList<>();
    add(phases, "silence", heardNs, stoodNs);
    add(phases, "election", stoodNs, wonNs);
    add(phases, "catching up", wonNs, System.nanoTime());
    heardNs = NEVER;
    stoodNs = NEVER;
    return List.copyOf(phases);
  }

  private static void add(List<Phase> phases, String name, long fromNs, long toNs) {
    if (fromNs != NEVER && toNs != NEVER && toNs - fromNs >= 0) {
      phases.add(new Phase(name, (toNs - fromNs) / 1_000_000));
    }
  }
}
