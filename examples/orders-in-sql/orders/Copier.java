package orders;

import io.holdfast.client.ConsumeOptions;
import io.holdfast.client.SharedObjects;
import io.vertx.core.Vertx;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import orders.OrderTable.Change;

/** Copies changes into the table. Arguments: the address of the host, and "copy" or "compare". */
public class Copier {
  public static void main(String[] args) throws SQLException, InterruptedException {
    SharedObjects objects = SharedObjects.connect(Vertx.vertx(), args[0], System.getenv("HOLDFAST_AUTHKEY")).await();
    OrderTable table = new OrderTable();
    Semaphore copied = new Semaphore(0);
    objects.consumeBlocking(objects.queue("order-changes", Change.class), new ConsumeOptions().setConcurrency(8),
        job -> {
          table.apply(job.item());
          copied.release();
        });
    if (args[1].equals("copy")) {
      copied.acquire(200);
      System.out.println("at work");
      return;
    }
    Set<Change> found = objects.states(Order.class, Order.State.class).toList().await().stream()
        .map(order -> new Change(order.key(), order.number(), order.state())).collect(Collectors.toSet());
    while (!table.all().equals(found)) {
      // The changes that a killed copier had taken come back when its session ends.
      if (!copied.tryAcquire(Math.max(1, copied.availablePermits()), 1, TimeUnit.MINUTES)) {
        System.out.println("the table differs from a search, and no more changes come");
        System.exit(1);
      }
    }
    System.out.println("the table equals a search: " + found.size() + " orders");
    System.exit(0);
  }
}
