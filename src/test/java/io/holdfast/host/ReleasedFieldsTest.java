package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The durable objects that releases have stored. See {@code src/test/released/README.md}. */
@LongTest
class ReleasedFieldsTest {
  static List<Path> archives() throws IOException {
    try (Stream<Path> releases = Files.list(Path.of("src/test/released").toAbsolutePath())) {
      return releases.map(each -> each.resolve("durable.tar.gz")).filter(Files::exists).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  void theyGoOnLikeInstancesThatWereNeverStored(Path archive, @TempDir Path directory) throws Exception {
    assertThat(CommandRun.program(directory, Map.of(), List.of("tar", "-xzf", archive.toString())).ended().code())
        .isZero();
    Path stored = directory.resolve("classes");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", "-cp",
        stored + File.pathSeparator + System.getProperty("java.class.path"), "-d", stored.toString(),
        "src/test/released/durable/Heirlooms.java")).as("the deployments, with their upgrade steps").isZero();
    URL classes = stored.toUri().toURL();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, getClass().getClassLoader())) {
      Method steps = loader.loadClass("durable.Heirlooms").getMethod("run", Path.class, int.class, int.class);
      assertThat((List<?>) steps.invoke(null, directory.resolve("data"), 4, 5)).isEmpty();
      assertThat((List<?>) steps.invoke(null, directory.resolve("data"), 6, 6)).as("after a second start").isEmpty();
    }
  }
}
