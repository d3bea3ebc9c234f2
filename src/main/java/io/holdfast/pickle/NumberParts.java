package io.holdfast.pickle;

import io.holdfast.value.ListValue;
import io.holdfast.value.PackedNumbers;
import io.holdfast.value.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;

/** The parts of a pickled list while it has only floats or only integers. No object is made for any of them. */
final class NumberParts extends AbstractList<Object> implements RandomAccess {
  final boolean areFloats;
  private long[] bits = {};
  private int size;

  NumberParts(boolean areFloats) {
    this.areFloats = areFloats;
  }

  /** @param number an integer, or the bits of a float */
  void append(long number) {
    if (size == bits.length) {
      bits = Arrays.copyOf(bits, size + Math.max(PackedNumbers.FEWEST, size / 2));
    }
    bits[size++] = number;
  }

  void truncate(int length) {
    size = length;
  }

  ListValue toValue() {
    if (!areFloats) {
      return PackedNumbers.list(Arrays.copyOf(bits, size));
    }
    double[] floats = new double[size];
    Arrays.setAll(floats, index -> Double.longBitsToDouble(bits[index]));
    return PackedNumbers.list(floats);
  }

  @Override
  public Value get(int index) {
    return areFloats ? Value.of(Double.longBitsToDouble(bits[index])) : Value.of(bits[index]);
  }

  @Override
  public int size() {
    return size;
  }
}
