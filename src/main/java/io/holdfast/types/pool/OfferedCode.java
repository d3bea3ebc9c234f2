package io.holdfast.types.pool;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a pool can run now.
 *
 * @param functions names for {@code call}
 * @param classes names for {@code make}
 * @param workers those who run it, the one that was idle for longest first
 * @param declined how many calls wait that some workers cannot run; empty if there are none
 */
public record OfferedCode(List<String> functions, Map<String, HostedClass> classes, List<AttachedWorker> workers,
    @AbsentIfEmpty Optional<Integer> declined) {

  /** A pool in which no declined call waits. */
  public OfferedCode(List<String> functions, Map<String, HostedClass> classes, List<AttachedWorker> workers) {
    this(functions, classes, workers, Optional.empty());
  }

  /**
   * A worker.
   *
   * @param number identifies it
   * @param name as it calls itself
   * @param code whether it accepts functions by value
   * @param running how many calls it has taken and not answered
   * @param idle how many of its takers wait for a call
   */
  public record AttachedWorker(long number, String name, boolean code, int running, int idle) {
  }
}
