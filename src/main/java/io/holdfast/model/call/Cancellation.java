package io.holdfast.model.call;

import io.holdfast.model.Origin;
import io.vertx.core.internal.ContextInternal;
import org.jetbrains.annotations.ApiStatus;

/** Lets the result of a method be cancelled when nobody waits for it. It is kept in the context of the operation. */
@ApiStatus.Internal
public final class Cancellation {
  private Cancellation() {
  }

  /** Says how to cancel the result of the operation that runs on this thread, if one does. */
  public static void offer(Runnable cancel) {
    if (Origin.current() != null) {
      ContextInternal.LOCAL_MAP.get(ContextInternal.current()).put(Cancellation.class, cancel);
    }
  }

  /** Runs that on the operation's context, after the method has returned. */
  public static void run(ContextInternal operation) {
    operation.runOnContext(there -> {
      if (ContextInternal.LOCAL_MAP.get(operation).remove(Cancellation.class) instanceof Runnable cancel) {
        cancel.run();
      }
    });
  }
}
