package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Names;
import io.holdfast.model.Schema;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The way to a part of a state, such as {@code address.city} or {@code lines.0.sku}. Immutable. */
final class StatePath {
  /** The most parts of a path. */
  static final int DEEPEST = 8;
  private static final int LONGEST = 1_000;
  private static final int MOST_NAMED = 50;

  /** For each step the keys that it may mean: as written, in snake case, and as a number. */
  private final List<List<Value>> steps;
  private final String text;

  private StatePath(List<String> names) {
    text = String.join(".", names);
    if (names.size() > DEEPEST || text.length() > LONGEST) {
      throw new TooLarge("the path '" + this + "' is too long; a path has at most " + DEEPEST
          + " parts and " + LONGEST + " characters");
    }
    steps = names.stream().map(name -> name.matches("-?\\d{1,18}")
        ? List.of(Value.of(name), Value.of(Long.parseLong(name)))
        : List.of(Value.of(name), Value.of(Names.snakeCase(name)))).toList();
  }

  /** @param given text with dots, or a list of the parts for keys that have dots */
  static StatePath of(Value given) {
    List<Value> parts = items(given);
    if (given instanceof StringValue dotted && !Arrays.asList(dotted.value().split("\\.", -1)).contains("")) {
      return new StatePath(List.of(dotted.value().split("\\.")));
    } else if (parts != null && !parts.isEmpty()
        && parts.stream().allMatch(part -> part instanceof StringValue || part instanceof IntValue)) {
      return new StatePath(parts.stream().map(StatePath::plain).toList());
    }
    throw new BadArguments(HoldfastException.shortened(given.toString()) + " is not a path into a state; write the "
        + "name of a component, or names with dots as in address.city");
  }

  /** Null unless it is a list or a tuple. */
  static List<Value> items(Value value) {
    return value instanceof ListValue list ? list.items() : value instanceof TupleValue tuple ? tuple.items() : null;
  }

  private static String plain(Value name) {
    return name instanceof StringValue text ? text.value() : name.toString();
  }

  /** Null if the state does not have it. */
  Value in(DictValue state) {
    Value part = state;
    for (int i = 0; i < steps.size() && part != null; i++) {
      part = child(part, steps.get(i));
    }
    return part;
  }

  /** Whether the state has the component with which the path begins. */
  boolean beginsIn(DictValue state) {
    return child(state, steps.get(0)) != null;
  }

  private static Value child(Value parent, List<Value> step) {
    if (parent instanceof DictValue dict) {
      Value found = dict.entries().get(step.get(0));
      return found != null ? found : dict.entries().get(step.get(1));
    }
    int index = index(parent, step);
    return index < 0 ? null : items(parent).get(index);
  }

  private static int index(Value parent, List<Value> step) {
    List<Value> items = items(parent);
    return items != null && step.get(1) instanceof IntValue index && index.value() >= 0 && index.value() < items.size()
        ? (int) index.value() : -1;
  }

  /**
   * A copy of the state with another value here.
   *
   * @param value null to remove it
   * @param schema of the state; it says how a new component is spelled
   * @throws BadArguments if the state does not have what the path leads through, or what is to be removed
   */
  DictValue with(DictValue state, Value value, Schema schema) {
    return (DictValue) with(state, 0, value, schema);
  }

  private Value with(Value parent, int depth, Value value, Schema schema) {
    List<Value> step = steps.get(depth);
    Value child = child(parent, step);
    boolean isLast = depth == steps.size() - 1;
    if (child == null && !(isLast && value != null && parent instanceof DictValue)) {
      throw new BadArguments("the state has no '" + this + "'" + (parent instanceof DictValue dict
          ? "; there it has " + named(dict.entries().keySet()) : "; set the whole of what it is in"));
    }
    Value next = isLast ? value : with(child, depth + 1, value, inner(schema, step));
    if (parent instanceof DictValue dict) {
      Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
      Map<Value, ?> known = child == null && schema != null && schema.isRecord() ? schema.properties() : entries;
      boolean hasNumbers = step.get(1) instanceof IntValue && !entries.isEmpty()
          && entries.keySet().stream().allMatch(IntValue.class::isInstance);
      Value key = step.get(!known.containsKey(step.get(0)) && known.containsKey(step.get(1)) || hasNumbers ? 1 : 0);
      entries.compute(key, (same, before) -> next);
      return new DictValue(entries);
    }
    List<Value> items = new ArrayList<>(items(parent));
    if (next == null) {
      items.remove(index(parent, step));
    } else {
      items.set(index(parent, step), next);
    }
    return parent instanceof TupleValue ? new TupleValue(items) : new ListValue(items);
  }

  // ---------------------------------------------------------------- in a schema

  /** What the schema of the state says about this part; null if it rules the path out. */
  Schema findIn(Schema schema) {
    Schema part = schema;
    for (List<Value> step : steps) {
      part = inner(part, step);
    }
    return part;
  }

  /** The same, but never null. */
  Schema schemaIn(Schema schema) {
    return Objects.requireNonNullElse(findIn(schema), Schema.ANY);
  }

  /** Null if the schema is null, or rules the step out. */
  private static Schema inner(Schema schema, List<Value> step) {
    Schema found = schema == null ? null : schema.part(step.get(0));
    return found != null || schema == null ? found : schema.part(step.get(1));
  }

  /** Returns the field on the path that its class always writes and that this state lacks, or null. */
  Schema.Property missingIn(DictValue state, Schema schema) {
    Value part = state;
    Schema its = schema;
    for (int i = 0; i < steps.size() && part != null && its != null; i++) {
      its = its.memberFor(part);
      Value next = child(part, steps.get(i));
      if (next == null && part instanceof DictValue dict) {
        return steps.get(i).stream().map(its.properties()::get)
            .filter(own -> own != null && !own.mayBeOmitted() && !own.isIn(dict.entries())).findFirst().orElse(null);
      }
      part = next;
      its = inner(its, steps.get(i));
    }
    return null;
  }

  /** Throws {@link BadArguments} if the schema rules the path out, and says which components there are. */
  void requireIn(Schema schema, String advice) {
    Schema part = schema;
    for (List<Value> step : steps) {
      if (inner(part, step) == null) {
        throw unknown(part.properties().keySet(), advice);
      }
      part = inner(part, step);
    }
  }

  BadArguments unknown(Collection<Value> known, String advice) {
    return new BadArguments("the state has no component '" + this + "'; " + (steps.size() > 1 ? "there " : "")
        + "it has " + named(known) + advice);
  }

  private static String named(Collection<Value> names) {
    return names.isEmpty() ? "none" : names.stream().map(name -> HoldfastException.shortened(plain(name))).sorted()
        .limit(MOST_NAMED).collect(Collectors.joining(", ")) + (names.size() > MOST_NAMED ? " and more" : "");
  }

  @Override
  public String toString() {
    return HoldfastException.shortened(text);
  }
}
