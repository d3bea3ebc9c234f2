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
        void theSecondVersionAndThePlainClassWork() {
          ActorKit<Stock> kit = ActorKit.of(StockActor.class, "tea");
          kit.actor().reserve(3);
          assertEquals(3, kit.restart(Actors.of(Second.StockActor.class)).actor().reserved().result());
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
    String example = ShopExample.source("Cart") + ShopExample.source("CartActor") + ShopExample.source("CartTest");
    assertThat(left.stream().filter(example::contains)).as("the code that the guide has from the example").hasSize(3);
    left.removeIf(example::contains);
    ShopExample.compile(classes);
    SourceCode.compile(classes, "shop.CartTest", ShopExample.source("CartTest"));

    Map<String, String> code = new HashMap<>();
    for (String text : List.of("class Employee", "interface SharedGate", "class GateObject", "@StateVersion(2)",
        "void refused", "isPopular", "deployVerticle", "TypeKit")) {
      code.put(text, block(text));
    }
    assertThat(code.values()).as("the rest").containsExactlyInAnyOrderElementsOf(left);
    for (String type : List.of("class Employee", "interface SharedGate", "class GateObject")) {
      ShopExample.compile(classes, type.split(" ")[1], code.get(type));
    }
    ShopExample.compile(classes, "Second", "class Second {\n"
        + code.get("@StateVersion(2)").replace("public class", "public static class") + "}");
    ShopExample.compile(classes, "PageTest", PAGE_TEST.formatted(code.get("void refused"), code.get("isPopular"),
        code.get("deployVerticle"), code.get("TypeKit")));

    assertTestsPass(7, "shop.CartTest", "shop.PageTest");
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

  @Test
  void theGuideToEntriesShowsTheRoomThatHostsAreTestedWith() throws Exception {
    List<String> blocks = ShopExample.blocks("docs/entries.md");
    assertThat(blocks).hasSize(2).first()
        .matches(Files.readString(Path.of("src/test/java/io/holdfast/cluster/RoomActor.java"))::contains);
    ShopExample.compile(classes, "RoomTest", """
        import io.holdfast.cluster.Room;
        import io.holdfast.cluster.Room.Post;
        import io.holdfast.cluster.RoomActor;
        class RoomTest {
          @Test
          void theKitHasTheEntries() {
            %s
          }
        }
        """.formatted(blocks.get(1)));
    assertTestsPass(1, "shop.RoomTest");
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
