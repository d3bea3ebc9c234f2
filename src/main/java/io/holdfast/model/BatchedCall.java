package io.holdfast.model;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * One call of a batch over several objects.
 *
 * @param object the name of the object
 * @param op an operation of the object's type
 * @param args a list by position, or a dict by name; None when there are none
 * @param use the arguments that are results of earlier calls; their places in {@code args} are None
 * @param must what the result must be, so that the batch takes effect
 * @param incarnation the number of the object among those that had this name; empty for the present one
 * @param overload which method of a plain class is meant, as in {@link Arguments#forOverload}; empty for the best fit
 */
public record BatchedCall(String object, String op, Value args, Optional<List<Use>> use, Optional<Must> must,
    Optional<Long> incarnation, @AbsentIfEmpty Optional<String> overload) {

  /** A call that names no overload. */
  public BatchedCall(String object, String op, Value args, Optional<List<Use>> use, Optional<Must> must,
      Optional<Long> incarnation) {
    this(object, op, args, use, must, incarnation, Optional.empty());
  }

  /**
   * An argument that is the result of an earlier call.
   *
   * @param argument its position, from 0
   * @param result the number of that call in the batch, from 0
   */
  public record Use(int argument, int result) {
  }

  /**
   * A condition for a result.
   *
   * @param be how the result compares with the value: one of {@code == != < <= > >=}
   */
  public record Must(String be, Value value) {
  }

  /** The same call for this incarnation of its object alone. */
  public BatchedCall at(long life) {
    return new BatchedCall(object, op, args, use, must, life == CallTarget.ANY ? incarnation : Optional.of(life),
        overload);
  }
}
