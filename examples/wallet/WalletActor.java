package wallet;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Strict;
import io.holdfast.error.HoldfastException;
import io.vertx.core.Future;

/** Credits that their owner buys through a bank, or collects from another wallet. */
@Strict
public class WalletActor extends Actor<WalletActor.State> implements Wallet {
  public record State(long balance, long lines) {}

  private final Entries<Long, String> history = entries("history", Long.class, String.class); // a map on disk

  @Override protected State initial() {
    return new State(0, 0);
  }

  @Override public Future<Void> buy(long amount) { // a task may block and fail: it is tried again
    task(Bank.class, Bank::charge, key(), amount).then(Wallet::deposit).orElse(Wallet::failed);
    return Future.succeededFuture();
  }

  @Override public Future<Void> collect(String from, long amount) { // a request takes effect once
    request(Wallet.class, from, Wallet::withdraw, amount).then(Wallet::deposit).orElse(Wallet::failed);
    return Future.succeededFuture();
  }

  @Override public Future<Long> withdraw(long amount) {
    return amount < 1 || amount > state().balance() ? Future.failedFuture(key() + " cannot pay " + amount)
        : book(-amount, "paid " + amount).map(amount);
  }

  @Override public Future<Long> deposit(long amount) {
    return book(amount, "got " + amount);
  }

  @Override public Future<Long> failed(HoldfastException error) {
    return book(0, error.getMessage());
  }

  private Future<Long> book(long change, String line) {
    history.put(state().lines(), line);
    setState(new State(state().balance() + change, state().lines() + 1));
    return Future.succeededFuture(state().balance());
  }
}
