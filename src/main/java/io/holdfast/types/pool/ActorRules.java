package io.holdfast.types.pool;

import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What hosts have to know of a class of actors in workers, besides its methods.
 *
 * @param handlesRefusals whether it has a {@code refused} of its own
 * @param timeLimitMs how long a worker may run a method; empty for no limit
 */
public record ActorRules(boolean handlesRefusals, Optional<Long> timeLimitMs) {
  /** Of a worker that tells none. */
  @ApiStatus.Internal
  public static final ActorRules UNKNOWN = new ActorRules(true, Optional.empty());
  /** Its key beside the components of a {@link HostedClass}, in the dict of the types. Earlier hosts ignore it. */
  @ApiStatus.Internal
  public static final String KEY = "rules";

  /** @throws IllegalArgumentException if the time limit is not positive */
  public ActorRules {
    if (timeLimitMs.orElse(1L) < 1) {
      throw new IllegalArgumentException("a time limit is 1 ms or more, not " + timeLimitMs.get());
    }
  }
}
