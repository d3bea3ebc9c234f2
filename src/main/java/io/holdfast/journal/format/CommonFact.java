package io.holdfast.journal.format;

import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/**
 * The facts that objects of every type can have. They are numbered and stored together with the facts of the object's
 * own type, and are part of its snapshot.
 */
@ApiStatus.Internal
public sealed interface CommonFact {

  /** A call has shown a new highest fencing token of this lock. */
  record TokenSeen(String lock, long token) implements CommonFact {
  }

  /**
   * The object will expire after this time.
   *
   * @param idle whether each call starts the time again
   */
  record ExpirySet(long ttlMs, boolean idle) implements CommonFact {
  }

  /** As {@link ExpirySet}, for a time that began then by the wall clock. */
  @SinceProtocol(3)
  record ExpiryDated(long ttlMs, boolean idle, long wallMs) implements CommonFact, Bookkeeping {
    @Override
    public Object forWatchers() {
      return new ExpirySet(ttlMs, idle);
    }
  }

  /** The delays and times to live that have no date yet began then, by the wall clock. */
  @SinceProtocol(3)
  record Dated(long wallMs) implements CommonFact, Bookkeeping {
  }

  /** In a snapshot: the same for one of them. */
  @SinceProtocol(3)
  record DatedKey(String times, Value key, long wallMs) implements CommonFact, Bookkeeping {
  }

  /** The object no longer expires. */
  record ExpiryCleared() implements CommonFact {
  }

  /** The object has expired. This is always its last fact. */
  record Expired() implements CommonFact {
  }

  /** The object has these options from now on: all of them, also those that stay. */
  @SinceProtocol(3)
  record OptionsChanged(DictValue options) implements CommonFact {
  }
}
