package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.types.QueuedJob;
import io.holdfast.types.QueuedJob.State;
import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.queue.QueueFact.DeadJob;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.HeldBack;
import io.holdfast.types.queue.QueueFact.Lent;
import io.holdfast.types.queue.QueueFact.Named;
import io.holdfast.types.queue.QueueFact.NamedDead;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Finds, cancels and hurries single jobs of a queue. The id of a job is its arrival. */
record QueueJobs(QueueObject queue, QueueState state) {
  Future<Optional<QueuedJob<Value>>> job(Value keyOrId) {
    return Future.succeededFuture(alive(arrivalOf(keyOrId))
        .or(() -> Optional.ofNullable(letterOf(keyOrId)).map(QueueJobs::dead)));
  }

  Future<List<QueuedJob<Value>>> delayedJobs(long after, int most) {
    Bulk room = new Bulk(most);
    Bulk ofItems = new Bulk(most);
    List<HeldBack> some = state.delays.after(after, most, Bulk.HEAVIEST).takeWhile(job -> ofItems.admits(job.item()))
        .toList();
    state.errors.requireInHeap(some.stream().map(HeldBack::arrival).toList());
    return Future.succeededFuture(some.stream().map(this::delayed)
        .takeWhile(job -> room.admits(job.item(), List.of(job.key(), job.group(), job.error()))).toList());
  }

  Future<Boolean> cancel(Value keyOrId) {
    long arrival = arrivalOf(keyOrId);
    if (arrival != QueueState.NOBODY && keyOrId instanceof StringValue key) {
      return Future.succeededFuture(cancelAllWith(key.value()));
    } else if (cancel(arrival)) {
      return Future.succeededFuture(true);
    }
    Letter letter = letterOf(keyOrId);
    if (letter != null) {
      queue.make(new QueueFact.DeadLetterTaken(letter.number()));
    }
    return Future.succeededFuture(letter != null);
  }

  /** Cancels the job with the key and the one that is to follow it, unless leased. Returns whether there was any. */
  boolean cancelAllWith(String key) {
    boolean hadFollower = cancel(state.keys.followerOf(key));
    return cancel(state.keys.holderOf(key)) || hadFollower;
  }

  private boolean cancel(long arrival) {
    boolean isThere = state.isPending(arrival);
    if (isThere) {
      queue.make(new QueueFact.Cancelled(arrival));
    }
    return isThere;
  }

  Future<Boolean> runNow(Value keyOrId) {
    long arrival = arrivalOf(keyOrId);
    state.requireHeapToMove();
    if (state.delays.get(arrival) == null && state.findWaiting(arrival) == null) { // which read it from disk
      Letter letter = alive(arrival).isPresent() ? null : letterOf(keyOrId);
      if (letter == null) {
        return Future.succeededFuture(false);
      }
      queue.deadLetters.requireRequeueable(letter);
      queue.make(new QueueFact.Revived(letter.number()));
    } else {
      queue.make(new QueueFact.Hurried(arrival));
    }
    return Future.succeededFuture(true);
  }

  private long arrivalOf(Value keyOrId) {
    if (keyOrId instanceof StringValue key) {
      QueuePuts.requireShort("key", key.value());
      return state.keys.holderOf(key.value());
    } else if (keyOrId instanceof IntValue id) {
      return id.value();
    }
    throw new BadArguments("'key_or_id' is a job's key, which is text, or its id, which is a whole number; not "
        + keyOrId.typeName());
  }

  private Letter letterOf(Value keyOrId) {
    return keyOrId instanceof StringValue key ? state.deadLetters.latestWith(key.value())
        : state.deadLetters.ofArrival(arrivalOf(keyOrId));
  }

  private Optional<QueuedJob<Value>> alive(long arrival) {
    if (arrival == QueueState.NOBODY) {
      return Optional.empty();
    } else if (state.delays.has(arrival)) {
      return Optional.of(delayed(state.delays.get(arrival)));
    }
    Held waiting = state.findWaiting(arrival);
    return waiting != null ? Optional.of(shown(waiting, State.WAITING, Optional.empty()))
        : Optional.ofNullable(state.findLeased(arrival)).map(this::leased);
  }

  private QueuedJob<Value> delayed(HeldBack job) {
    return shown(job.held(), State.DELAYED, Optional.of(state.delays.leftMs(job.arrival())));
  }

  private QueuedJob<Value> leased(Lent job) {
    return shown(job.held(), State.LEASED, state.leaseEnds.leftMs(job.id()));
  }

  private QueuedJob<Value> shown(Held job, State where, Optional<Long> leftMs) {
    long id = job.arrival();
    return new QueuedJob<>(id, job.item(), where, Optional.ofNullable(state.keys.ofItem(id)).map(Named::key),
        Optional.ofNullable(state.groups.of(id)), job.deliveries(), leftMs.map(ms -> Math.max(0, ms)),
        state.errorOf(id));
  }

  private static QueuedJob<Value> dead(Letter letter) {
    return new QueuedJob<>(letter.arrival(), letter.item(), State.DEAD,
        letter.name().map(NamedDead::key), letter.job().flatMap(DeadJob::group), letter.buried().deliveries(),
        Optional.empty(), letter.job().flatMap(DeadJob::error));
  }
}
