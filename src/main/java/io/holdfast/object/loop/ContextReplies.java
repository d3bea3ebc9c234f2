package io.holdfast.object.loop;

import io.holdfast.journal.ReplyContext;
import io.vertx.core.internal.ContextInternal;
import org.jetbrains.annotations.ApiStatus;

/** Brings the answers of a journal to a context of Vert.x, whose event loop it shares with others. */
@ApiStatus.Internal
public interface ContextReplies extends ReplyContext {
  ContextInternal context();

  @Override
  default void execute(Runnable answer) {
    ContextInternal context = context();
    if (context.inThread()) {
      context.emit(answer, Runnable::run);
    } else {
      HandoffBatch.to(context.nettyEventLoop(), () -> context.emit(answer, Runnable::run));
    }
  }

  @Override
  default void soon(Runnable task) {
    if (context().inThread()) {
      context().nettyEventLoop().execute(task); // behind what the loop has been given already
    } else {
      task.run();
    }
  }
}
