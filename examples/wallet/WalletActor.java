package wallet;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;

/** Credits that their owner buys through a bank, and pays to other wallets. */
public class WalletActor extends Actor<WalletActor.State> implements Wallet {
  public record State(long balance, long lines) {}

  private final Entries<Long, Long> history = entries("history", Long.class, Long.class); // a map on disk
  private final Entries<String, Long> orders = entries("orders", String.class, Long.class);

  @Override protected State initial() {
    return new State(0, 0);
  }

  @Override public Future<Void> buy(String order, long amount) {
    return orders.get(order).map(known -> {
      if (known == null) { // a task that fails is tried again: the bank recognises it by customer and order
        task(Bank.class, Bank::charge, key(), order, amount).then(Wallet::deposit);
        orders.put(order, amount);
      }
      return null;
    });
  }

  @Override public Future<Void> pay(String to, long amount) {
    if (amount < 1 || amount > state().balance()) {
      return Future.failedFuture("cannot pay " + amount);
    }
    send(Wallet.class, to, Wallet::deposit, amount); // committed together with the state
    return book(-amount);
  }

  @Override public Future<Void> deposit(long amount) { // @Internal in Wallet: only actors can call it
    return book(amount);
  }

  private Future<Void> book(long change) {
    history.put(state().lines(), change);
    setState(new State(state().balance() + change, state().lines() + 1));
    return Future.succeededFuture();
  }
}
