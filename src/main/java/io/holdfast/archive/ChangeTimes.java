package io.holdfast.archive;

import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;

/** Finds the latest time that history shows for the changes in some entries of a log. */
final class ChangeTimes extends RecordSieve {
  private final boolean joins;
  private final long untilMs;
  private long latestMs;

  /**
   * @param joins whether to read records that span several entries, which takes as much heap as they are long
   * @param untilMs later times are left out
   */
  ChangeTimes(boolean joins, long untilMs) {
    this.joins = joins;
    this.untilMs = untilMs;
  }

  void add(SegmentFile.RaftEntry entry) {
    if (!joins) {
      snapshot(entry.index());
    }
    try {
      if (entry.records() != null) {
        entry(entry.index(), false, entry.records());
      }
    } catch (MalformedRecord unreadable) {
      // It continues a record, or is of a later protocol. Checksums are verified elsewhere.
    }
  }

  /** 0 if no change has a time. */
  long latestMs() {
    return latestMs;
  }

  @Override
  protected boolean wantsChange(long incarnation, long timeMs) {
    latestMs = timeMs > untilMs ? latestMs : Math.max(latestMs, timeMs);
    return false;
  }

  @Override
  protected void take(StoredRecord record, int bytes) {
    // only changes count
  }
}
