package io.holdfast.journal.format;

import io.holdfast.model.call.Author;
import org.jetbrains.annotations.ApiStatus;

/**
 * When, by which operation and by whom an actor was changed. Only its history reads this.
 *
 * @param timeMs in milliseconds since 1970, by the clock of the leader, before the change was applied
 */
@ApiStatus.Internal
public record TurnStamp(long timeMs, String operation, Author author) {
  /** The first {@link Protocol} that has stamps. */
  public static final int PROTOCOL = 5;
  /** Before the operation of a turn that changes neither the state nor entries. */
  public static final String NO_DATA = "~";

  public TurnStamp unmarked() {
    return operation.startsWith(NO_DATA) ? new TurnStamp(timeMs, operation.substring(NO_DATA.length()), author) : this;
  }
}
