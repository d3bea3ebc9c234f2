package io.holdfast.journal;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.Protocol;
import io.vertx.core.Future;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stores the decisions of objects and sessions. An answer that depends on a record is sent only when the record is
 * stored. Thread-safe.
 *
 * <p>Records are stored in the order in which they were appended. If storing one fails, all later ones fail, too.
 * Their objects are then broken, and are restored from what was stored.
 */
public interface Journal {

  /**
   * Stores a record.
   *
   * @param context where the future completes; for records of an object this is the object's context
   * @return completes when the record is stored, in that context or at once
   */
  @ApiStatus.Internal
  Future<Void> append(JournalRecord record, ReplyContext context);

  /**
   * Completes when a read that just happened is known to be current, because no other owner has written since. By
   * default there is no other owner.
   */
  default Future<Void> confirmRead() {
    return Future.succeededFuture();
  }

  /**
   * Why writing is impossible now: the disk is full or too slow. Objects ask this before they run a call that may
   * write, so that they can refuse it without an effect. Cheap.
   *
   * @return null if writing is possible
   */
  default String refusal() {
    return null;
  }

  /**
   * As {@link #refusal()}, for a call that may only make data smaller if {@code less} is true. Such calls also run when
   * the disk is nearly full, because they are the way out.
   */
  default String refusal(boolean less) {
    return refusal();
  }

  /**
   * Whether what is appended now waits until the disk has room, and no other host can continue without it. So clients
   * that only want to read need not wait for it. Cheap.
   */
  default boolean isStuck() {
    return false;
  }

  /**
   * The journal for an object that is created or restored now. If this host stops to own the journal, what it returned
   * refuses all records for ever. So an object of that time cannot write any more, even if this host soon owns the
   * journal again.
   */
  default Journal current() {
    return this;
  }

  /**
   * Returns the next number for an incarnation or fencing token. It is greater than all numbers before, also those of
   * earlier runs, and less than 2^53. The user of the number stores it in a record; otherwise it is forgotten when the
   * process ends.
   */
  long newNumber();

  /** Returns the next fencing token. It is greater than all tokens before, and less than 2^53. */
  @ApiStatus.Internal
  default long newToken() {
    return newNumber();
  }

  /** An object has come from a host that has issued this token. With a log, all hosts share their tokens anyway. */
  @ApiStatus.Internal
  default void raiseTokensAbove(long token) {
    // see above
  }

  /** From now on {@link #newNumber} gives only greater numbers. The next record stores that. */
  @ApiStatus.Internal
  default void skipNumbers(long upTo) {
    for (long given = 0; given < upTo;) {
      given = newNumber();
    }
  }

  /** The {@link Protocol} in which records are written. Facts of later ones have to wait. Cheap. */
  default int protocol() {
    return Protocol.OWN.latest();
  }

  /** Whether records are being written now, so that a thread and the disk are busy with it. Cheap. */
  default boolean isWriting() {
    return false;
  }

  /** What the journal has to do; empty if it has no disk, or has not started yet. */
  @ApiStatus.Internal
  default Optional<JournalLoad> load() {
    return Optional.empty();
  }

  /** Which of its files are damaged, and whether its snapshots fail. Does not block. */
  @ApiStatus.Internal
  default DiskHealth health() {
    return DiskHealth.SOUND;
  }

  /** Where its objects may keep state that does not fit into the heap; empty if it has no disk. */
  @ApiStatus.Internal
  default Optional<Scratch> scratch() {
    return Optional.empty();
  }

  /** What it does for archives of backups; empty if it has no disk. */
  @ApiStatus.Internal
  default Optional<LogRetention> retention() {
    return Optional.empty();
  }

  /** About the size of all logs and snapshots of this host. Blocks. */
  @ApiStatus.Internal
  default long storedBytes() {
    return 0;
  }

  /** How far the log reaches now, as a text for a client to keep; empty unless this host has the only copy. Cheap. */
  @ApiStatus.Internal
  default Optional<String> markForClient() {
    return Optional.empty();
  }

  /**
   * Takes the latest mark of a client that connects. If that proves lost entries, the journal serves nothing more.
   *
   * @throws Unavailable if this client or an earlier one has proved that
   */
  @ApiStatus.Internal
  default void checkMark(String mark) {
    // other voters would correct an old copy
  }

  /** Whether records survive the process. */
  boolean durable();

  /** The id of the host that owns this journal. It is the same at every start; empty if nothing is stored. */
  default Optional<String> node() {
    return Optional.empty();
  }

  /**
   * Starts to restore what was stored. Call this before anything is appended. {@link Replica#own} says when this host
   * may use it.
   *
   * @return completes when the journal runs; fails with the reason and what to do. A host that is alone has everything
   *     then
   */
  @ApiStatus.Internal
  Future<Void> start(Replica replica);

  /** Copies everything that is stored now, while the journal goes on. By default there is nothing to copy. */
  @ApiStatus.Internal
  default Future<JournalCopy> copy() {
    return Future.failedFuture(new BadArguments("this host has no journal, so there is nothing to back up; start it "
        + "without --in-memory"));
  }

  /** Gives what this log has committed until now, for the history of actors. By default there is nothing to read. */
  @ApiStatus.Internal
  default Future<PastEntries> past() {
    return Future.failedFuture(new BadArguments("this host has no journal, so it knows no history; start it without "
        + "--in-memory"));
  }

  /** The objects will soon end here. Makes it quick to restore them, within some seconds. Never fails. */
  @ApiStatus.Internal
  default Future<Void> checkpoint() {
    return Future.succeededFuture();
  }

  /** Stores what was appended, then closes the journal. */
  Future<Void> close();
}
