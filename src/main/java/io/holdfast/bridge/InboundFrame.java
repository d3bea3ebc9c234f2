package io.holdfast.bridge;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.CallFields;
import io.holdfast.wire.FrameJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The fields of the last frame that was read. One instance serves all connections of an event loop.
 *
 * <p>The address says how to read the body. If it follows the body, the frame is read a second time.
 */
final class InboundFrame {
  private final CallScanner scanner = new CallScanner();
  private byte[] bytes;
  private int offset;
  private int length;

  FrameType type;
  String address;
  String replyAddress;
  /** Header names with text, numbers and bools; empty when there are none. */
  Map<String, Object> headers;
  /** The client's refusal of a request from the event bus; null if the client answers it. */
  Integer failureCode;
  String failureMessage;
  /** The body of a call. */
  final CallFields call = new CallFields();
  /** The arguments of a call if they are text, a pickle in base64; otherwise null. May be a part of the frame. */
  ByteBuffer pickledArguments;
  private boolean bodySeen;
  private boolean bodySkipped;
  private HoldfastException bodyRefused;

  /**
   * Reads a frame, but not the body of one that is no call.
   *
   * @throws BadArguments saying what is wrong; the fields that were read before stay
   */
  void read(byte[] from, int at, int count) {
    clear();
    bytes = from;
    offset = at;
    length = count;
    if (!scanner.read(this, bytes, offset, length)) {
      parse(from, at, count);
    }
  }

  /** Like {@link #read}, but always with the JSON parser. */
  void parse(byte[] from, int at, int count) {
    bytes = from;
    offset = at;
    length = count;
    try {
      FrameJson.read(bytes, offset, length, this::readFields);
      if (bodySkipped && address != null && Addresses.isCall(address)) {
        FrameJson.read(bytes, offset, length, in -> {
          findBody(in);
          callBody(in);
        });
      }
    } catch (MalformedValue e) {
      throw new BadArguments("the frame cannot be read: " + e.getMessage());
    }
    if (bodyRefused != null) {
      throw bodyRefused;
    }
    if (type == null) {
      throw new BadArguments("the frame needs a \"type\": send, publish, register, unregister or ping");
    }
    if (type != FrameType.PING && address == null) {
      throw new BadArguments("the frame needs an \"address\"");
    }
  }

  /** Reads the fields at the beginning of a frame that is cut off, usually with the replyAddress. */
  void readBeginning(byte[] from, int at, int count) {
    try {
      parse(from, at, count);
    } catch (HoldfastException cutOff) {
      // the fields that were read stay
    }
  }

  private void clear() {
    type = null;
    address = null;
    replyAddress = null;
    headers = Map.of();
    failureCode = null;
    failureMessage = null;
    bodySeen = false;
    bodySkipped = false;
    bodyRefused = null;
    call.clear();
    pickledArguments = null;
  }

  // ---------------------------------------------------------------- the frame

  private void readFields(JsonParser in) throws IOException {
    clear(); // another parser may have begun
    if (in.nextToken() != JsonToken.START_OBJECT) {
      throw new BadArguments("a frame must be a JSON object {\"type\": …, \"address\": …, \"body\": …}");
    }
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      field(in, name, in.nextToken());
    }
    if (in.nextToken() != null) {
      throw new BadArguments("a frame must be one JSON object, with nothing after it");
    }
  }

  private void field(JsonParser in, String name, JsonToken token) throws IOException {
    switch (name) {
      case "type" -> {
        String given = once(name, type, text(in, name, token));
        type = given == null ? null : FrameType.named(given);
        if (given != null && type == null) {
          throw new BadArguments("there is no frame type '" + HoldfastException.shortened(given)
              + "'; use send, publish, register, unregister or ping");
        }
      }
      case "address" -> address = once(name, address, text(in, name, token));
      case "replyAddress" -> replyAddress = once(name, replyAddress, text(in, name, token));
      case "headers" -> headers(in, token);
      case "body" -> body(in);
      case "failureCode" -> {
        if (token != JsonToken.VALUE_NULL) {
          failureCode = (int) number(in, name, token);
        }
      }
      case "message" -> failureMessage = text(in, name, token);
      default -> in.skipChildren(); // clients add fields of their own
    }
  }

  private void headers(JsonParser in, JsonToken token) throws IOException {
    if (token == JsonToken.VALUE_NULL) {
      return;
    }
    if (token != JsonToken.START_OBJECT) {
      throw new BadArguments("\"headers\" must be null or an object whose values are texts");
    }
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      Object value = switch (in.nextToken()) {
        case VALUE_STRING -> in.getText();
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> ValueJson.read(in);
        case VALUE_TRUE -> Boolean.TRUE;
        case VALUE_FALSE -> Boolean.FALSE;
        case VALUE_NULL -> null;
        default -> throw new BadArguments("the header '" + HoldfastException.shortened(name)
            + "' must be text, a number or a bool");
      };
      if (value != null) {
        if (headers.isEmpty()) {
          headers = new LinkedHashMap<>();
        }
        headers.put(name, value);
      }
    }
  }

  private void body(JsonParser in) throws IOException {
    if (bodySeen) {
      throw new BadArguments("the frame has two fields called \"body\"");
    }
    bodySeen = true;
    bodySkipped = address == null || !Addresses.isCall(address);
    if (bodySkipped) {
      in.skipChildren();
    } else {
      callBody(in);
    }
  }

  // ---------------------------------------------------------------- a call

  /** If the body is wrong, notes why and skips the rest of it, so that the fields after it are still read. */
  private void callBody(JsonParser in) throws IOException {
    call.clear();
    pickledArguments = null;
    bodyRefused = null;
    if (in.currentToken() != JsonToken.START_OBJECT) {
      bodyRefused = new BadArguments("the body of a call must be an object {\"op\": …, \"args\": …}");
      in.skipChildren();
      return;
    }
    int depth = in.getParsingContext().getNestingDepth();
    try {
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        if (in.nextToken() == JsonToken.VALUE_STRING && name.equals("args")) {
          pickledArguments = ByteBuffer.wrap(in.getText().getBytes(StandardCharsets.ISO_8859_1));
        } else {
          call.read(name, in);
        }
      }
    } catch (BadArguments | TooLarge e) {
      bodyRefused = e;
      leave(in, depth);
    } catch (MalformedValue e) {
      bodyRefused = new BadArguments("the call is malformed: " + e.getMessage());
      leave(in, depth);
    }
  }

  /** Skips to the end of the body from anywhere in it. */
  private static void leave(JsonParser in, int depth) throws IOException {
    while (!(in.currentToken() == JsonToken.END_OBJECT && in.getParsingContext().getNestingDepth() < depth)) {
      if (in.nextToken() == null) {
        return;
      }
    }
  }

  private static long number(JsonParser in, String name, JsonToken token) throws IOException {
    if (token != JsonToken.VALUE_NUMBER_INT || in.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
      throw new BadArguments("\"" + name + "\" must be an integer of at most 64 bits");
    }
    return in.getLongValue();
  }

  private static String text(JsonParser in, String name, JsonToken token) throws IOException {
    if (token == JsonToken.VALUE_STRING) {
      return in.getText();
    } else if (token == JsonToken.VALUE_NULL) {
      return null;
    }
    throw new BadArguments("\"" + name + "\" must be text");
  }

  private static String once(String name, Object before, String now) {
    if (before != null && now != null) {
      throw new BadArguments("the frame has two fields called \"" + name + "\"");
    }
    return now;
  }

  // ---------------------------------------------------------------- other bodies

  /** The body as a value; None when there is none. @throws BadArguments when it is no value */
  Value bodyValue() {
    Value[] found = {NoneValue.NONE};
    try {
      FrameJson.read(bytes, offset, length, in -> {
        if (findBody(in)) {
          found[0] = ValueJson.readArgument(in);
        }
      });
    } catch (MalformedValue e) {
      throw new BadArguments("the body cannot be read: " + e.getMessage());
    }
    return found[0];
  }

  /** Puts the parser on the body's first token. */
  private static boolean findBody(JsonParser in) throws IOException {
    in.nextToken();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      if (name.equals("body")) {
        return true;
      }
      in.skipChildren();
    }
    return false;
  }

  /** The bytes behind its JSON; null if it has none. */
  ByteBuffer tail() {
    return FrameJson.tailOf(bytes, offset, length);
  }

  /** A copy of the whole frame. */
  byte[] toBytes() {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }
}
