package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What hosts have to know of a class of actors in workers, besides its methods. It travels beside the components of a
 * {@link HostedClass}, which is part of a fact and so cannot get more. Hosts of version 0.3 ignore it.
 *
 * @param handlesRefusals whether it has a {@code refused} of its own
 * @param timeLimitMs how long a worker may run a method; empty for no limit
 */
@ApiStatus.Internal
public record ActorRules(boolean handlesRefusals, Optional<Long> timeLimitMs) {
  /** Of a worker that tells none. */
  public static final ActorRules UNKNOWN = new ActorRules(true, Optional.empty());
  static final String KEY = "rules";

  /** @throws BadArguments if the time limit is not positive */
  public ActorRules {
    if (timeLimitMs.orElse(1L) < 1) {
      throw new BadArguments("a time limit is 1 ms or more, not " + timeLimitMs.get());
    }
  }

  /** @throws BadArguments if the description of the class has rules that are malformed */
  public static Optional<ActorRules> in(Value described) {
    try {
      return described instanceof DictValue offer && offer.get(KEY) instanceof DictValue rules
          ? Optional.of(JavaValues.toJava(rules, ActorRules.class)) : Optional.empty();
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments("'rules' has handles_refusals and time_limit_ms: " + unfit.getMessage());
    }
  }
}
