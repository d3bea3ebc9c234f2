package io.holdfast.bench.payments;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;
import java.util.UUID;

/** A payment changes the state, appends an entry and sends a message. */
public class AccountActor extends Actor<AccountActor.State> implements Account {
  public record State(long spent, long lines) {
  }

  public record Line(String merchant, long cents, String note) {
  }

  private final Entries<Long, Line> ledger = entries("ledger", Long.class, Line.class);

  @Override
  protected State initial() {
    return new State(0, 0);
  }

  @Override
  public Future<Long> pay(String merchant, long cents, String note) {
    send(Merchant.class, merchant, Merchant::credit, cents);
    return spend(new Line(merchant, cents, note));
  }

  @Override
  public Future<Long> order(String merchant, long cents, String note) {
    send(Merchant.class, merchant, Merchant::book, "today", cents);
    return spend(new Line(merchant, cents, note));
  }

  @Override
  public Future<Long> fill(int lines) {
    for (long line = state().lines() + 1; line <= state().lines() + lines; line++) {
      ledger.put(line, new Line("m0", 0, UUID.randomUUID().toString()));
    }
    setState(new State(state().spent(), state().lines() + lines));
    return Future.succeededFuture(state().spent());
  }

  private Future<Long> spend(Line line) {
    setState(new State(state().spent() + line.cents(), state().lines() + 1));
    ledger.put(state().lines(), line);
    return Future.succeededFuture(state().spent());
  }
}
