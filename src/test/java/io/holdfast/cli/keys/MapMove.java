package io.holdfast.cli.keys;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The code of "Move a map to keys" in {@code docs/keys.md}. */
public final class MapMove {
  private final SharedObjects objects;
  private final AccountsView old;

  MapMove(SharedObjects objects, AccountsView old) {
    this.objects = objects;
    this.old = old;
  }

  /** A node. Takes the config of its host as JSON. */
  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    Future.all(vertx.deployVerticle(SharedVerticle.durable("accounts", Accounts.class, Accounts::new)),
        vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account()))).await();
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
    System.out.println("serving");
  }

  public static class Moved extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  public interface AccountsView {
    Future<Long> pay(String key, long amount);

    Future<List<String>> freeze();

    Future<Long> entry(String key);
  }

  @SharedType("account")
  public interface AccountView {
    Future<Void> adopt(long entry);

    Future<Long> pay(long amount);
  }

  public static class Accounts {   // the durable object
    private final Map<String, Long> balances = new HashMap<>();
    private boolean isFrozen;

    public long pay(String key, long amount) {
      if (isFrozen) {
        throw new Moved();   // your own exception
      }
      return balances.merge(key, amount, Long::sum);
    }

    public List<String> freeze() {
      isFrozen = true;
      return List.copyOf(balances.keySet());
    }

    public long entry(String key) {
      return balances.getOrDefault(key, 0L);
    }
  }

  public static class Account {   // one key
    private long balance;
    private boolean hasMoved;

    public void adopt(long entry) {
      if (!hasMoved) {
        hasMoved = true;
        balance += entry;
      }
    }

    public long pay(long amount) {
      return balance += amount;
    }
  }

  Future<Long> pay(String key, long amount) {
    return old.pay(key, amount).recover(why -> why instanceof Moved
        ? move(key).compose(account -> account.pay(amount)) : Future.failedFuture(why));
  }

  Future<AccountView> move(String key) {
    AccountView account = objects.actor(AccountView.class, key);
    return old.entry(key).compose(account::adopt).map(account);
  }

  void moveAll() {
    old.freeze().await().forEach(key -> move(key).await());
  }
}
