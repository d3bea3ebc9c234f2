package io.holdfast.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes of {@code examples/java-actors}, and the code of the guides to actors and plain classes. */
public final class ShopExample {
  public static final Path DIRECTORY = Path.of("examples/java-actors");
  private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)\n```", Pattern.DOTALL);
  /** What the guide leaves out. */
  private static final String HEAD = """
      package shop;
      import static org.junit.jupiter.api.Assertions.*;
      import io.holdfast.actor.*;
      import io.holdfast.client.*;
      import io.holdfast.error.*;
      import io.holdfast.host.*;
      import io.holdfast.model.*;
      import io.holdfast.object.*;
      import io.vertx.core.*;
      import java.nio.file.*;
      import java.util.*;
      import java.util.stream.*;
      import org.junit.jupiter.api.Test;
      """;

  private ShopExample() {
  }

  public static String source(String name) throws IOException {
    return Files.readString(DIRECTORY.resolve((name.endsWith("Test") ? "src/test" : "src/main") + "/java/shop/" + name
        + ".java"));
  }

  /** Compiles the actors of the example. */
  public static void compile(Path classes) throws Exception {
    for (String name : List.of("Stock", "Cart", "StockActor", "CartActor")) {
      SourceCode.compile(classes, "shop." + name, source(name));
    }
  }

  /** The same, with a stock that a test can fill directly, and whose class may have any version. */
  public static void compileWithOpenStock(Path classes) throws Exception {
    compile(classes);
    SourceCode.compile(classes, "shop.Stock", source("Stock").replace("@Internal", "").replace("@StateVersion(1)", ""));
  }

  /** Compiles a class of the package {@code shop}, with the imports that the guide leaves out. */
  public static void compile(Path classes, String name, String code) throws Exception {
    SourceCode.compile(classes, "shop." + name, HEAD + code);
  }

  static List<String> blocks() throws IOException {
    return Stream.of(blocks("docs/actors.md"), blocks("docs/reference/actors.md"), blocks("docs/plain-classes.md"))
        .flatMap(List::stream).toList();
  }

  static List<String> blocks(String page) throws IOException {
    return BLOCK.matcher(Files.readString(Path.of(page))).results().map(block -> block.group(1)).toList();
  }

  /** The first piece of code in the guides that has this text. */
  public static String block(String text) throws IOException {
    return blocks().stream().filter(block -> block.contains(text)).findFirst()
        .orElseThrow(() -> new AssertionError("docs/actors.md and docs/plain-classes.md have no code with "
            + text));
  }
}
