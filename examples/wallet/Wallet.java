package wallet;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** What callers can do with a wallet. Only actors can call the internal operations. */
@SharedType("wallet")
public interface Wallet {
  Future<Void> buy(long amount);

  Future<Void> collect(String from, long amount);

  @Internal
  Future<Long> withdraw(long amount);

  @Internal
  Future<Long> deposit(long amount);

  @Internal
  Future<Long> failed(HoldfastException error);
}
