package io.holdfast.types.pool;

import io.holdfast.model.ObjectCall;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What has become of a method of an actor. Nothing of it is stored yet.
 *
 * @param effects empty if it has only read
 * @param lacks what the workers would need to run it; empty if it has run
 * @param warnings as in {@link TaskAnswer}
 * @param error only with a verdict, and if the turn takes verdicts. Otherwise the call of the pool fails with it
 * @param verdict as in {@link TaskAnswer}
 */
public record ActorOutcome<V>(V result, Optional<ActorEffects> effects, List<ObjectCall> messages,
    Optional<String> lacks, @AbsentIfEmpty Optional<List<String>> warnings,
    @AbsentIfEmpty Optional<TaskError<Value>> error, @AbsentIfEmpty Optional<ActorVerdict> verdict) {

  /** An outcome without a verdict. */
  public ActorOutcome(V result, Optional<ActorEffects> effects, List<ObjectCall> messages, Optional<String> lacks,
      Optional<List<String>> warnings) {
    this(result, effects, messages, lacks, warnings, Optional.empty(), Optional.empty());
  }

  /** An outcome without warnings. */
  public ActorOutcome(V result, Optional<ActorEffects> effects, List<ObjectCall> messages, Optional<String> lacks) {
    this(result, effects, messages, lacks, Optional.empty());
  }
}
