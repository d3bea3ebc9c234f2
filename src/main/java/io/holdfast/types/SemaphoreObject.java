package io.holdfast.types;

import io.holdfast.model.Changeable;
import io.holdfast.model.Default;

final class SemaphoreObject extends PermitsObject implements SharedSemaphore {
  SemaphoreObject(@Changeable @Default("1") long value, @Default("true") boolean owned) {
    super(value, owned, false);
  }
}
