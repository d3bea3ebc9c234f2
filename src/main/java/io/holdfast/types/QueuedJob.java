package io.holdfast.types;

import java.util.Optional;

/**
 * An item of a queue, and where it is.
 *
 * @param id identifies the job in its queue, through all its deliveries; later jobs have greater ids. It is not the id
 *     of a {@link Delivery} or of a {@link DeadLetter}. 0 for a job that died before version 0.3
 * @param item the item itself
 * @param state where it is
 * @param key its key, if it has one
 * @param group its group, if it has one
 * @param count how often it was delivered
 * @param leftMs in how many milliseconds its delay or its lease ends; empty in the other states
 * @param error what {@link SharedQueue#fail} was last told about it
 */
public record QueuedJob<V>(long id, V item, State state, Optional<String> key, Optional<String> group, int count,
    Optional<Long> leftMs, Optional<String> error) {

  /** Where a job is. */
  public enum State {
    /** It waits for a worker, or for an earlier job of its group or with its key. */
    WAITING,
    /** Its delay has not passed. */
    DELAYED,
    /** A worker has it. */
    LEASED,
    /** It is a dead letter. */
    DEAD
  }
}
