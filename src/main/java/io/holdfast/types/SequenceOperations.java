package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.value.NoneValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * What a list and an array have in common. Indexes count from 0, negative ones from the end. Slice bounds may be None,
 * and bounds out of range mean the beginning or the end.
 *
 * @param <V> the class of the items
 */
public interface SequenceOperations<V> {

  @Operation(value = "Adds an item at the end.", python = "append", grows = true)
  Future<Void> append(V item);

  @Operation(value = "Adds all items at the end: those of a list, tuple or set, the keys of a dict, the characters of "
      + "text or the numbers of bytes. Fails with TypeError for anything else.",
      python = {"extend", "__iadd__"}, grows = true)
  Future<Void> extend(Iterable<? extends V> items);

  @Operation(value = "Inserts an item before the index. An index out of range means the beginning or the end.",
      python = "insert", grows = true)
  Future<Void> insert(Value index, V item);

  @Operation(value = "Removes and returns the item at the index, by default the last. Fails with IndexError if there "
      + "is no such index.", python = "pop", shrinks = true)
  Future<V> pop(@Default("-1") Value index);

  @Operation(value = "Removes the first item that equals this one. Fails with ValueError if there is none.",
      python = "remove", shrinks = true)
  Future<Void> remove(V item);

  @Operation(value = "Returns the index of the first item that equals this one, from start up to but not including "
      + "stop. Fails with ValueError if there is none.", reads = true, python = "index")
  Future<Integer> index(V item, @Default("0") Value start, @Default("9223372036854775807") Value stop);

  @Operation(value = "Returns how many items equal this one.", reads = true, python = "count")
  Future<Integer> count(V item);

  @Operation(value = "Reverses the order of the items.", python = "reverse")
  Future<Void> reverse();

  @Operation(value = "Removes all items.", python = "clear", shrinks = true)
  Future<Void> clear();

  @Operation(value = "Returns the number of items.", reads = true, python = "__len__")
  Future<Integer> length();

  @Operation(value = "Returns true if an item equals this one.", reads = true, python = "__contains__")
  Future<Boolean> contains(V item);

  @Operation(value = "Returns the item at the index. Fails with IndexError if there is no such index.",
      reads = true, python = "__getitem__")
  Future<V> get(Value index);

  @Operation(value = "Replaces the item at the index. Fails with IndexError if there is no such index.",
      python = "__setitem__", grows = true)
  Future<Void> set(Value index, V item);

  @Operation(value = "Removes the item at the index. Fails with IndexError if there is no such index.",
      python = "__delitem__", shrinks = true)
  Future<Void> delete(Value index);

  @Operation(value = "Returns the items of the slice start:stop:step, as a list. Use it to read many items in pages.",
      reads = true, python = {"__getitem__", "__iter__"})
  Future<List<V>> getSlice(@Default("null") Value start, @Default("null") Value stop, @Default("null") Value step);

  @Operation(value = "Returns a page of up to most items that ends before this offset, or the last page, as a "
      + "tuple of the page's offset and a list. Clients call it by themselves when the whole does not fit a frame.",
      reads = true)
  Future<TupleValue> rangeBefore(@Default("null") Optional<Integer> offset, @Default("1000") int most);

  @Operation(value = "Replaces the slice start:stop:step. With a step of 1 or null, any number of items can take its "
      + "place; otherwise fails with ValueError unless there are as many items as the slice has. Items are what extend "
      + "takes.", python = "__setitem__", grows = true)
  Future<Void> setSlice(Value start, Value stop, Value step, Iterable<? extends V> items);

  @Operation(value = "Removes the slice start:stop:step.", python = "__delitem__", shrinks = true)
  Future<Void> deleteSlice(@Default("null") Value start, @Default("null") Value stop, @Default("null") Value step);

  @Operation(value = "Returns the items repeated this many times, as a list; an empty one for 0 or less. Does not "
      + "change this object.", reads = true, python = {"__mul__", "__rmul__"})
  Future<List<V>> repeat(Value times);

  @Operation(value = "Repeats the items this many times; removes all for 0 or less.", python = "__imul__", grows = true)
  Future<Void> repeatInPlace(Value times);

  @Operation(value = "Compares the items with those of a list. The operator is < <= > >= == or !=. The first items "
      + "that differ decide. Fails with TypeError if the two have no order.",
      reads = true, python = {"__lt__", "__le__", "__gt__", "__ge__", "__eq__", "__ne__"})
  Future<Boolean> compare(String operator, Value other);

  @Operation(value = "Replaces the item at the index if it equals the expected one. Returns true if it did. Fails with "
      + "IndexError if there is no such index.", grows = true)
  Future<Boolean> compareAndSet(Value index, V expected, V item);

  @Operation(value = "Returns all of it as Python writes it, cut after 1,048,576 characters.",
      reads = true, python = {"__repr__", "__str__"})
  Future<String> repr();

  default Future<Void> insert(long index, V item) {
    return insert(Value.of(index), item);
  }

  /** Removes and returns the last item. */
  default Future<V> pop() {
    return pop(Value.of(-1));
  }

  default Future<V> pop(long index) {
    return pop(Value.of(index));
  }

  default Future<Integer> index(V item) {
    return index(item, Value.of(0), Value.of(Long.MAX_VALUE));
  }

  default Future<V> get(long index) {
    return get(Value.of(index));
  }

  default Future<Void> set(long index, V item) {
    return set(Value.of(index), item);
  }

  default Future<Void> delete(long index) {
    return delete(Value.of(index));
  }

  default Future<List<V>> getSlice(long start, long stop) {
    return getSlice(Value.of(start), Value.of(stop), NoneValue.NONE);
  }

  default Future<Void> setSlice(long start, long stop, Iterable<? extends V> items) {
    return setSlice(Value.of(start), Value.of(stop), NoneValue.NONE, items);
  }

  default Future<Void> deleteSlice(long start, long stop) {
    return deleteSlice(Value.of(start), Value.of(stop), NoneValue.NONE);
  }

  default Future<Boolean> compareAndSet(long index, V expected, V item) {
    return compareAndSet(Value.of(index), expected, item);
  }

  default Future<List<V>> repeat(long times) {
    return repeat(Value.of(times));
  }

  default Future<Void> repeatInPlace(long times) {
    return repeatInPlace(Value.of(times));
  }
}
