package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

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

/** The Java code of the guide to states runs against a host. */
@LongTest
class StatesPageTest {
  private static final Path ORDERS = Path.of("examples/orders-in-sql/orders");
  /** Each numbered place takes a block of the guide. The first block, which is from the example, is not counted. */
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
        %4$s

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
          %1$s
          expect("status=PAYING, total=120.00");
          objects.states(Order.class, Order.State.class).where("status", PAYING).where("total", ">=", 100)
              .handler(found -> show(found.key() + ": " + found.state()));
          expect("42: State[status=PAYING");
          %2$s
          objects.until(order, Order.State.class, s -> s.status() == CANCELLED).await(60, TimeUnit.SECONDS);
          %3$s
          assertEquals(CANCELLED, outcome.await().status());
          expect("status=CANCELLED");
          %5$s
          expect("ann: Bid[amount=5");
          %6$s
          assertEquals(new Bid(5, true), accepted.await(60, TimeUnit.SECONDS));
          expect("5");
          StoredState item = objects.queue("bid-changes", StoredState.class).get(Wait.forever()).await();
          %8$s
          expect("ann: Bid[amount=5");
          %7$s
          expect("status=PAYING");
          expect("status=CANCELLED");
          return null;
        }
      }
      """;

  @Test
  void theJavaOfTheGuideRuns(@TempDir Path classes, @TempDir Path data) throws Exception {
    List<String> blocks = ShopExample.blocks("docs/states.md");
    assertThat(blocks).hasSize(9);
    assertThat(Files.readString(ORDERS.resolve("Order.java"))).contains(blocks.get(0));
    for (String name : List.of("Order", "OrderActor")) {
      SourceCode.compile(classes, "orders." + name, Files.readString(ORDERS.resolve(name + ".java")));
    }
    SourceCode.compile(classes, "orders.Guide",
        GUIDE.formatted(blocks.stream().skip(1).map(block -> block.replace("System.out.println", "show")).toArray()));

    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()});
        KeptHost kept = KeptHost.start(data)) {
      ((Callable<?>) loader.loadClass("orders.Guide").getConstructor(KeptHost.class).newInstance(kept)).call();
    }
  }
}
