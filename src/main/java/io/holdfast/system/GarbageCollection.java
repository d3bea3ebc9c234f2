package io.holdfast.system;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jetbrains.annotations.ApiStatus;

/** A full collection, for a caller that would otherwise refuse something because of what may be garbage. */
@ApiStatus.Internal
public final class GarbageCollection {
  private GarbageCollection() {
  }

  /** Blocks. Where {@code System.gc} is disabled, it does what {@code jcmd GC.run} does. */
  public static void run() {
    if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .noneMatch(option -> option.endsWith("+DisableExplicitGC"))) {
      System.gc();
      return;
    }
    try {
      ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
          "gcRun", null, null);
    } catch (JMException noSuchCommand) {
      // This JVM has no other way, so the caller waits for a collection that comes by itself.
    }
  }
}
