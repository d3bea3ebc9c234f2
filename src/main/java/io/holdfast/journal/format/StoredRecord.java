package io.holdfast.journal.format;

import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A record that was read from the log or a snapshot. Its facts are still encoded, because only the type of their object
 * can read them.
 */
@ApiStatus.Internal
public sealed interface StoredRecord
    permits Made, Dropped, SessionOpened, SessionEnded, JournalRecord.SessionFloor, PartitionLayout, StoredRecord.Turn,
    StoredRecord.Kept, StoredRecord.KeptFacts, StoredRecord.KeptDrop, StoredRecord.KeptUntil, TypeSchemas, Pauses {

  /** The incarnation of the object that the record belongs to; 0 for records of sessions. */
  default long incarnation() {
    return 0;
  }

  /** The name of that object; null if the record does not contain it. */
  default String object() {
    return null;
  }

  /** A {@link TurnRecord}. */
  record Turn(long incarnation, long firstNumber, List<byte[]> facts, List<Progress> sessions, List<Answer> answers,
      TurnStamp stamp) implements StoredRecord {
  }

  /**
   * An object of a snapshot, as it is after the fact with this number. Its {@link KeptFacts} follow.
   *
   * @param latest the highest call number seen of each session, in the order of {@code sessions}
   */
  record Kept(Made made, long factNumber, List<Progress> sessions, List<Long> latest, List<Answer> answers)
      implements StoredRecord {
    @Override
    public long incarnation() {
      return made.incarnation();
    }

    @Override
    public String object() {
      return made.object();
    }
  }

  /** Facts of a snapshot. Applied in order, they give the state of the object. */
  record KeptFacts(long incarnation, List<byte[]> facts) implements StoredRecord {
  }

  /** A call that dropped an object and may be repeated; part of a snapshot. */
  record KeptDrop(CallNumber caller) implements StoredRecord {
  }

  /** The end of a snapshot of a running host, or of an import: it has no change whose {@link TurnStamp} is later. */
  record KeptUntil(long timeMs) implements StoredRecord {
  }
}
