package io.holdfast.value;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Names the classes of Python applications in values. Such a class may have an {@code __eq__} that accepts a value
 * with any data, and only a client that has the class can tell.
 */
@ApiStatus.Internal
public final class InstanceClasses {
  private static final int MOST_LEVELS = 100;
  private static final Set<String> NUMBERS = Set.of("decimal.Decimal", "fractions.Fraction");

  private InstanceClasses() {
  }

  /** Passes on the class of each instance, at any depth. */
  public static void each(Value value, Consumer<String> taker) {
    each(value, MOST_LEVELS, taker);
  }

  /** The classes in the stored values that could accept the sought one. Its own classes are known to its sender. */
  public static Set<String> thatMayEqual(List<Value> stored, Value sought) {
    Set<String> classes = new TreeSet<>();
    Consumer<String> taker = classes::add;
    int levels = sought instanceof ForeignValue || !partsOf(sought).isEmpty() ? MOST_LEVELS : 0;
    stored.forEach(value -> each(value, levels, taker));
    each(sought, classes::remove);
    return classes;
  }

  private static void each(Value value, int levels, Consumer<String> taker) {
    // The host compares numbers of very many digits by their parts.
    PythonInstance instance = value instanceof ForeignValue foreign && (foreign.parts() instanceof ListValue
        || NUMBERS.contains(foreign.type()) && foreign.number() == null) ? PythonInstance.of(value) : null;
    if (instance != null && (Lookalikes.isOfApplication(instance)
        || NUMBERS.contains(instance.name()) && ((ForeignValue) value).number() == null)) {
      taker.accept(instance.name());
    }
    if (levels > 0) {
      for (Value part : partsOf(value)) {
        each(part, levels - 1, taker);
      }
    }
  }

  private static Collection<Value> partsOf(Value value) {
    return value instanceof ForeignValue foreign ? List.of(foreign.parts())
        : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof ListValue list ? list.items()
        : value instanceof SetValue set ? set.members()
        : value instanceof DictValue dict ? List.of(new ListValue(List.copyOf(dict.entries().keySet())),
            new ListValue(List.copyOf(dict.entries().values()))) : List.of();
  }
}
