package io.holdfast.types.lock;

import io.holdfast.model.Default;
import io.holdfast.types.SharedCondition;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class ConditionObject extends MutexObject implements SharedCondition {
  ConditionObject(@Default("true") boolean owned) {
    super(owned, true);
  }
}
