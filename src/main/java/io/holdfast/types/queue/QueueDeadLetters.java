package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.overview.Use;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Makes, shows, removes and requeues the dead letters of a queue. */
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

  /** An item becomes a dead letter. @param session had it last @param death says so */
  void bury(long arrival, String session, QueueFact death) {
    QueueFact.DeadJob job = new QueueFact.DeadJob(state.deaths() + 1, arrival,
        Optional.ofNullable(state.groups.of(arrival)), state.errorOf(arrival));
    long dropped = state.dropped();
    queue.make(death);
    if (queue.canMake(job)) { // until then no item has a group or an error
      queue.make(job);
    }
    noteDeath(session);
    queue.dropped(state.dropped() - dropped, "dead letters", "The queue keeps only its latest " + state.mostDeadLetters
        + ". Mend what makes the jobs fail, requeue or take dead letters, or raise max_dead_letters.");
  }

  Future<List<DeadLetter<Value>>> deadLetters(long from, int most) {
    Bulk room = new Bulk(most);
    return Future.succeededFuture(state.deadLetters.from(from).map(Letter::shown)
        .takeWhile(letter -> room.admits(letter.item(), List.of(letter.error()))).toList());
  }

  Future<DeadLetter<Value>> takeDeadLetter(Optional<Long> id) {
    Letter letter = id.map(this::requireDeadLetter).orElseGet(state.deadLetters::oldest);
    if (letter == null) {
      throw new Empty("the queue has no dead letters");
    }
    queue.make(new QueueFact.DeadLetterTaken(letter.number()));
    return Future.succeededFuture(letter.shown());
  }

  private Letter requireDeadLetter(long id) {
    Letter letter = state.deadLetters.get(id);
    if (letter == null) {
      throw new Failed("KeyError", "no dead letter has the id " + id + "; dead_letters lists them",
          List.of(Value.of(id)), "");
    }
    return letter;
  }

  Future<Void> requeueDeadLetter(long id) {
    requireRequeueable(requireDeadLetter(id));
    queue.make(new QueueFact.Requeued(id));
    return QueueObject.DONE;
  }

  void requireRequeueable(Letter letter) {
    queue.puts.requireOpen();
    if (!queue.puts.hasRoom(1)) {
      throw queue.puts.noRoom();
    }
    if (isKeyTaken(letter)) {
      throw new Failed("ValueError", "the queue has another item with the key '" + letter.name().orElseThrow().key()
          + "', or keeps the key; requeue the dead letter later, or take it");
    }
    state.items.requirePlaces(List.of(letter.item()));
  }

  private boolean isKeyTaken(Letter letter) {
    return letter.name().filter(name -> state.keys.isTaken(name.key())).isPresent();
  }

  Future<Integer> requeueDeadLetters(int most) {
    queue.puts.requireOpen();
    Bulk.requireMost(most);
    int requeued = 0;
    for (Letter letter : state.deadLetters.from(0).toList()) {
      if (!queue.puts.hasRoom(1) || requeued == most) {
        break;
      }
      if (!isKeyTaken(letter) && queue.puts.hasPlace(letter.item())) {
        queue.make(new QueueFact.Requeued(letter.number()));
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

  private void noteDeath(String session) {
    long now = queue.clockMs();
    deaths = deaths > 0 && now - diedMs < Use.NEW_DEATH_MS ? deaths + 1 : 1;
    diedMs = now;
    diedBy = session;
  }

  /** How the queue is used, with its latest dead letters. */
  Use.Queue use() {
    long out = state.arrivals() - state.waiting() - state.delays.size();
    return new Use.Queue(state.waiting(), state.leases.size(), state.deadLetters.size(),
        Math.max(0, queue.maxsize), state.arrivals(), out, queue.takes.taker(), deaths, queue.clockMs() - diedMs,
        diedBy);
  }
}
