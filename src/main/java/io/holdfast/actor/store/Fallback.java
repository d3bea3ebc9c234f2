package io.holdfast.actor.store;

import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a result takes along to its continuation, in case that cannot read it.
 *
 * @param object the actor that has returned the result, or the name of the task's code
 * @param op the operation that has returned it
 * @param slot of the result among the arguments, as in {@link Continuation}
 */
@ApiStatus.Internal
public record Fallback(String object, String op, Value slot, Continuation orElse) {
}
