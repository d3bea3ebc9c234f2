package io.holdfast.client.bridge;

import io.holdfast.system.Backoff;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * The delay before the next attempt to connect. It doubles each time, up to 2 s, and is randomized so that the clients
 * of a restarted host do not all return at once. While a session can still be resumed, the delay stays well below its
 * lease.
 */
@ApiStatus.Internal
public final class Retries {
  public static final long NO_LEASE = 0;
  private static final long FIRST_MS = 20;
  private static final long LONGEST_MS = 2_000;
  private static final int ATTEMPTS_IN_A_LEASE = 8;

  private final RandomGenerator random;
  private long pauses;

  public Retries(RandomGenerator random) {
    this.random = random;
  }

  public void succeeded() {
    pauses = 0;
  }

  /** @param leaseMs of the session to resume; {@link #NO_LEASE} for none @return how long to wait */
  public long failed(long leaseMs) {
    long longest = leaseMs == NO_LEASE ? LONGEST_MS
        : Math.max(FIRST_MS, Math.min(LONGEST_MS, leaseMs / ATTEMPTS_IN_A_LEASE));
    return new Backoff(FIRST_MS, longest).jitteredMs(pauses++, random);
  }
}
