package io.holdfast.value;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds values whose data differ although Python may take them for equal. Only their classes could tell, and the host
 * has none. A member of an enum is pickled as {@code Status('open')}, whether or not it is also a text. Two times in
 * different zones may be the same instant.
 *
 * <p>Such values have the same <i>likeness</i>. It only serves to refuse a call: what is stored, and so what a journal
 * means, never depends on it.
 */
@ApiStatus.Internal
public final class Lookalikes {
  /** The type of the failure of a refused call. In Python, it is a {@code TypeError}. */
  public static final String REFUSAL = "CannotCompare";

  private static final int MOST_LEVELS = 100;
  /** Their classes that are made of one value, such as a path, are no enums. */
  private static final Set<String> LIBRARIES = Set.of("array", "collections", "datetime", "decimal", "fractions",
      "functools", "ipaddress", "itertools", "numpy", "operator", "pandas", "pathlib", "time", "uuid", "zoneinfo");

  private Lookalikes() {
  }

  /** The value with the plain value for each enum, and the instant for each time. The same object if it has neither. */
  public static Value likeness(Value value) {
    return likeness(value, MOST_LEVELS);
  }

  /** The first of these values that is a lookalike of the sought one, and does not equal it; null if there is none. */
  public static Value firstIn(List<Value> values, Value sought) {
    Value likeness = likeness(sought);
    int levels = isScalar(likeness) ? 0 : MOST_LEVELS;
    for (Value value : values) {
      Value other = likeness(value, levels);
      if ((other != value || likeness != sought) && other.equals(likeness) && !value.equals(sought)) {
        return value;
      }
    }
    return null;
  }

  /** The first that is an instance of a subclass, which may have its own order, also inside a tuple or list. */
  public static Value firstOfSubclassIn(List<Value> values) {
    return firstOfSubclassIn(values, MOST_LEVELS);
  }

  private static Value firstOfSubclassIn(List<Value> values, int levels) {
    for (Value value : values) {
      if (value instanceof ForeignValue foreign && foreign.plain() != null && PythonInstance.of(foreign).isNew()) {
        return value;
      }
      List<Value> items = value instanceof TupleValue tuple ? tuple.items()
          : value instanceof ListValue list ? list.items() : null;
      Value inner = items == null || levels == 0 ? null : firstOfSubclassIn(items, levels - 1);
      if (inner != null) {
        return inner;
      }
    }
    return null;
  }

  private static boolean isScalar(Value value) {
    return value instanceof StringValue || value instanceof BytesValue || Numbers.isPlain(value);
  }

  private static Value likeness(Value value, int levels) {
    if (value instanceof ForeignValue foreign) {
      return foreign.language().equals(PythonData.PYTHON) ? ofInstance(foreign, levels) : value;
    } else if (value instanceof TupleValue tuple) {
      List<Value> items = changed(tuple.items(), levels);
      return items == null ? value : new TupleValue(items);
    } else if (value instanceof ListValue list) {
      List<Value> items = changed(list.items(), levels);
      return items == null ? value : new ListValue(items);
    } else if (value instanceof SetValue set) {
      List<Value> members = changed(set.members(), levels);
      return members == null ? value : new SetValue(new LinkedHashSet<>(members), set.frozen());
    }
    return value instanceof DictValue dict && levels > 0 ? ofDict(dict, levels) : value;
  }

  private static Value ofDict(DictValue dict, int levels) {
    List<Value> keys = changed(dict.entries().keySet(), levels);
    List<Value> values = changed(dict.entries().values(), levels);
    if (keys == null && values == null) {
      return dict;
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    int place = 0;
    for (Map.Entry<Value, Value> entry : dict.entries().entrySet()) {
      entries.put(keys == null ? entry.getKey() : keys.get(place),
          values == null ? entry.getValue() : values.get(place));
      place++;
    }
    return new DictValue(entries);
  }

  /** The likeness of each; null if each is its own. */
  private static List<Value> changed(Collection<Value> values, int levels) {
    if (levels <= 0) {
      return null;
    }
    List<Value> changed = null;
    int place = 0;
    for (Value value : values) {
      Value likeness = likeness(value, levels - 1);
      if (likeness != value) {
        changed = changed == null ? new ArrayList<>(values) : changed;
        changed.set(place, likeness);
      }
      place++;
    }
    return changed;
  }

  private static Value ofInstance(ForeignValue foreign, int levels) {
    Value plain = foreign.plain();
    if (plain != null) {
      Value likeness = likeness(plain, levels);
      return likeness == plain ? foreign : likeness;
    }
    PythonInstance instance = foreign.parts() instanceof ListValue ? PythonInstance.of(foreign) : null;
    if (instance == null) {
      return foreign;
    } else if (mayBeEnum(instance)) {
      return instance.arguments().get(0);
    }
    Value instant = PythonContents.instant(instance);
    if (instant != null) {
      return instant;
    }
    Value parts = likeness(foreign.parts(), levels);
    return parts == foreign.parts() ? foreign : new ForeignValue(foreign.language(), foreign.type(), parts);
  }

  private static boolean mayBeEnum(PythonInstance instance) {
    return !instance.isNew() && instance.steps().isEmpty() && instance.arguments().size() == 1
        && isScalar(instance.arguments().get(0)) && isOfApplication(instance);
  }

  static boolean isOfApplication(PythonInstance instance) {
    int dot = instance.name().indexOf('.');
    return dot > 0 && !LIBRARIES.contains(instance.name().substring(0, dot));
  }
}
