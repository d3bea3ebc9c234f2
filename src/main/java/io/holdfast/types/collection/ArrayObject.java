package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.types.SharedArray;
import io.holdfast.value.BytesValue;
import io.holdfast.value.Iteration;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Repr;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class ArrayObject extends SequenceObject<ArrayObject.ArrayFact> implements SharedArray {
  /** The most items. */
  static final int MAX_LENGTH = 10_000_000;
  /** The most bytes of all items together. */
  static final int MAX_BYTES = 64 << 20;
  private static final int SNAPSHOT_ITEMS = 1 << 16;

  /** Facts that contain no items are those of a list. */
  sealed interface ArrayFact permits Spliced, StrideReplaced, Byteswapped, ListFact.SliceDeleted, ListFact.Reversed,
      ListFact.Repeated {
  }

  /** The {@code count} items from {@code start} on gave way to those that the bytes are. */
  record Spliced(int start, int count, BytesValue items) implements ArrayFact {
  }

  /** Every {@code step}-th item from {@code start} on was replaced, one for one. */
  record StrideReplaced(int start, int step, BytesValue items) implements ArrayFact {
  }

  record Byteswapped() implements ArrayFact {
  }

  private final Typecode kind;
  private final PackedItems items;

  ArrayObject(String typecode) {
    super("array");
    kind = Typecode.of(typecode);
    items = new PackedItems(kind, undos);
  }

  @Override
  List<Value> items() {
    return items;
  }

  @Override
  String notFound(Value item) {
    return "array.index(x): x not in array";
  }

  /** The facts of an array have its items as bytes. */
  @Override
  void decideOn(ListFact change) {
    if (change instanceof ListFact.Appended appended) {
      splice(items.size(), 0, List.of(appended.item()));
    } else if (change instanceof ListFact.Extended extended) {
      splice(items.size(), 0, extended.items());
    } else if (change instanceof ListFact.Inserted inserted) {
      splice(inserted.index(), 0, List.of(inserted.item()));
    } else if (change instanceof ListFact.Replaced replaced) {
      splice(replaced.index(), 1, List.of(replaced.item()));
    } else if (change instanceof ListFact.Deleted deleted) {
      splice(deleted.index(), 1, List.of());
    } else if (change instanceof ListFact.RangeReplaced replaced) {
      splice(replaced.start(), replaced.count(), replaced.items());
    } else if (change instanceof ListFact.StrideReplaced replaced) {
      commit(new StrideReplaced(replaced.start(), replaced.step(), packed(replaced.items())));
    } else if (change instanceof ArrayFact same) {
      commit(same);
    } else {
      splice(0, items.size(), List.of());
    }
  }

  private void splice(int start, int count, List<Value> added) {
    commit(new Spliced(start, count, packed(added)));
  }

  private BytesValue packed(List<Value> values) {
    requireRoom(values.size()); // packing more would take memory before the refusal
    return new BytesValue(PackedItems.pack(kind, values));
  }

  // ---------------------------------------------------------------- adding and changing

  @Override
  public Future<Void> fromlist(Value list) {
    if (!(list instanceof ListValue values)) {
      throw new Failed("TypeError", "arg must be list");
    }
    return extend(values.items());
  }

  @Override
  public Future<Void> frombytes(Value given) {
    if (!(given instanceof BytesValue bytes)) {
      throw new Failed("TypeError", "a bytes-like object is required, not '" + given.typeName() + "'");
    }
    int length = bytes.value().length;
    if (length % kind.size() != 0) {
      throw new Failed("ValueError", "bytes length not a multiple of item size");
    }
    requireRoom((long) items.size() + length / kind.size());
    if (length > 0) {
      commit(new Spliced(items.size(), 0, bytes));
    }
    return DONE;
  }

  @Override
  public Future<Void> fromunicode(Value given) {
    if (!(given instanceof StringValue text)) {
      throw new Failed("TypeError", "fromunicode() argument must be str, not "
          + (given == NoneValue.NONE ? "None" : given.typeName()));
    }
    requireText("fromunicode");
    return extend(Iteration.of(text));
  }

  @Override
  public Future<Value> increment(Value index, Value by) {
    int place = assignable(index);
    splice(place, 1, List.of(Arithmetic.sum(items.get(place), by)));
    return Future.succeededFuture(items.get(place));
  }

  @Override
  public Future<Boolean> compareAndSet(Value index, Value expected, Value item) {
    packed(List.of(item)); // fails for an item that does not fit, also if nothing is replaced
    return super.compareAndSet(index, expected, item);
  }

  @Override
  public Future<Void> setSlice(Value start, Value stop, Value step, Iterable<? extends Value> replacement) {
    Slice slice = Slice.of(start, stop, step, items.size());
    List<Value> added;
    try {
      added = collect(replacement);
    } catch (UnsuitableValue notIterable) {
      throw new Failed("TypeError", "can only assign array to array slice: " + notIterable.getMessage());
    }
    if (added.isEmpty() && !slice.simple()) { // unlike lists, CPython's arrays take this for the removal of the slice
      return deleteSlice(start, stop, step);
    }
    packed(added); // an item that does not fit is reported before their wrong number
    replace(slice, added, "array");
    return DONE;
  }

  @Override
  public Future<Void> byteswap() {
    if (!items.isEmpty() && kind.size() > 1) {
      commit(new Byteswapped());
    }
    return DONE;
  }

  // ---------------------------------------------------------------- looking

  @Override
  public Future<List<Value>> tolist() {
    return Future.succeededFuture(new ArrayList<>(items));
  }

  @Override
  public Future<byte[]> tobytes() {
    return Future.succeededFuture(items.bytes(0, items.size()));
  }

  @Override
  public Future<String> tounicode() {
    requireText("tounicode");
    return Future.succeededFuture(text());
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    items.forEach(item -> text.append(((StringValue) item).value()));
    return text.toString();
  }

  private void requireText(String operation) {
    if (!kind.isText()) {
      throw new Failed("ValueError", operation + "() may only be called on unicode type arrays ('u' or 'w')");
    }
  }

  @Override
  public Future<String> typecode() {
    return Future.succeededFuture(kind.code());
  }

  @Override
  public Future<Integer> itemsize() {
    return Future.succeededFuture(kind.size());
  }

  @Override
  public Future<Boolean> compare(String operator, Value other) {
    return super.compare(operator, other instanceof TupleValue tuple ? new ListValue(tuple.items()) : other);
  }

  @Override
  public Future<String> repr() {
    String start = "array('" + kind.code() + "'";
    if (items.isEmpty()) {
      return Future.succeededFuture(start + ')');
    }
    Value shown = kind.isText() ? Value.of(text()) : value();
    return Future.succeededFuture(start + ", " + Repr.of(shown, Repr.MAX_LENGTH - start.length() - 3) + ')');
  }

  @Override
  public Future<List<Value>> concat(Iterable<? extends Value> other) {
    List<Value> added = collect(other);
    requireRoom((long) items.size() + added.size());
    PackedItems theirs = new PackedItems(kind, undos); // 1.5 in a float of 4 bytes is 1.5, 0.1 is another number
    theirs.splice(0, 0, PackedItems.pack(kind, added));
    List<Value> both = new ArrayList<>(items);
    both.addAll(theirs);
    return Future.succeededFuture(both);
  }

  @Override
  void requireRoom(long length) {
    if (length > MAX_LENGTH || length * kind.size() > MAX_BYTES) {
      throw new TooLarge("an array of typecode " + kind.code() + " has at most "
          + Math.min(MAX_LENGTH, MAX_BYTES / kind.size()) + " items, results included; this would have "
          + (length == Long.MAX_VALUE ? "far more" : length) + ". Split it over several arrays");
    }
  }

  // ---------------------------------------------------------------- facts

  @Override
  void addedBy(ArrayFact fact, Consumer<Value> each) {
    // its items are numbers or characters
  }

  @Override
  protected void change(ArrayFact fact) {
    if (fact instanceof Spliced spliced) {
      items.splice(spliced.start, spliced.count, spliced.items.value());
    } else if (fact instanceof StrideReplaced replaced) {
      items.replace(replaced.start, replaced.step, replaced.items.value());
    } else if (fact instanceof ListFact.SliceDeleted deleted) {
      items.delete(deleted.start(), deleted.step(), deleted.count());
    } else if (fact instanceof ListFact.Reversed) {
      items.reverse();
    } else if (fact instanceof Byteswapped) {
      items.swap();
    } else {
      items.repeat(((ListFact.Repeated) fact).times());
    }
  }

  /** An operation that returns an item and puts none in its place has taken it. */
  @Override
  protected ArrayFact removal(ArrayFact fact) {
    return fact instanceof Spliced taken && taken.count > 0 && taken.items.value().length == 0
        ? new Spliced(taken.start, 0, new BytesValue(items.bytes(taken.start, taken.count))) : null;
  }

  @Override
  protected boolean takeBack(ArrayFact removal) {
    Spliced back = (Spliced) removal;
    commit(new Spliced(Math.min(back.start, items.size()), 0, back.items));
    return true;
  }

  @Override
  protected Stream<ArrayFact> snapshot() {
    return IntStream.iterate(0, start -> start < items.size(), start -> start + SNAPSHOT_ITEMS)
        .mapToObj(start -> new Spliced(start, 0,
            new BytesValue(items.bytes(start, Math.min(SNAPSHOT_ITEMS, items.size() - start)))));
  }

  @Override
  protected long itemCount() {
    return items.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("length", Value.of(items.size()));
    details.accept("itemsize", Value.of(kind.size()));
  }
}
