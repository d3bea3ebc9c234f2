import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.util.function.Function;

/** Two accounts pay each other at the same moment. Then one refuses a payment. */
public class Transfers {
  static void main() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Host.start(vertx, new HostOptions().setData(Files.createTempDirectory("transfers"))).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      Function<String, AccountView> accounts = key -> objects.actor(AccountView.class, key);
      vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(accounts))
          .reading("balance")).await();

      AccountView ann = accounts.apply("ann");
      AccountView bob = accounts.apply("bob");
      Future.all(ann.deposit(900_000), bob.deposit(900_000)).await();
      Future.all(ann.transfer("bob", 500), bob.transfer("ann", 200)).await();
      System.out.println(ann.transfer("bob", 200_000).map("paid").otherwise(Throwable::getMessage).await());
      System.out.println("ann has " + ann.balance().await() + ", and bob " + bob.balance().await());
    } finally {
      vertx.close().await();
    }
  }
}
