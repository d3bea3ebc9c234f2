package io.holdfast.cli;

import io.holdfast.host.KeptHost;
import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client reads, edits, follows and copies the states of actors. {@code KeyGuidesTest} does so for keys. */
@LongTest
class StatesPageTest {
  private static final Path ORDERS = Path.of("examples/orders-in-sql/orders");
  /** Takes the consumer of {@code docs/states.md}. */
  private static final String GUIDE = """
      package orders;
      import static orders.Order.Status.*;
      import static org.junit.jupiter.api.Assertions.*;
      import io.holdfast.actor.*;
      import io.holdfast.client.*;
      import io.holdfast.host.KeptHost;
      import io.holdfast.model.*;
      import io.holdfast.overview.StoredState;
      import io.vertx.core.Future;
      import java.math.BigDecimal;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      import orders.Guide.Auction.Bid;

      public class Guide implements Callable<Void> {
        @SharedType("auction")
        @ChangesTo("bid-changes")
        public interface Auction {
          record Bid(long amount, boolean accepted) {}

          Future<Void> bid(String bidder, long amount);

          @Operation(reads = true)
          Future<Bid> bidOf(String bidder);

          @Operation(reads = true)
          Future<Long> highest();
        }

        public static class AuctionActor extends Actor<AuctionActor.Lot> implements Auction {
          public record Lot(String title) {}
          private final Entries<String, Bid> bids = entries("bids", String.class, Bid.class);
          protected Lot initial() { return new Lot("A teapot"); }
          public Future<Bid> bidOf(String bidder) { return bids.get(bidder); }
          public Future<Long> highest() { return bids.get("ann").map(Bid::amount); }
          public Future<Void> bid(String bidder, long amount) {
            bids.put(bidder, new Bid(amount, true));
            return Future.succeededFuture();
          }
        }

        private final BlockingQueue<Object> shown = new LinkedBlockingQueue<>();
        private final KeptHost kept;

        public Guide(KeptHost kept) { this.kept = kept; }
        void show(Object line) { shown.add(line); }
        void upsert(Object change) { show(change); }
        void expect(String text) throws Exception {
          String line = String.valueOf(shown.poll(60, TimeUnit.SECONDS));
          assertTrue(line.contains(text), line + " lacks " + text);
        }

        public Void call() throws Exception {
          kept.make("queue", "order-changes").make("queue", "bid-changes");
          kept.host().vertx().deployVerticle(Actors.of(OrderActor.class, AuctionActor.class)).await();
          SharedObjects objects = SharedObjects.connect(kept.host().vertx()).await();
          objects.actor(Order.class, "42").place(new BigDecimal("120.00")).await();
          Auction auction = objects.actor(Auction.class, "7");
          auction.bid("ann", 5).await();
          Order order = objects.actor(Order.class, "42");
          objects.state(order, Order.State.class).onSuccess(now -> show(now.state()));
          expect("status=PAYING, total=120.00");
          objects.states(Order.class, Order.State.class).where("status", PAYING).where("total", ">=", 100)
              .handler(found -> show(found.key() + ": " + found.state()));
          expect("42: State[status=PAYING");
          objects.mend(order, Order.State.class,
              old -> new Order.State(CANCELLED, old.total(), old.placed()));
          objects.until(order, Order.State.class, s -> s.status() == CANCELLED).await(60, TimeUnit.SECONDS);
          Future<Order.State> outcome = objects.until(objects.within(order, Duration.ofSeconds(30)), Order.State.class,
              s -> s.status() != PAYING);
          objects.follow(order, Order.State.class).handler(now -> show(now.state()));
          assertEquals(CANCELLED, outcome.await().status());
          expect("status=CANCELLED");
          objects.entries("auction/7", "bids", String.class, Bid.class).from("a").before("n")
              .handler(bid -> show(bid.key() + ": " + bid.value()));
          expect("ann: Bid[amount=5");
          Future<Bid> accepted = objects.until(auction, a -> a.bidOf("ann"), bid -> bid != null && bid.accepted());
          AnswerStream<Long> prices = objects.follow(auction, Auction::highest).handler(price -> show(price));
          assertEquals(new Bid(5, true), accepted.await(60, TimeUnit.SECONDS));
          expect("5");
          StoredState item = objects.queue("bid-changes", StoredState.class).get(Wait.forever()).await();
          EntryChanges<String, Bid> bids = ActorState.of(item, Object.class).changed("bids", String.class, Bid.class);
          bids.put().forEach(bid -> show(bid.key() + ": " + bid.value()));
          expect("ann: Bid[amount=5");
          %s
          expect("status=PAYING");
          expect("status=CANCELLED");
          return null;
        }
      }
      """;

  @Test
  void theJavaOfTheGuideRuns(@TempDir Path classes, @TempDir Path data) throws Exception {
    String consumer = ShopExample.blocks("docs/states.md").getLast();
    for (String name : List.of("Order", "OrderActor")) {
      SourceCode.compile(classes, "orders." + name, Files.readString(ORDERS.resolve(name + ".java")));
    }
    SourceCode.compile(classes, "orders.Guide", GUIDE.formatted(consumer));

    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()});
        KeptHost kept = KeptHost.start(data)) {
      ((Callable<?>) loader.loadClass("orders.Guide").getConstructor(KeptHost.class).newInstance(kept)).call();
    }
  }
}
