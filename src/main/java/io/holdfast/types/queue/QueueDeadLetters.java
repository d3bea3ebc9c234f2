package io.holdfast.types.queue;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.object.paging.Pager;
import io.holdfast.overview.Use;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes, shows, removes and requeues the dead letters of a queue. */
final class QueueDeadLetters {
  /** The overview warns when the dead letters have reached this share of their limit. */
  private static final double NEAR_LIMIT = 0.8;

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
    queue.replaceFormerDefaults(); // the end of a session may come before any call
    long dropped = state.dropped();
    queue.make(death);
    queue.make(job);
    noteDeath(session);
    queue.dropped(state.dropped() - dropped, "dead letters", "The queue keeps only its latest " + state.mostDeadLetters
        + ". Fix what makes the jobs fail, requeue or take dead letters, or set max_dead_letters to 0 for no limit.");
  }

  Future<List<DeadLetter<Value>>> deadLetters(long from, int most) {
    Bulk room = new Bulk(most);
    DeadLetterList letters = state.deadLetters;
    letters.requireInHeap(letters.numbersFrom(from).limit(most), Bulk.HEAVIEST);
    return Future.succeededFuture(letters.numbersFrom(from).limit(most).mapToObj(letters::get).map(Letter::shown)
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
    if (isKeyTaken(letter.number())) {
      throw new Failed("ValueError", "the queue has another item with the key '" + letter.name().orElseThrow().key()
          + "', or keeps the key; requeue the dead letter later, or take it");
    }
    state.items.requirePlaces(List.of(letter.item()));
  }

  private boolean isKeyTaken(long number) {
    return state.deadLetters.keyOf(number).filter(state.keys::isTaken).isPresent();
  }

  Future<Integer> requeueDeadLetters(int most) {
    queue.puts.requireOpen();
    Bulk.requireMost(most);
    readForRequeue(queue.maxsize > 0 ? Math.min(most, Math.max(0, queue.maxsize - state.held())) : most);
    DeadLetterList letters = state.deadLetters;
    int requeued = 0;
    for (long number = letters.ceiling(0); number != DeadLetterList.NONE && requeued < most && queue.puts.hasRoom(1);
        number = letters.ceiling(number + 1)) {
      if (isKeyTaken(number)) {
        continue;
      }
      if (requeued > 0 && !letters.isInHeap(number)) { // after its first fact, an operation cannot wait for the disk
        break;
      }
      if (queue.puts.hasPlace(letters.get(number).item())) {
        queue.make(new QueueFact.Requeued(number));
        requeued++;
      }
    }
    return Future.succeededFuture(requeued);
  }

  /** Of several letters with the same key, only the oldest can be requeued. */
  private void readForRequeue(int most) {
    DeadLetterList letters = state.deadLetters;
    Set<String> keys = new HashSet<>();
    letters.requireInHeap(letters.numbersFrom(0)
        .filter(number -> !isKeyTaken(number) && letters.keyOf(number).map(keys::add).orElse(true)).limit(most),
        Pager.portionBytes());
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
        diedBy, state.isPaused(), nearLimit());
  }

  /** A queue that has been dropping letters reports those losses instead: its user may want only the latest ones. */
  private Optional<Long> nearLimit() {
    long limit = state.mostDeadLetters;
    int dead = state.deadLetters.size();
    boolean isDropping = dead >= limit && state.dropped() > 0;
    return limit > 0 && dead >= NEAR_LIMIT * limit && !isDropping ? Optional.of(limit) : Optional.empty();
  }
}
