package io.holdfast.wire;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.plain.TypeArguments;
import io.holdfast.value.Value;
import io.holdfast.wire.JsonScanner.KnownFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Fills in the {@link CallFields} of one call with a {@link JsonScanner}, on the bridge and between nodes. */
@ApiStatus.Internal
public final class BodyScanner {
  private static final KnownFields<BodyField> FIELDS = new KnownFields<>(BodyField.values(), field -> field.json);

  private enum BodyField {
    OP("op"), ARGS("args"), CALL("call"), FLOOR("floor"), INCARNATION("incarnation"), TIMEOUT("timeout"),
    HOLDER("holder"), KEY(IdempotencyKey.FIELD), OVERLOAD("overload"), TYPE_ARGUMENTS(TypeArguments.FIELD);

    private final String json;

    BodyField(String json) {
      this.json = json;
    }
  }

  private final JsonScanner in;
  private final CallFields call;
  private ByteBuffer textArguments;

  /** @param call its fields must be clear */
  public BodyScanner(JsonScanner in, CallFields call) {
    this.in = in;
    this.call = call;
  }

  /** Returns whether the body is plain and names an operation. If not, some fields may be set. */
  public boolean read() {
    if (!in.skip('{')) {
      return false;
    }
    int seen = 0;
    do {
      BodyField field = in.field(FIELDS);
      if (field == null || (seen & 1 << field.ordinal()) != 0 || !read(field)) {
        return false;
      }
      seen |= 1 << field.ordinal();
    } while (in.skip(','));
    return in.skip('}') && call.operation != null;
  }

  /** The arguments if they are one text, as a part of the frame; otherwise null. */
  public ByteBuffer textArguments() {
    return textArguments;
  }

  private boolean read(BodyField field) {
    switch (field) {
      case OP -> {
        call.operation = in.text();
        return call.operation != null;
      }
      case ARGS -> {
        if (in.next() == '"') {
          textArguments = in.textBytes();
          return textArguments != null;
        }
        call.arguments = arguments();
        return call.arguments != null;
      }
      case CALL -> {
        call.callId = in.number();
        return call.callId != JsonScanner.NONE;
      }
      case FLOOR -> {
        call.floor = in.number();
        return call.floor != JsonScanner.NONE;
      }
      case INCARNATION -> {
        call.incarnation = in.number();
        return call.incarnation != JsonScanner.NONE;
      }
      case TIMEOUT -> {
        call.timeoutMs = in.number();
        return call.timeoutMs != JsonScanner.NONE;
      }
      case KEY -> {
        call.idempotencyKey = idempotencyKey();
        return call.idempotencyKey != null;
      }
      case TYPE_ARGUMENTS -> {
        call.typeArguments = in.text();
        return call.typeArguments != null;
      }
      case OVERLOAD -> {
        call.overload = in.text();
        return call.overload != null;
      }
      case HOLDER -> {
        call.holder = in.text();
        return call.holder != null;
      }
      default -> {
        return false;
      }
    }
  }

  /** Null when it is not plain, or not valid. */
  private IdempotencyKey idempotencyKey() {
    String text = in.text();
    try {
      return text == null ? null : new IdempotencyKey(text);
    } catch (HoldfastException invalid) {
      return null;
    }
  }

  /** Null when they are not plain. */
  private Arguments arguments() {
    boolean named = in.skip('{');
    if (!named && !in.skip('[')) {
      return null;
    }
    char close = named ? '}' : ']';
    if (in.skip(close)) {
      return Arguments.none();
    }
    List<Value> values = new ArrayList<>(4);
    List<String> names = named ? new ArrayList<>(4) : List.of();
    do {
      if (named) {
        String name = in.text();
        if (name == null || !in.skip(':')) {
          return null;
        }
        names.add(name);
      }
      Value value = in.value();
      if (value == null) {
        return null;
      }
      values.add(value);
    } while (in.skip(','));
    if (!in.skip(close)) {
      return null;
    }
    return named ? Arguments.mixed(names.toArray(String[]::new), values.toArray(Value[]::new))
        : Arguments.positional(values);
  }
}
