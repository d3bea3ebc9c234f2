package io.holdfast.model.binding;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Asks the JVM how much a thread has allocated so far. */
final class AllocatedBytes {
  /** The answer for a virtual thread, and in a JVM that does not count. */
  static final long UNKNOWN = -1;
  private static final LongSupplier COUNTER = counter();

  private AllocatedBytes() {
  }

  static long ofThread() {
    return COUNTER.getAsLong();
  }

  private static LongSupplier counter() {
    try {
      return ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
          && threads.isThreadAllocatedMemorySupported() ? threads::getCurrentThreadAllocatedBytes : () -> UNKNOWN;
    } catch (LinkageError lacksModule) {
      return () -> UNKNOWN;
    }
  }
}
