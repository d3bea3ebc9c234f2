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
          %s
        }

        @Test
        void aFactoryReplacesTheSharedDependency() {
          assertEquals(3, ActorKit.<Till>of(TillActor.class, "1").actor().sell("tea").result());
          %s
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

        %s
      }
      """;

  @TempDir
  private Path classes;

  @Test
  void theCodeRuns() throws Exception {
    List<String> left = new ArrayList<>(ShopExample.blocks());
    String example = ShopExample.source("Cart") + ShopExample.source("CartActor") + ShopExample.source("CartTest")
        + ShopExample.source("Stock") + ShopExample.source("StockActor")
        + Files.readString(Path.of("src/test/java/io/holdfast/cluster/Room.java"))
        + Files.readString(Path.of("src/test/java/io/holdfast/cluster/RoomActor.java"));
    assertThat(left.stream().filter(example::contains)).as("the code that the guide has from examples").hasSize(7);
    left.removeIf(example::contains);
    left.remove(block("NavigableMap")); // SharedMethodsTest runs it
    ShopExample.compile(classes);
    SourceCode.compile(classes, "shop.CartTest", ShopExample.source("CartTest"));

    Map<String, String> code = new HashMap<>();
    for (String text : List.of("class Employee", "interface SharedGate", "class GateObject", "package shop",
        "class Buy", "ActorKit<Room>", "void refused", "isPopular", "deployVerticle", "TypeKit", "interface Till",
        "class TillActor", "Actors actors")) {
      code.put(text, block(text));
    }
    assertThat(code.values()).as("the rest").containsExactlyInAnyOrderElementsOf(left);
    for (String type : List.of("class Employee", "interface SharedGate", "class GateObject", "interface Till",
        "class TillActor")) {
      ShopExample.compile(classes, type.split(" ")[1], code.get(type));
    }
    SourceCode.compile(classes, "shop.Buy", code.get("package shop") + code.get("class Buy"));
    ShopExample.compile(classes, "PageTest", PAGE_TEST.formatted(code.get("void refused"), code.get("isPopular"),
        code.get("deployVerticle"), code.get("ActorKit<Room>"), code.get("Actors actors"), code.get("TypeKit")));

    assertTestsPass(11, "shop.CartTest", "shop.PageTest");
  }

  @Test
  void theGuideToRequestsAndTasksShowsItsExampleWhoseTestsPass() throws Exception {
    StringBuilder example = new StringBuilder();
    for (Path source : TicketsExample.sources()) {
      example.append(Files.readString(source));
    }
    List<String> blocks = ShopExample.blocks("docs/requests-and-tasks.md");
    assertThat(blocks).hasSize(7);
    assertThat(blocks.subList(0, 4)).allMatch(example.toString()::contains);
    TicketsExample.compile(classes);
    ShopExample.compile(classes, "Mail", blocks.get(4));
    ShopExample.compile(classes, "HttpMail", MAIL_IMPORTS + blocks.get(5));
    ShopExample.compile(classes, "RatesTest", MAIL_IMPORTS + RATES_TEST.formatted(blocks.get(6)));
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
