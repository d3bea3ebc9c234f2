package io.holdfast.system;

import org.jetbrains.annotations.ApiStatus;

/** Checks the numbers that the setters of options take. */
@ApiStatus.Internal
public final class OptionRange {
  private OptionRange() {
  }

  public static long atLeast(long least, String name, long value) {
    if (value < least) {
      throw new IllegalArgumentException(name + " must be at least " + least + ", not " + value);
    }
    return value;
  }
}
