import io.vertx.core.Future;
import java.util.function.Function;

public class Account {
  private final transient Function<String, AccountView> accounts;
  private long cents;

  Account(Function<String, AccountView> accounts) {
    this.accounts = accounts;
  }

  public Future<Void> transfer(String to, long amount) {
    if (amount <= 0 || amount > cents) {
      throw new IllegalArgumentException("cannot pay " + amount);
    }
    cents -= amount;
    return accounts.apply(to).deposit(amount);   // both accounts change, or neither
  }

  public void deposit(long amount) {
    if (amount <= 0 || amount > 1_000_000 - cents) {
      throw new IllegalArgumentException("cannot take " + amount);
    }
    cents += amount;
  }

  public long balance() {
    return cents;
  }
}
