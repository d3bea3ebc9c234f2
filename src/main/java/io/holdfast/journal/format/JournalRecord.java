package io.holdfast.journal.format;

import io.holdfast.error.HoldfastException;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/** What a journal stores. Each record is stored as a whole or not at all, and in the order in which it was appended. */
@ApiStatus.Internal
public sealed interface JournalRecord
    permits JournalRecord.Made, TurnRecord, BatchRecord, JournalRecord.Dropped,
    JournalRecord.SessionOpened, JournalRecord.SessionEnded, JournalRecord.SessionFloor, PartitionLayout, TypeSchemas,
    Pauses {

  /** An object was created. The facts of its incarnation follow. */
  record Made(String object, long incarnation, String type, DictValue options) implements JournalRecord, StoredRecord {
  }

  /**
   * An object was dropped.
   *
   * @param caller the call that dropped it, if that call may be repeated; otherwise null
   * @param stamp null unless a call has dropped an actor
   */
  record Dropped(String object, long incarnation, CallNumber caller, TurnStamp stamp)
      implements JournalRecord, StoredRecord {
    /** A drop without a stamp. */
    public Dropped(String object, long incarnation, CallNumber caller) {
      this(object, incarnation, caller, null);
    }
  }

  /** One call of a session. */
  record CallNumber(String session, long callId) {
  }

  /**
   * A session was opened that outlives its connection.
   *
   * @param secret the client proves with it that it may resume the session; never shown
   * @param user the user who owns the session; empty if the client used the shared key
   */
  record SessionOpened(String session, byte[] secret, long leaseMs, String user)
      implements JournalRecord, StoredRecord {
    @Override
    public String toString() {
      return "SessionOpened[" + session + "]";
    }
  }

  /**
   * The session has the answers of all its calls below this number, except for the open ones. Only clusters with
   * partitions and erasures write this.
   *
   * @param open ascending. Only the session of an outbox has any
   */
  record SessionFloor(String session, long floor, List<Long> open) implements JournalRecord, StoredRecord {
    public SessionFloor(String session, long floor) {
      this(session, floor, List.of());
    }

    public boolean covers(long callId) {
      return callId < floor && Collections.binarySearch(open, callId) < 0;
    }

    /** Returns the part below the first open call. */
    public SessionFloor withoutOpen() {
      return open.isEmpty() ? this : new SessionFloor(session, open.get(0));
    }

    /** Returns a record that covers what either of the two covers. */
    public SessionFloor union(SessionFloor other) {
      return other.floor > floor ? other.union(this)
          : new SessionFloor(session, floor, open.stream().filter(call -> !other.covers(call)).toList());
    }
  }

  /** The session has ended. Nobody can resume it. */
  record SessionEnded(String session) implements JournalRecord, StoredRecord {
  }

  /**
   * The answer to a call. Without a result and a failure, it says that the caller has received what the call removed.
   *
   * @param result the result; null if the call failed
   * @param failure the failure; null if the call succeeded
   * @param removed what the call removed, and the caller has not confirmed; null for nothing
   */
  record Answer(String session, long callId, Value result, HoldfastException failure, Removed removed) {
    public Answer(String session, long callId, Value result, HoldfastException failure) {
      this(session, callId, result, failure, null);
    }

    /** The caller has received the answer. */
    public static Answer received(String session, long callId) {
      return new Answer(session, callId, null, null);
    }

    public boolean isReceived() {
      return result == null && failure == null;
    }

    /** The same answer where so many facts come before those of its turn. */
    public Answer afterFacts(int earlier) {
      return removed == null || removed.count == 0 ? this
          : new Answer(session, callId, result, failure,
              new Removed(earlier + removed.from, removed.count, removed.facts));
    }
  }

  /**
   * What a call has removed. It goes back if the session ends before it has confirmed the answer.
   *
   * @param from the first of the facts that removed it, from 0 in the turn of the call, or among the facts that a
   *     snapshot has of the object
   * @param count how many facts that may have been
   * @param facts what the object takes back, encoded, where the facts that removed it are not at hand
   */
  record Removed(int from, int count, List<byte[]> facts) {
  }

  /**
   * The progress of a session when one of its calls made facts.
   *
   * @param floor the session has the answers of all its calls below this number, except for the open ones
   * @param open the open calls below the floor, ascending; null for none
   */
  record Progress(String session, long floor, long[] open) {
    /** Whether the session has acknowledged the answer of that call. */
    public boolean covers(long callId) {
      return callId < floor && (open == null || Arrays.binarySearch(open, callId) < 0);
    }

    /** Covers what either of the two covers. */
    public Progress union(Progress other) {
      return other.floor > floor ? other.union(this)
          : new Progress(session, floor, stillOpen(open, other.open, other.floor));
    }

    /** Merges two acknowledgements: returns the calls that are unanswered in both. */
    public static long[] stillOpen(long[] openOfHigher, long[] openOfLower, long lowerFloor) {
      if (openOfHigher == null || openOfHigher[0] >= lowerFloor || Arrays.equals(openOfHigher, openOfLower)) {
        return openOfHigher;
      }
      long[] both = LongStream.of(openOfHigher).filter(number -> number >= lowerFloor
          || openOfLower != null && Arrays.binarySearch(openOfLower, number) >= 0).toArray();
      return both.length == 0 ? null : both;
    }
  }
}
