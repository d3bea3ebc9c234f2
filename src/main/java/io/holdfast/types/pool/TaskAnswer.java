package io.holdfast.types.pool;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Optional;

/**
 * A worker's answer to a call that it took.
 *
 * @param id of the call
 * @param result what the function or method returned; null if there is an error or an object
 * @param error what it raised; null if it did not
 * @param object the object that was made, or that a method returned to be shared; null for a value
 * @param unstarted true if the worker gives the call back before it has begun: another may take it
 * @param lacks what the worker would need to begin the call, such as {@code module 'staff'}. The call then waits for
 *     another worker
 * @param effects of a method of an actor; empty if it has none
 * @param warnings what the class of that actor does that may lose data
 * @param verdict what the error or the decline of an actor's code means
 */
public record TaskAnswer<V>(long id, V result, Optional<TaskError<V>> error, Optional<HostedObject> object,
    Optional<Boolean> unstarted, @AbsentIfEmpty Optional<String> lacks, @AbsentIfEmpty Optional<ActorEffects> effects,
    @AbsentIfEmpty Optional<List<String>> warnings, @AbsentIfEmpty Optional<ActorVerdict> verdict) {

  /** An answer without a verdict. */
  public TaskAnswer(long id, V result, Optional<TaskError<V>> error, Optional<HostedObject> object,
      Optional<Boolean> unstarted, Optional<String> lacks, Optional<ActorEffects> effects,
      Optional<List<String>> warnings) {
    this(id, result, error, object, unstarted, lacks, effects, warnings, Optional.empty());
  }

  /** An answer without warnings. */
  public TaskAnswer(long id, V result, Optional<TaskError<V>> error, Optional<HostedObject> object,
      Optional<Boolean> unstarted, Optional<String> lacks, Optional<ActorEffects> effects) {
    this(id, result, error, object, unstarted, lacks, effects, Optional.empty());
  }

  /** The answer of a worker that lacks nothing. */
  public TaskAnswer(long id, V result, Optional<TaskError<V>> error, Optional<HostedObject> object,
      Optional<Boolean> unstarted) {
    this(id, result, error, object, unstarted, Optional.empty(), Optional.empty());
  }

  /** The answer to a call that has run. */
  public TaskAnswer(long id, V result, Optional<TaskError<V>> error, Optional<HostedObject> object) {
    this(id, result, error, object, Optional.empty());
  }
}
