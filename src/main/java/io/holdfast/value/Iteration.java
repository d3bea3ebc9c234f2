package io.holdfast.value;

import io.holdfast.error.HoldfastException.TooLarge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** What Python's {@code for} finds in a value. Nothing of a program's own is called for it. */
@ApiStatus.Internal
public final class Iteration {
  /** The most items that a range or an iterator gives where they are kept. */
  public static final int LONGEST_KEPT = 10_000_000;
  /** The same where they are only read or answered with: that costs the caller nothing but their name. */
  public static final int LONGEST_READ = 1_000_000;

  /** Modules of the standard library whose classes have no items. */
  private static final Set<String> WITHOUT = Set.of("decimal", "fractions", "datetime", "uuid", "pathlib");

  private Iteration() {
  }

  /** As {@link #of(Value, int)}, with {@link #LONGEST_READ}. */
  public static List<Value> of(Value value) {
    return of(value, LONGEST_READ);
  }

  /**
   * The items of a list, tuple, set or array, the keys of a dict, the characters of a text, the numbers of bytes, and
   * what is left of an iterator. The list must not be changed.
   *
   * @param most of a range, an array or an iterator: a few bytes can stand for any number of items
   * @throws UnsuitableValue with Python's message, {@code 'int' object is not iterable}
   * @throws TooLarge for more than {@code most}
   */
  public static List<Value> of(Value value, int most) {
    if (value instanceof ListValue list) {
      return list.items();
    } else if (value instanceof TupleValue tuple) {
      return tuple.items();
    } else if (value instanceof SetValue set) {
      return new ArrayList<>(set.members());
    } else if (value instanceof DictValue dict) {
      return new ArrayList<>(dict.entries().keySet());
    } else if (value instanceof StringValue text) {
      List<Value> characters = new ArrayList<>(text.value().length());
      text.value().codePoints().forEach(c -> characters.add(new StringValue(Character.toString(c))));
      return characters;
    } else if (value instanceof BytesValue bytes) {
      List<Value> numbers = new ArrayList<>(bytes.value().length);
      for (byte b : bytes.value()) {
        numbers.add(IntValue.of(b & 0xff));
      }
      return numbers;
    }
    List<Value> items = value instanceof ForeignValue foreign ? ofPython(foreign, most) : null;
    if (items == null) {
      throw new UnsuitableValue("'" + value.typeName() + "' object is not iterable"
          + (value instanceof ForeignValue foreign && mayHaveSome(foreign)
          ? " here, because a host runs no Python code: send list(x) instead of x" : ""));
    }
    return items;
  }

  /**
   * A list of the items of a value that only Python understands; any other value, and one without known items, stays
   * what it is.
   *
   * @throws TooLarge for more than {@code most}
   */
  public static Value items(Value value, int most) {
    List<Value> items = value instanceof ForeignValue foreign ? ofPython(foreign, most) : null;
    return items == null ? value : new ListValue(items);
  }

  /** The same, but a dict for what {@code dict(x)} reads by its keys. */
  public static Value entries(Value value, int most) {
    if (!(value instanceof ForeignValue foreign)) {
      return value;
    } else if (foreign.plain() instanceof DictValue dict) {
      return dict;
    }
    Map<Value, Value> entries = foreign.plain() != null ? null : PythonData.entries(foreign);
    entries = entries != null ? entries : PandasData.entries(foreign, most);
    return entries == null ? items(value, most) : new DictValue(entries);
  }

  /** Null when there are none, or they are not known without running Python. */
  private static List<Value> ofPython(ForeignValue foreign, int most) {
    BytesValue bytes = PythonData.bytes(foreign);
    Value plain = bytes != null ? bytes : foreign.plain();
    if (plain != null) {
      return Numbers.isPlain(plain) || plain instanceof DateTimeValue ? null : Iteration.of(plain, most);
    }
    Map<Value, Value> entries = PythonData.entries(foreign);
    List<Value> items = entries != null ? new ArrayList<>(entries.keySet()) : PythonData.items(foreign);
    if (items != null) {
      return items;
    }
    PythonInstance instance = PythonInstance.of(foreign);
    if (instance == null) {
      return null;
    } else if (PythonRange.of(instance) != null) {
      return PythonRange.of(instance).items(most);
    }
    PythonArray array = PythonArray.of(foreign);
    items = array != null ? array.items(array.length()) : PandasData.items(foreign, most);
    return items != null ? items : new PythonIterators(foreign, most).all();
  }

  /** Whether it may be iterable in Python, so that the sender can make a list of it. */
  private static boolean mayHaveSome(ForeignValue foreign) {
    PythonInstance instance = PythonInstance.of(foreign);
    return foreign.number() == null && foreign.plain() == null && instance != null
        && !WITHOUT.contains(instance.name().split("\\.")[0]);
  }

  static TooLarge tooLong(String count, int most) {
    return new TooLarge("iterating this gives " + count + " items, and at most " + most
        + " are taken here; send them in parts");
  }
}
