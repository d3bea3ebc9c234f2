package io.holdfast.types.pool;

import io.holdfast.model.AbsentIfEmpty;
import io.holdfast.model.ObjectCall;
import java.util.List;
import java.util.Optional;

/**
 * What has become of a method of an actor. Nothing of it is stored yet.
 *
 * @param effects empty if it has only read
 * @param lacks what the workers would need to run it; empty if it has run
 * @param warnings as in {@link TaskAnswer}
 */
public record ActorOutcome<V>(V result, Optional<ActorEffects> effects, List<ObjectCall> messages,
    Optional<String> lacks, @AbsentIfEmpty Optional<List<String>> warnings) {

  /** An outcome without warnings. */
  public ActorOutcome(V result, Optional<ActorEffects> effects, List<ObjectCall> messages, Optional<String> lacks) {
    this(result, effects, messages, lacks, Optional.empty());
  }
}
