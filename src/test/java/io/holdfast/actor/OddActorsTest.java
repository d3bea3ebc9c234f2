package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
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
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what odd but correct actors do with what the released versions did. Their directory has a README. */
@LongTest
@Tag("lane:objects") @Tag("actor")
class OddActorsTest {
  private static final Path ODD = Path.of("src/test/released/odd/java");
  private static final Path VERSIONS = ODD.resolveSibling("versions");
  private static final String V03 = "2fe021ff";
  private static final String V04 = "49d6d624";
  private static final String V05 = "124251ae";
  private static final String REFUSED = "refused: ";
  /** These have an effect in a recorded function, which version 0.4 did not notice. */
  private static final Set<String> NEWLY_REFUSED = Set.of("continued", "journalled", "numbered");
  @TempDir
  private static Path work;

  private final Map<String, List<String>> warnings = new HashMap<>();

  @BeforeAll
  static void compile() throws IOException {
    javac("lenient", Directories.list(ODD).filter(file -> file.toString().endsWith(".java")));
    javac("strict", Stream.of(Files.writeString(work.resolve("OddActor.java"),
        Files.readString(ODD.resolve("OddActor.java"))
        .replace("public abstract class", "@" + Strict.class.getName() + " public abstract class"))));
  }

  private static void javac(String variant, Stream<Path> sources) {
    Stream<String> options = Stream.of("-parameters", "-proc:none", "-d", work.resolve(variant).toString());
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null,
        Stream.concat(options, sources.map(Path::toString)).toArray(String[]::new))).isZero();
  }

  @SuppressWarnings("unchecked")
  private Map<String, String> run(String variant, Path directory, int firstStep) throws Exception {
    URL[] path = {work.resolve(variant).toUri().toURL(), work.resolve("lenient").toUri().toURL()};
    Consumer<Host> atEnd = host -> host.actors().forEach(use -> warnings.put(use.type(), use.warnings()));
    try (URLClassLoader classes = new URLClassLoader(path, getClass().getClassLoader())) {
      Method run = classes.loadClass("odd.Odd").getMethod("run", Path.class, int.class, List.class, Consumer.class);
      return byType((List<String>) run.invoke(null, directory.resolve("data"), firstStep, List.of("Of03", "Of04"),
          atEnd));
    }
  }

  private Map<String, String> reopen(String release, Path directory) throws Exception {
    assertThat(new ProcessBuilder("tar", "-xzf", ODD.resolve(release).resolve("data.tar.gz").toString(), "-C",
        directory.toString()).start().waitFor()).isZero();
    return run("lenient", directory, 4);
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
  void eachAnswersAndStoresAsInItsVersionAndGetsOneWarningInPlaceOfARefusal(@TempDir Path directory) throws Exception {
    Map<String, String> expected = recorded(V04, "first.txt");
    expected.putAll(recorded(V03, "first.txt"));
    assertThat(expected.values()).noneMatch(line -> line.contains(REFUSED));
    assertThat(run("lenient", directory, 1).values()).containsExactlyInAnyOrderElementsOf(expected.values());

    recorded(V04, "reopened.txt").forEach((type, line) -> {
      boolean isStoredWhole = type.equals("ignored");
      boolean mayLose = line.contains(REFUSED) && !isStoredWhole || NEWLY_REFUSED.contains(type);
      assertThat(warnings.get(type)).as(type).hasSize(mayLose ? 1 : 0).allMatch(text -> text.contains("@Strict"));
    });
  }

  @ReleaseTest
  @Test
  void theyGoOnWithTheDataOfVersion03(@TempDir Path directory) throws Exception {
    assertThat(reopen(V03, directory).values()).containsAll(recorded(V03, "reopened.txt").values());
  }

  @Test
  void theyGoOnWithTheDataOfVersion05(@TempDir Path directory) throws Exception {
    assertThat(reopen(V05, directory)).isEqualTo(recorded(V05, "reopened.txt"));
  }

  @ReleaseTest
  @Test
  void theyGoOnWithTheDataOfVersion04(@TempDir Path directory) throws Exception {
    Map<String, String> today = reopen(V04, directory);
    Set<String> ofEarlier = recorded(V03, "first.txt").keySet();
    recorded(V04, "reopened.txt").forEach((type, line) -> {
      if (ofEarlier.contains(type)) { // version 0.4 has broken most of these, so only the state that it left counts
        assertThat(cell(today.get(type), 1)).as(type).isEqualTo(cell(line, 1));
        assertThat(today.get(type)).doesNotContain(REFUSED);
      } else {
        assertThat(today.get(type)).isEqualTo(line);
      }
    });
  }

  @Test
  void aProgramThatDealsWithVersionsItselfGetsTheAnswersOfVersion05(@TempDir Path directory) throws Exception {
    javac("versions", Stream.of(VERSIONS.resolve("Versions.java")));
    Path answers = directory.resolve("answers");
    URL[] path = {work.resolve("versions").toUri().toURL()};
    try (URLClassLoader classes = new URLClassLoader(path, getClass().getClassLoader())) {
      classes.loadClass("odd.Versions").getMethod("main", String[].class)
          .invoke(null, (Object) new String[] {answers.toString(), directory.resolve("data").toString()});
    }
    assertThat(Files.readAllLines(answers)).containsAll(Files.readAllLines(VERSIONS.resolve(V05 + "-java.txt")).stream()
        .filter(line -> !line.contains(REFUSED)).toList());
  }

  @Test
  void aStrictClassIsRefusedAllThatVersion04Refused(@TempDir Path directory) throws Exception {
    Map<String, String> first = run("strict", directory, 1);
    Map<String, String> reopened = run("strict", directory, 4);
    for (Map.Entry<String, Map<String, String>> run : Map.of("first.txt", first, "reopened.txt", reopened).entrySet()) {
      recorded(V04, run.getKey()).forEach((type, line) -> {
        if (line.contains(REFUSED)) {
          assertThat(run.getValue().get(type)).isEqualTo(line);
        } else {
          assertThat(run.getValue().get(type).contains(REFUSED)).as(type).isEqualTo(NEWLY_REFUSED.contains(type));
        }
      });
    }
  }
}
