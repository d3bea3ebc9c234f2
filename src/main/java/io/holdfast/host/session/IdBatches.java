package io.holdfast.host.session;

import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Ids that are sent together, one round at a time, so that answers cannot overtake each other. Thread-safe. */
final class IdBatches {
  private static final int MOST_AT_ONCE = 5_000;

  private final Scheduler clock;
  private final Function<List<String>, Future<?>> sender;
  private final Set<String> waiting = new LinkedHashSet<>(); // guarded by this, as are the next two
  private Promise<Void> nextRound = Promise.promise();
  private Future<?> latestRound = Future.succeededFuture();

  /** @param sender runs on the core's thread. Ids whose message fails are not sent again */
  IdBatches(Scheduler clock, Function<List<String>, Future<?>> sender) {
    this.clock = clock;
    this.sender = sender;
  }

  /** Sends any items in messages of a limited size. Completes when all have their answers. */
  static <T> Future<Void> inParts(List<T> items, Function<List<T>, Future<?>> sender) {
    return Future.join(IntStream.iterate(0, from -> from < items.size(), from -> from + MOST_AT_ONCE)
        .mapToObj(from -> sender.apply(items.subList(from, Math.min(items.size(), from + MOST_AT_ONCE)))).toList())
        .mapEmpty();
  }

  /** Completes when the id has its answer. */
  synchronized Future<Void> add(String id) {
    if (waiting.isEmpty()) {
      latestRound.onComplete(done -> clock.run(this::send));
      latestRound = nextRound.future();
    }
    waiting.add(id);
    return nextRound.future();
  }

  private void send() {
    List<String> ids;
    Promise<Void> round;
    synchronized (this) {
      ids = new ArrayList<>(waiting);
      round = nextRound;
      waiting.clear();
      nextRound = Promise.promise();
    }
    inParts(ids, sender).onComplete(round);
  }
}
