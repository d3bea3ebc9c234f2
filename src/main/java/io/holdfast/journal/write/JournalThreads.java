package io.holdfast.journal.write;

import java.util.concurrent.ThreadFactory;
import org.jetbrains.annotations.ApiStatus;

/** Makes the threads of journals. They do not keep the process alive. */
@ApiStatus.Internal
public final class JournalThreads {
  private JournalThreads() {
  }

  public static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, "holdfast-" + name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
