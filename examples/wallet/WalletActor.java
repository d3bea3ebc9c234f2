package wallet;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Strict;
import io.vertx.core.Future;

/** Credits that their owner buys through a bank, and pays to other wallets. */
@Strict
public class WalletActor extends Actor<WalletActor.State> implements Wallet {
  public record State(long balance, long lines) {}

  private final Entries<Long, Long> history = entries("history", Long.class, Long.class); // a map on disk

  @Override protected State initial() {
    return new State(0, 0);
  }

  @Override public Future<Void> buy(long amount) { // a task may block and fail: it is tried again
    task(Bank.class, Bank::charge, key(), amount).then(Wallet::deposit);
    return Future.succeededFuture();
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
