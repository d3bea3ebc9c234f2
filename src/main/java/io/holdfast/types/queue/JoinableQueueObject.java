package io.holdfast.types.queue;

import io.holdfast.model.Default;
import io.holdfast.model.marks.Changeable;
import io.holdfast.types.SharedJoinableQueue;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class JoinableQueueObject extends QueueObject implements SharedJoinableQueue<Value> {
  JoinableQueueObject(@Changeable @Default("0") int maxsize, @Changeable @Default("\"fifo\"") Kind kind,
      @Changeable @Default("0") int maxDeliveries, @Changeable @Default("0") int maxDeadLetters) {
    super(maxsize, kind, maxDeliveries, maxDeadLetters);
  }
}
