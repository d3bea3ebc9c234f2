package io.holdfast.host.network;

import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator once when Hazelcast has had trouble for long, and once when that is over. */
final class BusWatch {
  /** Hosts that start together need a while to become one cluster of Hazelcast. */
  static final long PATIENCE_MS = 30_000;
  private static final Logger log = LoggerFactory.getLogger(BusWatch.class);

  private final LongSupplier nowMs;
  private long wellMs;
  private volatile Optional<String> problem = Optional.empty();

  BusWatch(LongSupplier nowMs) {
    this.nowMs = nowMs;
    wellMs = nowMs.getAsLong();
  }

  /** Call this often, on one thread. @param trouble as in "Hazelcast does not work: …"; empty if it works now */
  void look(Optional<String> trouble) {
    if (trouble.isEmpty()) {
      wellMs = nowMs.getAsLong();
      problem.ifPresent(before -> log.info("Hazelcast works again"));
      problem = Optional.empty();
    } else if (nowMs.getAsLong() - wellMs >= PATIENCE_MS) {
      boolean isNews = problem.isEmpty();
      problem = Optional.of("Hazelcast does not work at this host: " + trouble.get() + ". Objects and their clients "
          + "do not need it. Until it works, your own event-bus messages may not reach other nodes; nor are plain "
          + "Vert.x nodes found, and nodes without a vote do not find each other. "
          + "Check that the port of --cluster is open between the hosts.");
      if (isNews) {
        log.warn("{}", problem.get());
      }
    }
  }

  /** Callable from any thread. */
  Optional<String> problem() {
    return problem;
  }
}
