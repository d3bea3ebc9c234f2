package io.holdfast.overview;

import io.holdfast.model.ObjectCall;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call that an actor has stored, and that some code has yet to read.
 *
 * @param actor the name of the actor that has sent or set it
 * @param id as in {@link FailedMessage}. A continuation has the id of its request or task
 * @param kind {@code message}, {@code reminder}, {@code task}, {@code outcome} or {@code continuation}
 * @param failed whether it runs only if an operator retries it
 * @param call for a task, its object is the name of the code. In a continuation, None stands for the outcome
 * @param names the parameters for which the arguments were written; empty if they were stored without
 * @param slot the position or name of the outcome among the arguments; empty unless a continuation takes it
 * @param resultOf the request or task, without its arguments; empty unless this is its continuation for a success
 */
public record StoredCall(String actor, String id, String kind, boolean failed, ObjectCall call,
    Optional<List<String>> names, Optional<Value> slot, Optional<ObjectCall> resultOf) {

  /** Returns the type of actors, or the interface of tasks, whose code reads the calls of this target. */
  @ApiStatus.Internal
  public static String readerOf(String target) {
    int end = target.contains("/") ? target.indexOf('/') : target.indexOf('.');
    return end < 0 ? target : target.substring(0, end);
  }

  /** Returns the operation or task that a call means. The task of a worker is named in its target. */
  @ApiStatus.Internal
  public static String calledIn(String target, String op) {
    String prefix = readerOf(target) + ".";
    return target.startsWith(prefix) ? target.substring(prefix.length()) : op;
  }
}
