package orders;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Places, pays and forgets orders until there is a file "stop". The argument is the address of the host. */
public class Customers {
  private static final int ORDERS = 100;
  /** A busy machine may need longer to restart the host than the 30 s that a call waits by default. */
  private static final Duration RESTART = Duration.ofMinutes(5);

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = SharedObjects.connect(vertx,
          BridgeAddress.of(args[0], System.getenv("HOLDFAST_AUTHKEY")).withPatience(RESTART)).await();
      for (int turn = 0; turn % ORDERS != 0 || !Files.exists(Path.of("stop")); turn++) {
        int key = turn % ORDERS;
        Order order = objects.within(objects.actor(Order.class, "" + key), RESTART);
        order.place(BigDecimal.valueOf(turn, 2)).await();
        (key % 10 == 0 ? order.forget() : order.pay()).await();
      }
      objects.close().await();
    } finally {
      vertx.close();
    }
  }
}
