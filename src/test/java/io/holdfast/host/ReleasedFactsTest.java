package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Release;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same calls show watchers the same facts as in the latest release. See {@code src/test/released/facts.py}. */
class ReleasedFactsTest {
  private static Map<String, List<String>> present;

  @BeforeAll
  static void watchThePresentHost(@TempDir Path directory) throws Exception {
    PythonScript.assumeNewest();
    Path key = Files.writeString(directory.resolve("authkey"), "the key");
    try (KeptHost host = KeptHost.start(directory)) {
      Bridge bridge = await(Bridge.start(host.host(),
          new BridgeOptions(Files.readAllBytes(key)).setAddress("127.0.0.1", 0)));
      present = byScene(PythonScript.run(PythonScript.newest().orElseThrow(),
          Release.DIRECTORY.resolve("facts.py"), "127.0.0.1:" + bridge.port(), key));
    }
  }

  @Test
  void watchersSeeWhatTheySaw() throws Exception {
    Map<String, List<String>> seen = byScene(Files.readAllLines(Release.LATEST.file("facts.txt")));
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
