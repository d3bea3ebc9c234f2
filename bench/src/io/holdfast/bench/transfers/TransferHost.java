package io.holdfast.bench.transfers;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/** An application whose accounts are keys that call each other. Its only argument is the config of its host. */
public final class TransferHost {
  private TransferHost() {
  }

  public static final class Account {
    private final transient Function<String, AccountView> accounts;
    private long cents;
    private long sent;

    Account(Function<String, AccountView> accounts) {
      this.accounts = accounts;
    }

    public Future<Void> transfer(String to, long amount) {
      if (cents < amount) {
        throw new IllegalStateException("overdrawn");
      }
      cents -= amount;
      sent++;
      return accounts.apply(to).deposit(amount);
    }

    public void deposit(long amount) {
      cents += amount;
    }
  }

  @SharedType("account")
  public interface AccountView {
    Future<Void> transfer(String to, long amount);

    Future<Void> deposit(long amount);
  }

  public static void main(String[] arguments) {
    Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> { // else the event loops would run on
      failure.printStackTrace();
      System.exit(1);
    });
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
    SharedObjects objects = SharedObjects.connect(vertx).await();
    Function<String, AccountView> accounts = key -> objects.actor(AccountView.class, key);
    vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, _ -> new Account(accounts))).await();
    System.out.println("READY {}");
  }
}
