package io.holdfast.value;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Prepares a state that has arrived whole, as that of a worker does, for {@link StateJson}. No class says which of its
 * records are new, so it is compared with the earlier state. That is several times faster than encoding it, and the
 * equal records of the new state become garbage while they are young.
 */
@ApiStatus.Internal
public final class UntypedState {
  /** {@link RecordEntries} find a name by comparing it with each. */
  private static final int MOST_ATTRIBUTES = 128;
  /** A shorter list is not worth the heap that its positions in the JSON take. */
  private static final int FEWEST_ITEMS = 16;

  private UntypedState() {
  }

  /**
   * Returns a state with the same JSON, which keeps that JSON once it is encoded. Where one of its lists begins or ends
   * as in the earlier state, it has the earlier items.
   *
   * @param earlier null for none
   */
  public static DictValue after(DictValue earlier, DictValue state) {
    Map<Value, Value> attributes = state.entries();
    if (attributes.size() > MOST_ATTRIBUTES) {
      return state;
    }
    RecordEntries own = attributes instanceof RecordEntries record ? record : null;
    Value[] names = own != null ? own.names : attributes.keySet().toArray(Value[]::new);
    Value[] parts = own != null ? own.parts.clone() : attributes.values().toArray(Value[]::new);
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] instanceof ListValue list && list.items().size() >= FEWEST_ITEMS) {
        parts[i] = listAfter(earlier == null ? null : earlier.entries().get(names[i]), list.items());
      }
    }
    return RecordEntries.dict(names, parts);
  }

  private static Value listAfter(Value earlier, List<Value> items) {
    RecordItems known = RecordItems.in(earlier, UntypedState.class);
    if (known == null) {
      return RecordItems.list(items.toArray(Value[]::new), UntypedState.class, null);
    }
    int size = items.size();
    int shorter = Math.min(size, known.size());
    int head = 0;
    while (head < shorter && StateJson.isSurelySame(items.get(head), known.get(head))) {
      head++;
    }
    if (head == size && head == known.size()) {
      return earlier;
    }
    int tail = 0;
    while (tail < shorter - head
        && StateJson.isSurelySame(items.get(size - 1 - tail), known.get(known.size() - 1 - tail))) {
      tail++;
    }
    Value[] values = known.withEnds(size, head, tail);
    for (int i = head; i < size - tail; i++) {
      values[i] = withNamesOf(known.get(0), items.get(i));
    }
    return known.next(values, null, head, tail);
  }

  /** Otherwise each record would keep the names of the message that it came in. */
  private static Value withNamesOf(Value sample, Value item) {
    return sample instanceof DictValue one && one.entries() instanceof RecordEntries known
        && item instanceof DictValue other && other.entries() instanceof RecordEntries own
        && Arrays.equals(own.names, known.names) ? RecordEntries.dict(known.names, own.parts) : item;
  }
}
