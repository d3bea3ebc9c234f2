package io.holdfast.cli;

import static io.holdfast.kit.TestHost.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Objects that are larger than a frame, or nearly as large as the heap. */
@ReleaseTest
@Timeout(300)
@Tag("lane:commands") @Tag("types")
class LargeObjectsIT {
  private static final Map<String, String> ENVIRONMENT = Map.of(AuthKey.VARIABLE, KEY);

  @TempDir
  Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private TestHost host;
  private String bridge;
  private SharedObjects objects;

  @BeforeEach
  void serve() throws Exception {
    Files.writeString(directory.resolve("host.json"), "{\"limits\": {\"bridge\": {\"frameBytes\": 32768}}}");
    host = new TestHost(directory, List.of("--in-memory", "--config", "host.json"))
        .asProcess("-Xmx96m", "-XX:-UseSerialGC", "-XX:+UseG1GC").start();
    bridge = host.at("bridge");
    objects = SharedObjects.connect(vertx, bridge, KEY).await();
  }

  private String top() throws Exception {
    return String.join("\n", CommandRun.run(directory, ENVIRONMENT, "top", "--once", "--at", bridge).out());
  }

  @Test
  void theObjectThatFillsTheHeapIsRefusedAndNamedWhileOthersGoOn() throws Exception {
    objects.host().create("queue", Optional.of("urgent"), DictValue.of("kind", "priority")).await();
    String job = "x".repeat(30_000);
    assertThatThrownBy(() -> IntStream.range(0, 5_000).forEach(i -> objects.call("urgent", "put", job).await()))
        .isInstanceOf(Unavailable.class).hasMessageContainingAll("memory is nearly full", "'urgent' takes about");
    for (int i = 0; i < 20; i++) {
      objects.dict("other-" + i, String.class, String.class).set("job", job).await();
    }
    assertThat(top()).containsPattern("FULL for .*: urgent: The host's memory is nearly full");
    host.awaitNext("'urgent' takes about");

    IntStream.range(0, 600).forEach(i -> objects.call("urgent", "get").await());
    boolean isTaken;
    do {
      isTaken = objects.call("urgent", "put", job).map(true).otherwise(false).await();
    } while (!isTaken);
    assertThat(top()).doesNotContain("memory is nearly full");
  }

  @Test
  void javaAndTheCommandLineReadInPages() throws Exception {
    List<String> keys = IntStream.range(0, 100).mapToObj(i -> i + "x".repeat(1_000)).toList();
    SharedDict<String, String> dict = objects.dict("dict", String.class, String.class);
    for (String key : keys) {
      dict.set(key, key + "!").await();
      objects.list("list", String.class).append(key).await();
      objects.set("set", String.class).add(key).await();
    }
    assertThat(dict.keys().await()).isEqualTo(keys);
    assertThat(dict.reversed().await()).hasSize(100).startsWith(keys.get(99));
    assertThat(dict.values().await()).isEqualTo(keys.stream().map(key -> key + "!").toList());
    assertThat(dict.items().await()).hasSize(100)
        .startsWith(Value.tuple(Value.of(keys.get(0)), Value.of(keys.get(0) + "!")));
    assertThat(dict.copy().await()).hasSize(100).containsEntry(keys.get(7), keys.get(7) + "!");
    assertThat(objects.list("list", String.class).copy().await()).isEqualTo(keys);
    assertThat(objects.set("set", String.class).members().await()).isEqualTo(keys);
    assertThat(objects.set("set", String.class).copy().await().members()).hasSize(100);
    assertThatThrownBy(() -> dict.merge(DictValue.of()).await()).isInstanceOf(TooLarge.class);
    assertThat(CommandRun.run(directory, ENVIRONMENT, "call", "--at", bridge, "dict", "keys").out())
        .containsExactly(ValueJson.toText(Value.from(keys)));
  }

  @Test
  void pythonReadsInPages() throws Exception {
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    PythonScript.unittest(python, Map.of("HOLDFAST_TEST_SHORT_FRAMES", bridge, "HOLDFAST_TEST_KEY", KEY), 200,
        "tests.test_pages");
  }

  @Test
  void nodeReadsInPages() throws Exception {
    assertThat(NodeProgram.run("src/test/node/pages.mjs", bridge, KEY)).containsExactly("DONE");
  }
}
