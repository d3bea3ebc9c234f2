package io.holdfast.cli.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Tells from the bytes that this process reads whether its start makes progress. That covers the long phases that
 * report nothing themselves, such as the checks of the files, and Ratis's own pass through the log. Thread-safe.
 */
final class ProcessReads {
  /** Where Linux, the only system with systemd, counts them. */
  static final Path OWN = Path.of("/proc/self/io");
  static final long POLL_EVERY_MS = 60_000;
  /** Between two polls. The count includes sockets, and a host that only waits for others still gets heartbeats. */
  private static final long LEAST_BYTES = 8 << 20;
  private static final String COUNTER = "rchar:";

  private final Path counters;
  private long polledBytes;

  ProcessReads(Path counters) {
    this.counters = counters;
  }

  /** Returns a status if the start has got further since the previous poll. Blocks. */
  synchronized Optional<String> poll() {
    long before = polledBytes;
    try {
      polledBytes = Files.readAllLines(counters).stream().filter(line -> line.startsWith(COUNTER))
          .mapToLong(line -> Long.parseLong(line.substring(COUNTER.length()).strip())).sum();
    } catch (IOException notCounted) { // the replay still reports its own progress
      return Optional.empty();
    }
    return polledBytes - before < LEAST_BYTES ? Optional.empty()
        : Optional.of("reading the journal: " + (polledBytes >> 20) + " MB so far");
  }
}
