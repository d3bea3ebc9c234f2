package io.holdfast.cli.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.SourceCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The classes that the checklist names. Both count their calls, and version 2 stores ten times the count. Each call of
 * a stock also runs a task, and then adds to the cart {@code sold}.
 */
final class ChecklistShop {
  private static final String CART = """
      package shop;

      import io.holdfast.actor.*;
      import io.holdfast.model.*;
      import io.vertx.core.Future;
      import java.util.Map;

      @SharedType("cart")
      interface Cart {
        Future<Long> add(long count);
      }

      @StateVersion(VERSION)
      public class CartActor extends Actor<CartActor.State> implements Cart, Downgrade<CartActor.State> {
        public record State(long items) {}

        protected State initial() {
          return new State(0);
        }

        protected State upgrade(long version, Map<String, Object> parts) {
          return new State((Long) parts.get("items") * (version < 2 ? UNIT : 1));
        }

        public Object downgrade(long version, State state) {
          return version < 2 ? Map.of("items", state.items() / UNIT) : state;
        }

        public Future<Long> add(long count) {
          setState(new State(state().items() + count * UNIT));
          return Future.succeededFuture(state().items() / UNIT);
        }
      }
      """;
  private static final String STOCK = """
      import holdfast


      @holdfast.task(timeout=30, attempts=100)
      def pack(count: int) -> int:
          return count


      class Stock(holdfast.Actor, type="stock", version=VERSION):
          items: int = 0

          @classmethod
          def upgrade(cls, version, state):
              return {"items": state["items"] * UNIT} if version < 2 else state

          @classmethod
          def downgrade(cls, version, state):
              return {"items": state["items"] // UNIT} if version < 2 else state

          def add(self, count: int) -> int:
              self.items += count * UNIT
              self.task(pack, then=self.packed)(count)
              return self.items // UNIT

          @holdfast.internal
          def packed(self, count: int) -> None:
              self.send("cart", "sold").add(count)
      """;
  private static final String PROGRAM = """
      package shop;

      import io.holdfast.client.*;
      import io.vertx.core.*;
      import java.nio.file.Path;

      public class Program {
        public static void main(String[] arguments) {
          Vertx vertx = Vertx.vertx();
          try {
            %s
            System.out.println("the cart has " + connected.await().actor(Cart.class, "42").add(1).await());
            connected.await().close().await();
          } finally {
            vertx.close();
          }
        }
      }
      """;

  private ChecklistShop() {
  }

  /** Writes the Python module in this version, and builds its jar unless that exists. */
  static void checkOut(Path directory, int version) throws Exception {
    Files.writeString(directory.resolve("stock.py"), inVersion(STOCK, version));
    Path classes = directory.resolve("shop-" + version);
    if (!Files.exists(classes)) {
      SourceCode.compile(classes, "shop.CartActor", inVersion(CART, version));
      assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", classes + ".jar", "-C",
          classes.toString(), ".")).isZero();
    }
  }

  /** Builds a program that connects with this code and adds to cart/42. Returns the command that runs it. */
  static List<String> javaProgram(Path directory, String connect) throws Exception {
    SourceCode.compile(directory.resolve("shop-1"), "shop.Program", PROGRAM.formatted(connect));
    Files.createSymbolicLink(directory.resolve("holdfast.jar"), Path.of("target/holdfast-run.jar").toAbsolutePath());
    return List.of("java -cp shop-1:holdfast.jar shop.Program");
  }

  /** The same in Python, for stock/42. */
  static List<String> pythonProgram(Path directory, String connect) throws Exception {
    Files.writeString(directory.resolve("program.py"), connect + """
        from stock import Stock
        with m:
            print("the stock has", m.actor(Stock, "42").add(1))
        """);
    return List.of("python3 program.py");
  }

  private static String inVersion(String source, int version) {
    String code = version > 1 ? source // a first version must have no conversions
        : source.replace(", Downgrade<CartActor.State>", "").replaceAll("(?s)\\n\\n +(@classmethod|protected State "
            + "upgrade|public Object downgrade).*?(?=\\n\\n)", "");
    return code.replace("VERSION", String.valueOf(version)).replace("UNIT", version == 1 ? "1" : "10");
  }
}
