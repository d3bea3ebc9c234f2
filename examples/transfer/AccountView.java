import io.holdfast.model.SharedType;
import io.vertx.core.Future;

@SharedType("account")
public interface AccountView {
  Future<Void> transfer(String to, long amount);

  Future<Void> deposit(long amount);

  Future<Long> balance();
}
