import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Strict;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** The first version of the actors of add-bank. It stores euros. */
public class Bank1 {
  @SharedType("account")
  public interface Account {
    Future<Long> deposit(long euros);

    @Operation(reads = true)
    Future<String> statement();
  }

  @SharedType("customer")
  public interface Customer {
    Future<Void> move(String town);

    @Operation(reads = true)
    Future<String> town();
  }

  @Strict
  public static class Accounts extends Actor<Accounts.State> implements Account {
    public record State(long euros) {}

    private final Entries<String, Long> deposits = entries("deposits", String.class, Long.class);

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Long> deposit(long euros) {
      if (state().euros() + euros < 0) {
        throw new IllegalStateException("the balance is only " + state().euros());
      }
      setState(new State(state().euros() + euros));
      deposits.put("last", euros);
      return Future.succeededFuture(state().euros());
    }

    @Override
    public Future<String> statement() {
      return deposits.get("last").map(last -> state().euros() + " after " + last);
    }
  }

  @Strict
  public static class Customers extends Actor<Customers.State> implements Customer {
    public record Address(String town) {}

    public record State(Address address) {}

    @Override
    protected State initial() {
      return new State(new Address(""));
    }

    @Override
    public Future<Void> move(String town) {
      setState(new State(new Address(town)));
      return Future.succeededFuture();
    }

    @Override
    public Future<String> town() {
      return Future.succeededFuture(state().address().town());
    }
  }
}
