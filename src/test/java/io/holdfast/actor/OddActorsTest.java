package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Odd actors open what the released versions have stored for them. Their directory has a README. */
@LongTest
@Tag("lane:objects") @Tag("actor")
class OddActorsTest {
  private static final Path ODD = Path.of("src/test/released/odd/java");
  private static final String V03 = "2fe021ff";
  private static final String V04 = "49d6d624";
  private static final String V05 = "124251ae";
  private static final String REFUSED = "refused: ";
  /** These give a lambda to a call, or change a field outside the state, which version 0.4 allowed. */
  private static final Set<String> NEWLY_REFUSED = Set.of("calls", "continued", "journalled", "numbered");
  @TempDir
  private static Path work;

  @BeforeAll
  static void compile() throws IOException {
    Stream<String> options = Stream.of("-parameters", "-proc:none", "-d", work.toString());
    Stream<String> sources = Directories.list(ODD).map(Path::toString).filter(file -> file.endsWith(".java"));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null,
        Stream.concat(options, sources).toArray(String[]::new))).isZero();
  }

  @SuppressWarnings("unchecked")
  private Map<String, String> run(Path directory, int firstStep) throws Exception {
    try (URLClassLoader classes = new URLClassLoader(new URL[] {work.toUri().toURL()}, getClass().getClassLoader())) {
      Method run = classes.loadClass("odd.Odd").getMethod("run", Path.class, int.class, List.class);
      return byType((List<String>) run.invoke(null, directory.resolve("data"), firstStep, List.of("Of03", "Of04")));
    }
  }

  private Map<String, String> reopen(String release, Path directory) throws Exception {
    assertThat(new ProcessBuilder("tar", "-xzf", ODD.resolve(release).resolve("data.tar.gz").toString(), "-C",
        directory.toString()).start().waitFor()).isZero();
    return run(directory, 4);
  }

  private static Map<String, String> recorded(String release, String file) throws IOException {
    return byType(Files.readAllLines(ODD.resolve(release).resolve(file)));
  }

  private static Map<String, String> byType(List<String> lines) {
    assertThat(lines).isNotEmpty();
    return lines.stream().collect(Collectors.toMap(line -> cell(line, 0), line -> line));
  }

  private static String cell(String line, int index) {
    return line.split(" \\| ")[index];
  }

  @Test
  void theyFindTheStatesOfVersion05(@TempDir Path directory) throws Exception {
    requireStates(V05, directory);
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {V03, V04})
  void theyFindTheStatesOfEarlierVersions(String release, @TempDir Path directory) throws Exception {
    requireStates(release, directory);
  }

  /** An actor about which the releases agree also goes on as it did. */
  private void requireStates(String release, Path directory) throws Exception {
    Map<String, String> today = reopen(release, directory);
    Map<String, String> of04 = recorded(V04, "reopened.txt");
    Map<String, String> of05 = recorded(V05, "reopened.txt");
    recorded(release, "reopened.txt").forEach((type, line) -> {
      assertThat(cell(today.get(type), 1)).as(type).isEqualTo(cell(line, 1));
      if (!NEWLY_REFUSED.contains(type) && line.equals(of04.get(type)) && line.equals(of05.get(type))) {
        assertThat(today.get(type)).isEqualTo(line);
      }
    });
  }

  @Test
  void whatWouldLoseDataIsRefused(@TempDir Path directory) throws Exception {
    Map<String, String> first = run(directory, 1);
    Map<String, String> reopened = run(directory, 4);
    for (Map.Entry<String, Map<String, String>> run : Map.of("first.txt", first, "reopened.txt", reopened).entrySet()) {
      Map<String, String> today = new HashMap<>(run.getValue());
      recorded(V04, run.getKey()).forEach((type, line) -> {
        if (line.contains(REFUSED) && !NEWLY_REFUSED.contains(type)) {
          assertThat(today.remove(type)).isEqualTo(line);
        }
      });
      assertThat(today.keySet()).filteredOn(type -> today.get(type).contains(REFUSED))
          .containsExactlyInAnyOrderElementsOf(NEWLY_REFUSED);
    }
  }
}
