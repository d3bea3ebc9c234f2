package io.holdfast.value;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The entries of a record's dict. A record has few, so two arrays are smaller and faster than a hash table, and all
 * records of a class share the one with the names. In the state of an actor, they also keep what the next operation
 * would otherwise compute again: their JSON, and the record itself if that is immutable.
 */
@ApiStatus.Internal
public final class RecordEntries extends AbstractMap<Value, Value> {
  final Value[] names;
  final Value[] parts;
  private final Object reader; // null unless there is a record
  private final Object record;
  /** Null until a state with this record is encoded. It needs no lock: a thread that misses it encodes again. */
  StateJson encoded;

  private RecordEntries(Value[] names, Value[] parts, Object reader, Object record) {
    this.names = names;
    this.parts = parts;
    this.reader = reader;
    this.record = record;
  }

  /** Returns the dict with these distinct names and their parts. Do not change the arrays afterwards. */
  public static DictValue dict(Value[] names, Value[] parts) {
    return new DictValue(new RecordEntries(names, parts, null, null));
  }

  /** Returns an equal dict that remembers the immutable record that this reader makes of it. */
  public static DictValue remembering(DictValue dict, Object reader, Object record) {
    return new DictValue(dict.entries() instanceof RecordEntries own
        ? new RecordEntries(own.names, own.parts, reader, record)
        : new RecordEntries(dict.entries().keySet().toArray(Value[]::new),
            dict.entries().values().toArray(Value[]::new), reader, record));
  }

  /** Returns the record that the value remembers for this reader, or null. The value may be null. */
  public static Object recordIn(Value value, Object reader) {
    return value instanceof DictValue dict && dict.entries() instanceof RecordEntries own && own.reader == reader
        ? own.record : null;
  }

  /** Returns true if the value remembers this very record. */
  public static boolean remembers(Value value, Object record) {
    return value instanceof DictValue dict && dict.entries() instanceof RecordEntries own && own.hasRecord()
        && own.record == record;
  }

  boolean hasRecord() {
    return record != null;
  }

  @Override
  public int size() {
    return names.length;
  }

  @Override
  public boolean containsKey(Object name) {
    return get(name) != null;
  }

  @Override
  public Value get(Object name) {
    for (int i = 0; i < names.length; i++) {
      if (names[i] == name) {
        return parts[i];
      }
    }
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(name)) {
        return parts[i];
      }
    }
    return null;
  }

  @Override
  public void forEach(BiConsumer<? super Value, ? super Value> action) {
    for (int i = 0; i < names.length; i++) {
      action.accept(names[i], parts[i]);
    }
  }

  @Override
  public Set<Entry<Value, Value>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return names.length;
      }

      @Override
      public Iterator<Entry<Value, Value>> iterator() {
        return new Iterator<>() {
          private int next;

          @Override
          public boolean hasNext() {
            return next < names.length;
          }

          @Override
          public Entry<Value, Value> next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return Map.entry(names[next], parts[next++]);
          }
        };
      }
    };
  }
}
