package io.holdfast.client.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The calls of a client that were given up and may still have to give something back. Thread-safe. */
final class GivenUpCalls {
  private static final long LONGEST_CLOSE_MS = 1_000;

  private final Map<TakingCall, Promise<Void>> open = new ConcurrentHashMap<>();
  private final Map<String, Queue<Supplier<Future<?>>>> delayed = new ConcurrentHashMap<>(); // by holder

  void add(TakingCall call) {
    open.computeIfAbsent(call, added -> Promise.promise());
  }

  /** The call's present attempt has ended. */
  void remove(TakingCall call) {
    Promise<Void> ended = open.isEmpty() ? null : open.remove(call);
    if (ended != null) {
      ended.complete();
    }
  }

  /** Closes the client when all is back, because that needs its session. */
  Future<Void> settleBefore(Supplier<Future<Void>> close, Promise<Void> settled) {
    if (open.isEmpty()) {
      return close.get();
    }
    withdraw(call -> true).timeout(LONGEST_CLOSE_MS, TimeUnit.MILLISECONDS).onComplete(over -> settled.complete());
    return settled.future().compose(over -> close.get());
  }

  private Future<?> withdraw(Predicate<TakingCall> which) {
    List<Future<Void>> ends = new ArrayList<>();
    open.forEach((call, ended) -> {
      if (which.test(call) && call.stopLingering()) {
        ends.add(ended.future());
      }
    });
    return Future.join(ends);
  }

  /** Whether the request has to go through {@link #sendInTurn}. */
  boolean mayDelay(CallRequest request) {
    boolean isFollowUp = request.persists() && request.at() == null;
    return (!open.isEmpty() && releases(request) || !delayed.isEmpty()) && !isFollowUp;
  }

  private static boolean releases(CallRequest request) {
    return request.operation().startsWith("release") || request.operation().equals("await");
  }

  /**
   * Sends a release only after the acquisitions that its holder has given up, and the holder's later calls after it.
   * Programs release after a timeout, too. If that released a late grant, the client's own release of the grant would
   * end the holder's next hold.
   */
  void sendInTurn(CallRequest request, Runnable send) {
    String holder = request.holder().holder();
    Supplier<Future<?>> turn = () -> (releases(request) ? withdraw(call -> call.acquiresFor(request.holder()))
        : Future.succeededFuture()).andThen(settled -> send.run());
    synchronized (this) {
      Queue<Supplier<Future<?>>> line = delayed.get(holder);
      if (line != null) {
        line.add(turn);
        return;
      } else if (releases(request)) {
        delayed.put(holder, new ArrayDeque<>(List.of(turn)));
      }
    }
    if (releases(request)) {
      sendDelayed(holder);
    } else {
      send.run();
    }
  }

  private void sendDelayed(String holder) {
    for (Supplier<Future<?>> turn = next(holder); turn != null; turn = next(holder)) {
      Future<?> sent = turn.get();
      if (!sent.isComplete()) {
        sent.onComplete(done -> sendDelayed(holder));
        return;
      }
    }
  }

  private synchronized Supplier<Future<?>> next(String holder) {
    Supplier<Future<?>> turn = delayed.get(holder).poll();
    if (turn == null) {
      delayed.remove(holder);
    }
    return turn;
  }
}
