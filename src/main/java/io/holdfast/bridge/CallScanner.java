package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.plain.TypeArguments;
import io.holdfast.value.BoolValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.CallFields;
import io.holdfast.wire.Json;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the most common frames, calls with simple arguments in ASCII, without a JSON parser, which would take most of
 * such a call's time. It gives up on every other frame, valid or not. {@link InboundFrame} then reads that frame with
 * the parser, which alone decides what is refused.
 *
 * <p>Both must read the same; a test compares them. Not thread-safe.
 */
final class CallScanner {
  private static final byte[] SEND = Json.ascii("send\"");
  private static final int MOST_DIGITS = 18; // whatever they are, they fit a long
  private static final long NONE = -1;

  /** The fields of a frame and of a call's body that are read here. */
  private enum Field {
    TYPE("type"), ADDRESS("address"), REPLY_ADDRESS("replyAddress"), HEADERS("headers"), BODY("body"),
    OP("op"), ARGS("args"), CALL("call"), FLOOR("floor"), INCARNATION("incarnation"), TIMEOUT("timeout"),
    HOLDER("holder"), KEY(IdempotencyKey.FIELD), OVERLOAD("overload"), TYPE_ARGUMENTS(TypeArguments.FIELD);

    private static final Field[][] BY_INITIAL = new Field[256][0];

    static {
      for (Field field : values()) {
        Field[] alike = Arrays.copyOf(BY_INITIAL[field.name[0]], BY_INITIAL[field.name[0]].length + 1);
        alike[alike.length - 1] = field;
        BY_INITIAL[field.name[0]] = alike;
      }
    }

    private final byte[] name; // with its closing quote

    Field(String name) {
      this.name = Json.ascii(name + '"');
    }
  }

  private byte[] bytes;
  private int at;
  private int end;
  private int seen; // one bit for each field
  private InboundFrame frame;
  private CallFields call; // of the frame

  /**
   * Fills in the fields of a frame whose fields are clear.
   *
   * @return whether it did; if not, some fields may be set
   */
  boolean read(InboundFrame into, byte[] from, int offset, int length) {
    frame = into;
    call = into.call;
    bytes = from;
    at = offset;
    end = offset + length;
    seen = 0;
    boolean read = envelope();
    frame = null;
    call = null;
    bytes = null;
    return read;
  }

  // ---------------------------------------------------------------- the frame

  private boolean envelope() {
    if (!skip('{')) {
      return false;
    }
    do {
      Field field = field();
      if (field == null || !envelopeField(field)) {
        return false;
      }
    } while (skip(','));
    return skip('}') && next() == NONE && has(Field.TYPE) && has(Field.OP);
  }

  private boolean envelopeField(Field field) {
    switch (field) {
      case TYPE -> {
        frame.type = FrameType.SEND;
        return skip('"') && skip(SEND);
      }
      case ADDRESS -> {
        frame.address = plainText();
        return frame.address != null && frame.address.startsWith(Addresses.OBJECT)
            && frame.address.length() > Addresses.OBJECT.length();
      }
      case REPLY_ADDRESS -> {
        frame.replyAddress = plainText();
        return frame.replyAddress != null;
      }
      case HEADERS -> {
        return skip('{') && skip('}');
      }
      case BODY -> {
        return has(Field.ADDRESS) && body();
      }
      default -> {
        return false;
      }
    }
  }

  // ---------------------------------------------------------------- the call

  private boolean body() {
    if (!skip('{')) {
      return false;
    }
    do {
      Field field = field();
      if (field == null || !bodyField(field)) {
        return false;
      }
    } while (skip(','));
    return skip('}');
  }

  private boolean bodyField(Field field) {
    switch (field) {
      case OP -> {
        call.operation = plainText();
        return call.operation != null;
      }
      case ARGS -> {
        if (next() == '"') {
          int from = passPlainText();
          frame.pickledArguments = from < 0 ? null : ByteBuffer.wrap(bytes, from, at - 1 - from);
          return frame.pickledArguments != null;
        }
        call.arguments = arguments();
        return call.arguments != null;
      }
      case CALL -> {
        call.callId = number();
        return call.callId != NONE;
      }
      case FLOOR -> {
        call.floor = number();
        return call.floor != NONE;
      }
      case INCARNATION -> {
        call.incarnation = number();
        return call.incarnation != NONE;
      }
      case TIMEOUT -> {
        call.timeoutMs = number();
        return call.timeoutMs != NONE;
      }
      case KEY -> {
        call.idempotencyKey = idempotencyKey();
        return call.idempotencyKey != null;
      }
      case TYPE_ARGUMENTS -> {
        call.typeArguments = plainText();
        return call.typeArguments != null;
      }
      case OVERLOAD -> {
        call.overload = plainText();
        return call.overload != null;
      }
      case HOLDER -> {
        call.holder = plainText();
        return call.holder != null;
      }
      default -> {
        return false;
      }
    }
  }

  /** Null when it is not plain, or not valid. */
  private IdempotencyKey idempotencyKey() {
    String text = plainText();
    try {
      return text == null ? null : new IdempotencyKey(text);
    } catch (HoldfastException invalid) {
      return null;
    }
  }

  /** Null when they are not plain. */
  private Arguments arguments() {
    boolean named = next() == '{';
    if (!named && next() != '[') {
      return null;
    }
    at++;
    char close = named ? '}' : ']';
    if (skip(close)) {
      return Arguments.none();
    }
    List<Value> values = new ArrayList<>(4);
    List<String> names = named ? new ArrayList<>(4) : List.of();
    do {
      if (named) {
        String name = plainText();
        if (name == null || !skip(':')) {
          return null;
        }
        names.add(name);
      }
      Value value = value();
      if (value == null) {
        return null;
      }
      values.add(value);
    } while (skip(','));
    if (!skip(close)) {
      return null;
    }
    return named ? Arguments.mixed(names.toArray(String[]::new), values.toArray(Value[]::new))
        : Arguments.positional(values);
  }

  /** Null when it is not plain. */
  private Value value() {
    switch (next()) {
      case '"':
        String text = plainText();
        return text == null ? null : new StringValue(text);
      case '-':
        at++;
        long positive = at < end && isDigit(bytes[at]) ? number() : NONE;
        return positive > 0 ? IntValue.of(-positive) : null;
      case 't':
        return word(Json.TRUE) ? BoolValue.TRUE : null;
      case 'f':
        return word(Json.FALSE) ? BoolValue.FALSE : null;
      case 'n':
        return word(Json.NULL) ? NoneValue.NONE : null;
      default:
        long number = number();
        return number == NONE ? null : IntValue.of(number);
    }
  }

  // ---------------------------------------------------------------- pieces of JSON

  /** Passes the name of a field and the colon. Null when it is none of ours, or has been there before. */
  private Field field() {
    if (!skip('"') || at == end) {
      return null;
    }
    for (Field field : Field.BY_INITIAL[bytes[at] & 0xff]) {
      if (skip(field.name)) {
        if (has(field) || !skip(':')) {
          return null;
        }
        seen |= 1 << field.ordinal();
        return field;
      }
    }
    return null;
  }

  private boolean has(Field field) {
    return (seen & 1 << field.ordinal()) != 0;
  }

  /** The byte that is next but for white space; {@link #NONE} at the end. */
  private int next() {
    while (at < end) {
      byte b = bytes[at];
      if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
        return b & 0xff; // no byte is NONE
      }
      at++;
    }
    return (int) NONE;
  }

  /** Passes that byte when it is next. */
  private boolean skip(char wanted) {
    if (at < end && bytes[at] == wanted || next() == wanted) {
      at++;
      return true;
    }
    return false;
  }

  /** Passes these bytes when they are next. For so few, a loop is faster than {@code Arrays.equals}. */
  private boolean skip(byte[] wanted) {
    if (wanted.length > end - at) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      if (bytes[at + i] != wanted[i]) {
        return false;
      }
    }
    at += wanted.length;
    return true;
  }

  /** Passes a text in quotes. Null unless it is printable ASCII without escapes. */
  @SuppressWarnings("deprecation") // right for ASCII; the constructor with a charset is too long to be inlined
  private String plainText() {
    int from = passPlainText();
    return from < 0 ? null : new String(bytes, 0, from, at - 1 - from);
  }

  /** The same, but returns where the text begins, or -1. */
  private int passPlainText() {
    if (!skip('"')) {
      return -1;
    }
    int from = at;
    for (int i = from; i < end; i++) {
      byte b = bytes[i];
      if (b == '"') {
        at = i + 1;
        return from;
      }
      if (b < ' ' || b == '\\') { // below it are all bytes that are not ASCII, too
        return -1;
      }
    }
    return -1;
  }

  private boolean word(byte[] word) {
    return skip(word) && isEndOfWord();
  }

  /** A whole number from 0; {@link #NONE} when there is none, or one that is not plain. */
  private long number() {
    next();
    int from = at;
    long number = 0;
    while (at < end && isDigit(bytes[at])) {
      number = number * 10 + bytes[at++] - '0';
    }
    int digits = at - from;
    boolean plain = digits > 0 && digits <= MOST_DIGITS && (digits == 1 || bytes[from] != '0') && isEndOfWord();
    return plain ? number : NONE;
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  private boolean isEndOfWord() {
    int after = next();
    return after == ',' || after == ']' || after == '}';
  }
}
