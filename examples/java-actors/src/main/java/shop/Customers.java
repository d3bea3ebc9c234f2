package shop;

import io.holdfast.client.SharedObjects;
import io.holdfast.model.Wait;
import io.vertx.core.Vertx;
import java.util.Map;

/** Ann pays for her tea, and Bob walks away. Arguments: the addresses of the hosts, and "fill" or "watch". */
public class Customers {
  record Abandoned(String cart, Map<String, Integer> items) {}

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = SharedObjects.connect(vertx, args[0], System.getenv("HOLDFAST_AUTHKEY")).await();
      Cart ann = objects.actor(Cart.class, "ann");
      if (args[1].equals("fill")) {
        ann.add("tea", 2).compose(count -> ann.pay()).await();
        objects.actor(Cart.class, "bob").add("tea", 3).await();
        System.out.println("ann has paid for 2 tea, and bob has 3 in his cart");
      } else {
        Abandoned left = objects.queue("abandoned", Abandoned.class).get(Wait.forever()).await();
        System.out.println(left.cart() + " has abandoned " + left.items());
        System.out.println("ann still has " + ann.items().await());
      }
      objects.close().await();
    } finally {
      vertx.close();
    }
  }
}
