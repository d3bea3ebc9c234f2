package io.holdfast.pickle;

import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The first released version stored a date as a sealed call, and today's stores it as text without a seal. So the seal
 * of a value that contains a date, such as a time zone, was made over other parts than it has now. This class gives
 * such a value the parts that it had then, so that its seal can be checked.
 */
final class EarlierSeals {
  private final Sealing sealing;

  EarlierSeals(Seal seal) {
    sealing = new Sealing(seal);
  }

  /** Returns the parts with each literal as the sealed call that it was; the same list if there is none in them. */
  List<Value> parts(List<Value> parts) {
    List<Value> changed = all(parts, new ArrayList<>(parts.size()));
    return changed == null ? parts : changed;
  }

  private Value earlier(Value value) {
    if (value instanceof ListValue list) {
      List<Value> changed = all(list.items(), new ArrayList<>());
      return changed == null ? value : new ListValue(changed);
    } else if (value instanceof TupleValue tuple) {
      List<Value> changed = all(tuple.items(), new ArrayList<>());
      return changed == null ? value : new TupleValue(changed);
    } else if (value instanceof SetValue set) {
      Set<Value> changed = all(set.members(), new LinkedHashSet<>());
      return changed == null ? value : new SetValue(changed, set.frozen());
    } else if (value instanceof DictValue dict) {
      return dict(dict);
    }
    return value instanceof ForeignValue foreign && foreign.parts() instanceof StringValue ? call(foreign) : value;
  }

  /** Fills the empty collection; returns null if nothing changed. */
  private <C extends Collection<Value>> C all(Collection<Value> values, C earlier) {
    boolean changed = false;
    for (Value value : values) {
      Value then = earlier(value);
      changed |= then != value;
      earlier.add(then);
    }
    return changed ? earlier : null;
  }

  private Value dict(DictValue dict) {
    boolean changed = false;
    Map<Value, Value> earlier = new LinkedHashMap<>();
    for (Map.Entry<Value, Value> entry : dict.entries().entrySet()) {
      Value key = earlier(entry.getKey());
      Value value = earlier(entry.getValue());
      changed |= key != entry.getKey() || value != entry.getValue();
      earlier.put(key, value);
    }
    return changed ? new DictValue(earlier) : dict;
  }

  private Value call(ForeignValue foreign) {
    PythonInstance literal = PythonLiteral.instance(foreign);
    if (literal == null) {
      return foreign;
    }
    String name = literal.name();
    int dot = name.indexOf('.');
    List<Value> parts = new ArrayList<>();
    parts.add(literal.isNew() ? Parts.NEW : Parts.CALL);
    parts.add(sealing.sealed(name, Parts.GLOBAL, Value.of(name.substring(0, dot)), Value.of(name.substring(dot + 1))));
    parts.add(new TupleValue(literal.arguments()));
    parts.addAll(literal.steps());
    return sealing.sealed(name, parts.toArray(new Value[0]));
  }
}
