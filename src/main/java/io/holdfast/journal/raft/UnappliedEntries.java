package io.holdfast.journal.raft;

import io.holdfast.journal.files.CacheEviction;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the entries that a lagging follower has yet to apply out of its heap. It applies none while it writes or reads
 * a snapshot, which takes minutes with a long queue. Ratis 3.3 holds such entries in two places, and has no public way
 * to limit either. It reads an entry from the log again when its turn has come. Thread-safe.
 */
final class UnappliedEntries {
  private static final Logger log = LoggerFactory.getLogger(UnappliedEntries.class);
  /** By itself Ratis looks at its cache once for each segment, and then evicts at most one that is not applied. */
  private static final int EVICTIONS_PER_SEGMENT = 8;

  private final AtomicLong bytes = new AtomicLong();
  private final long evictEveryBytes;

  UnappliedEntries(long segmentBytes) {
    evictEveryBytes = segmentBytes / EVICTIONS_PER_SEGMENT;
  }

  /** Does not block. */
  void forget(RaftServer.Division own, LogEntryProto entry) {
    try {
      transactions(own).remove(TermIndex.valueOf(entry));
    } catch (ReflectiveOperationException e) {
      log.debug("this is another version of Ratis", e);
    }
    evictAfter(own.getRaftLog(), entry);
  }

  /**
   * After a start, Ratis evicts no segment behind the snapshot until it has closed another one, so a replay would keep
   * the whole log in the heap. But a committed entry is on this disk, and the segments before it are closed there. Does
   * not block. A leader needs this, too, or it would keep each full segment until the next one is full.
   */
  void evictAfter(RaftLog entries, LogEntryProto entry) {
    if (bytes.addAndGet(entry.getSerializedSize()) >= evictEveryBytes) {
      bytes.set(0);
      try {
        ((RaftLogIndex) field(field(entries, "fileLogWorker"), "safeCacheEvictIndex"))
            .updateToMax(entries.getLastCommittedIndex() - 1, change -> { });
        CacheEviction.of(entries).signal();
      } catch (ReflectiveOperationException e) {
        log.debug("this is another version of Ratis", e);
      }
    }
  }

  /** Each has an entry, from its arrival until it is applied. */
  static Map<?, ?> transactions(RaftServer.Division own) throws ReflectiveOperationException {
    return (Map<?, ?>) field(field(own, "transactionManager"), "contexts");
  }

  static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
