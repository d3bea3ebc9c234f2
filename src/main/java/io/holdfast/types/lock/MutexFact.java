package io.holdfast.types.lock;

import io.holdfast.types.HoldEnd;
import io.holdfast.types.lock.ConditionWaits.Stage;

/** What happens to a lock and its conditions. */
sealed interface MutexFact permits MutexFact.Acquired, MutexFact.Locked, MutexFact.Reentered, MutexFact.Left,
    MutexFact.Released, MutexFact.Renewed, MutexFact.Waited, MutexFact.Woken, MutexFact.Resumed, MutexFact.WentAway,
    MutexFact.Held, MutexFact.Waits, MutexFact.Numbered, Holds.Lost {
  /** A holder acquired it. */
  record Acquired(String session, String holder, long token, long leaseMs) implements MutexFact {
  }

  /** Somebody acquired it; a lock without owners does not know who. */
  record Locked() implements MutexFact {
  }

  /** Its holder acquired it again. */
  record Reentered(long leaseMs) implements MutexFact {
  }

  /** Its holder released one of several levels. */
  record Left() implements MutexFact {
  }

  record Released(HoldEnd how) implements MutexFact {
  }

  record Renewed(long leaseMs) implements MutexFact {
  }

  /** Its holder released it completely and waits for a condition. */
  record Waited(long id, String session, String holder, long callId, String condition) implements MutexFact {
  }

  /** A waiting caller now wants the lock again. */
  record Woken(long id, boolean notified) implements MutexFact {
  }

  /** A waiting caller has the lock again. */
  record Resumed(long id, long token) implements MutexFact {
  }

  /** A waiting caller left without the lock. */
  record WentAway(long id) implements MutexFact {
  }

  /** In a snapshot: a holder has it, with this many levels. */
  record Held(String session, String holder, long token, long leaseMs, long levels) implements MutexFact {
  }

  /**
   * A waiting caller, in a snapshot and in the state.
   *
   * @param session empty for a caller without a session
   * @param levels how often it had acquired the lock
   * @param leaseMs the lease of its hold
   */
  record Waits(long id, String session, String holder, long callId, String condition, long levels, long leaseMs,
      Stage stage) implements MutexFact {
    Waits at(Stage other) {
      return new Waits(id, session, holder, callId, condition, levels, leaseMs, other);
    }
  }

  /** In a snapshot: the number of the last waiting caller. */
  record Numbered(long lastWait) implements MutexFact {
  }
}
