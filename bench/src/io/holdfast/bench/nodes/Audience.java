package io.holdfast.bench.nodes;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** Ten listeners on one context. Each must get all events, which are numbered, in their order. */
final class Audience {
  static final int LISTENERS = 10;

  private final long[] heard = new long[LISTENERS];
  private final Deque<Map.Entry<Long, Promise<Void>>> waiting = new ArrayDeque<>();
  private long expected;
  private long all;

  static String event(long number) {
    return "price " + number;
  }

  void hear(int listener, String event) {
    if (Long.parseLong(event, event.indexOf(' ') + 1, event.length(), 10) != heard[listener]++) {
      waiting.element().getValue().tryFail("listener " + listener + " has got '" + event + "' out of order");
    } else if (++all == waiting.element().getKey()) {
      waiting.remove().getValue().complete();
    }
  }

  /** Completes when all listeners have had so many more events. */
  Future<Void> expect(int events) {
    expected += (long) events * LISTENERS;
    return Future.future(done -> waiting.add(Map.entry(expected, done)));
  }
}
