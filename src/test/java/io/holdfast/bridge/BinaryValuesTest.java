package io.holdfast.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** The frames of "Values in binary" in the protocol's page. */
class BinaryValuesTest extends BridgeHost {
  private static final String LONG = "\"long\"".repeat(100);

  private RawClient client(JsonObject wishes) {
    RawClient client = stranger();
    assertThat(client.authenticate(wishes).getBoolean("binary")).isEqualTo(wishes.getBoolean("binary"));
    return client;
  }

  private static String ask(RawClient client, String object, String body, String tail) {
    client.sendBytes(RawClient.frame(("{\"type\":\"send\",\"address\":\"holdfast.object." + object
        + "\",\"replyAddress\":\"r\",\"body\":" + body + "}" + tail).getBytes(ISO_8859_1)));
    return new String(client.readBytes(), ISO_8859_1);
  }

  @Test
  void onlyAClientThatHasAskedGetsTails() {
    RawClient binary = client(JsonObject.of("binary", true));
    binary.create("value", "text");
    ask(binary, "text", "{\"op\":\"set\",\"args\":[{\"$tail\":[\"text\",2,600]}]}", "\0.." + LONG);

    assertThat(ask(binary, "text", "{\"op\":\"get\"}", ""))
        .endsWith("{\"result\":{\"$tail\":[\"text\",0,600]}},\"send\":true}\0" + LONG);
    assertThat(client(new JsonObject()).call("text", JsonObject.of("op", "get"))).isEqualTo(LONG);
  }

  @Test
  void aLongPickleIsTheWholeTail() {
    RawClient python = client(JsonObject.of("binary", true, "pickles", true));
    python.create("value", "pickled");
    String text = "X\u0058\u0002\0\0" + LONG;
    ask(python, "pickled", "{\"op\":\"set\",\"args\":\"\"}", "\0\u0080\u0004" + text + "\u0085.");

    assertThat(ask(python, "pickled", "{\"op\":\"get\"}", ""))
        .contains("{\"pickle\":\"\"},\"send\":true}\0\u0080", text);
    assertThat(client(JsonObject.of("pickles", true)).call("pickled", JsonObject.of("op", "get"))).isEqualTo(LONG);
  }

  @Test
  void anErrorHasNoTail() {
    RawClient binary = client(JsonObject.of("binary", true));
    binary.create("dict", "empty");
    JsonObject answer = binary.ask("holdfast.object.empty", JsonObject.of("op", "pop", "args", JsonArray.of(LONG)));
    assertThat(answer.getJsonObject("error").getJsonArray("arguments")).containsExactly(LONG);
  }

  @Test
  void aTailThatLiesFailsOnlyItsCall() {
    RawClient binary = client(JsonObject.of("binary", true));
    binary.create("value", "kept");
    assertThat(ask(binary, "kept", "{\"op\":\"set\",\"args\":[{\"$tail\":[\"bytes\",0,2000000000]}]}", "\0short"))
        .contains("BadArguments", "the tail of the frame has 5");
    assertThat(ask(binary, "kept", "{\"op\":\"set\",\"args\":[{\"$tail\":[\"bytes\",0,0]}]}", ""))
        .contains("BadArguments", "$tail");
    assertThat(binary.call("kept", JsonObject.of("op", "get"))).isEqualTo(0);
  }
}
