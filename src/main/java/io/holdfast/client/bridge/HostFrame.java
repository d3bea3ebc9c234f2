package io.holdfast.client.bridge;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.FrameJson;
import io.holdfast.wire.Json;
import io.holdfast.wire.JsonScanner;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** What a client reads from a frame of its host. Each {@link #read} replaces the fields. Not thread-safe. */
@ApiStatus.Internal
public final class HostFrame {
  public static final String MESSAGE = "message";
  private static final byte[] MESSAGE_TO = Json.ascii("{\"type\":\"message\",\"address\":");
  private static final byte[] WITH_RESULT = Json.ascii(",\"headers\":{},\"body\":{\"result\":");
  private static final byte[] RESULT_END = Json.ascii("},\"send\":true");

  public String type;
  /** The reply address; negative if there is none. */
  public long number;
  public Value result;
  /** Whether the host keeps what the call removed until it hears that the program has it. */
  public boolean confirm;
  public boolean reachesLeader;
  /** Null unless the frame says how far the host's log has reached. */
  public String mark;

  /** @throws MalformedValue if it cannot be read; {@link #number} is set if that came first */
  public void read(byte[] bytes, int offset, int length) {
    confirm = false;
    reachesLeader = true;
    mark = null;
    if (!scanResult(new JsonScanner(bytes, offset, length))) {
      number = -1;
      FrameJson.read(bytes, offset, length, this::readTokens);
    }
  }

  /** Takes the usual answer, as hosts write it. Returns false for any other frame. */
  private boolean scanResult(JsonScanner in) {
    type = MESSAGE;
    number = in.skip(MESSAGE_TO) ? number(in.text()) : -1;
    result = number >= 0 && in.skip(WITH_RESULT) ? in.value() : null;
    return result != null && in.skip(RESULT_END) && in.endsFrame();
  }

  private void readTokens(JsonParser in) throws IOException {
    type = "";
    result = NoneValue.NONE;
    if (in.nextToken() != JsonToken.START_OBJECT) {
      throw new MalformedValue("a frame is a JSON object");
    }
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      JsonToken token = in.nextToken();
      if (name.equals("type") && token == JsonToken.VALUE_STRING) {
        type = in.getText();
      } else if (name.equals("address") && token == JsonToken.VALUE_STRING) {
        number = number(in.getText());
      } else if (name.equals("body") && token == JsonToken.START_OBJECT) {
        readResult(in);
      } else if (name.equals("leader") && token == JsonToken.VALUE_FALSE) {
        reachesLeader = false;
      } else if (name.equals("mark") && token == JsonToken.VALUE_STRING) {
        mark = in.getText();
      } else {
        in.skipChildren();
      }
    }
  }

  private void readResult(JsonParser in) throws IOException {
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      if (name.equals("result")) {
        result = ValueJson.read(in);
      } else if (name.equals("confirm")) {
        confirm = in.currentToken() == JsonToken.VALUE_TRUE;
      } else {
        in.skipChildren();
      }
    }
  }

  private static long number(String text) {
    if (text == null || text.isEmpty() || text.length() > 18) {
      return -1;
    }
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      number = 10 * number + c - '0';
    }
    return number;
  }
}
