package io.holdfast.model.fields;

import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** What has made an instance. It shows which of the instance's objects and values are not the instance's own. */
@ApiStatus.Internal
public interface InstanceFactory {
  /** The user's lambda or object. */
  Object code();

  /** Makes a further instance, and closes it after the look. Throws a {@code HoldfastException} if that fails. */
  void lookAtTwin(Consumer<Object> look);
}
