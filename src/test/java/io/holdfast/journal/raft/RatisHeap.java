package io.holdfast.journal.raft;

import io.holdfast.journal.ClusterJournal;
import java.lang.reflect.Field;

/** What Ratis holds for a journal. */
public final class RatisHeap {
  private RatisHeap() {
  }

  public static int unappliedEntries(ClusterJournal journal) throws ReflectiveOperationException {
    Field server = ClusterJournal.class.getDeclaredField("server");
    server.setAccessible(true);
    return UnappliedEntries.transactions(((VoterServer) server.get(journal)).transport().division().orElseThrow())
        .size();
  }
}
