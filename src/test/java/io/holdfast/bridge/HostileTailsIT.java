package io.holdfast.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host with a small heap gets short frames that claim to be long values. It would exit if it believed one. */
@LongTest
class HostileTailsIT {
  private static final Map<String, String> REFUSALS = Map.of(
      "{\"$tail\":[\"bytes\",0,2147483647]}", "the tail of the frame has",
      "{\"$tail\":[\"text\",2147483647,2147483647]}", "the tail of the frame has",
      "{\"$tail\":[\"floats\",0,2147483640]}", "the tail of the frame has",
      "[" + "{\"$tail\":[\"integers\",0,100000]},".repeat(10_000) + "0]", "used once",
      "{\"$table\":[[\"" + "k".repeat(100_000) + "\"],{\"$tail\":[\"integers\",0,100000]}]}", "send fewer rows",
      "{\"$table\":[[\"k\"],".repeat(150) + "[1]" + "]}".repeat(150), "too deep");

  @Test
  void eachIsRefusedAndTheHostServesOn(@TempDir Path directory) throws IOException {
    try (TestHost host = new TestHost(directory, List.of()).plus("--declare", "kept=value")
        .asProcess("-Xmx64m", "-XX:+ExitOnOutOfMemoryError").start();
        RawClient client = new RawClient(host.port("bridge"))) {
      client.authenticate(JsonObject.of("binary", true));
      REFUSALS.forEach((argument, reason) -> {
        client.sendBytes(RawClient.frame(("{\"type\":\"send\",\"address\":\"holdfast.object.kept\","
            + "\"replyAddress\":\"r\",\"body\":{\"op\":\"set\",\"args\":[" + argument + "]}}" + "\0".repeat(100_001))
            .getBytes(ISO_8859_1)));
        assertThat(client.read().getString("message")).startsWith("BadArguments").contains(reason);
      });
      assertThat(client.call("kept", JsonObject.of("op", "get"))).isEqualTo(0);

      client.sendBytes(ByteBuffer.allocate(Integer.BYTES).putInt((16 << 20) + 1).array());
      assertThat(client.read().getString("message")).startsWith("TooLarge");
      assertThat(host.isAlive()).isTrue();
    }
  }
}
