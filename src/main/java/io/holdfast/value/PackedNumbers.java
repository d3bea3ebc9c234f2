package io.holdfast.value;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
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

  /** Returns the array itself, a {@code double[]} or a {@code long[]}; null unless the value is such a list. */
  public static Object arrayOf(Value value) {
    return !(value instanceof ListValue list && list.items() instanceof PackedNumbers packed) ? null
        : packed.doubles != null ? packed.doubles : packed.longs;
  }

  /** As {@link #arrayOf}, but makes a new array for any other list of only floats or only integers. */
  static Object pack(ListValue list) {
    List<Value> items = list.items();
    if (items instanceof PackedNumbers) {
      return arrayOf(list);
    } else if (items.stream().allMatch(FloatValue.class::isInstance)) {
      return items.stream().mapToDouble(item -> ((FloatValue) item).value()).toArray();
    }
    return !items.stream().allMatch(IntValue.class::isInstance) ? null
        : items.stream().mapToLong(item -> ((IntValue) item).value()).toArray();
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
