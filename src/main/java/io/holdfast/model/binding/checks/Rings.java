package io.holdfast.model.binding.checks;

import io.holdfast.model.binding.Conversion;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** Refuses an object that contains itself. Only the stack notices one, so that other objects pay for no check. */
@ApiStatus.Internal
public final class Rings {
  private Rings() {
  }

  /** Converts an object that a user has passed. Throws an {@link IllegalArgumentException} if it has no value. */
  public static Value toValue(Conversion conversion, Object object) {
    try {
      return conversion.toValue(object);
    } catch (StackOverflowError e) { // its thousands of frames would only fill the log
      throw new IllegalArgumentException("it contains itself or is nested too deep; let the parts of a ring refer to "
          + "each other by an id");
    }
  }
}
