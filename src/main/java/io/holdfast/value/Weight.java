package io.holdfast.value;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Estimates the bytes that a value takes when it is written, as a measure of the work that it causes. Parts that are
 * shared in memory count each time they are reached, because they are compared and written each time.
 */
@ApiStatus.Internal
public final class Weight {
  private static final long SCALAR = 8;
  /** The Java objects of a value, and its share of those of its container. */
  private static final long AROUND_VALUE = 56;
  private static final long UNKNOWN = -1;
  private static final int DIGITS_OF_LONG = 18;

  private Weight() {
  }

  /** Returns the weight of one value, but at most {@code enough}. */
  public static long of(Value value, long enough) {
    if (value instanceof IntValue) {
      return Math.min(SCALAR, enough);
    }
    if (value instanceof StringValue text) {
      return Math.min(SCALAR + text.value().length(), enough);
    }
    long kept = kept(value);
    return kept != UNKNOWN ? Math.min(kept, enough) : new Scale(enough, 0).add(value);
  }

  /** Returns the weight of all values together, but at most {@code enough}: it stops counting there. */
  public static long of(Collection<Value> values, long enough) {
    Scale scale = new Scale(enough, 0);
    for (Value each : values) {
      if (scale.add(each) >= enough) {
        return enough;
      }
    }
    return scale.weight;
  }

  /** The weight of the value with this compact JSON. Only escapes, tags and huge numbers make it parse that. */
  static long ofJson(byte[] json) {
    long weight = SCALAR;
    boolean isInText = false;
    int digits = 0;
    for (int i = 0; i < json.length; i++) {
      byte next = json[i];
      digits = !isInText && next >= '0' && next <= '9' ? digits + 1 : 0;
      if (next < 0 || next == '\\' || next == '$' && json[i - 1] == '"' || digits > DIGITS_OF_LONG) {
        return of(ValueJson.fromBytes(json), Long.MAX_VALUE);
      } else if (next == '"') {
        isInText = !isInText;
      } else if (isInText) {
        weight++;
      } else if (next == ',' || next == ':' || next == '[' && json[i + 1] != ']' || next == '{' && json[i + 1] != '}') {
        weight += SCALAR; // of the part that follows
      }
    }
    return weight;
  }

  /** About the heap that the value takes if it shares nothing with others. */
  @ApiStatus.Internal
  public static long inHeap(Value value) {
    return value instanceof StringValue || value instanceof IntValue || value instanceof BytesValue
        ? AROUND_VALUE + own(value) : new Scale(Integer.MAX_VALUE, AROUND_VALUE).add(value);
  }

  /** Passes on the texts and bytes that the value is or contains, however deep, as often as each is reached. */
  public static void forEachTextOrBytes(Value value, Consumer<Value> each) {
    Deque<Value> unopened = new ArrayDeque<>(4);
    Consumer<Value> meet = part -> {
      if (part instanceof StringValue || part instanceof BytesValue) {
        each.accept(part);
      } else if (!(part instanceof IntValue || part instanceof FloatValue) && PackedNumbers.arrayOf(part) == null) {
        unopened.push(part);
      }
    };
    meet.accept(value);
    while (!unopened.isEmpty()) {
      References.parts(unopened.pop(), meet);
    }
  }

  /** Adds up values with little recursion, because they may be nested deeper than the stack allows. */
  private static final class Scale implements Consumer<Value> {
    private static final int MOST_RECURSION = 8;

    private final long enough;
    private final long aroundEach;
    private Deque<Value> unopened; // null until a part is too deep for recursion
    private int depth;
    private long weight;

    Scale(long enough, long aroundEach) {
      this.enough = enough;
      this.aroundEach = aroundEach;
    }

    /** Returns the weight so far, but at most enough. */
    long add(Value value) {
      for (Value next = value; next != null && weight < enough; next = unopened == null ? null : unopened.poll()) {
        open(next);
      }
      return Math.min(weight, enough);
    }

    private void open(Value value) {
      long kept = aroundEach == 0 ? kept(value) : UNKNOWN;
      if (kept != UNKNOWN) {
        weight += kept;
      } else if (value instanceof ListValue list && list.items() instanceof PackedNumbers numbers) {
        weight += (1L + numbers.size()) * (aroundEach + SCALAR); // as if they were values: replicas must agree
      } else if (weight < enough) {
        weight += aroundEach + own(value);
        depth++;
        References.parts(value, this);
        depth--;
      }
    }

    /** Takes a part of the value that is being opened. */
    @Override
    public void accept(Value part) {
      if (part instanceof StringValue || part instanceof IntValue || part instanceof FloatValue) {
        weight += aroundEach + own(part);
      } else if (depth < MOST_RECURSION) {
        open(part);
      } else {
        unopened = unopened == null ? new ArrayDeque<>(4) : unopened;
        unopened.push(part);
      }
    }
  }

  /** Returns the weight that a part of a state has kept since it was encoded. */
  private static long kept(Value value) {
    if (value instanceof DictValue dict) {
      StateJson json = StateJson.keptBy(dict, 0);
      return json == null ? UNKNOWN : json.weight;
    }
    RecordItems.Encoded json = value instanceof ListValue list && list.items() instanceof RecordItems items
        ? items.encoded() : null;
    return json == null ? UNKNOWN : SCALAR + json.weights()[json.size()];
  }

  /** The weight of the value without its parts. */
  private static long own(Value value) {
    return SCALAR + (value instanceof StringValue text ? text.value().length()
        : value instanceof BytesValue bytes ? bytes.value().length
        : value instanceof BigIntValue number ? number.value().bitLength() / 8
        : value instanceof RefValue reference ? reference.name().length() + reference.type().length()
        : value instanceof ForeignValue foreign ? foreign.type().length() : 0);
  }
}
