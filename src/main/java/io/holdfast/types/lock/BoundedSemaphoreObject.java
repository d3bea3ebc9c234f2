package io.holdfast.types.lock;

import io.holdfast.model.Default;
import io.holdfast.model.marks.Changeable;
import io.holdfast.types.SharedBoundedSemaphore;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class BoundedSemaphoreObject extends PermitsObject implements SharedBoundedSemaphore {
  BoundedSemaphoreObject(@Changeable @Default("1") long value, @Default("true") boolean owned) {
    super(value, owned, true);
  }
}
