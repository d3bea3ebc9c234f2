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
  private static final String WITH_HANDSHAKE = """
      import base64, hmac, os, queue, sys
      from vertx import EventBus

      key = open(sys.argv[2], "rb").read().rstrip(b"\\r\\n")
      answers = queue.Queue()
      bus = EventBus("127.0.0.1", int(sys.argv[1]), {"auto_connect": False, "reply_timeout": 5},
                     err_handler=answers.put)
      bus.connect()

      def call(address, body):
          bus.send(address, body=body, reply_handler=answers.put)
          answer = answers.get()
          if "body" not in answer:  # an error, or the text "reply time out"
              sys.exit(str(answer))
          return answer["body"]

      def proof(label):
          return base64.b64encode(hmac.digest(key, label + challenge + nonce, "sha256")).decode()

      # The handshake
      challenge, nonce = base64.b64decode(call("holdfast.auth", {"op": "hello"})["challenge"]), os.urandom(32)
      welcome = call("holdfast.auth", {"op": "prove", "nonce": base64.b64encode(nonce).decode(),
                                       "proof": proof(b"holdfast client 1")})
      if not hmac.compare_digest(welcome["proof"], proof(b"holdfast server 1")):
          sys.exit("the other end does not have our key")

      call("holdfast.objects", {"op": "create", "args": {"type": "counter", "name": "likes"}})
      print(call("holdfast.object.likes", {"op": "add", "args": [1]})["result"])
      bus.close()
      """;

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
  void theHandshakeLetsThePublishedPythonClientIn(@TempDir Path directory) throws IOException {
    Path key = Files.write(directory.resolve("authkey"), RawClient.KEY);
    assertThat(run(withPythonClient(), "python3", "-c", WITH_HANDSHAKE, port(), key.toString()))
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
