package io.holdfast.bridge;

import static io.holdfast.kit.HeapUse.usedHeap;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What strangers and broken clients send. Afterwards the bridge works as before, and so does everybody else's
 * connection.
 */
class HostileFramesTest extends BridgeHost {
  private static final int FRAMES = Integer.getInteger("holdfast.hostile.frames",
      TestExtent.of(20_000, 100_000, 100_000));
  /** What may be left of any number of frames: classes loaded and buffers pooled on the way. */
  private static final long LEFT_OVER = 32 << 20;
  private static final long SEED = Long.getLong("holdfast.hostile.seed", Seeds.of(20_261_121L));

  private LogLines log;

  @Override
  BridgeOptions options() {
    return permitted(super.options(), List.of("news", "echo"), List.of("news"));
  }

  @BeforeEach
  void watchTheLog() {
    log = LogLines.ofAll();
    if (host().size() == 0) {
      client().create("counter", "fuzz");
      vertx().eventBus().consumer("echo", message -> message.reply(message.body()));
    }
  }

  @AfterEach
  void nothingWentUnhandled() {
    log.close();
    assertThat(log.atLeast(Level.ERROR)).isEmpty();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] length(int length) {
    return new byte[] {(byte) (length >>> 24), (byte) (length >>> 16), (byte) (length >>> 8), (byte) length};
  }

  @Test
  void aLengthThatCannotBeEndsTheConnection() {
    for (int length : new int[] {-1, Integer.MIN_VALUE, Integer.MAX_VALUE, (16 << 20) + 1}) {
      RawClient client = client();
      client.sendBytes(length(length));
      assertThat(client.read().getString("message")).startsWith("TooLarge: a frame of " + (length & 0xffffffffL)
          + " bytes");
      client.expectClosed();
    }
  }

  @Test
  void whatIsNoFrameIsNamedAndTheNextFrameIsRead() {
    RawClient client = client();
    String[][] cases = {
        {"", "a frame must be a JSON object"},
        {"garbage", "unrecognized word"},
        {"{\"type\":\"send\"", "ends too early"},
        {"\"text\"", "a frame must be a JSON object"},
        {"[1]", "a frame must be a JSON object"},
        {"null", "a frame must be a JSON object"},
        {"{}{}", "with nothing after it"},
        {"{}", "needs a \"type\""},
        {"{\"type\":null}", "needs a \"type\""},
        {"{\"type\":7}", "\"type\" must be text"},
        {"{\"type\":\"dance\",\"address\":\"x\"}", "there is no frame type 'dance'"},
        {"{\"type\":\"message\",\"address\":\"x\"}", "there is no frame type 'message'"},
        {"{\"type\":\"send\"}", "needs an \"address\""},
        {"{\"type\":\"send\",\"address\":[]}", "\"address\" must be text"},
        {"{\"type\":\"send\",\"type\":\"send\"}", "two fields called \"type\""},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"headers\":7}", "\"headers\" must be null or an object"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"headers\":{\"object\":[]}}",
            "must be text, a number or a bool"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"headers\":{\"object\":1},\"body\":{\"op\":\"get\"}}",
            "must be text"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":[]}", "the body of a call must be an object"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\"}", "a call needs \"op\""},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"x\"},\"body\":{}}",
            "two fields called \"body\""},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":{}}}", "\"op\" must be text"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"x\",\"args\":7}}",
            "\"args\" must be an object"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"x\",\"args\":[{\"$no\":1}]}}", "$no"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"x\",\"call\":-1}}",
            "\"call\" must be an integer of at least 0"},
        {"{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"x\",\"timeout\":1e3}}",
            "\"timeout\" must be an integer"},
        {guarded("7"), "\"guard\" must be an object"},
        {guarded("[\"l\",1]"), "\"guard\" must be an object"},
        {guarded("{}"), "has no lock"},
        {guarded("{\"lock\":null,\"token\":1}"), "has no lock"},
        {guarded("{\"lock\":[[]],\"token\":1}"), "\"lock\" must be text"},
        {guarded("{\"lock\":\"a*b\",\"token\":1}"), "printable characters"},
        {guarded("{\"lock\":\"" + "x".repeat(256) + "\",\"token\":1}"), "at most 255"},
        {guarded("{\"lock\":\"l\"}"), "from 1 to 9007199254740991"},
        {guarded("{\"lock\":\"l\",\"token\":0}"), "from 1 to 9007199254740991"},
        {guarded("{\"lock\":\"l\",\"token\":-5,\"more\":{\"a\":[]}}"), "from 1 to 9007199254740991"},
        {guarded("{\"lock\":\"l\",\"token\":9007199254740992}"), "from 1 to 9007199254740991"},
        {guarded("{\"lock\":\"l\",\"token\":1.5}"), "\"token\" must be an integer"},
        {guarded("{\"lock\":\"l\",\"token\":99999999999999999999}"), "\"token\" must be an integer"},
        {guarded("{\"lock\":\"l\",\"token\":\"1\"}"), "\"token\" must be an integer"},
        {guarded("{\"lock\":\"l\",\"token\":1}"), "cannot be guarded"},
        {"{\"type\":\"send\",\"address\":\"holdfast.nothing\",\"body\":{}}", "there is no address 'holdfast.nothing'"},
        {"{\"type\":\"send\",\"address\":\"holdfast.cancel\",\"body\":{}}", "{\"call\": number}"},
        {"{\"type\":\"send\",\"address\":\"holdfast.sessions\",\"body\":{\"op\":\"open\"}}", "there is no address"},
        {"{\"type\":\"send\",\"address\":\"echo\",\"headers\":{\"codecName\":\"x\"},\"body\":{}}",
            "'codecName' is not allowed"},
        {"\ufeff{}", "no JSON"},
        {"[".repeat(5_000), "a frame must be a JSON object"},
        {"{\"x\":" + "[".repeat(5_000), "deep"},
        {"{\"x\":" + "1".repeat(20_000) + "}", "digits"},
    };
    for (String[] each : cases) {
      client.sendBytes(RawClient.frame(bytes(each[0])));
      JsonObject err = client.read();
      assertThat(err.getString("type")).as(each[0]).isEqualTo("err");
      assertThat(err.getString("message")).as(each[0]).contains(each[1]);
      client.send(new JsonObject().put("type", "ping"));
      assertThat(client.read().getString("type")).as("the frame after " + each[0]).isEqualTo("pong");
    }
  }

  private static String guarded(String guard) {
    return "{\"type\":\"send\",\"address\":\"holdfast.objects\",\"body\":{\"op\":\"status\","
        + "\"guard\":" + guard + "}}";
  }

  @Test
  void namesOfAnyLengthAndNumberAreSurvived() {
    RawClient client = client();
    client.send(RawClient.send("holdfast.objects", "r", new JsonObject().put("op", "status"))
        .put("n".repeat(100_000), 1));
    assertThat(client.read().getString("type")).isEqualTo("message");
    for (int batch = 0; batch < 20; batch++) {
      JsonObject frame = RawClient.send("holdfast.objects", "r", new JsonObject().put("op", "status"));
      for (int i = 0; i < 2_000; i++) {
        frame.put("name-" + batch + "-" + i, 1);
      }
      client.send(frame);
      assertThat(client.read().getString("type")).isEqualTo("message");
    }
  }

  @Test
  void framesOutOfStepOrNotDisturbNobodyElse() throws IOException {
    RawClient honest = client();
    HostileFrames frames = new HostileFrames(SEED);
    long before = usedHeap();
    for (boolean known : new boolean[] {false, true}) {
      RawClient hostile = known ? client() : stranger();
      for (int sent = 0; sent < FRAMES / 2;) {
        ByteArrayOutputStream segment = new ByteArrayOutputStream();
        boolean inStep = known || sent % 3 != 0;
        for (int i = 0; i < 200; i++) {
          segment.writeBytes(inStep || i < 199 ? frames.framed() : frames.unframed());
        }
        sent += 200;
        if (!exchange(hostile, segment.toByteArray(), inStep)) {
          hostile.close();
          hostile = known ? client() : stranger();
        }
        if (sent % 10_000 == 0) {
          assertThat(honest.call("fuzz", new JsonObject().put("op", "describe"))).isNotNull();
        }
      }
      hostile.close();
    }
    assertThat(client().ask("echo", new JsonObject().put("still", "here")).getJsonObject("body"))
        .isEqualTo(new JsonObject().put("still", "here"));
    assertThat(usedHeap() - before).as("heap that " + FRAMES + " frames left in use").isLessThan(LEFT_OVER);
  }

  /** Sends it all, then reads up to the pong that ends it. @return whether the connection is still of use */
  private static boolean exchange(RawClient client, byte[] segment, boolean inStep) throws IOException {
    try {
      client.sendBytes(segment);
      if (!inStep) {
        return false;
      }
      client.sendBytes(RawClient.frame(bytes("{\"type\":\"send\",\"address\":\"holdfast.none\","
          + "\"replyAddress\":\"end-mark\"}")));
    } catch (java.io.UncheckedIOException closed) {
      return false;
    }
    InputStream in = client.socket().getInputStream();
    byte[] mark = bytes("end-mark");
    byte[] read = new byte[1 << 16];
    int matched = 0;
    while (matched < mark.length) {
      int count;
      try {
        count = in.read(read);
      } catch (java.net.SocketException reset) {
        return false;
      }
      if (count < 0) {
        return false;
      }
      for (int i = 0; i < count && matched < mark.length; i++) {
        matched = read[i] == mark[matched] ? matched + 1 : read[i] == mark[0] ? 1 : 0;
      }
    }
    return true;
  }
}
