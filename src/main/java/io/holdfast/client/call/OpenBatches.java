package io.holdfast.client.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A client's unanswered batches over several objects. The host gives a batch to one object after the other, so a later
 * call would overtake it. Such calls wait here. An object's key is its name, or its {@link Reference} if it has none.
 * Thread-safe.
 */
final class OpenBatches {
  private final Map<Object, HeldCalls> lines = new ConcurrentHashMap<>();
  private final Set<Future<?>> unsent = ConcurrentHashMap.newKeySet();

  /** Null if a call of this object need not wait. */
  HeldCalls lineOf(Object key) {
    return lines.isEmpty() ? null : lines.get(key);
  }

  /** Each completes when a batch is sent that waits for an earlier one. */
  List<Future<?>> unsent() {
    return List.copyOf(unsent);
  }

  /**
   * Sends the batch when the earlier batches and calls of its objects allow it.
   *
   * @param batch its Future must not depend on the caller's context, which may be blocked by a call that waits here
   */
  <T> Future<T> run(Set<Object> keys, Supplier<Future<T>> batch) {
    Promise<Void> queued = Promise.promise();
    Promise<T> answer = Promise.promise();
    List<Future<Void>> turns = new ArrayList<>();
    synchronized (this) { // two batches have the same order in all lines
      for (Object key : keys) {
        HeldCalls line = lines.computeIfAbsent(key, first -> new HeldCalls(() -> removeIfEmpty(key)));
        Promise<Void> turn = Promise.promise();
        turns.add(turn.future());
        line.add(queued.future(), turn::complete);
        line.add(answer.future(), () -> { });
      }
    }
    queued.complete();
    Promise<Void> sent = Promise.promise();
    unsent.add(sent.future());
    Future.all(turns).compose(all -> {
      try {
        return batch.get();
      } finally {
        unsent.remove(sent.future());
        sent.complete();
      }
    }).onComplete(answer);
    return answer.future();
  }

  private synchronized void removeIfEmpty(Object key) {
    lines.computeIfPresent(key, (same, line) -> line.isEmpty() ? null : line);
  }
}
