package io.holdfast.types.lock;

import io.holdfast.model.Default;
import io.holdfast.types.SharedLock;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class LockObject extends MutexObject implements SharedLock {
  LockObject(@Default("true") boolean owned) {
    super(owned, false);
  }
}
