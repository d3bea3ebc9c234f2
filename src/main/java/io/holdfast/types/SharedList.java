package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;

/**
 * A list with the operations of Python's. A call that fails changes nothing. Errors are those of CPython 3.13: {@code
 * Failed} with the type {@code IndexError}, {@code ValueError}, {@code TypeError} or {@code OverflowError}.
 *
 * <p>A list has at most 10,000,000 items, and so has a result; more fail with {@code TooLarge}. Adding and removing is
 * fast at the end. At the front it takes time in proportion to the length: use a queue for that.
 *
 * @param <V> the class of the items; {@link Value} for any value
 */
@SharedType(value = "list", python = "list", doc = "A list with every operation of Python's, with negative indexes and "
    + "slices. 1, 1.0 and true are equal. At most 10,000,000 items; more fail with TooLarge.")
public interface SharedList<V> extends SequenceOperations<V>, PathOperations {

  @Operation(value = "Sorts the items; equal items keep their order. Sorts in descending order if reverse is true. "
      + "Fails with TypeError if two items cannot be ordered, and names them. It differs from Python's in three ways: "
      + "there is no key function, because code is not sent to the host; a sort that fails leaves the list as it was; "
      + "and nan comes after all other numbers. Sets cannot be sorted.", python = "sort")
  Future<Void> sort(@Default("false") Value reverse);

  @Operation(value = "Returns all items.", reads = true, python = "copy")
  Future<List<V>> copy();

  @Operation(value = "Returns the items followed by those of another list. Does not change this list. Fails with "
      + "TypeError if the other is not a list.", reads = true, python = "__add__")
  Future<List<V>> concat(Value other);

  @Operation(value = "Returns all items, last first. Does not change this list.", reads = true, python = "__reversed__")
  Future<List<V>> reversed();

  @Operation(value = "Returns the items from this index on, up to most. The index may be the length; negative ones "
      + "count from the end. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. "
      + "Fails with IndexError for an index after the end.", reads = true)
  Future<List<V>> getRange(Value start, @Default("1000") int most);

  @Operation(value = "Replaces the items from this index on, one by one; items after the end are added. At most "
      + "10,000. Returns the new length. Fails with IndexError for an index after the end.", grows = true)
  Future<Integer> setRange(Value start, Iterable<? extends V> items);

  @Operation(value = "Keeps the slice start:stop and removes all other items. Returns the new length.", shrinks = true)
  Future<Integer> trim(@Default("null") Value start, @Default("null") Value stop);

  default Future<Void> sort() {
    return sort(Value.of(false));
  }

  default Future<Void> sort(boolean reverse) {
    return sort(Value.of(reverse));
  }

  default Future<List<V>> getRange(long start, int most) {
    return getRange(Value.of(start), most);
  }

  default Future<Integer> setRange(long start, Iterable<? extends V> items) {
    return setRange(Value.of(start), items);
  }

  default Future<Integer> trim(long start, long stop) {
    return trim(Value.of(start), Value.of(stop));
  }
}
