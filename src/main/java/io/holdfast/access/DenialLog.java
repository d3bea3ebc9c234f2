package io.holdfast.access;

import io.holdfast.system.LruMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts refusals, and logs each operation once for each client (a user at an address). The number of lines for one
 * client is limited, and so is the number of clients remembered: the one without a refusal for the longest time is
 * forgotten first. Thread-safe.
 */
final class DenialLog {
  private static final Logger log = LoggerFactory.getLogger(Principal.class);
  static final int MOST_CLIENTS = 10_000;
  static final int MOST_KINDS = 50;

  private final LongAdder count = new LongAdder();
  private final Map<Client, Set<String>> logged = new LruMap<>(MOST_CLIENTS); // guarded by this

  private record Client(String user, String address) {
  }

  long count() {
    return count.sum();
  }

  void refused(String user, String address, String kind, String what) {
    count.increment();
    boolean last;
    synchronized (this) {
      Set<String> kinds = logged.computeIfAbsent(new Client(user, address), client -> new HashSet<>(4));
      if (kinds.size() >= MOST_KINDS || !kinds.add(Shown.shortened(kind))) {
        return;
      }
      last = kinds.size() == MOST_KINDS;
    }
    log.warn("user '{}' at {} may not {}; {} are counted but not logged", user, address, what,
        last ? "further refusals of this client" : "further refusals of this kind");
  }
}
