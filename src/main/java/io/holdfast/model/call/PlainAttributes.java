package io.holdfast.model.call;

import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The limits on the attributes that travel with an exception, whichever language has thrown it. */
@ApiStatus.Internal
public final class PlainAttributes {
  /** The module and the name of a Python class, by which a worker tells it from others of that name. */
  public static final Value ORIGIN = Value.of("__class__");
  static final int HEAVIEST = 4_096;
  static final int DEEPEST = 8;
  private static final int LONGEST_ORIGIN = 255;
  /** Python's client unpickles the bytes that it keeps under these names, so no exception may set them. */
  private static final Set<String> RESERVED = Set.of("_pickle", "_unopened");

  private PlainAttributes() {
  }

  /** Those of the attributes that are plain data, and for which there is room. Empty if none is left. */
  public static Optional<DictValue> of(DictValue attributes) {
    Map<Value, Value> kept = new LinkedHashMap<>();
    long room = HEAVIEST;
    for (Map.Entry<Value, Value> each : attributes.entries().entrySet()) {
      Value both = Value.list(each.getKey(), each.getValue());
      long weight = Weight.of(both, room);
      if (each.getKey().equals(ORIGIN)) {
        if (each.getValue() instanceof StringValue origin && origin.value().length() <= LONGEST_ORIGIN) {
          kept.put(ORIGIN, origin);
        }
      } else if (weight < room && each.getKey() instanceof StringValue name && !RESERVED.contains(name.value())
          && isData(both, DEEPEST)) {
        kept.put(each.getKey(), each.getValue());
        room -= weight;
      }
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of(new DictValue(kept));
  }

  private static boolean isData(Value value, int depth) {
    if (value instanceof ForeignValue foreign) {
      return foreign.parts() instanceof StringValue; // such as a Decimal or a date
    }
    Collection<Value> parts = value instanceof ListValue list ? list.items()
        : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof SetValue set ? set.members()
        : value instanceof DictValue dict
            ? Stream.concat(dict.entries().keySet().stream(), dict.entries().values().stream()).toList() : List.of();
    return depth >= 0 && !(value instanceof RefValue) && parts.stream().allMatch(part -> isData(part, depth - 1));
  }
}
