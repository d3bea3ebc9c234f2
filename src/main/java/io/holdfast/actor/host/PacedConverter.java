package io.holdfast.actor.host;

import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Keeps the conversions for readers from starving calls, which need the same workers and processors. The readers of a
 * type take turns in small rounds, and rest twice as long as a round took if actors were called meanwhile. A single
 * value costs no more than a call, and does not wait. Thread-safe.
 */
final class PacedConverter implements BatchConverter {
  static final int ROUND_VALUES = 128;
  static final int MOST_WAITING = 4_096;
  private static final int REST_FACTOR = 2;
  /** So much rest may be owed, so that an occasional page is not delayed. */
  private static final long CREDIT_MS = 100;
  /** A longer round probably waits for a worker, or hangs. The next one begins beside it. */
  private static final long STALLED_MS = 2_000;

  private record Piece(ValueBatch batch, Promise<List<ConvertedValue>> result) {
  }

  private final BatchConverter converter;
  private final Scheduler clock;
  private final LongSupplier activity;
  private final Map<String, Lane> lanes = new HashMap<>(); // by type, on the clock's thread

  /** @param activity changes with each call of an actor; all the time if this host leads none, and so cannot know */
  PacedConverter(BatchConverter converter, Scheduler clock, LongSupplier activity) {
    this.converter = converter;
    this.clock = clock;
    this.activity = activity;
  }

  @Override
  public Future<List<ConvertedValue>> convert(ValueBatch batch) {
    return batch.values().size() <= 1 ? converter.convert(batch) : convertRest(batch, new ArrayList<>());
  }

  private Future<List<ConvertedValue>> convertRest(ValueBatch all, List<ConvertedValue> done) {
    int end = Math.min(done.size() + ROUND_VALUES, all.values().size());
    ValueBatch next = new ValueBatch(all.type(), all.entries(), all.version(), all.values().subList(done.size(), end));
    return clock.ask(() -> lanes.computeIfAbsent(all.type(), Lane::new).add(next)).compose(converted -> {
      done.addAll(converted);
      return end == all.values().size() ? Future.succeededFuture(done) : convertRest(all, done);
    });
  }

  /** The pieces of one type. It exists until they are converted and it has rested. */
  private final class Lane {
    private final String type;
    private final Queue<Piece> waiting = new ArrayDeque<>();
    private long restedAtMs = clock.nowMs();
    private long seenActivity = activity.getAsLong();
    private boolean isBusy;

    Lane(String type) {
      this.type = type;
    }

    Future<List<ConvertedValue>> add(ValueBatch batch) {
      if (waiting.size() == MOST_WAITING) {
        throw new Unavailable(MOST_WAITING + " readers wait for conversions at this host, the limit; try again later");
      }
      Piece piece = new Piece(batch, Promise.promise());
      waiting.add(piece);
      if (!isBusy) {
        isBusy = true;
        clock.run(this::proceed);
      }
      return piece.result.future();
    }

    private void proceed() {
      long owedMs = restedAtMs - clock.nowMs();
      if (owedMs > CREDIT_MS) {
        clock.after(owedMs - CREDIT_MS, this::proceed);
      } else if (!waiting.isEmpty()) {
        runRound();
      } else {
        isBusy = false;
        clock.after(CREDIT_MS, () -> {
          if (!isBusy && restedAtMs <= clock.nowMs()) {
            lanes.remove(type, this);
          }
        });
      }
    }

    private void runRound() {
      long beganMs = clock.nowMs();
      Future<?> round = start(ROUND_VALUES);
      clock.atMost(STALLED_MS, round).onComplete(over -> {
        long before = seenActivity;
        seenActivity = activity.getAsLong();
        if (seenActivity != before) {
          restedAtMs = Math.max(restedAtMs, beganMs) + (1 + REST_FACTOR) * (clock.nowMs() - beganMs);
        }
        if (!round.isComplete()) { // if no code answers, the other readers need not find that out one by one
          clock.here(round).onFailure(noCode -> start(Integer.MAX_VALUE));
        }
        clock.run(this::proceed);
      });
    }

    private Future<?> start(int mostValues) {
      List<Future<?>> started = new ArrayList<>();
      for (int left = mostValues; !waiting.isEmpty() && waiting.peek().batch.values().size() <= left;) {
        Piece piece = waiting.remove();
        left -= piece.batch.values().size();
        started.add(Future.succeededFuture(piece.batch).compose(converter::convert).onComplete(piece.result));
      }
      return Future.join(started);
    }
  }
}
