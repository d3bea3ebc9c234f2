import io.holdfast.actor.Actor;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Strict;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.Map;

/** The second version stores cents. The first can read its addresses only with the schema that the host remembers. */
public class Bank2 {
  @Strict
  @StateVersion(2)
  public static class Accounts extends Actor<Accounts.State> implements Bank1.Account, Downgrade<Accounts.State> {
    public record State(long cents) {}

    private final Entries<String, Long> deposits = entries("deposits", String.class, Long.class)
        .upgradeWith((version, euros) -> (Long) euros * 100).downgradeWith((version, cents) -> cents / 100);

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      return new State((Long) parts.get("euros") * 100);
    }

    @Override
    public Object downgrade(long version, State state) {
      return Map.of("euros", state.cents() / 100);
    }

    @Override
    public Future<Long> deposit(long euros) {
      setState(new State(state().cents() + euros * 100));
      deposits.put("last", euros * 100);
      return Future.succeededFuture(state().cents() / 100);
    }

    @Override
    public Future<String> statement() {
      return deposits.get("last").map(last -> state().cents() / 100 + " after " + last / 100);
    }
  }

  @Strict
  public static class Customers extends Actor<Customers.State> implements Bank1.Customer {
    public record Address(@Formerly("town") String city, @Default("\"NO\"") String country) {}

    public record State(Address address) {}

    @Override
    protected State initial() {
      return new State(new Address("", "NO"));
    }

    @Override
    public Future<Void> move(String town) {
      setState(new State(new Address(town, "NO")));
      return Future.succeededFuture();
    }

    @Override
    public Future<String> town() {
      return Future.succeededFuture(state().address().city());
    }
  }
}
