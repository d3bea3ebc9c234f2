package io.holdfast.object;

import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An object that can take in the contents of a younger one with its name, after a split of a cluster in memory. */
@ApiStatus.Internal
public interface Mergeable {
  /**
   * Returns steps that commit what the other object has. Each runs in a turn, and calls may come between them.
   *
   * @param younger of the same type; it has been restored, and never serves
   */
  Stream<Runnable> unionWith(SharedObject<?> younger);
}
