package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The classes of {@code examples/tickets}. */
public final class TicketsExample {
  public static final Path DIRECTORY = Path.of("examples/tickets");

  private TicketsExample() {
  }

  static List<Path> sources() throws IOException {
    return sources("src");
  }

  private static List<Path> sources(String directory) throws IOException {
    return Directories.walk(DIRECTORY.resolve(directory)).filter(file -> file.toString().endsWith(".java")).toList();
  }

  /** With its unit tests. */
  public static void compile(Path classes) throws IOException {
    compile(classes, sources());
  }

  public static void compileSecondVersion(Path classes) throws IOException {
    Map<Path, Path> byName = new HashMap<>();
    Stream.concat(sources("src/main").stream(), sources("version-2").stream())
        .forEach(file -> byName.put(file.getFileName(), file));
    compile(classes, byName.values());
  }

  private static void compile(Path classes, Collection<Path> sources) {
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, Stream.concat(Stream.of("-parameters",
        "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()),
        sources.stream().map(Path::toString)).toArray(String[]::new)))
        .as("what the compiler returns").isZero();
  }
}
