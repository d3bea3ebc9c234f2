package io.holdfast.model.binding.records;

import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.ReusingConversion;
import io.holdfast.value.ListValue;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.RecordItems;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Converts a list in a state. An {@link ImmutableRecord} keeps its value, wherever in the list it has moved. */
@ApiStatus.Internal
public final class ReusingList extends ReusingConversion {
  private final Conversion item;
  private final boolean readsArrayList;

  /** @param type a collection that is no set */
  public ReusingList(Conversion plain, Class<?> type, Conversion item) {
    super(plain);
    this.item = item;
    readsArrayList = type.isAssignableFrom(ArrayList.class);
  }

  @Override
  public Object toJava(Value value) {
    RecordItems known = readsArrayList ? RecordItems.in(value, this) : null;
    return known != null ? new ArrayList<>(Arrays.asList(known.records())) : plain.toJava(value);
  }

  @Override
  public Value toValueAfter(Value earlier, Object collection) {
    if (collection == null) {
      return Value.none();
    }
    Object[] objects = ((Collection<?>) collection).toArray();
    RecordItems known = RecordItems.in(earlier, this);
    return known != null ? afterRecords(earlier, known, objects)
        : byPosition(earlier instanceof ListValue list ? list.items() : List.of(), objects);
  }

  /** An item that can change may still have immutable parts in common with the one that was at its position. */
  private Value byPosition(List<Value> earlier, Object[] objects) {
    Value[] values = new Value[objects.length];
    boolean areRemembered = true;
    for (int i = 0; i < objects.length; i++) {
      values[i] = item.toValueAfter(i < earlier.size() ? earlier.get(i) : null, objects[i]);
      areRemembered &= RecordEntries.remembers(values[i], objects[i]);
    }
    return areRemembered ? RecordItems.list(values, this, objects) : new ListValue(Arrays.asList(values));
  }

  /** Most operations change one stretch of a list, so only the records in that stretch are looked up. */
  private Value afterRecords(Value earlier, RecordItems known, Object[] objects) {
    Object[] records = known.records();
    int shorter = Math.min(records.length, objects.length);
    int head = 0;
    while (head < shorter && objects[head] == records[head]) {
      head++;
    }
    if (head == records.length && head == objects.length) {
      return earlier;
    }
    int tail = 0;
    while (tail < shorter - head && objects[objects.length - 1 - tail] == records[records.length - 1 - tail]) {
      tail++;
    }
    Map<Object, Value> between = new IdentityHashMap<>(records.length - tail - head);
    for (int i = head; i < records.length - tail; i++) {
      between.put(records[i], known.get(i));
    }
    Value[] values = known.withEnds(objects.length, head, tail);
    boolean areRemembered = true;
    for (int i = head; i < objects.length - tail; i++) {
      values[i] = item.toValueAfter(between.get(objects[i]), objects[i]);
      areRemembered &= RecordEntries.remembers(values[i], objects[i]);
    }
    return areRemembered ? known.next(values, objects, head, tail) : new ListValue(Arrays.asList(values));
  }
}
