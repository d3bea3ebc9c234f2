package io.holdfast.types;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.Optional;

/**
 * An item that was delivered as often as its queue allows and that nobody acknowledged, or that a worker gave up.
 *
 * @param id identifies this dead letter; later ones have greater ids
 * @param item the item itself
 * @param count how often it was delivered
 * @param reason how its last delivery ended
 * @param error what {@link SharedQueue#fail} was last told about it
 */
public record DeadLetter<V>(long id, V item, int count, Reason reason, @AbsentIfEmpty Optional<String> error) {

  /** A dead letter without an error. */
  public DeadLetter(long id, V item, int count, Reason reason) {
    this(id, item, count, reason, Optional.empty());
  }

  /** How a delivery can end without an acknowledgement. */
  public enum Reason {
    /** It was released, failed or set aside. */
    RELEASED,
    /** Its lease ran out. */
    LEASE_OVER,
    /** The session that leased it ended. */
    SESSION_ENDED
  }
}
