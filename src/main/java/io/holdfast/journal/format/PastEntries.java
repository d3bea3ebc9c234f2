package io.holdfast.journal.format;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** What a log has stored in the past: in the files of a host, or in an archive of backups. */
@ApiStatus.Internal
public interface PastEntries {
  /** Receives the entries of one log, the oldest first. */
  interface Reader {
    /**
     * A snapshot begins. It replaces all that was read before, because the log between the two is missing.
     *
     * @param index the entry of the log after which the snapshot's objects go on
     */
    void snapshot(long index);

    /**
     * Takes the bytes of an {@link Entry}. An entry that a former leader wrote too late is left out.
     *
     * @param index that of the entry in the log, or of the snapshot that contains it
     * @return false to end the reading
     */
    boolean entry(long index, boolean inSnapshot, byte[] bytes);
  }

  /** The number of logs. */
  int partitions() throws IOException;

  /**
   * Reads the log of a partition up to its end. It begins with a snapshot, unless it begins with the log's first entry.
   * Blocks.
   *
   * @param sinceMs a time by the wall clock. If the source has several snapshots, it begins with the latest that has no
   *     change from after that time, or else with the oldest
   */
  void read(int partition, long sinceMs, Reader reader) throws IOException;
}
