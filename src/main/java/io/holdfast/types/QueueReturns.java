package io.holdfast.types;

import io.holdfast.types.QueueFact.Held;
import io.holdfast.value.Value;
import java.util.List;

/** Takes back what a caller has taken from a queue and could not receive. */
final class QueueReturns {
  private final QueueObject queue;
  private final QueueState state;

  QueueReturns(QueueObject queue, QueueState state) {
    this.queue = queue;
    this.state = state;
  }

  QueueFact removal(QueueFact fact) {
    if (fact instanceof QueueFact.Taken) {
      Held item = state.items.head();
      QueueFact.Named name = state.keys.ofItem(item.arrival());
      return name == null ? new QueueFact.PutBack(item.arrival(), item.item(), item.deliveries())
          : new QueueFact.PutBackNamed(item.arrival(), item.item(), item.deliveries(), name.key(), name.keepMs());
    } else if (fact instanceof QueueFact.DeadLetterTaken taken) {
      DeadLetter<Value> letter = state.deadLetters.get(taken.number());
      QueueFact.Named name = state.keys.ofDeadLetter(taken.number());
      return name == null ? new QueueFact.Buried(letter.id(), letter.item(), letter.count(), letter.reason())
          : new QueueFact.BuriedNamed(letter.id(), letter.item(), letter.count(), letter.reason(), name.key(),
              name.keepMs());
    }
    return fact instanceof QueueFact.Leased ? fact : null;
  }

  boolean takeBack(QueueFact removal) {
    if (removal instanceof QueueFact.Leased leased) {
      if (state.leases.containsKey(leased.id())) { // else it went back by itself
        queue.leases.giveBack(List.of(leased.id()), DeadLetter.Reason.RELEASED);
      }
      return true;
    } else if (removal instanceof QueueFact.PutBack back && !canReturn(back.item())
        || removal instanceof QueueFact.PutBackNamed named
            && !(canReturn(named.item()) && state.keys.isFreeFor(named.name()))) {
      return false;
    }
    queue.make(removal);
    return true;
  }

  private boolean canReturn(Value item) {
    return !state.dropsReturned() && queue.puts.hasPlace(item);
  }
}
