package io.holdfast.types.lock;

import io.holdfast.model.Default;
import io.holdfast.types.SharedRLock;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class RLockObject extends MutexObject implements SharedRLock {
  RLockObject(@Default("true") boolean owned) {
    super(owned, true);
  }
}
