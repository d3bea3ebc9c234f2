package io.holdfast.model.binding;

import io.holdfast.schema.ValueParts;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.Hashing;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Converts between values and one Java type. Thread-safe. */
@ApiStatus.Internal
public interface Conversion {
  /** What it takes, for error messages: {@code a whole number}. */
  String expects();

  /** @throws IllegalArgumentException when the value is of another kind; the message says what it is */
  Object toJava(Value value);

  /** What a record gets for a component that its dict lacks. Throws as {@link #toJava} does. */
  default Object ofMissing() {
    return toJava(Value.none());
  }

  /**
   * The value of an object of that type; {@code None} for null.
   *
   * @throws IllegalArgumentException when the object has no value
   */
  Value toValue(Object object);

  /**
   * The same for a part of a state, which may take over parts of the value that was in its place.
   *
   * @param earlier what this method has returned for the state before; null for none
   */
  default Value toValueAfter(Value earlier, Object object) {
    return toValue(object);
  }

  /** The same as a key of a dict or a member of a set: lists become tuples there. */
  default Value toKey(Object object) {
    return key(toValue(object));
  }

  /** A value as a key or a member of a set. These cannot change in Python: lists are tuples, and sets are frozen. */
  private static Value key(Value value) {
    if (value instanceof ListValue || value instanceof TupleValue) {
      return new TupleValue(Conversion.items(value).stream().map(Conversion::key).toList());
    }
    return value instanceof SetValue set && !set.frozen() ? new SetValue(new LinkedHashSet<>(set.members()), true)
        : Hashing.requireHashable(value);
  }

  /** The items of a list, tuple or set. */
  static Collection<Value> items(Value value) {
    return Objects.requireNonNullElseGet(ValueParts.itemsOf(value), () -> ((ListValue) value).items());
  }

  /** Reads one of those items. A refusal names its index. */
  static Object item(Conversion item, Value value, int index) {
    try {
      return item.toJava(value);
    } catch (IllegalArgumentException e) {
      throw UnfitPart.inItem(Value.of(index), e.getMessage(), e);
    }
  }

  /** A conversion of two functions. Neither gets a null, and a ClassCastException says that the value does not fit. */
  static Conversion of(String expects, Function<Value, Object> toJava, Function<Object, Value> toValue) {
    return new Conversion() {
      @Override
      public String expects() {
        return expects;
      }

      @Override
      public Object toJava(Value value) {
        try {
          return toJava.apply(value);
        } catch (ClassCastException | ArithmeticException wrongKind) {
          Value plain = ForeignValue.plain(value); // an np.int64 is an int, too
          if (plain != value) {
            return toJava(plain);
          }
          throw not(value);
        }
      }

      @Override
      public Value toValue(Object object) {
        return object == null ? Value.none() : toValue.apply(object);
      }
    };
  }

  /** Why a value is refused: the message names its kind and shows the value, shortened. */
  static IllegalArgumentException not(Value value) {
    String text = value.toString();
    return new IllegalArgumentException("not " + value.typeName() + " "
        + (text.length() <= 60 ? text : text.substring(0, 60) + "…"));
  }
}
