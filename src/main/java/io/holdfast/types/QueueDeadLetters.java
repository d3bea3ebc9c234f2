package io.holdfast.types;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.overview.Use;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Shows, removes and requeues the dead letters of a queue. */
final class QueueDeadLetters {
  private final QueueObject queue;
  private final QueueState state;

  // for the overview, not state: the latest dead letters
  private long deaths;
  private long diedMs;
  private String diedBy;

  QueueDeadLetters(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
  }

  Future<List<DeadLetter<Value>>> deadLetters(long from, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.deadLetters.tailMap(from, true).values().stream()
        .takeWhile(letter -> room.admits(letter.item())).toList());
  }

  Future<DeadLetter<Value>> takeDeadLetter(Optional<Long> id) {
    if (id.isEmpty() && state.deadLetters.isEmpty()) {
      throw new Empty("the queue has no dead letters");
    }
    DeadLetter<Value> letter = requireDeadLetter(id.orElseGet(state.deadLetters::firstKey));
    queue.make(new QueueFact.DeadLetterTaken(letter.id()));
    return Future.succeededFuture(letter);
  }

  private DeadLetter<Value> requireDeadLetter(long id) {
    DeadLetter<Value> letter = state.deadLetters.get(id);
    if (letter == null) {
      throw new Failed("KeyError", "no dead letter has the id " + id + "; dead_letters lists them",
          List.of(Value.of(id)), "");
    }
    return letter;
  }

  Future<Void> requeueDeadLetter(long id) {
    DeadLetter<Value> letter = requireDeadLetter(id);
    queue.puts.requireOpen();
    if (!queue.puts.hasRoom(1)) {
      throw queue.puts.noRoom();
    }
    if (isKeyTaken(id)) {
      throw new Failed("ValueError", "the queue has another item with the key '" + state.keys.ofDeadLetter(id).key()
          + "', or keeps the key; requeue the dead letter later, or take it");
    }
    state.items.requirePlaces(List.of(letter.item()));
    queue.make(new QueueFact.Requeued(id));
    return QueueObject.DONE;
  }

  private boolean isKeyTaken(long deadLetter) {
    QueueFact.Named name = state.keys.ofDeadLetter(deadLetter);
    return name != null && state.keys.isTaken(name.key());
  }

  Future<Integer> requeueDeadLetters(int most) {
    queue.puts.requireOpen();
    Bulk.requireMost(most);
    int requeued = 0;
    for (DeadLetter<Value> letter : List.copyOf(state.deadLetters.values())) {
      if (!queue.puts.hasRoom(1) || requeued == most) {
        break;
      }
      if (!isKeyTaken(letter.id()) && queue.puts.hasPlace(letter.item())) {
        queue.make(new QueueFact.Requeued(letter.id()));
        requeued++;
      }
    }
    return Future.succeededFuture(requeued);
  }

  Future<Integer> clearDeadLetters() {
    int dropped = state.deadLetters.size();
    if (dropped > 0) {
      queue.make(new QueueFact.DeadLettersCleared());
    }
    return Future.succeededFuture(dropped);
  }

  void noteDeath(String session) {
    long now = queue.clockMs();
    deaths = deaths > 0 && now - diedMs < Use.NEW_DEATH_MS ? deaths + 1 : 1;
    diedMs = now;
    diedBy = session;
  }

  /** How the queue is used, with its latest dead letters. */
  Use use() {
    long out = state.arrivals() - state.items.size() - state.delays.size();
    return new Use.Queue(state.items.size(), state.leases.size(), state.deadLetters.size(),
        Math.max(0, queue.maxsize), state.arrivals(), out, queue.takes.taker(), deaths, queue.clockMs() - diedMs,
        diedBy);
  }
}
