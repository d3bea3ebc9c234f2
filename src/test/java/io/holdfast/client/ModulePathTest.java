package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With Vert.x on the module path, a client must still be able to notice a wait that is given up. */
@LongTest
class ModulePathTest {
  private static final String OPENS = "io.vertx.core/io.vertx.core.impl.future=ALL-UNNAMED";

  @TempDir
  private Path directory;

  /** Connects to a host in its own JVM, and prints the outcome. */
  static final class ModularProgram {
    public static void main(String[] arguments) {
      try {
        System.out.println("count " + SharedObjects.connect(Vertx.vertx()).await().counter("c").get().await());
      } catch (RuntimeException | LinkageError e) {
        System.out.println(e);
      }
      System.exit(0);
    }
  }

  private String run(String... options) throws IOException {
    Map<Boolean, String> paths = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .collect(Collectors.partitioningBy(jar -> Path.of(jar).getFileName().toString()
            .matches("(vertx-core|jackson-(core|databind|annotations)|slf4j-api|netty-(?!transport-native-epoll)).*"),
            Collectors.joining(File.pathSeparator)));
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-p", paths.get(true), "--add-modules", "ALL-MODULE-PATH", "-cp", paths.get(false)));
    command.addAll(List.of(options));
    command.add(ModularProgram.class.getName());
    return CommandRun.program(directory, Map.of(), command).output(60);
  }

  @Test
  void aClientIsRefusedUntilTheFuturesOfVertxAreOpened() throws IOException {
    assertThat(run()).contains("--add-opens " + OPENS).doesNotContain("count 0");
    assertThat(run("--add-opens", OPENS)).contains("count 0");
  }
}
