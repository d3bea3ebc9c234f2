package io.holdfast.client;

import io.vertx.core.Future;
import java.util.ArrayDeque;

/**
 * Lets a program make any number of calls at once: it sends some, and the others in their order when those are
 * answered. An object keeps an answer until a later call confirms it, and keeps a limited number.
 *
 * <p>Calls that may wait in their object are not counted, because they may wait for ever. Thread-safe.
 */
final class CallWindow {
  /** How many calls are under way at a time; fewer than the answers that an object keeps by default. */
  static final int WIDTH = 4_096;

  private record Waiting(boolean counts, Runnable send) {
  }

  // guarded by this
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private int underWay;
  private boolean sending; // some thread sends those that have waited

  /** Sends nothing until the future is complete. Call this before the first call enters. */
  CallWindow closedUntil(Future<?> opened) {
    if (!opened.isComplete()) {
      synchronized (this) {
        sending = true;
      }
      opened.onComplete(over -> sendWaiting());
    }
    return this;
  }

  /** @param send is run now or later, on any thread */
  void enter(boolean counts, Runnable send) {
    synchronized (this) {
      if (sending || !waiting.isEmpty() || counts && underWay >= WIDTH) {
        waiting.add(new Waiting(counts, send));
        return;
      }
      underWay += counts ? 1 : 0;
    }
    send.run();
  }

  /** A call that counts was answered. */
  void left() {
    synchronized (this) {
      underWay--;
      if (sending) {
        return;
      }
      sending = true;
    }
    sendWaiting();
  }

  private void sendWaiting() {
    for (Waiting next = next(); next != null; next = next()) {
      next.send.run();
    }
  }

  private synchronized Waiting next() {
    Waiting next = waiting.peek();
    if (next == null || next.counts && underWay >= WIDTH) {
      sending = false;
      return null;
    }
    underWay += next.counts ? 1 : 0;
    return waiting.poll();
  }
}
