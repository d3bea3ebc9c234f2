package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs in other languages, in processes of their own. Skipped, saying so, where their language is not installed.
 */
@Tag("lane:clients") @Tag("bridge")
class ThirdPartyClientsIT extends BridgeHost {
  private static final String PYTHON_PACKAGE = "vertx-eventbus-client==1.0.0";

  @Override
  BridgeOptions options() {
    return permitted(super.options(), List.of("news"), List.of("news"));
  }

  private static Ended run(Map<String, String> environment, String... command) throws IOException {
    return CommandRun.program(Path.of("."), environment, List.of(command)).ended();
  }

  private String port() {
    return Integer.toString(bridge().port());
  }

  private static String key() {
    return HexFormat.of().formatHex(RawClient.KEY);
  }

  /** The environment in which Python finds the published client. */
  private static Map<String, String> withPythonClient() throws IOException {
    File packages = new File("target/third-party/python");
    if (!CommandRun.works("python3", "--version")) {
      abort("python3 is not installed");
    }
    if (!new File(packages, "vertx").isDirectory()) {
      Ended installed = run(Map.of(), "python3", "-m", "pip", "install", "--quiet", "--target", packages.getPath(),
          PYTHON_PACKAGE);
      if (installed.code() != 0) {
        abort(PYTHON_PACKAGE + " cannot be installed: " + installed.text());
      }
    }
    return Map.of("PYTHONPATH", packages.getPath(), "PYTHONWARNINGS", "ignore::DeprecationWarning");
  }

  /** The program that a page shows for the published client. */
  private static String programOf(String page) throws IOException {
    String fence = "```python vertx-eventbus-client\n";
    String text = Files.readString(Path.of(page), StandardCharsets.UTF_8);
    assertThat(text).containsOnlyOnce(fence);
    int begin = text.indexOf(fence) + fence.length();
    return text.substring(begin, text.indexOf("```", begin));
  }

  @ReleaseTest
  @Test
  void theHandshakeOfThePageLetsThePublishedPythonClientIn(@TempDir Path directory) throws IOException {
    Path key = Files.write(directory.resolve("authkey"), RawClient.KEY);
    assertThat(run(withPythonClient(), "python3", "-c", programOf("docs/bridge-protocol.md"), port(), key.toString()))
        .isEqualTo(new Ended(0, List.of("1"), List.of()));
  }

  @ReleaseTest
  @Test
  void thePublishedPythonClientNeedsNoHandshakeAtTheBridgeOfVertx() throws IOException {
    VertxBridge started = await(VertxBridge.start(host(), 0));
    closing(() -> await(started.close()));
    assertThat(run(withPythonClient(), "python3", "-c", programOf("docs/event-bus.md"),
        Integer.toString(started.port()))).isEqualTo(new Ended(0, List.of("1"), List.of()));
  }

  @ReleaseTest
  @Test
  void thePublishedPythonClientWorks() throws IOException {
    Ended ended = run(withPythonClient(), "python3", "src/test/python/stock_client.py", port(), key());
    assertThat(ended.text()).endsWith("OK");
    assertThat(ended.code()).isZero();
  }

  @LongTest
  @Test
  void aNodeClientWorks() throws IOException {
    if (!CommandRun.works("node", "--version")) {
      abort("node is not installed");
    }
    Ended ended = run(Map.of(), "node", "src/test/node/bridge_client.js", port(), key());
    assertThat(ended.text()).isEqualTo("OK");
    assertThat(ended.code()).isZero();
  }
}
