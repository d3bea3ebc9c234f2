package io.holdfast.schema;

import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/** What all readers need of a value, whatever its type. */
@ApiStatus.Internal
public final class ValueParts {

  private ValueParts() {
  }

  /** Returns null if the value is no list, tuple or set. */
  public static Collection<Value> itemsOf(Value value) {
    return value instanceof ListValue list ? list.items() : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof SetValue set ? set.members() : null;
  }

  public static boolean hasParts(Value value) {
    return value instanceof DictValue || itemsOf(value) != null;
  }

  /** Returns a text without quotes, and any other value as Python prints it. */
  public static String text(Value value) {
    return value instanceof StringValue text ? text.value() : value.toString();
  }

  /** Returns the Java object that is nearest to a value without parts, or else the value itself. */
  public static Object scalar(Value value) {
    if (value == NoneValue.NONE) {
      return null;
    } else if (value instanceof StringValue text) {
      return text.value();
    } else if (value instanceof IntValue number) {
      return number.value();
    } else if (value instanceof BoolValue flag) {
      return flag.value();
    } else if (value instanceof FloatValue number) {
      return number.value();
    } else if (value instanceof BigIntValue number) {
      return number.value();
    } else if (value instanceof BytesValue bytes) {
      return bytes.value().clone();
    } else if (value instanceof DateTimeValue time) {
      return time.offset() == null ? time.local() : time.offset().equals(ZoneOffset.UTC)
          ? time.local().toInstant(ZoneOffset.UTC) : time.local().atOffset(time.offset());
    }
    Object object = PythonLiteral.toJava(value);
    return object == null ? value : object;
  }

  /** Unlike {@code equals}, this tells 1 from 1.0, sees nanoseconds, and finds NaN again. False for null. */
  public static boolean isSame(Value one, Value other) {
    if (one == null || other == null || one.getClass() != other.getClass()) {
      return false;
    } else if (one instanceof DictValue dict && other instanceof DictValue that) {
      return dict.entries().size() == that.entries().size()
          && dict.entries().entrySet().stream().allMatch(e -> isSame(e.getValue(), that.entries().get(e.getKey())));
    } else if (one instanceof ListValue list && other instanceof ListValue that) {
      return list.items().size() == that.items().size()
          && IntStream.range(0, list.items().size()).allMatch(i -> isSame(list.items().get(i), that.items().get(i)));
    }
    return one == other || (one instanceof StringValue || one instanceof IntValue || one instanceof SetValue
        ? one.equals(other) : ValueJson.toText(one).equals(ValueJson.toText(other)));
  }
}
