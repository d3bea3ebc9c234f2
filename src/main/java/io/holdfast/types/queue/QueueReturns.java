package io.holdfast.types.queue;

import io.holdfast.types.queue.DeadLetterList.Letter;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.queue.QueueFact.Lent;
import io.holdfast.types.queue.QueueFact.Named;
import io.holdfast.value.Value;
import java.util.Optional;

/** Takes back what a caller has taken from a queue and could not receive. */
record QueueReturns(QueueObject queue, QueueState state) {
  /** See {@code SharedObject.removal}. */
  QueueFact removal(QueueFact fact) {
    if (fact instanceof QueueFact.Taken) {
      return removal(state.items.head());
    } else if (fact instanceof QueueFact.DeadLetterTaken taken) {
      return removal(state.deadLetters.get(taken.number()));
    }
    return fact instanceof QueueFact.Leased ? fact : null;
  }

  private QueueFact removal(Held item) {
    Named name = state.keys.ofItem(item.arrival());
    String group = state.groups.of(item.arrival());
    Optional<String> error = state.errorOf(item.arrival());
    if (group != null || error.isPresent()) {
      return new QueueFact.JobPutBack(item, Optional.ofNullable(name), Optional.ofNullable(group), error);
    }
    return name == null ? new QueueFact.PutBack(item.arrival(), item.item(), item.deliveries())
        : new QueueFact.PutBackNamed(item.arrival(), item.item(), item.deliveries(), name.key(), name.keepMs());
  }

  private static QueueFact removal(Letter letter) {
    QueueFact.Buried buried = letter.buried();
    if (letter.job().isPresent()) {
      return new QueueFact.DeadJobPutBack(buried, letter.name(), letter.job().get());
    }
    return buried.with(letter.name());
  }

  boolean takeBack(QueueFact removal) {
    if (removal instanceof QueueFact.Leased leased) {
      takeBack(state.leases.get(leased.id()));
      return true;
    } else if (removal instanceof QueueFact.PutBack back) {
      return takeBack(removal, back.arrival(), back.item(), Optional.empty());
    } else if (removal instanceof QueueFact.PutBackNamed back) {
      return takeBack(removal, back.arrival(), back.item(), Optional.of(back.name()));
    } else if (removal instanceof QueueFact.JobPutBack back) {
      return takeBack(removal, back.held().arrival(), back.held().item(), back.name());
    }
    queue.make(removal); // a dead letter
    return true;
  }

  /** @param lease null if its item went back by itself */
  private void takeBack(Lent lease) {
    if (lease != null) {
      queue.refusals.refused(queue.session(), lease.arrival());
      // Watchers know this call by the second fact.
      queue.make(new QueueFact.Untried(lease.id()), new QueueFact.Returned(lease.id()));
    }
  }

  private boolean takeBack(QueueFact removal, long arrival, Value item, Optional<Named> name) {
    queue.refusals.refused(queue.session(), arrival);
    if (state.dropsReturned()) {
      return false;
    } else if (!queue.puts.hasPlace(item) || !name.map(state.keys::isFreeFor).orElse(true)) {
      queue.dropped(1, "items", "A client took an item and could not receive it. It could not go back, because another "
          + "has its key now, or cannot be ordered with it. Use lease for items that must not be lost.");
      return false;
    }
    queue.make(removal);
    return true;
  }
}
