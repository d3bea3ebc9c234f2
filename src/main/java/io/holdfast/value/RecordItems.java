package io.holdfast.value;

import java.util.AbstractList;
import java.util.RandomAccess;
import org.jetbrains.annotations.ApiStatus;

/**
 * The items of a list in the state of an actor, each of which remembers its record. The records are also side by side
 * in an array, and the list knows where its items are in the JSON of the state. So it is copied, compared, encoded and
 * weighed without a visit to any item, which would mostly miss the processor's cache. The list of an
 * {@link UntypedState} has no records, and only knows where its items are.
 */
@ApiStatus.Internal
public final class RecordItems extends AbstractList<Value> implements RandomAccess {
  /**
   * Where a list is in the JSON of a state.
   *
   * @param bracket the index of its first byte
   * @param ends for each count of items, how far from the bracket so many end
   * @param weights for each count of items, the {@link Weight} of so many
   * @param depth the number of values around it
   */
  record Encoded(byte[] state, int bracket, int[] ends, long[] weights, int depth) {
    int size() {
      return ends.length - 1;
    }
  }

  /** So many items at the beginning and at the end of a list are those of an encoded one. */
  record Shared(Encoded list, int head, int tail) {
  }

  private final Value[] items;
  private final Object reader;
  private final Object[] records; // null in an untyped state
  /** Null if no item is known to be encoded. It needs no lock, because whichever a thread sees is true. */
  Shared shared;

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

  /** Returns an array for the items of a later list, with the first and the last of these already in it. */
  public Value[] withEnds(int size, int head, int tail) {
    Value[] later = new Value[size];
    System.arraycopy(items, 0, later, 0, head);
    System.arraycopy(items, items.length - tail, later, size - tail, tail);
    return later;
  }

  /** As {@link #list}, for an array of {@link #withEnds} that has been filled. */
  public ListValue next(Value[] later, Object[] itsRecords, int head, int tail) {
    RecordItems next = new RecordItems(later, reader, itsRecords);
    Encoded own = encoded();
    next.shared = own == null ? null : new Shared(own, head, tail);
    return new ListValue(next);
  }

  /** Returns null unless this very list has been encoded. */
  Encoded encoded() {
    Shared known = shared;
    return known != null && known.head == items.length && known.list.size() == items.length ? known.list : null;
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
