import io.holdfast.host.SharedVerticle;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Vertx;
import java.nio.file.Path;

public class BoxOffice {
  static SharedVerticle seats(Vertx vertx) {
    return SharedVerticle.durable("seats", Seats.class, () -> new Seats(vertx))
        .afterRestore(Seats.class, Seats::startTimer)     // runs on each new instance
        .listenerRemoval(Seats.class, "removeListener")   // runs when a listener's client is gone
        .reading("held");
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(HostVerticle.voter(Path.of("box"), 1).bridge("127.0.0.1:7870")).await();
    vertx.deployVerticle(seats(vertx)).await();
    System.out.println("seats are on sale");
  }
}
