package io.holdfast.value;

import java.util.AbstractList;
import java.util.RandomAccess;
import org.jetbrains.annotations.ApiStatus;

/**
 * The items of a list in the state of an actor, each of which remembers its record. The records are also side by side
 * in an array, so that the list is copied and compared without a visit to any of them.
 */
@ApiStatus.Internal
public final class RecordItems extends AbstractList<Value> implements RandomAccess {
  private final Value[] items;
  private final Object reader;
  private final Object[] records;

  private RecordItems(Value[] items, Object reader, Object[] records) {
    this.items = items;
    this.reader = reader;
    this.records = records;
  }

  /** Returns the list of the items, of which the reader makes these records. Do not change the arrays afterwards. */
  public static ListValue list(Value[] items, Object reader, Object[] records) {
    return new ListValue(new RecordItems(items, reader, records));
  }

  /** Returns null unless the value remembers its records for this reader. The value may be null. */
  public static RecordItems in(Value value, Object reader) {
    return value instanceof ListValue list && list.items() instanceof RecordItems own && own.reader == reader ? own
        : null;
  }

  /** Returns the array itself. Do not change it. */
  public Object[] records() {
    return records;
  }

  @Override
  public Value get(int index) {
    return items[index];
  }

  @Override
  public int size() {
    return items.length;
  }
}
