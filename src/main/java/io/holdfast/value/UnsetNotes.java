package io.holdfast.value;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The note by which a stored pydantic model remembers its unset fields: {@code {"days": 7, "holdfast.unset:days,text":
 * null}}. A field that it names and the record lacks is null. Only Python reads it; see {@code notes.py}.
 */
@ApiStatus.Internal
public final class UnsetNotes {
  private static final String PREFIX = "holdfast.unset:";

  private UnsetNotes() {
  }

  /**
   * Returns the value without notes; the same object if it has none.
   *
   * @param addsNulls false if the result may be stored again, because a null in a patch would then erase something
   */
  public static Value hidden(Value value, boolean addsNulls) {
    if (value instanceof DictValue dict) {
      Map<Value, Value> shown = null;
      for (Map.Entry<Value, Value> each : dict.entries().entrySet()) {
        List<String> unset = namesIn(each);
        Value part = unset.isEmpty() ? hidden(each.getValue(), addsNulls) : null;
        if (part != each.getValue()) {
          shown = shown == null ? new LinkedHashMap<>(dict.entries()) : shown;
          shown.compute(each.getKey(), (key, before) -> part);
          for (String name : addsNulls ? unset : List.<String>of()) {
            shown.putIfAbsent(Value.of(name), Value.none());
          }
        }
      }
      return shown == null ? value : new DictValue(shown);
    }
    List<Value> items = value instanceof ListValue list ? list.items()
        : value instanceof TupleValue tuple ? tuple.items() : List.of();
    List<Value> shown = items;
    for (int i = 0; i < items.size(); i++) {
      Value item = hidden(items.get(i), addsNulls);
      if (item != items.get(i)) {
        shown = shown == items ? new ArrayList<>(items) : shown;
        shown.set(i, item);
      }
    }
    return shown == items ? value : value instanceof ListValue ? new ListValue(shown) : new TupleValue(shown);
  }

  /** Takes a field that was edited off the note of its record. */
  public static void forget(Map<Value, Value> record, Value field) {
    record.entrySet().stream().filter(each -> !namesIn(each).isEmpty()).findFirst().ifPresent(note -> {
      List<String> others = namesIn(note).stream().filter(name -> !Value.of(name).equals(field)).toList();
      record.remove(note.getKey());
      if (!others.isEmpty()) {
        record.put(Value.of(PREFIX + String.join(",", others)), Value.none());
      }
    });
  }

  private static List<String> namesIn(Map.Entry<Value, Value> entry) {
    return entry.getValue() == Value.none() && entry.getKey() instanceof StringValue key
        && key.value().startsWith(PREFIX) ? List.of(key.value().substring(PREFIX.length()).split(",")) : List.of();
  }
}
