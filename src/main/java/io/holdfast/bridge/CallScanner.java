package io.holdfast.bridge;

import io.holdfast.wire.BodyScanner;
import io.holdfast.wire.Json;
import io.holdfast.wire.JsonScanner;
import io.holdfast.wire.JsonScanner.KnownFields;

/**
 * Reads the most common frames, calls with simple arguments in ASCII, with a {@link JsonScanner}. It gives up on every
 * other frame, which {@link InboundFrame} then reads with the parser. Not thread-safe.
 */
final class CallScanner {
  private static final byte[] SEND = Json.ascii("send\"");
  private static final KnownFields<Field> FIELDS = new KnownFields<>(Field.values(), field -> field.json);

  private enum Field {
    TYPE("type"), ADDRESS("address"), REPLY_ADDRESS("replyAddress"), HEADERS("headers"), BODY("body");

    private final String json;

    Field(String json) {
      this.json = json;
    }
  }

  private int seen; // one bit for each field

  /**
   * Fills in the fields of a frame whose fields are clear.
   *
   * @return whether it did; if not, some fields may be set
   */
  boolean read(InboundFrame frame, byte[] bytes, int offset, int length) {
    JsonScanner in = new JsonScanner(bytes, offset, length);
    seen = 0;
    if (!in.skip('{')) {
      return false;
    }
    do {
      Field field = in.field(FIELDS);
      if (field == null || has(field) || !read(field, in, frame)) {
        return false;
      }
      seen |= 1 << field.ordinal();
    } while (in.skip(','));
    return in.endsFrame() && has(Field.TYPE) && has(Field.BODY);
  }

  private boolean read(Field field, JsonScanner in, InboundFrame frame) {
    switch (field) {
      case TYPE -> {
        frame.type = FrameType.SEND;
        return in.skip('"') && in.skip(SEND);
      }
      case ADDRESS -> {
        frame.address = in.text();
        return frame.address != null && frame.address.startsWith(Addresses.OBJECT)
            && frame.address.length() > Addresses.OBJECT.length();
      }
      case REPLY_ADDRESS -> {
        frame.replyAddress = in.text();
        return frame.replyAddress != null;
      }
      case HEADERS -> {
        return in.skip('{') && in.skip('}');
      }
      default -> {
        BodyScanner body = new BodyScanner(in, frame.call);
        boolean isPlain = has(Field.ADDRESS) && body.read();
        frame.pickledArguments = body.textArguments();
        return isPlain;
      }
    }
  }

  private boolean has(Field field) {
    return (seen & 1 << field.ordinal()) != 0;
  }
}
