package io.holdfast.host.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.TestCall;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Caller;
import io.holdfast.value.Value;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The usual frames are read without the JSON parser. A space in front of a frame leaves it to the parser. */
class LinkMessageTest {
  private static final List<Value> VALUES = List.of(Value.none(), Value.of(true), Value.of(false), Value.of(0),
      Value.of(-7), Value.of(1L << 52), Value.of(Long.MIN_VALUE), Value.of(1.5), Value.of(""), Value.of("plain"),
      Value.of("$ref"), Value.of("\"\\\n"), Value.of("é💡"), Value.list(Value.of(1)), Value.of(new byte[] {1}));
  private static final List<String> INSERTED = List.of("\"", "\\", "é", "{", "}", "[", "]", ",", ":", "-", "0", "1e3",
      ".5", " ", "null", ",\"id\":9", ",\"confirms\":false", ",\"session\":null", ",\"session\":\"other\"",
      ",\"args\":\"text\"", ",\"args\":{\"1\":2}", ",\"op\":\"clear\"", ",\"copy\":true", ",\"open\":[1]");

  @Test
  void theScannerReadsWhatTheParserReadsInRandomAndDamagedFrames() {
    long seed = Seeds.of(1);
    Random random = new Random(seed);
    for (int i = 0; i < 30_000; i++) {
      Buffer written = random.nextBoolean() ? LinkMessage.call(i, call(random), 0, false)
          : LinkMessage.result(i, any(VALUES, random), random.nextBoolean(), false);
      String frame = written.getString(Integer.BYTES, written.length());
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        int at = random.nextInt(frame.length() + 1);
        frame = frame.substring(0, at) + (random.nextBoolean() ? any(INSERTED, random) : "")
            + frame.substring(Math.min(frame.length(), at + random.nextInt(2)));
      }
      assertThat(read(frame)).as("seed %d: %s", seed, frame).isEqualTo(read(" " + frame));
    }
  }

  private static Call call(Random random) {
    Caller caller = random.nextInt(4) == 0 ? Caller.anonymous()
        : new Caller(any(List.of("s", "ü"), random), any(List.of("", "holder"), random), 5 + random.nextInt(99), 3);
    TestCall call = new TestCall(any(List.of("", "jobs", "größe"), random), "put", caller,
        random.nextBoolean() ? Call.NO_DEADLINE : 500,
        random.ints(random.nextInt(3), 0, VALUES.size()).mapToObj(VALUES::get).toArray());
    return random.nextBoolean() ? call.confirming() : call;
  }

  private static <T> T any(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  private static List<Object> read(String frame) {
    byte[] bytes = frame.getBytes(StandardCharsets.UTF_8);
    List<Object> all = new ArrayList<>();
    LinkMessage.readAll(Buffer.buffer().appendInt(bytes.length).appendBytes(bytes), 0, message -> {
      all.addAll(Arrays.asList(message.type, message.id, message.result, message.confirms, message.isCopy,
          message.isBinary, message.failure == null));
      CallData call = message.call;
      if (call != null) {
        all.addAll(Arrays.asList(call.target(), call.operation(), call.caller(), call.deadlineMs()));
        for (int i = 0; i < call.arguments().size(); i++) {
          all.addAll(Arrays.asList(call.arguments().name(i), call.arguments().value(i)));
        }
      }
    });
    return all;
  }
}
