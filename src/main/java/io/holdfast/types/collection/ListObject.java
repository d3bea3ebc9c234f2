package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.types.SharedList;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Lookalikes;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Repr;
import io.holdfast.value.StringValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The operations of a list. They decide and commit facts; {@link ListState} applies them. */
@ApiStatus.Internal
public final class ListObject extends SequenceObject<ListFact> implements SharedList<Value> {
  /** The most items a list holds or returns, so that {@code [0] * 10**12} fails and the host lives. */
  static final int MAX_LENGTH = 10_000_000;
  /** Repeating costs the caller nothing and everybody else the time to compare and write what it made. */
  private static final long MAX_REPEATED_WEIGHT = 256L << 20;
  /** The most characters of a value in an error's message. */
  static final int MAX_QUOTED = 1000;

  private final ListState state = new ListState(undos);

  ListObject() {
    super("list");
  }

  /** A list that stands inside another object. */
  static ListObject inside(ListValue list) {
    ListObject object = new ListObject();
    object.state.items = new ArrayList<>(list.items());
    object.nest();
    return object;
  }

  @Override
  List<Value> items() {
    return state.items;
  }

  @Override
  void decideOn(ListFact change) {
    decide(change);
  }

  @Override
  String notFound(Value item) {
    return Repr.of(item, MAX_QUOTED) + " is not in list";
  }

  @Override
  public Future<Boolean> contains(Value item) {
    int place = state.items.indexOf(item);
    requireComparable(place < 0 ? state.items : state.items.subList(place, place + 1), item);
    return Future.succeededFuture(place >= 0);
  }

  @Override
  public Future<Integer> count(Value item) {
    requireComparable(state.items, item);
    return super.count(item);
  }

  @Override
  public Future<Integer> index(Value item, Value start, Value stop) {
    int from = ItemIndex.searchBound(start, state.items.size());
    int to = Math.max(from, ItemIndex.searchBound(stop, state.items.size()));
    requireComparableBefore(item, state.items.subList(from, to));
    return super.index(item, start, stop);
  }

  @Override
  public Future<Void> remove(Value item) {
    requireComparableBefore(item, state.items);
    return super.remove(item);
  }

  private void requireComparableBefore(Value item, List<Value> searched) {
    int place = searched.indexOf(item);
    requireComparable(place < 0 ? searched : searched.subList(0, place + 1), item);
  }

  @Override
  public Future<Boolean> compare(String operator, Value other) {
    requireComparable(List.of(value()), other);
    return super.compare(operator, other);
  }

  @Override
  public Future<Void> sort(Value reverse) {
    if (state.items.size() > 1) {
      if (!ordersForSure(state.items)) {
        Value own = Lookalikes.firstOfSubclassIn(state.items);
        if (own != null && !isCompared()) {
          throw new Failed(Lookalikes.REFUSAL, "the host cannot tell whether the class '" + own.typeName() + "' has "
              + "an order of its own. Sort a copy and put it back: proxy[:] = sorted(proxy[:])");
        }
        // for its TypeError: a fact must not fail when it is applied
        ListState.sorted(state.items, reverse.truth());
      }
      decide(new ListFact.Sorted(reverse.truth()));
    }
    return DONE;
  }

  @Override
  public Future<List<Value>> copy() {
    return Future.succeededFuture(new ArrayList<>(state.items));
  }

  @Override
  public Future<Void> setSlice(Value start, Value stop, Value step, Iterable<? extends Value> replacement) {
    Slice slice = Slice.of(start, stop, step, state.items.size());
    List<Value> added;
    try {
      added = collect(replacement);
    } catch (UnsuitableValue notIterable) {
      throw new Failed("TypeError", "must assign iterable to extended slice"); // CPython 3.13 says so for any slice
    }
    replace(slice, added, "sequence");
    return DONE;
  }

  @Override
  public Future<List<Value>> concat(Value other) {
    if (!(other instanceof ListValue list)) {
      throw new Failed("TypeError", "can only concatenate list (not \"" + other.typeName() + "\") to list");
    }
    requireRoom((long) state.items.size() + list.items().size());
    List<Value> both = new ArrayList<>(state.items);
    both.addAll(list.items());
    return Future.succeededFuture(both);
  }

  @Override
  public Future<List<Value>> reversed() {
    List<Value> backwards = new ArrayList<>(state.items);
    Collections.reverse(backwards);
    return Future.succeededFuture(backwards);
  }

  @Override
  public Future<List<Value>> getRange(Value start, int most) {
    Bulk room = new Bulk(most);
    List<Value> rest = state.items.subList(start(start), state.items.size());
    return Future.succeededFuture(rest.stream().takeWhile(room::admits).toList());
  }

  @Override
  public Future<Integer> setRange(Value start, Iterable<? extends Value> replacement) {
    int from = start(start);
    List<Value> added = collect(replacement);
    Bulk.requireAtMost(added, "items");
    requireRoom((long) from + added.size());
    if (!added.isEmpty()) {
      decide(new ListFact.RangeReplaced(from, Math.min(added.size(), state.items.size() - from), added));
    }
    return Future.succeededFuture(state.items.size());
  }

  /** Where a range begins: any place, or the end. */
  private int start(Value start) {
    long asked = ItemIndex.argument(start);
    long from = asked < 0 ? asked + state.items.size() : asked;
    if (from < 0 || from > state.items.size()) {
      throw new Failed("IndexError", "list index out of range");
    }
    return (int) from;
  }

  @Override
  public Future<Integer> trim(Value start, Value stop) {
    Slice kept = Slice.of(start, stop, NoneValue.NONE, state.items.size());
    int after = kept.start() + kept.count();
    if (kept.count() == 0) {
      clear();
    } else {
      if (after < state.items.size()) {
        decide(new ListFact.SliceDeleted(after, 1, state.items.size() - after));
      }
      if (kept.start() > 0) {
        decide(new ListFact.SliceDeleted(0, 1, kept.start()));
      }
    }
    return Future.succeededFuture(state.items.size());
  }

  @Override
  public Future<Value> at(List<Value> path, String operation, Value arguments) {
    NestedCall call = new NestedCall(path);
    int place = call.first(this::place);
    return call.run(Value.of(place), state.items.get(place), operation, arguments, this::admitted,
        (places, facts) -> decide(new ListFact.ChangedWithin(places, facts)));
  }

  @Override
  public Future<Value> getAt(List<Value> path) {
    NestedCall call = new NestedCall(path);
    int place = call.first(this::place);
    return Future.succeededFuture(call.find(Value.of(place), state.items.get(place)));
  }

  @Override
  public Future<String> repr() {
    return Future.succeededFuture(Repr.of(value()));
  }

  @Override
  int timesOf(Value times) {
    int count = super.timesOf(times);
    if (count > 1 && Weight.of(state.items, MAX_REPEATED_WEIGHT) > MAX_REPEATED_WEIGHT / count) {
      throw new TooLarge("repeating gives at most " + (MAX_REPEATED_WEIGHT >> 20)
          + " MiB of items; repeat fewer, or smaller ones");
    }
    return count;
  }

  @Override
  void requireRoom(long length) {
    if (length > MAX_LENGTH) {
      throw new TooLarge("a list has at most " + MAX_LENGTH + " items, results included; this would have "
          + (length == Long.MAX_VALUE ? "far more" : length) + ". Split it over several lists");
    }
  }

  /** Whether any two of the values have an order, by one look at each: all numbers, all text or all bytes. */
  private static boolean ordersForSure(List<Value> values) {
    int first = orderedKind(values.get(0));
    if (first == 0) {
      return false;
    }
    for (Value value : values) {
      if (orderedKind(value) != first) {
        return false;
      }
    }
    return true;
  }

  private static int orderedKind(Value value) {
    return value instanceof IntValue || value instanceof FloatValue || value instanceof BoolValue
        || value instanceof BigIntValue ? 1 : value instanceof StringValue ? 2 : value instanceof BytesValue ? 3 : 0;
  }

  @Override
  void addedBy(ListFact fact, Consumer<Value> each) {
    if (fact instanceof ListFact.Appended appended) {
      each.accept(appended.item());
    } else if (fact instanceof ListFact.Inserted inserted) {
      each.accept(inserted.item());
    } else if (fact instanceof ListFact.Replaced replaced) {
      each.accept(replaced.item());
    } else if (fact instanceof ListFact.Extended extended) {
      extended.items().forEach(each);
    } else if (fact instanceof ListFact.RangeReplaced replaced) {
      replaced.items().forEach(each);
    } else if (fact instanceof ListFact.StrideReplaced replaced) {
      replaced.items().forEach(each);
    }
  }

  @Override
  protected void change(ListFact fact) {
    state.apply(fact);
  }

  @Override
  protected ListFact removal(ListFact fact) {
    return fact instanceof ListFact.Deleted deleted
        ? new ListFact.Inserted(deleted.index(), state.items.get(deleted.index())) : null;
  }

  @Override
  protected boolean takeBack(ListFact removal) {
    ListFact.Inserted back = (ListFact.Inserted) removal;
    commit(new ListFact.Inserted(Math.min(back.index(), state.items.size()), back.item()));
    return true;
  }

  @Override
  protected Stream<ListFact> snapshot() {
    return state.items.stream().map(ListFact.Appended::new);
  }

  @Override
  protected long itemCount() {
    return state.items.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("length", Value.of(state.items.size()));
  }
}
