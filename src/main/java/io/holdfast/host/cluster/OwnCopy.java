package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.Replica;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.VoterIds;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of one partition. The log of partition 0 is the journal of the host, and keeps its files. Another
 * one is opened when it is needed, and deleted when it has lost its vote. Changed on the core's thread.
 */
final class OwnCopy {
  private static final Logger logger = LoggerFactory.getLogger(OwnCopy.class);
  private static final long RETRY_MS = 10_000;

  private final int partition;
  private final ReplicatedLog first; // null if this node cannot vote
  private final LocalParts local;
  private final Layouts layouts;
  private final Scheduler clock;
  private volatile ReplicatedLog log; // null while it has no copy
  private volatile String failure; // why it could not be opened or deleted; null if it could
  private volatile String reported;
  private volatile Future<?> lastChange = Future.succeededFuture();

  OwnCopy(int partition, ReplicatedLog first, LocalParts local, Layouts layouts, Scheduler clock) {
    this.partition = partition;
    this.first = first;
    this.local = local;
    this.layouts = layouts;
    this.clock = clock;
    log = partition == 0 ? first : null;
  }

  /** Null if this node has no files of the partition. */
  ReplicatedLog log() {
    return log;
  }

  boolean isChanging() {
    return !lastChange.isComplete();
  }

  /** See {@link ReplicatedLog#percentRead}; empty if it has no copy. */
  OptionalInt percentRead() {
    ReplicatedLog now = log;
    return now != null ? OptionalInt.of(now.percentRead()) : isChanging() ? OptionalInt.of(0) : OptionalInt.empty();
  }

  /** How far the copy is, for an operator. */
  String position() {
    ReplicatedLog now = log;
    if (isChanging() || now == null) {
      return isChanging() ? "its copy is being opened" : "it has no copy";
    }
    List<ReplicatedLog.Voter> voters = now.voters();
    return voters.stream().filter(voter -> voter.id().equals(now.id())).findAny()
        .map(own -> voters.stream().filter(ReplicatedLog.Voter::owns).findAny()
            .map(leader -> "its commit index is " + own.index() + ", and the leader's is " + leader.index())
            .orElse("it hears from no leader"))
        .orElse("it has no vote yet");
  }

  Optional<String> problem() {
    ReplicatedLog now = log;
    return now != null && now.isVoter() ? now.problem() : Optional.ofNullable(failure);
  }

  private <T> Future<T> change(Supplier<Future<T>> step) {
    Future<T> done = lastChange.transform(before -> clock.ask(step));
    lastChange = done;
    return done;
  }

  /** Goes on with the files that this host had at its start, if there are any. */
  void openStored() {
    if (first != null && first.storedPartitions().contains(partition)) {
      change(() -> open(List.of()));
    }
  }

  private Future<ReplicatedLog> open(List<String> founders) {
    if (log != null) {
      return Future.succeededFuture(log);
    } else if (failure != null) {
      return Future.failedFuture(new Unavailable("this host takes no copy: " + failure));
    }
    String voter = founders.isEmpty() ? VoterIds.ofCopy(first.id(), partition, local.newId().substring(0, 8))
        : VoterIds.ofFounder(first.id(), partition);
    return first.openPartition(partition, layouts.current().cluster(), voter)
        .compose(opened -> opened.start(replicaOf(opened)).map(opened))
        .onFailure(e -> failed("opened", e, founders));
  }

  /** The log may elect this node before its start completes. */
  private Replica replicaOf(ReplicatedLog opened) {
    log = opened;
    return local.partitions().add(partition, opened);
  }

  /**
   * The disk may have been full. Files that are opened again and have no vote are deleted by the leader's order.
   *
   * @param founders as for the attempt that has failed: they decide the name of this voter
   */
  private void failed(String what, Throwable why, List<String> founders) {
    ReplicatedLog broken = log;
    log = null;
    if (local.router().isClosed() || local.partitions().heap().hasEndedStart()) {
      return; // the host is stopping
    }
    failure = "its copy of partition " + partition + " could not be " + what + " (" + why.getMessage() + ")";
    if (!failure.equals(reported)) {
      reported = failure;
      logger.warn("this host takes no copies while {}. It tries again every {} s. If the files are damaged and other "
          + "hosts have the partition, delete its directory", failure, RETRY_MS / 1000);
    }
    (broken == null ? Future.succeededFuture() : broken.close()).onComplete(closed -> clock.after(RETRY_MS, () -> {
      failure = null;
      change(() -> open(founders));
    }));
  }

  /**
   * Begins to follow the log.
   *
   * @param voters all of them; none if the leader will say
   * @return the name of this voter
   */
  Future<String> vote(String cluster, List<String> voters) {
    return change(() -> open(voters).compose(own -> {
      if (!own.isVoter() && partition > 0 && !voters.isEmpty() && !voters.contains(own.id())) {
        throw new Unavailable("this host has other files of partition " + partition + ", so the others begin its log");
      } else if (partition == 0
          && (own.isVoter() ? !own.cluster().equals(cluster) : own.hasVoted() && !voters.isEmpty())) {
        throw new Unavailable("this host has begun a log already");
      }
      return (own.isVoter() ? Future.<Void>succeededFuture() : own.begin(cluster, voters)).map(begun -> own.id());
    }));
  }

  /** It has lost its vote. @param term that of the leader who says so; a former leader may be wrong */
  Future<Void> leave(long term) {
    return change(() -> {
      ReplicatedLog own = log;
      if (own == null) {
        return Future.succeededFuture();
      } else if (term < own.term()) {
        return Future.failedFuture(new Unavailable("there is a later leader"));
      }
      return partition == 0 ? own.leave() : own.leave().compose(left -> {
        log = null;
        local.partitions().remove(partition);
        return own.delete();
      }).onFailure(e -> failed("deleted", e, List.of()));
    });
  }
}
