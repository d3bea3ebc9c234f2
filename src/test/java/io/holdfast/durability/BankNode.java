package io.holdfast.durability;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A voter with a bank, whose accounts are keys that call each other. Its only argument is the config of its host. */
public final class BankNode {
  /** The account that takes no deposits. */
  static final String CLOSED = "closed";

  private BankNode() {
  }

  public record Statement(long cents, long sent, long received) {
  }

  public static final class Declined extends RuntimeException {
    public Declined(String message) {
      super(message);
    }
  }

  public static final class Account {
    private final transient Function<String, AccountView> accounts;
    private final boolean isClosed;
    private long cents;
    private long sent;
    private long received;

    Account(boolean isClosed, Function<String, AccountView> accounts) {
      this.isClosed = isClosed;
      this.accounts = accounts;
    }

    public Future<Void> transfer(String to, long amount) {
      if (cents < amount) {
        throw new Declined("overdrawn");
      }
      cents -= amount;
      sent++;
      return accounts.apply(to).deposit(amount);
    }

    public void deposit(long amount) {
      if (isClosed) {
        throw new Declined("the account is closed");
      }
      cents += amount;
      received++;
    }

    public Statement statement() {
      return new Statement(cents, sent, received);
    }
  }

  @SharedType("account")
  public interface AccountView {
    Future<Void> transfer(String to, long amount);

    Future<Void> deposit(long amount);

    Future<Statement> statement();
  }

  /** Blocks, unlike the accounts, so that transactions of both kinds meet. */
  public static final class Auditor {
    private final transient Function<String, AccountView> accounts;

    Auditor(Function<String, AccountView> accounts) {
      this.accounts = accounts;
    }

    public long total(int count) {
      return IntStream.range(0, count).mapToLong(key -> accounts.apply("" + key).statement().await().cents()).sum();
    }
  }

  @SharedType("auditor")
  public interface AuditorView {
    Future<Long> total(int count);
  }

  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
    SharedObjects objects = SharedObjects.connect(vertx).await().throwing(Declined.class);
    Function<String, AccountView> accounts = key -> objects.actor(AccountView.class, key);
    vertx.deployVerticle(SharedVerticle.perKey("account", Account.class,
        key -> new Account(key.equals(CLOSED), accounts)).reading("statement")).await();
    vertx.deployVerticle(SharedVerticle.perKey("auditor", Auditor.class, _ -> new Auditor(accounts)).reading("total"),
        new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD)).await();
    System.out.println("READY {}");
  }
}
