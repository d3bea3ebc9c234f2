package io.holdfast.journal.raft;

import io.holdfast.journal.ClusterJournal;
import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.platform.commons.support.ReflectionSupport;

/** What Ratis holds for a journal. */
public final class RatisHeap {
  private RatisHeap() {
  }

  public static int unappliedEntries(ClusterJournal journal) throws ReflectiveOperationException {
    return UnappliedEntries.transactions(division(journal)).size();
  }

  /** Counts the closed segments whose entries are in the heap. */
  public static long cachedSegments(ClusterJournal journal) throws ReflectiveOperationException {
    return (long) invoke(invoke(division(journal).getRaftLog(), "getRaftLogCache"), "getCachedSegmentNum");
  }

  public static long indexedEntries(ClusterJournal journal) throws ReflectiveOperationException {
    RaftLog entries = division(journal).getRaftLog();
    return entries.getNextIndex() - entries.getStartIndex();
  }

  private static Object invoke(Object owner, String method) throws NoSuchMethodException {
    return ReflectionSupport.invokeMethod(owner.getClass().getDeclaredMethod(method), owner);
  }

  private static RaftServer.Division division(ClusterJournal journal) throws ReflectiveOperationException {
    Field server = ClusterJournal.class.getDeclaredField("server");
    server.setAccessible(true);
    return ((VoterServer) server.get(journal)).transport().division().orElseThrow();
  }
}
