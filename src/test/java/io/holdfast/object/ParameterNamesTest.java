package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.SourceCode;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without {@code -parameters} the compiler forgets the names that clients give options and arguments by. */
class ParameterNamesTest {
  private static final String GATE = """
      import io.holdfast.model.*;
      import io.holdfast.object.SharedObject;
      import io.vertx.core.Future;
      import java.util.stream.Stream;

      @SharedType(value = "gate", doc = "Opens.")
      interface SharedGate {
        @Operation("Opens it.") Future<Void> open(int width);
      }

      public class Gate extends SharedObject<Gate.Fact> implements SharedGate {
        public sealed interface Fact permits Opened {}
        public record Opened() implements Fact {}
        public Future<Void> open(int width) { return Future.succeededFuture(); }
        protected void apply(Fact fact) {}
        protected Stream<Fact> snapshot() { return Stream.of(); }
      }
      """;
  private static final String STOCK = """
      public class Stock {
        public Stock(int initial) {}
        public int count() { return 0; }
      }
      """;

  @TempDir
  Path directory;

  @SuppressWarnings("unchecked")
  private Class<? extends SharedObject<?>> compile(String name, String code, String... options) throws Exception {
    SourceCode.compile(directory, name, code, List.of(options));
    try (URLClassLoader loader = new URLClassLoader(new URL[]{directory.toUri().toURL()})) {
      Class<?> compiled = loader.loadClass(name);
      compiled.getDeclaredMethods(); // loads the other classes, too
      return (Class<? extends SharedObject<?>>) compiled;
    }
  }

  @Test
  void aTypeWithoutNamesIsRefusedWhenItIsRead() throws Exception {
    Class<? extends SharedObject<?>> gate = compile("Gate", GATE);
    assertThatThrownBy(() -> ObjectType.of(gate)).isInstanceOf(IllegalArgumentException.class).hasMessage(
        "SharedGate was compiled without the names of its parameters, which clients use; compile with -parameters");
    assertThat(ObjectType.of(compile("Gate", GATE, "-parameters")).name()).isEqualTo("gate");
  }

  @Test
  void aPlainClassNeedsTheNamesOfItsOptionsOnlyIfItIsDurable() throws Exception {
    assertThat(ObjectType.ofPlainClass("stock", compile("Stock", STOCK), Set.of()).hasOption("arg0")).isTrue();
    Class<?> stock = compile("Stock", STOCK.replace("public class Stock {", """
        @io.holdfast.model.StateVersion(1)
        public class Stock implements io.holdfast.model.StateForm<Stock.State> {
          public record State() {}
          public State state() { return new State(); }
          public void restore(State state) {}
        """));
    assertThatThrownBy(() -> ObjectType.ofPlainClass("stock", stock, Set.of()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageStartingWith("Stock was compiled without the names");
    assertThat(ObjectType.ofPlainInstance("stock", stock, Set.of()).name()).as("needs no options").isEqualTo("stock");
  }
}
