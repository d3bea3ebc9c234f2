package io.holdfast.bench.payments;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;

/** Adds up what it gets. */
public class MerchantActor extends Actor<MerchantActor.State> implements Merchant {
  public record State(long cents) {
  }

  private final Entries<String, Long> days = entries("days", String.class, Long.class);

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Void> credit(long cents) {
    setState(new State(state().cents() + cents));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> book(String day, long cents) {
    return days.get(day).compose(before -> {
      days.put(day, before == null ? cents : before + cents);
      return credit(cents);
    });
  }
}
