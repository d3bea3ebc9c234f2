package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Arguments;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** What references need of a host. Thread-safe. */
@ApiStatus.Internal
public interface ReferenceHost {
  /** A proxy whose calls are trusted. */
  Object proxy(RefValue reference, JavaType type);

  /** An id that nobody can guess, and that no other host makes. */
  String newId();

  /** Calls an object once, without a session. Completes on any thread. */
  Future<Value> call(RefValue object, String operation, Arguments arguments);
}
