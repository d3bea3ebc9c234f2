package wallet;

import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** What callers can do with a wallet. Only actors can call the internal operation. */
@SharedType("wallet")
public interface Wallet {
  Future<Void> buy(String order, long amount);

  Future<Void> pay(String to, long amount);

  @Internal
  Future<Void> deposit(long amount);
}
