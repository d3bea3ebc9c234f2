package io.holdfast.object;

import org.jetbrains.annotations.ApiStatus;

/** An object that numbers things by itself, such as messages or deliveries. An import must raise those counters. */
@ApiStatus.Internal
public interface OwnNumbers {
  /** The fact that, at the end of a snapshot, leaves all numbers as they are and lets new ones begin above this. */
  Object factToSkipTo(long floor);
}
