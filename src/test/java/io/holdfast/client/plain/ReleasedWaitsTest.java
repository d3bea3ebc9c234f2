package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what plain classes that wait do with what they did in 0.6 and 0.7. Their directory has a README. */
@LongTest
class ReleasedWaitsTest {
  private static final Path WAITS = Path.of("src/test/released/odd/waits");
  private static final long PATIENCE_MS = 20_000;

  /** The line of each scene that the release has answered. */
  private static Map<String, String> answeredBy(String release) throws IOException {
    Map<String, String> lines = new TreeMap<>();
    Files.readAllLines(WAITS.resolve(release + ".txt")).stream()
        .filter(line -> !line.endsWith("| hangs") && !line.endsWith("| refused"))
        .forEach(line -> lines.put(line.substring(0, line.indexOf('|')), line));
    return lines;
  }

  @Test
  void aClassAnswersAsInTheFirstReleaseThatRanIt(@TempDir Path classes) throws Exception {
    Map<String, String> expected = answeredBy("bf0023e3");
    expected.putAll(answeredBy("7164afd0"));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d", classes.toString(),
        WAITS.resolve("Waits.java").toString())).isZero();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      List<?> answers = (List<?>) loader.loadClass("odd.Waits").getMethod("run", long.class).invoke(null, PATIENCE_MS);
      assertThat(new ArrayList<Object>(answers)).containsExactlyInAnyOrderElementsOf(expected.values());
    }
  }
}
