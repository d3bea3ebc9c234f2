package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.kit.PythonScript;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same calls show watchers the same facts as in each released version. See {@code src/test/released/facts.py}. */
class ReleasedFactsTest {
  private static final Path RELEASED = Path.of("src/test/released").toAbsolutePath();
  /**
   * A correction: in these scenes 0.3.0 showed its bookkeeping, such as {@code $dated}, {@code dead_job}
   * and {@code terms}. They are as in 0.2.0 again.
   */
  private static final Map<String, Set<String>> CORRECTED = Map.of("2fe021ff", Set.of("dict_with_ttl", "expiry",
      "joinable_queue", "limiter", "queue_put_back", "queue_with_dead_letters", "queue_with_delays", "queue_with_keys",
      "schedule"));

  private static Map<String, List<String>> present;

  @BeforeAll
  static void watchThePresentHost(@TempDir Path directory) throws Exception {
    PythonScript.assumeNewest();
    Path key = Files.writeString(directory.resolve("authkey"), "the key");
    try (KeptHost host = KeptHost.start(directory)) {
      Bridge bridge = await(Bridge.start(host.host(),
          new BridgeOptions(Files.readAllBytes(key)).setAddress("127.0.0.1", 0)));
      present = byScene(PythonScript.run(PythonScript.newest().orElseThrow(), RELEASED.resolve("facts.py"),
          "127.0.0.1:" + bridge.port(), key));
    }
  }

  static Stream<String> released() {
    return Stream.of(RELEASED.toFile().listFiles(File::isDirectory)).map(File::getName)
        .filter(name -> name.matches("\\p{XDigit}+")).sorted();
  }

  @ParameterizedTest
  @MethodSource("released")
  void watchersSeeWhatTheySaw(String version) throws Exception {
    Map<String, List<String>> seen = byScene(Files.readString(RELEASED.resolve(version).resolve("facts.txt"))
        .replace("\"max_dead_letters\": 1000", "\"max_dead_letters\": 0") // a correction: that default lost jobs
        .lines().toList());
    seen.keySet().removeAll(CORRECTED.getOrDefault(version, Set.of()));
    assertThat(seen).isNotEmpty()
        .allSatisfy((scene, lines) -> assertThat(present.get(scene)).containsExactlyElementsOf(lines));
  }

  @Test
  void eachTypeHasAScene() {
    assertThat(present.keySet()).containsAll(BuiltInTypes.all().stream().map(ObjectType::name).toList());
  }

  /** In a state, only facts of the same name have an order that means something. */
  private static Map<String, List<String>> byScene(List<String> lines) {
    return lines.stream().sorted(Comparator.comparing(line -> word(line, 1).equals("state") ? word(line, 2) : ""))
        .collect(Collectors.groupingBy(line -> word(line, 0)));
  }

  private static String word(String line, int place) {
    return line.split(" ")[place];
  }
}
