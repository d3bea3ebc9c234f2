package tickets;

import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.Wait;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/** Twenty orders, two of them for the same seat. Arguments: the address of the host, and "order" or "wait". */
public class Fans {
  private static final int ORDERS = 20;

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = SharedObjects.connect(vertx, args[0], System.getenv("HOLDFAST_AUTHKEY")).await();
      if (args[1].equals("order")) {
        for (int key = 1; key <= ORDERS; key++) {
          String customer = key % 4 == 0 ? "ann" : "fan" + key;
          objects.actor(Order.class, "" + key).place(customer, "jazz", List.of(Math.min(key, ORDERS - 1))).await();
        }
        System.out.println(ORDERS + " orders are placed");
      } else {
        List<String> mails = new ArrayList<>();
        while (mails.size() < ORDERS) {
          mails.add(objects.queue("mail", String.class).get(Wait.forever()).await());
        }
        long confirmed = mails.stream().filter(mail -> mail.endsWith("CONFIRMED")).count();
        System.out.println(confirmed + " orders are confirmed, and " + (ORDERS - confirmed) + " are cancelled");
        System.out.println(objects.actor(Event.class, "jazz").sold().await() + " seats are sold");
        ActorPage<OrderActor.State> latest = objects.states(Order.class, OrderActor.State.class)
            .where("customer", "ann").orderBy("-placed").page(3).await();
        System.out.println("Ann's latest orders are " + latest.states().stream().map(ActorState::key).toList()
            + "; the search has read " + latest.read() + " states");
      }
      objects.close().await();
    } finally {
      vertx.close();
    }
  }
}
