package io.holdfast.host.slow;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Cluster;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.PlainNodes;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends a slow object far more than fits its own heap, then calls a dict, and prints what has happened. */
public final class FloodMain {
  private FloodMain() {
  }

  /** Takes the object's name, and the kind and the address of the way to it. */
  public static void main(String[] arguments) {
    String[] way = arguments[1].split(" ");
    SharedObjects objects = switch (way[0]) {
      case "bridge" -> SharedObjects.connect(Vertx.vertx(), way[1], Floods.KEY).await();
      case "memory" -> SharedObjects.connect(PlainNodes.join(way[1])).await();
      default -> SharedObjects.connect(Cluster.join(LocalCluster.options(way[1])).await()).await();
    };
    Grinder.Calls slow = objects.existing(Grinder.Calls.class, arguments[0]);
    slow.grind(0, "").await();
    AtomicInteger refused = new AtomicInteger();
    for (int i = 1; i <= 50_000; i++) {
      slow.grind(i, "x".repeat(10_000)).onFailure(e -> refused.addAndGet(e instanceof Unavailable
          && e.getMessage().contains("did not run") ? 1 : 0));
      if (i % 1_000 == 0) {
        objects.dict("beside-" + arguments[0], String.class, Integer.class).set("sent", i).await();
      }
    }
    System.out.println("REFUSED " + refused);
    Runtime.getRuntime().halt(0);
  }
}
