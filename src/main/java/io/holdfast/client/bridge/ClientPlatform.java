package io.holdfast.client.bridge;

import java.security.SecureRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/** The time and the randomness of a bridge client. A simulation passes in its own, so that a seed decides all. */
@ApiStatus.Internal
public record ClientPlatform(LongSupplier monotonicMs, RandomGenerator random) {
  public static final ClientPlatform REAL = new ClientPlatform(() -> System.nanoTime() / 1_000_000, new SecureRandom());

  public long nowMs() {
    return monotonicMs.getAsLong();
  }
}
