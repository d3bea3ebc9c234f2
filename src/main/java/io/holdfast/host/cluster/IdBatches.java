package io.holdfast.host.cluster;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Ids that are sent together, one message at a time, so that answers cannot overtake each other. Thread-safe. */
final class IdBatches {
  private static final int MOST_AT_ONCE = 5_000;

  private final Scheduler clock;
  private final Function<List<String>, Future<?>> sender;
  private final Set<String> waiting = new LinkedHashSet<>(); // guarded by this, as is the next
  private boolean isSending;

  /** @param sender runs on the core's thread. Ids whose message fails are not sent again */
  IdBatches(Scheduler clock, Function<List<String>, Future<?>> sender) {
    this.clock = clock;
    this.sender = sender;
  }

  synchronized void add(String id) {
    waiting.add(id);
    if (!isSending) {
      isSending = true;
      clock.run(this::send);
    }
  }

  private void send() {
    List<String> next = take();
    if (!next.isEmpty()) {
      sender.apply(next).onComplete(done -> clock.run(this::send));
    }
  }

  private synchronized List<String> take() {
    List<String> next = waiting.stream().limit(MOST_AT_ONCE).toList();
    next.forEach(waiting::remove);
    isSending = !next.isEmpty();
    return next;
  }
}
