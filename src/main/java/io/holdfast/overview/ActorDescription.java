package io.holdfast.overview;

import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import java.util.List;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * What callers need to know about the class that runs a type of actors. Hosts send it to each other.
 *
 * @param operations those that clients can call
 * @param schema the schema of the class; None if a worker has sent none, or one that is too large
 */
@ApiStatus.Internal
public record ActorDescription(String type, String doc, List<OperationDescription> operations, Value schema) {
  /** What the schema does not say about an operation. */
  public record OperationDescription(String name, String doc, boolean reads) {
  }

  /** Returns a description without the other operations, and without the types that only those have. */
  public ActorDescription only(Predicate<OperationDescription> isShown, boolean withState) {
    List<OperationDescription> shown = operations.stream().filter(isShown).toList();
    return new ActorDescription(type, doc, shown, schema == Value.none() ? schema
        : ClassSchema.partOf(schema, shown.stream().map(OperationDescription::name).toList(), withState));
  }
}
