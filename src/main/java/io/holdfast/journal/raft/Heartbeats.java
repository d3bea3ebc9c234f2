package io.holdfast.journal.raft;

import io.holdfast.journal.raft.VoterConnection.FrameKind;
import io.holdfast.journal.write.JournalThreads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Sends heartbeats to one follower on a second connection, while Ratis sends none. It sends its own only between
 * requests, and with the lock of the log, which the first write of a JVM holds while it loads classes. Both sides would
 * take each other for dead then. These are ordinary requests without entries, which voters of all versions answer.
 */
final class Heartbeats {
  /** Ratis's last heartbeat may be half an election timeout old when a request begins. */
  static final long EVERY_MS = 100;
  private static final long LATE_MS = 50;
  /** A leader whose log stays locked for longer is stuck, and the others should replace it. */
  private static final long LONGEST_LOCK_MS = 10_000;

  private final VoterClient first;
  private final VoterClient second;
  private final AtomicBoolean underWay = new AtomicBoolean();
  private volatile LogAppender appender; // of the latest term in which this voter has led; null before
  private LogAppender connectedFor; // belongs to the thread that ticks

  Heartbeats(VoterClient first, VoterClient second) {
    this.first = first;
    this.second = second;
  }

  /** This voter leads, and sends its entries to the follower with that appender. */
  void accompany(LogAppender next) {
    first.whenBusy(next.getFollower()::updateLastRpcResponseTime);
    second.whenBusy(next.getFollower()::updateLastRpcResponseTime);
    appender = next;
  }

  /**
   * The follower has refused a heartbeat, because its log ends before that index. If it had confirmed later entries,
   * Ratis would believe that only with the next write, so the follower of an idle log would stay behind for ever.
   *
   * @throws IOException in that case, so that Ratis ignores the reply and sends the missing entries
   */
  void refused(long nextIndex) throws IOException {
    LogAppender now = appender;
    if (now != null && nextIndex <= now.getFollower().getMatchIndex()) {
      now.getFollower().setNextIndex(nextIndex);
      throw new IOException("the voter has lost its entries from " + nextIndex + " on, and gets them again");
    }
  }

  /** Whether this voter sends entries to the follower. */
  boolean hasAppender() {
    LogAppender now = appender;
    return now != null && now.isRunning();
  }

  /** Call this every {@value #EVERY_MS} ms, on one thread. Never waits. */
  void tick() {
    LogAppender now = appender;
    if (now == null || !now.isRunning()) {
      return;
    }
    long silentMs = now.getFollower().getLastRpcSendTime().elapsedTimeMs();
    if (connectedFor != now) { // a handshake takes too long when the link is full already
      connectedFor = now;
      begin(second::connectAhead);
    } else if (first.waitingMs() >= LATE_MS) {
      begin(() -> send(now));
    } else if (silentMs >= now.getServer().properties().minRpcTimeoutMs() / 2 + LATE_MS && silentMs < LONGEST_LOCK_MS) {
      now.triggerHeartbeat(); // else each reply to ours would put off that of Ratis
      begin(() -> send(now));
    }
  }

  private void begin(Runnable task) {
    if (underWay.compareAndSet(false, true)) {
      JournalThreads.named("voter-heartbeat").newThread(() -> {
        try {
          task.run();
        } finally {
          underWay.set(false);
        }
      }).start();
    }
  }

  /** It names no previous entry and commits nothing, so it may overtake any request, or come late. */
  private void send(LogAppender to) {
    try {
      byte[] heartbeat = to.getLeaderState()
          .newAppendEntriesRequestProto(to.getFollower(), List.of(), null, CallId.getAndIncrement())
          .toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build().toByteArray();
      AppendEntriesReplyProto reply = AppendEntriesReplyProto.parseFrom(second.ask(FrameKind.ENTRIES, heartbeat));
      if (reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
        to.onFollowerTerm(reply.getTerm());
      } else {
        to.getFollower().updateLastRpcResponseTime();
      }
    } catch (IOException away) {
      // the next tick tries again, and Ratis reports a follower whose entries fail
    } catch (IllegalStateException deposed) {
      // the term has ended since the tick, so nobody needs this heartbeat
    }
  }
}
