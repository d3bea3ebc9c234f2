package io.holdfast.types.lock;

import io.holdfast.model.Default;
import io.holdfast.model.marks.Changeable;
import io.holdfast.types.SharedSemaphore;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class SemaphoreObject extends PermitsObject implements SharedSemaphore {
  SemaphoreObject(@Changeable @Default("1") long value, @Default("true") boolean owned) {
    super(value, owned, false);
  }
}
