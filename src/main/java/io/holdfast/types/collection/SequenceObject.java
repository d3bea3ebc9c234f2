package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.types.SequenceOperations;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.ListValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The operations that a list and an array share. They return copies, because the reply is written later and perhaps on
 * another thread.
 */
abstract class SequenceObject<F> extends Nestable<F> implements SequenceOperations<Value> {
  private final String kind;

  /** @param kind {@code list} or {@code array}, for messages */
  SequenceObject(String kind) {
    this.kind = kind;
  }

  /** The items, to read only. */
  abstract List<Value> items();

  /** Makes this happen: an array writes it down in its own way. */
  abstract void decideOn(ListFact change);

  /** @throws io.holdfast.error.HoldfastException.TooLarge if it cannot have so many items */
  abstract void requireRoom(long length);

  @Override
  final Value value() {
    return new ListValue(items());
  }

  @Override
  public Future<Void> append(Value item) {
    requireRoom(items().size() + 1L);
    decideOn(new ListFact.Appended(item));
    return DONE;
  }

  @Override
  public Future<Void> extend(Iterable<? extends Value> more) {
    List<Value> added = collect(more);
    requireRoom((long) items().size() + added.size());
    if (!added.isEmpty()) {
      decideOn(new ListFact.Extended(added));
    }
    return DONE;
  }

  @Override
  public Future<Void> insert(Value index, Value item) {
    long asked = ItemIndex.argument(index);
    int size = items().size();
    requireRoom(size + 1L);
    long place = asked < 0 ? asked + size : asked;
    decideOn(new ListFact.Inserted((int) Math.max(0, Math.min(place, size)), item));
    return DONE;
  }

  @Override
  public Future<Value> pop(Value index) {
    long asked = ItemIndex.argument(index);
    if (items().isEmpty()) {
      throw new Failed("IndexError", "pop from empty " + kind);
    }
    int place = ItemIndex.within(asked, items().size());
    if (place < 0) {
      throw new Failed("IndexError", "pop index out of range");
    }
    Value item = items().get(place);
    decideOn(new ListFact.Deleted(place));
    return Future.succeededFuture(item);
  }

  @Override
  public Future<Void> remove(Value item) {
    int place = items().indexOf(item);
    if (place < 0) {
      throw new Failed("ValueError", kind + ".remove(x): x not in " + kind);
    }
    decideOn(new ListFact.Deleted(place));
    return DONE;
  }

  @Override
  public Future<Integer> index(Value item, Value start, Value stop) {
    int from = ItemIndex.searchBound(start, items().size());
    int to = ItemIndex.searchBound(stop, items().size());
    int offset = from < to ? items().subList(from, to).indexOf(item) : -1;
    if (offset < 0) {
      throw new Failed("ValueError", notFound(item));
    }
    return Future.succeededFuture(from + offset);
  }

  /** What CPython says when {@code index} finds nothing. */
  abstract String notFound(Value item);

  @Override
  public Future<TupleValue> rangeBefore(Optional<Integer> offset, int most) {
    return Future.succeededFuture(Bulk.before(offset, most, items().size(),
        last -> IntStream.iterate(last, place -> place >= 0, place -> place - 1).mapToObj(items()::get)));
  }

  @Override
  public Future<Integer> count(Value item) {
    return Future.succeededFuture(Collections.frequency(items(), item));
  }

  @Override
  public Future<Boolean> contains(Value item) {
    return Future.succeededFuture(items().contains(item));
  }

  @Override
  public Future<Integer> length() {
    return Future.succeededFuture(items().size());
  }

  @Override
  public Future<Void> reverse() {
    if (items().size() > 1) {
      decideOn(new ListFact.Reversed());
    }
    return DONE;
  }

  @Override
  public Future<Void> clear() {
    if (!items().isEmpty()) {
      decideOn(new ListFact.Cleared());
    }
    return DONE;
  }

  // ---------------------------------------------------------------- places and slices

  @Override
  public Future<Value> get(Value index) {
    return Future.succeededFuture(items().get(place(index)));
  }

  final int place(Value index) {
    return ItemIndex.subscript(index, items().size(), kind, "");
  }

  final int assignable(Value index) {
    return ItemIndex.subscript(index, items().size(), kind, "assignment ");
  }

  @Override
  public Future<Void> set(Value index, Value item) {
    decideOn(new ListFact.Replaced(assignable(index), item));
    return DONE;
  }

  @Override
  public Future<Void> delete(Value index) {
    decideOn(new ListFact.Deleted(assignable(index)));
    return DONE;
  }

  @Override
  public Future<Boolean> compareAndSet(Value index, Value expected, Value item) {
    int place = assignable(index);
    boolean same = items().get(place).equals(expected);
    if (same) {
      decideOn(new ListFact.Replaced(place, item));
    }
    return Future.succeededFuture(same);
  }

  @Override
  public Future<List<Value>> getSlice(Value start, Value stop, Value step) {
    Slice slice = Slice.of(start, stop, step, items().size());
    if (slice.step() == 1) {
      return Future.succeededFuture(new ArrayList<>(items().subList(slice.start(), slice.start() + slice.count())));
    }
    List<Value> chosen = new ArrayList<>(slice.count());
    for (int i = 0; i < slice.count(); i++) {
      chosen.add(items().get(slice.start() + i * slice.step()));
    }
    return Future.succeededFuture(chosen);
  }

  /** @param what is assigned, as CPython calls it */
  final void replace(Slice slice, List<Value> added, String what) {
    if (slice.simple()) {
      requireRoom((long) items().size() - slice.count() + added.size());
      if (slice.count() > 0 || !added.isEmpty()) {
        decideOn(new ListFact.RangeReplaced(slice.start(), slice.count(), added));
      }
    } else if (added.size() != slice.count()) {
      throw new Failed("ValueError", "attempt to assign " + what + " of size " + added.size()
          + " to extended slice of size " + slice.count());
    } else if (!added.isEmpty()) {
      decideOn(new ListFact.StrideReplaced(slice.start(), slice.step(), added));
    }
  }

  @Override
  public Future<Void> deleteSlice(Value start, Value stop, Value step) {
    Slice slice = Slice.of(start, stop, step, items().size()).ascending();
    if (slice.count() > 0) {
      decideOn(new ListFact.SliceDeleted(slice.start(), slice.step(), slice.count()));
    }
    return DONE;
  }

  // ---------------------------------------------------------------- the whole

  @Override
  public Future<List<Value>> repeat(Value times) {
    int count = timesOf(times);
    Bulk.requireMakeable(items(), count);
    return Future.succeededFuture(repeated(items(), count));
  }

  static ArrayList<Value> repeated(Collection<Value> items, int times) {
    ArrayList<Value> all = new ArrayList<>(items.size() * times);
    for (int i = 0; i < times; i++) {
      all.addAll(items);
    }
    return all;
  }

  @Override
  public Future<Void> repeatInPlace(Value times) {
    int count = timesOf(times);
    if (!items().isEmpty() && count != 1) {
      decideOn(new ListFact.Repeated(count));
    }
    return DONE;
  }

  /** How many times the items are to be repeated, when the result is not too long. */
  int timesOf(Value times) {
    long count = ItemIndex.times(times);
    int size = items().size();
    if (size == 0) {
      return 0;
    }
    requireRoom(count > Long.MAX_VALUE / size ? Long.MAX_VALUE : count * size);
    return (int) count;
  }

  @Override
  public Future<Boolean> compare(String operator, Value other) {
    return Future.succeededFuture(Ordering.test(value(), operator, other));
  }

  static List<Value> collect(Iterable<? extends Value> values) {
    List<Value> collected = new ArrayList<>();
    values.forEach(collected::add);
    return collected;
  }
}
