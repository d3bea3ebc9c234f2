package io.holdfast.host.objects;

import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.schema.ClassSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The types of the {@link Extension} whose code this host can reach. Thread-safe. */
@ApiStatus.Internal
public interface OnDemandTypes {
  /** Null if the type has no code here. */
  default TypeModel model(String type) {
    return null;
  }

  /** Whether the type has a plain class here, which was deployed with {@code perKey}. */
  default boolean isPerKey(String type) {
    return false;
  }

  /** Sorted by type. */
  default List<TypeModel> models() {
    return List.of();
  }

  /** The classes that run in this JVM, by type. */
  default Map<String, ClassRevision> deployed() {
    return Map.of();
  }

  /** Runs the listener now, and after each change of the types. Run the result to end that. */
  default Runnable whenChanged(Runnable listener) {
    listener.run();
    return () -> { };
  }

  default Optional<ClassSchema> runningSchema(String type) {
    return Optional.empty();
  }

  /** The schemas that the type has had, the latest last. */
  default List<ClassSchema> schemasOf(String type) {
    return List.of();
  }

  /** The version to which later classes of the type downgrade all that they store; 0 for none. */
  default long storedVersion(String type) {
    return 0;
  }

  /** Shows the operator a warning about the type. */
  default void warn(String type, String sentence) {
  }
}
