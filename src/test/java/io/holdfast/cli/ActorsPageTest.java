package io.holdfast.cli;

import static io.holdfast.cli.ShopExample.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** All code of the guide to actors runs, and so do the unit tests of its example. */
@LongTest
class ActorsPageTest {
  private static final String PAGE_TEST = """
      import io.holdfast.bridge.*;
      import io.holdfast.cluster.Room;
      import io.holdfast.cluster.Room.Post;
      import io.holdfast.cluster.RoomActor;
      class PageTest {
        public static class ComplainingCart extends CartActor {
          %s
          %s

          @Override
          public Future<Integer> add(String sku, int count) {
            return isPopular(sku).compose(popular -> super.add(sku, popular ? 1 : count));
          }
        }

        @Test
        void aRefusalComesBackAndAQuestionIsAnswered() {
          ActorKit<Cart> kit = ActorKit.of(ComplainingCart.class, "42");
          kit.stub("stock/tea", call -> call.op().equals("reserved") ? 101 : Integer.parseInt("none"));
          assertEquals(1, kit.actor().add("tea", 5).result());
          assertEquals("complaints", kit.sent().get(1).object());
        }

        @Test
        void anApplicationRunsActors(@org.junit.jupiter.api.io.TempDir Path data) {
          Vertx vertx = Vertx.vertx();
          try {
            Future<Integer> added = %s
            assertEquals(2, added.await());
          } finally {
            vertx.close().await();
          }
        }

        @Test
        void theClientAddsOnceAndGetsTheErrorsOfItsTable(@org.junit.jupiter.api.io.TempDir Path data) throws Exception {
          Vertx vertx = Vertx.vertx();
          try {
            Host host = Host.start(vertx, new HostOptions().setJournal(new io.holdfast.journal.MemoryJournal()))
                .await();
            SharedObjects objects = SharedObjects.connect(vertx).await();
            assertThrows(HoldfastException.NoSuchObject.class, () -> Buy.addTea(objects, "evt_81"));
            vertx.deployVerticle(Actors.of(CartActor.class, StockActor.class)).await();
            String key = "the-key-of-the-shop-in-this-test";
            int port = Bridge.start(host, new BridgeOptions(key.getBytes()).setAddress("127.0.0.1", 0)).await().port();
            Buy.main(new String[] {"127.0.0.1:" + port, Files.writeString(data.resolve("key"), key).toString()});
            Cart cart = objects.actor(Cart.class, "42");
            cart.pay().await();
            assertEquals(2, Buy.addTea(objects, "evt_81"));
            assertThrows(HoldfastException.Failed.class, () -> Buy.addTea(objects, "evt_82"));
            assertThrows(HoldfastException.BadArguments.class, () -> objects.idempotent(cart, "evt_81").pay().await());
            assertThrows(HoldfastException.Denied.class, () -> cart.abandon().await());
          } finally {
            vertx.close().await();
          }
        }

        @Test
        void theKitHasTheEntries() {
          ActorKit<Room> kit = ActorKit.of(RoomActor.class, "lobby");
          kit.actor().post(new Post("ann", "hello"));
          kit.actor().post(new Post("bo", "hi"));
          assertEquals(List.of(new Post("bo", "hi")), kit.actor().before(2, 1).result());
          assertEquals(2, kit.entries("posts", Long.class, Post.class).size());
        }

        @Test
        void aFactoryReplacesTheSharedDependency() {
          assertEquals(3, ActorKit.<Till>of(TillActor.class, "1").actor().sell("tea").result());
          Actors actors = Actors.of(TillActor.class, () -> new TillActor(Map.of("tea", 5L)));
          assertEquals(5, ActorKit.of(actors, Till.class, "1").actor().sell("tea").result());
          Vertx vertx = Vertx.vertx();
          try {
            vertx.deployVerticle(actors).await();
            Host.start(vertx, new HostOptions().setJournal(new io.holdfast.journal.MemoryJournal())).await();
            assertEquals(5, SharedObjects.connect(vertx).await().actor(Till.class, "1").sell("tea").await());
          } finally {
            vertx.close().await();
          }
        }

        @Test
        void thePlainClassIsDurable() {
          assertTrue(ObjectType.ofPlainClass("employee", Employee.class, Set.of()).canLast());
        }

        %s
      }
      """;
  private static final String BUY = """
      package shop;

      import com.fasterxml.jackson.annotation.JsonProperty;
      import io.holdfast.actor.*;
      import io.holdfast.client.*;
      import io.holdfast.error.*;
      import io.holdfast.model.*;
      import io.vertx.core.Future;
      import io.vertx.core.Vertx;
      import java.math.BigDecimal;
      import java.nio.file.*;
      import java.time.*;
      import java.util.*;

      public class Buy {
        static final Set<ErrorCode> NO_ANSWER =
            Set.of(ErrorCode.UNAVAILABLE, ErrorCode.TIMEOUT, ErrorCode.CANCELLED, ErrorCode.UNKNOWN);

        static int addTea(SharedObjects objects, String eventId) throws InterruptedException {
          Cart cart = objects.actor(Cart.class, "42");
          for (int attempt = 1; ; attempt++) {
            try {
              return objects.idempotent(cart, eventId).add("tea", 2).await();
            } catch (HoldfastException error) {
              if (!NO_ANSWER.contains(error.code()) || attempt == 10) {
                throw error;
              }
            }
          }
        }

        public static void main(String[] args) throws Exception {
          String authkey = Files.readString(Path.of(args[1])).strip();
          Vertx vertx = Vertx.vertx();
          try {
            SharedObjects objects = SharedObjects.connect(vertx, args[0], authkey).await();
            System.out.println(addTea(objects, "evt_81"));
          } finally {
            vertx.close().await();
          }
        }
      }
      """;
  private static final String TILL = """
      @SharedType("till")
      @StateVersion(1)
      public interface Till {
        Future<Long> sell(String sku);
      }
      """;
  private static final String TILL_ACTOR = """
      @Refusals
      @StateVersion(1)
      public class TillActor extends Actor<TillActor.State> implements Till {
        public record State(long total) {}

        private static class Shared { // initialized on first use, so tests skip it
          static final Map<String, Long> PRICES = Map.of("tea", 3L);
        }

        private final Map<String, Long> prices;

        public TillActor() {
          this(Shared.PRICES);
        }

        public TillActor(Map<String, Long> prices) {
          this.prices = prices;
        }

        @Override
        protected State initial() {
          return new State(0);
        }

        @Override
        public Future<Long> sell(String sku) {
          setState(new State(state().total() + prices.get(sku)));
          return Future.succeededFuture(state().total());
        }
      }
      """;
  private static final String HTTP_MAIL = """
      public record HttpMail(HttpClient client, URI provider) implements Mail {
        public HttpMail() {
          this(HttpClient.newHttpClient(), URI.create(System.getenv("MAIL_URL")));
        }

        @Override
        public void deliver(String tenant, String mailId, String text) throws Exception {
          var response = client.send(HttpRequest.newBuilder(provider).header("Idempotency-Key", mailId)
              .POST(HttpRequest.BodyPublishers.ofString(text)).build(), HttpResponse.BodyHandlers.discarding());
          if (response.statusCode() == 429) {
            String after = response.headers().firstValue("Retry-After").orElse(""); // may be a date
            throw new Throttled(Duration.ofSeconds(after.matches("[0-9]{1,9}") ? Long.parseLong(after) : 5), "429");
          } else if (response.statusCode() >= 300) {
            throw new IllegalStateException("status " + response.statusCode());
          }
        }
      }
      """;
  private static final String MAIL_IMPORTS = "import java.net.URI; import java.net.http.*; import java.time.*;";
  private static final String RATES_TEST = """
      class RatesTest {
        @SharedType("sender")
        public interface Sender {
          Future<Void> mail(String tenant, String id);
        }

        public static class SenderActor extends Actor<SenderActor.State> implements Sender {
          public record State(long unused) {}

          @Override
          protected State initial() {
            return new State(0);
          }

          @Override
          public Future<Void> mail(String tenant, String id) {
            task(Mail.class, Mail::deliver, tenant, id, "hello").attempts(1);
            return Future.succeededFuture();
          }
        }

        private final Vertx vertx = Vertx.vertx();

        @org.junit.jupiter.api.AfterEach
        void close() {
          vertx.close().await();
        }

        @Test
        void eachTenantKeepsItsRateAndWaitsWhenThrottled() {
          List<String> seen = new java.util.concurrent.CopyOnWriteArrayList<>();
          int port = vertx.createHttpServer().requestHandler(request -> request.end().onSuccess(read -> {
            seen.add(request.getHeader("Idempotency-Key"));
            request.response().setStatusCode(seen.size() == 2 || seen.size() == 3 ? 429 : 200)
                .putHeader("Retry-After", seen.size() == 2 ? "20" : "Fri, 31 Dec 1999 23:59:59 GMT").end();
          })).listen(0, "127.0.0.1").await().actualPort();
          Mail mail = new HttpMail(HttpClient.newHttpClient(), URI.create("http://127.0.0.1:" + port));
          var kit = ActorKit.of(Actors.of(SenderActor.class).withTasks(Mail.class, mail), Sender.class, "1");
          List.of("a1", "a2", "b1").forEach(id -> kit.actor().mail(id.substring(0, 1), id));
          assertEquals(List.of("a1", "b1"), seen);
          kit.advance(Duration.ofSeconds(4));
          assertEquals(3, seen.size());
          kit.advance(Duration.ofSeconds(15));
          assertEquals(4, seen.size());
          kit.advance(Duration.ofSeconds(15));
          assertEquals(List.of("a1", "b1", "a2", "a2", "b1"), seen);
          assertEquals(List.of(), kit.failed());
        }

        @Test
        void eachCustomerIsAdmittedFiveTimes() {
          SharedObjects objects = SharedObjects.connect(vertx).await();
          assertEquals(5, IntStream.range(0, 6).filter(call -> admit(objects, "ann").await()).count());
          assertTrue(admit(objects, "bob").await());
        }

        static Future<Boolean> admit(SharedObjects objects, String customer) {
          return objects.withIdleTtl(Duration.ofMinutes(10)).limiter("calls-" + customer, 5, Duration.ofMinutes(1))
              .tryAcquire().map(attempt -> attempt.acquired());
        }
      }
      """;

  @TempDir
  private Path classes;

  @Test
  void theCodeRuns() throws Exception {
    List<String> left = new ArrayList<>(ShopExample.blocks());
    String example = ShopExample.source("Cart") + ShopExample.source("CartActor") + ShopExample.source("CartTest");
    assertThat(left.stream().filter(example::contains)).as("the code that the guide has from examples").hasSize(3);
    left.removeIf(example::contains);
    left.remove(block("NavigableMap")); // SharedMethodsTest runs it
    ShopExample.compile(classes);
    SourceCode.compile(classes, "shop.CartTest", ShopExample.source("CartTest"));

    Map<String, String> code = new HashMap<>();
    for (String text : List.of("class Employee", "interface SharedGate", "class GateObject", "void refused",
        "isPopular", "deployVerticle", "TypeKit")) {
      code.put(text, block(text));
    }
    assertThat(code.values()).as("the rest").containsExactlyInAnyOrderElementsOf(left);
    for (String type : List.of("class Employee", "interface SharedGate", "class GateObject")) {
      ShopExample.compile(classes, type.split(" ")[1], code.get(type));
    }
    ShopExample.compile(classes, "Till", TILL);
    ShopExample.compile(classes, "TillActor", TILL_ACTOR);
    SourceCode.compile(classes, "shop.Buy", BUY);
    ShopExample.compile(classes, "PageTest", PAGE_TEST.formatted(code.get("void refused"), code.get("isPopular"),
        code.get("deployVerticle"), code.get("TypeKit")));

    assertTestsPass(11, "shop.CartTest", "shop.PageTest");
  }

  @Test
  void theTicketsExampleAndTheRateOfTheGuideToTasksPassTheirTests() throws Exception {
    TicketsExample.compile(classes);
    ShopExample.compile(classes, "Mail", ShopExample.blocks("docs/requests-and-tasks.md").getLast());
    ShopExample.compile(classes, "HttpMail", MAIL_IMPORTS + HTTP_MAIL);
    ShopExample.compile(classes, "RatesTest", MAIL_IMPORTS + RATES_TEST);
    assertTestsPass(7, "tickets.OrderTest", "shop.RatesTest");
  }

  private void assertTestsPass(int count, String... names) throws Exception {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
      for (String name : names) {
        request.selectors(selectClass(loader.loadClass(name)));
      }
      LauncherFactory.create().execute(request.build(), results);
    }
    assertThat(results.getSummary().getFailures()).extracting(failure -> failure.getException().toString()).isEmpty();
    assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(count);
  }

  @Test
  void theProjectOfTheExampleUsesThisVersion() throws Exception {
    Matcher own = Pattern.compile("<artifactId>holdfast</artifactId>\\s*(<version>[^<]+<)")
        .matcher(Files.readString(Path.of("pom.xml")));
    assertThat(own.find()).isTrue();
    assertThat(Files.readString(ShopExample.DIRECTORY.resolve("pom.xml"))).contains(own.group(1));
    assertThat(Files.readString(TicketsExample.DIRECTORY.resolve("pom.xml"))).contains(own.group(1));
  }
}
