package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import org.jetbrains.annotations.ApiStatus;

/**
 * Protects a call with a lock: once the lock has passed to a later holder, the call fails with {@code StaleToken} and
 * has no effect. For that an object remembers the highest token it has seen of each lock.
 *
 * @param lock the lock's name; of an anonymous lock its id
 * @param token the number that acquiring the lock returned, 1 to {@link #GREATEST_TOKEN}
 */
@ApiStatus.Internal
public record Guard(String lock, long token) {
  /** The greatest token: the greatest whole number that clients in every language can represent. */
  public static final long GREATEST_TOKEN = (1L << 53) - 1;

  /** @throws BadArguments when the lock has no valid name, or the token is out of range */
  public Guard {
    if (lock == null) {
      throw new BadArguments("this guard has no lock; a guard is {\"lock\": the lock's name, \"token\": the number "
          + "that acquiring it returned}");
    }
    Names.requireValid(lock.startsWith("~") ? lock.substring(1) : lock);
    if (token < 1 || token > GREATEST_TOKEN) {
      throw new BadArguments("a guard's token is a whole number from 1 to " + GREATEST_TOKEN + ", not " + token
          + "; use the number that acquiring '" + lock + "' returned");
    }
  }

  /** Returns true if the other guard is of a later holder of the same lock. */
  public boolean isStaleAfter(Guard other) {
    return token < other.token && lock.equals(other.lock);
  }
}
