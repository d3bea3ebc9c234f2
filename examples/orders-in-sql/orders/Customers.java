package orders;

import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;

/** Places, pays and forgets orders until there is a file "stop". The argument is the address of the host. */
public class Customers {
  private static final int ORDERS = 100;

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = SharedObjects.connect(vertx, args[0], System.getenv("HOLDFAST_AUTHKEY")).await();
      for (int turn = 0; turn % ORDERS != 0 || !Files.exists(Path.of("stop")); turn++) {
        int key = turn % ORDERS;
        Order order = objects.actor(Order.class, "" + key);
        order.place(BigDecimal.valueOf(turn, 2)).await();
        (key % 10 == 0 ? order.forget() : order.pay()).await();
      }
      objects.close().await();
    } finally {
      vertx.close();
    }
  }
}
