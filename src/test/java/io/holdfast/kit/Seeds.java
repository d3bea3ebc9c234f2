package io.holdfast.kit;

import java.util.Random;

/**
 * Seeds are fixed, so that a build tests the same every time. The environment variable {@code HOLDFAST_SEED} is added
 * to them, also in the tests in Python and Node. {@code .ci/new-seeds} draws it.
 */
public final class Seeds {
  private static final long SHIFT = Long.parseLong(System.getenv().getOrDefault("HOLDFAST_SEED", "0"));

  private Seeds() {
  }

  public static long of(long fixed) {
    return fixed + SHIFT;
  }

  public static Random random(long fixed) {
    return new Random(of(fixed));
  }
}
