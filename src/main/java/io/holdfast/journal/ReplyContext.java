package io.holdfast.journal;

import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;

/** Where the journal completes its futures: the context of an object. Thread-safe and never blocking. */
@ApiStatus.Internal
@FunctionalInterface
public interface ReplyContext extends Executor {

  /**
   * Runs the task after the calling thread has finished its current work. An event loop that handles many calls may
   * append more records by then, and all of them go into one entry.
   */
  default void soon(Runnable task) {
    task.run();
  }
}
