package io.holdfast.value;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Finds the references to objects in a value, at any depth. */
@ApiStatus.Internal
public final class References {
  private References() {
  }

  /** Passes every reference in the value to {@code found}; a reference that occurs twice may be passed twice. */
  public static void in(Value value, Consumer<RefValue> found) {
    Deque<Value> left = new ArrayDeque<>(0);
    Consumer<Value> push = part -> {
      if (!(part instanceof StringValue || part instanceof IntValue)) {
        left.push(part);
      }
    };
    for (Value next = value; next != null; next = left.poll()) {
      if (next instanceof RefValue reference) {
        found.accept(reference);
      } else if (PackedNumbers.arrayOf(next) == null) {
        parts(next, push);
      }
    }
  }

  /** Passes on the items, members, keys and values, or foreign parts that the value has. */
  static void parts(Value value, Consumer<Value> each) {
    if (value instanceof ListValue list) {
      list.items().forEach(each);
    } else if (value instanceof TupleValue tuple) {
      tuple.items().forEach(each);
    } else if (value instanceof DictValue dict && dict.entries() instanceof RecordEntries record) {
      for (int i = 0; i < record.names.length; i++) {
        each.accept(record.names[i]);
        each.accept(record.parts[i]);
      }
    } else if (value instanceof DictValue dict) {
      dict.entries().forEach((key, item) -> {
        each.accept(key);
        each.accept(item);
      });
    } else if (value instanceof SetValue set) {
      set.members().forEach(each);
    } else if (value instanceof ForeignValue foreign) {
      each.accept(foreign.parts());
    }
  }
}
