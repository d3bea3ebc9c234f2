package io.holdfast.host.monitor;

import io.holdfast.journal.JournalLoad;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Adds up the load of a host's logs. Each log counts from zero in each term, and Prometheus would take a sum that falls
 * for a restart, so the counts of earlier terms stay in it. Thread-safe.
 */
@ApiStatus.Internal
public final class JournalMeter {
  private Map<Integer, JournalLoad> before = Map.of();
  private long writes;
  private long writeNanos;

  /** @param now by partition */
  public synchronized Optional<JournalLoad> sum(Map<Integer, JournalLoad> now) {
    now.forEach((partition, load) -> {
      JournalLoad last = before.get(partition);
      boolean goesOn = last != null && last.writes() <= load.writes() && last.writeNanos() <= load.writeNanos();
      writes += load.writes() - (goesOn ? last.writes() : 0);
      writeNanos += load.writeNanos() - (goesOn ? last.writeNanos() : 0);
    });
    before = new HashMap<>(now);
    return now.values().stream().map(JournalLoad::freeBytes).min(Long::compare).map(free -> new JournalLoad(writes,
        writeNanos, now.values().stream().mapToLong(JournalLoad::waitingBytes).sum(), free));
  }
}
