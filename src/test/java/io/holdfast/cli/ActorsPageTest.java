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
            Host host = Host.start(vertx, new HostOptions()).await();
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
        void thePlainClassIsDurable() {
          assertTrue(ObjectType.ofPlainClass("employee", Employee.class, Set.of()).canLast());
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
        "class Buy", "ActorKit<Room>", "void refused", "isPopular", "deployVerticle", "TypeKit")) {
      code.put(text, block(text));
    }
    assertThat(code.values()).as("the rest").containsExactlyInAnyOrderElementsOf(left);
    for (String type : List.of("class Employee", "interface SharedGate", "class GateObject")) {
      ShopExample.compile(classes, type.split(" ")[1], code.get(type));
    }
    SourceCode.compile(classes, "shop.Buy", code.get("package shop") + code.get("class Buy"));
    ShopExample.compile(classes, "PageTest", PAGE_TEST.formatted(code.get("void refused"), code.get("isPopular"),
        code.get("deployVerticle"), code.get("ActorKit<Room>"), code.get("TypeKit")));

    assertTestsPass(10, "shop.CartTest", "shop.PageTest");
  }

  @Test
  void theGuideToRequestsAndTasksShowsItsExampleWhoseTestsPass() throws Exception {
    StringBuilder example = new StringBuilder();
    for (Path source : TicketsExample.sources()) {
      example.append(Files.readString(source));
    }
    assertThat(ShopExample.blocks("docs/requests-and-tasks.md")).hasSize(4).allMatch(example.toString()::contains);
    TicketsExample.compile(classes);
    assertTestsPass(5, "tickets.OrderTest");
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
