package io.holdfast.actor.code;

import io.holdfast.actor.preflight.Review;
import io.holdfast.actor.preflight.Trial;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.error.HoldfastException;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The user's code for one loaded actor. It stores and sends nothing itself. Call it on the actor's loop. */
@ApiStatus.Internal
public interface ActorCode {
  /** The type of the error, which has no stack, of an operation that has killed too many processes. */
  String KILLS_PROCESSES = "RuntimeError";
  /** The type of the error of a conversion whose downgrade does not undo its upgrade. */
  String DRIFTS = Review.DRIFTS;

  /** Throws if the code cannot run at all, because the class cannot be made or cannot take the state. */
  CodeTurn prepare(Activation activation);

  /**
   * Has the class read the values, and gives them, on any thread, as an operation would store them. The result lacks
   * the entries that the class does not declare. Fails with {@code Failed} if a value cannot be converted.
   *
   * @param version the one that the class must store, or the call is {@code Unavailable}; 0 for any
   */
  Future<StoredValues> convert(StoredValues given, long version, long deadlineMs);

  /**
   * Tries what a migration to this version would do, and the way back. Gives a trial for the state, and then one for
   * each entry. Fails with {@code Unavailable} if the class cannot store that version.
   */
  Future<List<Trial>> tryMigration(StoredValues given, long version, long deadlineMs);

  /** Drops what it has cached, so that the next operation loads the state anew. */
  default void forget() {
  }

  /** False for code in a worker, which reads stored entries by itself, and whose calls have no origin. */
  default boolean joinsTransactions() {
    return false;
  }

  /** The actor has left a transaction. */
  default void afterTransaction() {
  }

  /** Null unless its class takes listeners. */
  default KeyListeners listeners() {
    return null;
  }

  /** The actor was unloaded, or has ended. */
  default void close() {
  }

  /** Whether it enforces deadlines and the time limit itself, because only it knows when an operation really starts. */
  boolean keepsTime();

  /** The Vert.x context of its operations; null in a test kit. */
  ContextInternal context();

  /** One activation. The host calls {@link #run} and {@link #facts}, or else {@link #handle}; then {@link #end}. */
  interface CodeTurn {
    /** Runs the operation. The result comes on any thread. {@code Unavailable} means that the code has declined. */
    Future<?> run() throws Throwable;

    /** Returns what the successful operation wants to store. Throws a {@code HoldfastException} if it cannot. */
    List<ActorFact> facts(Object result);

    /** Handles a refusal without waiting, and throws what the user's code throws. {@code expected} may be null. */
    List<ActorFact> handle(Refusal refusal, HoldfastException error, OutcomeExpected expected);

    /** Called if {@link #run} has returned before its result. */
    default void awaited() {
    }

    /** Nobody waits for the result any more. */
    default void abandon() {
    }

    default void end(boolean tookEffect) {
    }

    /**
     * Whether a repeat runs again after this exception: the class names other exceptions as its refusals, or the code
     * could not take the arguments. Where Java has {@code BadArguments} for that, Python has a TypeError.
     */
    boolean leavesKeyFree(HoldfastException failure);

    /** The fingerprint of the code that has thrown this exception. Empty if the exception is known to be a refusal. */
    Optional<Long> suspectedCode(HoldfastException failure);

    /** False while the operation waits for a place to run. */
    default boolean looksTaken(long ageMs) {
      return true;
    }

    /** What an operator reads after the name of the operation. */
    default String where() {
      return "";
    }

    /** Whether a call that reads entries with this token, or with null, comes from this operation. */
    default boolean readsWith(Value token) {
      return false;
    }

    /** Its worker has asked for the entry with this key. */
    default void askedFor(String entries, Value key) {
    }
  }
}
