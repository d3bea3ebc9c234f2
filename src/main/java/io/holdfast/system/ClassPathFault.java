package io.holdfast.system;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Recognizes a failure that a missing class, or the wrong version of a class, has caused. Code that uses the disk asks
 * here before it blames the disk.
 */
@ApiStatus.Internal
public final class ClassPathFault {
  /** What to do about such a failure. */
  public static final String ADVICE = "check the class path for a missing library or two versions of one, then "
      + "restart the host";
  private static final String DESCRIPTION = "a class cannot be loaded or linked";
  private static final int MOST_CAUSES = 32; // causes can form a cycle

  private ClassPathFault() {
  }

  /** Returns whether the failure or one of its causes is a {@link LinkageError}. */
  public static boolean caused(Throwable failure) {
    return describe(failure).isPresent();
  }

  /** Names the {@link LinkageError} behind a failure. Returns nothing if there is none, or the failure is null. */
  public static Optional<String> describe(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES)
        .filter(LinkageError.class::isInstance).findFirst().map(error -> DESCRIPTION + " (" + error + ")");
  }

  /** Returns whether a text came from {@link #describe}. Hosts tell each other their problems only as text. */
  public static boolean isDescribedBy(String problem) {
    return problem.contains(DESCRIPTION);
  }
}
