package io.holdfast.journal.raft;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.write.JournalThreads;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.protocol.RaftPeerId;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the term of this host on purpose: for a voter that it chooses, or because it cannot go on. Thread-safe. */
@ApiStatus.Internal
public final class HandOver {
  private static final Logger log = LoggerFactory.getLogger(HandOver.class);
  private static final long LOOK_FOR_OWNER_MS = 20;
  private static final long LONGEST_MOVE_MS = 3_000;
  private static final long LONGEST_REQUEST_MS = 1_000; // then this host is still the owner, or another is soon

  private final VoterServer server;
  private final ScheduledExecutorService patient;
  private volatile Future<Void> latest = Future.succeededFuture();

  public HandOver(VoterServer server, ScheduledExecutorService patient) {
    this.server = server;
    this.patient = patient;
  }

  /** Hands over when everything is stored that was appended in the term. @param own the id of this voter */
  public Future<Void> to(String voter, String own, Ownership term) {
    return term.journal().queue().barrier().compose(stored -> transfer(voter)).recover(e -> server.isLeader()
        ? Future.failedFuture(e) : awaitNext(voter, own, System.nanoTime() + LONGEST_MOVE_MS * 1_000_000));
  }

  private Future<Void> transfer(String voter) {
    Promise<Void> over = Promise.promise();
    latest = over.future(); // before Ratis refuses an entry
    server.transfer(RaftPeerId.valueOf(voter), LONGEST_REQUEST_MS).onComplete(over);
    return over.future();
  }

  /** Looks for itself who got the votes: the timer of an earlier hand-over makes Ratis give up a later one. */
  private Future<Void> awaitNext(String voter, String own, long untilNs) {
    String next = server.info().map(info -> info.getLeaderId()).map(RaftPeerId::toString).filter(id -> !id.equals(own))
        .orElse("");
    if (next.equals(voter)) {
      return Future.succeededFuture();
    } else if (!next.isEmpty() || System.nanoTime() - untilNs > 0) {
      return Future.failedFuture(new Unavailable("the voters chose " + (next.isEmpty() ? "nobody yet" : next)));
    }
    return JournalThreads.after(patient, LOOK_FOR_OWNER_MS).compose(passed -> awaitNext(voter, own, untilNs));
  }

  /**
   * An entry was not stored, so the objects have changes that the log does not have. Another term begins with what it
   * has. Ratis also refuses entries during a hand-over; to step down then would let any voter win, and later than the
   * chosen one.
   */
  void afterLoss(Ownership term, Throwable why) {
    latest.onComplete(over -> {
      if (server.owner() == term && server.isLeader()) {
        log.warn("an entry was not stored ({}); the objects are read again", String.valueOf(why));
        toAnybody();
      }
    });
  }

  /** Whichever voter gets the votes is the next owner. */
  void toAnybody() {
    if (server.isLeader()) {
      server.transfer(null, LONGEST_MOVE_MS).onFailure(e -> log.warn("could not begin another term: {}",
          e.getMessage()));
    }
  }
}
