package io.holdfast.overview;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * How an object was used in the last 15 minutes, as far as samples tell.
 *
 * @param past earlier holds: how many milliseconds ago each began and ended
 * @param depths the number of items in a queue, the latest last
 * @param inPerMin how many items have come per minute in the last minute
 * @param outPerMin how many have been taken
 */
@ApiStatus.Internal
public record Trace(List<List<Long>> past, List<Long> depths, double inPerMin, double outPerMin) {
  /** Of an object that was not sampled. */
  public static final Trace NONE = new Trace(List.of(), List.of(), 0, 0);
}
