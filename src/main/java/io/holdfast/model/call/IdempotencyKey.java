package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Call;
import org.jetbrains.annotations.ApiStatus;

/**
 * The name that a caller has given to a call of an actor. The actor runs the first call with this key, and gives its
 * answer to each later call of the same user.
 *
 * @param text 1 to {@value #LONGEST} characters
 */
@ApiStatus.Internal
public record IdempotencyKey(String text) {
  /** The name of the field in the body of a call. */
  public static final String FIELD = "idempotency_key";
  public static final int LONGEST = 255;

  /**
   * Checks the text.
   *
   * @throws BadArguments if it is empty or too long
   */
  public IdempotencyKey {
    int length = text.codePointCount(0, text.length());
    if (length == 0 || length > LONGEST) {
      throw new BadArguments("an idempotency key has 1 to " + LONGEST + " characters, but this one has " + length
          + "; use a UUID, or the id of the event that causes the call");
    }
  }

  /** Returns the error for a call that has a key, but cannot take one. */
  public static BadArguments refusalOf(Call call) {
    return new BadArguments(call + " did not run: only the methods of actors, keys and durable objects take an "
        + "idempotency key, and so do batches of durable objects; put the call into a batch, or leave the key out");
  }

  /** Returns the error for a call whose key the actor knows with another operation or other arguments. */
  public static BadArguments reusedBy(Call call) {
    return new BadArguments(call + " did not run: its idempotency key was used with another operation or other "
        + "arguments, and that call has run; repeat it as it was, or use a new key if you mean a further call");
  }
}
