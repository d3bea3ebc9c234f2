package io.holdfast.system;

import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Says whether the disk is to blame when a file cannot be read or written, or the heap, or the class path. */
@ApiStatus.Internal
public final class FileFailure {
  /** What to do about an {@link OutOfMemoryError}. */
  public static final String HEAP_ADVICE = "restart the host with a larger heap (-Xmx)";
  /** Hosts tell each other their problems only as text. */
  public static final String HEAP_PROBLEM = "it has run out of heap";
  private static final int MOST_CAUSES = 32; // causes can form a cycle

  private FileFailure() {
  }

  /** Returns whether the failure or one of its causes is an {@link OutOfMemoryError}. Libraries wrap that error. */
  public static boolean isOfHeap(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES)
        .anyMatch(OutOfMemoryError.class::isInstance);
  }

  public static boolean isOfDisk(Throwable failure) {
    return !isOfHeap(failure) && !ClassPathFault.caused(failure);
  }

  /** Returns the next step for the operator, which is the given one only if the disk is to blame. */
  public static String advice(Throwable failure, String forDisk) {
    return isOfHeap(failure) ? HEAP_ADVICE : ClassPathFault.caused(failure) ? ClassPathFault.ADVICE : forDisk;
  }
}
