import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Auctions that a timer closes. They are stored in ./auction-journal, and stay closed through kill -9. */
public class AuctionExample {
  /** An ordinary class that knows nothing about Holdfast. */
  public static class Auctions {
    private final Vertx vertx;
    private final Map<String, Auction> byItem = new HashMap<>();

    private static final class Auction {
      private Instant end; // a time of day means the same on the next node, unlike System.nanoTime()
      private String bidder = "nobody";
      private long price;
      private boolean isClosed;
    }

    Auctions(Vertx vertx) {
      this.vertx = vertx;
    }

    /** Returns false if the item has an auction already. */
    public boolean open(String item, long forMs) {
      Auction auction = new Auction();
      auction.end = Instant.now().plusMillis(forMs);
      if (byItem.putIfAbsent(item, auction) != null) {
        return false;
      }
      startTimer(item, auction);
      return true;
    }

    public boolean bid(String item, String bidder, long price) {
      Auction auction = find(item);
      if (auction.isClosed || price <= auction.price) {
        return false;
      }
      auction.bidder = bidder;
      auction.price = price;
      return true;
    }

    public String status(String item) {
      Auction auction = find(item);
      return item + (auction.isClosed ? " is sold to " : " is open, led by ") + auction.bidder + " at " + auction.price;
    }

    private Auction find(String item) {
      Auction auction = byItem.get(item);
      if (auction == null) {
        throw new IllegalArgumentException("there is no auction for " + item + "; open one first");
      }
      return auction;
    }

    /** Timers end with their instance, so each new instance starts them from the stored times. */
    void startTimers() {
      byItem.forEach((item, auction) -> {
        if (!auction.isClosed) {
          startTimer(item, auction);
        }
      });
    }

    private void startTimer(String item, Auction auction) {
      vertx.setTimer(Math.max(1, Duration.between(Instant.now(), auction.end).toMillis()), fired -> {
        auction.isClosed = true;
        System.out.println("the hammer falls on the " + item);
      });
    }
  }

  public interface AuctionsView {
    Future<Boolean> open(String item, long forMs);

    Future<Boolean> bid(String item, String bidder, long price);

    Future<String> status(String item);
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    Host.start(vertx, new HostOptions().setData(Path.of("auction-journal"))).await();
    vertx.deployVerticle(SharedVerticle.durable("auctions", Auctions.class, () -> new Auctions(vertx))
        .afterRestore(Auctions.class, Auctions::startTimers)
        .reading("status")).await();

    AuctionsView auctions = SharedObjects.connect(vertx).await().existing(AuctionsView.class, "auctions");
    if (auctions.open("lamp", 1_500).await()) {
      auctions.bid("lamp", "ana", 20).await();
    }
    vertx.setPeriodic(0, 1_000, tick -> auctions.status("lamp").onSuccess(System.out::println));
  }
}
