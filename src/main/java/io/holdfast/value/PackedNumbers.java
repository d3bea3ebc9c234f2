package io.holdfast.value;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** The items of a list that has only floats or only integers, in one array. An item becomes a value when it is read. */
@ApiStatus.Internal
public final class PackedNumbers extends AbstractList<Value> implements RandomAccess {
  /** A shorter list gains nothing. */
  public static final int FEWEST = 64;

  private final double[] doubles; // exactly one of the two is null
  private final long[] longs;

  private PackedNumbers(double[] doubles, long[] longs) {
    this.doubles = doubles;
    this.longs = longs;
  }

  /** The list owns the array: do not change it afterwards. */
  public static ListValue list(double[] numbers) {
    PackedNumbers items = new PackedNumbers(numbers, null);
    for (double number : numbers) {
      if (Double.isNaN(number)) { // as in Python, it equals only the very same value, so that has to stay
        return new ListValue(List.copyOf(items));
      }
    }
    return new ListValue(items);
  }

  /** The list owns the array: do not change it afterwards. */
  public static ListValue list(long[] numbers) {
    return new ListValue(new PackedNumbers(null, numbers));
  }

  /** Returns a new {@code double[]} or {@code long[]}; null unless the value is a list of only floats or integers. */
  public static Object newArrayOf(Value value) {
    Object own = arrayOf(value);
    return own instanceof double[] doubles ? doubles.clone() : own instanceof long[] longs ? longs.clone()
        : value instanceof ListValue list && !list.items().isEmpty() ? pack(list) : null;
  }

  /** Returns the array itself; null unless the value is a list of this class. */
  static Object arrayOf(Value value) {
    return !(value instanceof ListValue list && list.items() instanceof PackedNumbers packed) ? null
        : packed.doubles != null ? packed.doubles : packed.longs;
  }

  /** As {@link #arrayOf}, but makes a new array for any other list of only floats or integers. */
  static Object pack(ListValue list) {
    List<Value> items = list.items();
    if (items instanceof PackedNumbers) {
      return arrayOf(list);
    } else if (items.getFirst() instanceof FloatValue) {
      double[] numbers = new double[items.size()];
      int count = 0;
      for (Value item : items) {
        if (!(item instanceof FloatValue number)) {
          return null;
        }
        numbers[count++] = number.value();
      }
      return numbers;
    } else if (items.getFirst() instanceof IntValue) {
      long[] numbers = new long[items.size()];
      int count = 0;
      for (Value item : items) {
        if (!(item instanceof IntValue number)) {
          return null;
        }
        numbers[count++] = number.value();
      }
      return numbers;
    }
    return null;
  }

  /** Gives each number to the consumer of its kind. */
  public void forEach(DoubleConsumer floats, LongConsumer integers) {
    if (doubles != null) {
      Arrays.stream(doubles).forEach(floats);
    } else {
      Arrays.stream(longs).forEach(integers);
    }
  }

  @Override
  public Value get(int index) {
    return doubles != null ? new FloatValue(doubles[index]) : IntValue.of(longs[index]);
  }

  @Override
  public int size() {
    return doubles != null ? doubles.length : longs.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PackedNumbers that && Arrays.equals(doubles, that.doubles)
        && Arrays.equals(longs, that.longs) || super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
