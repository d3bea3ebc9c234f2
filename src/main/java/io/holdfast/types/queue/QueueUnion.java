package io.holdfast.types.queue;

import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.queue.QueueFact.Buried;
import io.holdfast.types.queue.QueueFact.DeadJob;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.Named;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the jobs of a younger queue behind those of an older one, whatever its maxsize. They get new ids, so a leased
 * job waits again. A job whose key the older queue has is a duplicate, and is left out.
 */
record QueueUnion(QueueObject queue, QueueState state, QueueState other) {
  Stream<Runnable> steps() {
    return Stream.concat(Stream.concat(other.items.inOrder(), other.outOfOrder())
        .sorted(Comparator.comparingLong(Held::arrival)).map(job -> () -> add(job)),
        other.deadLetters.numbersFrom(0).mapToObj(number -> () -> bury(other.deadLetters.get(number))));
  }

  private void add(Held job) {
    Named name = other.keys.ofItem(job.arrival());
    boolean follows = name != null && state.keys.isTaken(name.key());
    if (follows && !(other.keys.isFollower(job.arrival()) && state.keys.holderOf(name.key()) != QueueState.NOBODY
        && state.keys.followerOf(name.key()) == QueueState.NOBODY)) {
      return;
    } else if (state.dropsReturned() || !queue.puts.hasPlace(job.item())) {
      queue.dropped(1, "items", "After a split of the cluster, they came from another queue of this name. This one "
          + (state.dropsReturned() ? "was shut down." : "cannot order them with its own."));
      return;
    }
    long arrival = state.arrivals() + 1;
    Optional.ofNullable(other.groups.of(job.arrival()))
        .ifPresent(group -> queue.make(new QueueFact.Grouped(arrival, group)));
    if (follows) {
      queue.make(new QueueFact.Follows(arrival, name.key(), name.keepMs()));
    }
    long delayMs = other.delays.restoredLeftMs(job.arrival());
    queue.make(delayMs == 0 ? new QueueFact.Added(job.item()) : new QueueFact.Delayed(job.item(), delayMs));
    if (name != null && !follows) {
      queue.make(new Named(arrival, name.key(), name.keepMs()));
    }
    other.errorOf(job.arrival()).ifPresent(error -> queue.make(new QueueFact.Erred(arrival, error)));
  }

  private void bury(Letter letter) {
    queue.make(state.countedWithDeadLetter());
    Buried buried = letter.buried();
    queue.make(new Buried(state.deaths(), buried.item(), buried.deliveries(), buried.reason()).with(letter.name()));
    letter.job().ifPresent(job -> queue.make(new DeadJob(state.deaths(), state.arrivals(), job.group(), job.error())));
  }
}
