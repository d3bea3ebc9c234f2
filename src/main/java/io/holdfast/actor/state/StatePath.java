package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Names;
import io.holdfast.model.ScalarKind;
import io.holdfast.model.Schema;
import io.holdfast.model.SchemaReader;
import io.holdfast.model.SchemaReader.ReadFor;
import io.holdfast.model.Strictness;
import io.holdfast.model.TypedInput;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The way to a part of a state, such as {@code address.city} or {@code lines.0.sku}. For one thread. */
final class StatePath {
  /** The most parts of a path. */
  static final int DEEPEST = 8;
  private static final int LONGEST = 1_000;
  private static final int MOST_NAMED = 50;

  /**
   * What a path leads to in one state.
   *
   * @param value null if the state does not have it
   * @param missing the field on the way that its class always writes and that this state lacks, or null
   */
  record StatePart(Value value, Schema schema, Schema.Property missing) {
  }

  /** For each step the keys that it may mean: as written, in snake case, and as a number. */
  private final List<List<Value>> steps;
  private final String text;
  private final List<Map<Schema, List<Value>>> keys = new ArrayList<>(); // of each step, as a schema spells them
  private final List<Map<Schema, Schema>> tags = new ArrayList<>();

  private StatePath(List<String> names) {
    text = String.join(".", names);
    if (names.size() > DEEPEST || text.length() > LONGEST) {
      throw new TooLarge("the path '" + this + "' is too long; a path has at most " + DEEPEST
          + " parts and " + LONGEST + " characters");
    }
    steps = names.stream().map(name -> name.matches("-?\\d{1,18}")
        ? List.of(Value.of(name), Value.of(Long.parseLong(name)))
        : List.of(Value.of(name), Value.of(Names.snakeCase(name)))).toList();
    steps.forEach(step -> keys.add(new IdentityHashMap<>()));
    steps.forEach(step -> tags.add(new IdentityHashMap<>()));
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

  /** The same, but also for a set. */
  static List<Value> elements(Value value) {
    return value instanceof SetValue set ? List.copyOf(set.members()) : items(value);
  }

  private static String plain(Value name) {
    return name instanceof StringValue text ? text.value() : name.toString();
  }

  /** Returns the one part that an edit would replace. */
  StatePart in(DictValue state, Schema schema) {
    StatePart part = new StatePart(state, schema, null);
    for (int i = 0; i < steps.size(); i++) {
      part = child(part, i);
    }
    return part;
  }

  /** Null if the state does not have it. */
  Value in(DictValue state) {
    return in(state, Schema.ANY).value;
  }

  /** Returns the parts that a condition compares. A name leads into each element of a list. */
  List<StatePart> allIn(DictValue state, Schema schema) {
    List<StatePart> found = new ArrayList<>(1);
    collect(new StatePart(state, schema, null), 0, found);
    return found;
  }

  private void collect(StatePart part, int depth, List<StatePart> found) {
    if (depth == steps.size()) {
      found.add(part);
    } else if (elements(part.value) != null && !isIndex(depth) && !part.schema.isRecord()) {
      elementsOf(part).forEach(element -> collect(element, depth, found));
    } else {
      StatePart child = child(part, depth);
      Schema.Property its = child.value != null || !(part.value instanceof DictValue) ? null
          : property(part.schema.memberFor(part.value), depth);
      collect(its == null ? child : new StatePart(its.omitted(), child.schema, child.missing), depth + 1, found);
    }
  }

  /** Takes a part that is a list, a tuple or a set. */
  static List<StatePart> elementsOf(StatePart part) {
    Schema schema = part.schema.memberFor(part.value);
    List<StatePart> all = new ArrayList<>();
    for (Value element : elements(part.value)) {
      all.add(new StatePart(element, Objects.requireNonNullElse(schema.part(Value.of(all.size())), Schema.ANY), null));
    }
    return all;
  }

  private boolean isIndex(int depth) {
    return steps.get(depth).get(1) instanceof IntValue;
  }

  /** Whether the state has the component with which the path begins. */
  boolean beginsIn(DictValue state) {
    return child(new StatePart(state, Schema.ANY, null), 0).value != null;
  }

  private StatePart child(StatePart parent, int depth) {
    Schema schema = parent.value == null ? parent.schema : parent.schema.memberFor(parent.value);
    Schema tags = tagsOf(parent.schema, depth);
    Schema its = tags != null ? tags : Objects.requireNonNullElse(inner(schema, depth), Schema.ANY);
    Schema.Property property = property(schema, depth);
    if (parent.value instanceof DictValue dict) {
      Value key = keyIn(dict, schema, depth);
      return new StatePart(key == null ? null : dict.entries().get(key), its,
          key == null && property != null && !property.mayBeOmitted() ? property : null);
    }
    List<Value> items = items(parent.value);
    // In a set, a record is the tuple of its components.
    int index = property != null && items != null && items.size() == schema.properties().size()
        ? List.copyOf(schema.properties().values()).indexOf(property) : index(parent.value, steps.get(depth));
    return new StatePart(index < 0 ? null : items.get(index), its, parent.missing);
  }

  /** Returns null if the dict has none of the keys that the step may mean. */
  private Value keyIn(DictValue dict, Schema schema, int depth) {
    for (Value key : keys.get(depth).computeIfAbsent(schema, first -> keysFor(schema, depth))) {
      if (dict.entries().containsKey(key)) {
        return key;
      }
    }
    return null;
  }

  /** The first one is for a new key. */
  private List<Value> keysFor(Schema schema, int depth) {
    List<Value> all = new ArrayList<>();
    Schema.Property property = property(schema, depth);
    if (property != null) {
      all.add(property.name());
      all.addAll(property.otherNames());
    } else if (schema.keys() != null) {
      TypedInput input = TypedInput.ofPerson(new ExactJson(), null);
      all.add(input.value(steps.get(depth).get(0), schema.keys(), null, text));
    }
    all.addAll(steps.get(depth));
    return all;
  }

  private Schema.Property property(Schema schema, int depth) {
    Schema.Property found = schema.property(steps.get(depth).get(0));
    return found != null ? found : schema.property(steps.get(depth).get(1));
  }

  private static int index(Value parent, List<Value> step) {
    List<Value> items = items(parent);
    return items != null && step.get(1) instanceof IntValue index && index.value() >= 0 && index.value() < items.size()
        ? (int) index.value() : -1;
  }

  /**
   * The state with its class's present names and defaults, so that this part can be added to it.
   *
   * @param keepsUnset whether only what the path leads through gets its default. A stored default would count as set
   */
  DictValue prepared(DictValue state, Schema schema, Supplier<List<Schema>> versions, boolean keepsUnset) {
    DictValue whole = (DictValue) new SchemaReader(ReadFor.SEARCH, Strictness.ALWAYS, versions).read(state, schema);
    if (!keepsUnset) {
      return whole;
    }
    DictValue result = (DictValue) new SchemaReader(ReadFor.RENAMING, Strictness.ALWAYS, versions).read(state, schema);
    for (int depth = 1; depth < steps.size(); depth++) {
      StatePath outer = new StatePath(steps.stream().limit(depth).map(step -> plain(step.get(0))).toList());
      Value given = outer.in(whole, schema).value;
      if (given != null && outer.in(result, schema).value == null) {
        result = outer.with(result, given, schema);
      }
    }
    return result;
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

  private Value with(Value parent, int depth, Value value, Schema declared) {
    List<Value> step = steps.get(depth);
    StatePart child = child(new StatePart(parent, declared, null), depth);
    boolean isLast = depth == steps.size() - 1;
    if (child.value == null && !(isLast && value != null && parent instanceof DictValue)
        || !(parent instanceof DictValue) && index(parent, step) < 0) {
      throw new BadArguments("the state has no '" + this + "'" + (parent instanceof DictValue dict
          ? "; there it has " + named(dict.entries().keySet())
          : (items(parent) == null || isIndex(depth) ? "; " : "; name an element by its position, as in lines.0.sku, "
              + "or ") + "set the whole of what it is in"));
    }
    Value next = isLast ? value : with(child.value, depth + 1, value, child.schema);
    if (parent instanceof DictValue dict) {
      Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
      Schema schema = declared.memberFor(parent);
      boolean hasNumbers = isIndex(depth) && !entries.isEmpty()
          && entries.keySet().stream().allMatch(IntValue.class::isInstance);
      Value key = child.value != null ? keyIn(dict, schema, depth)
          : hasNumbers ? step.get(1) : keysFor(schema, depth).get(0);
      entries.compute(key, (same, before) -> next);
      UnsetNotes.forget(entries, key);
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
    for (int i = 0; i < steps.size() && part != null; i++) {
      part = inner(holder(part, i), i);
    }
    return part;
  }

  /** Returns the schema of the elements if the step leads through a list, and else the same one. */
  private Schema holder(Schema schema, int depth) {
    Schema part = schema;
    for (int i = 0; i < DEEPEST && part.items() != null && !isIndex(depth); i++) {
      part = part.items();
    }
    return part;
  }

  /** Null unless the step names the tag of a union. It is kept, because a condition reads its value once for each. */
  private Schema tagsOf(Schema union, int depth) {
    return union.members().isEmpty() ? null
        : tags.get(depth).computeIfAbsent(union, first -> union.tags(steps.get(depth).get(0)));
  }

  /** Null if the schema rules the step out. */
  private Schema inner(Schema schema, int depth) {
    Schema.Property property = property(schema, depth);
    if (property != null) {
      return property.schema();
    } else if (tagsOf(schema, depth) != null) {
      return tagsOf(schema, depth);
    } else if (!schema.members().isEmpty() && schema.members().stream().allMatch(Schema::isRecord)) {
      List<Schema> having = schema.members().stream().map(each -> inner(each, depth)).filter(Objects::nonNull).toList();
      return having.isEmpty() ? null : having.size() == 1 ? having.get(0) : Schema.ANY;
    } else if (ScalarKind.of(schema) != null) {
      return null;
    }
    Schema found = schema.part(steps.get(depth).get(isIndex(depth) && !schema.isRecord() ? 1 : 0));
    return found != null ? found : schema.part(steps.get(depth).get(1));
  }

  /** Throws {@link BadArguments} if the schema rules the path out, and says which components there are. */
  void requireIn(Schema schema, String advice) {
    Schema part = schema;
    for (int i = 0; i < steps.size(); i++) {
      Schema holder = holder(part, i);
      part = inner(holder, i);
      if (part == null) {
        throw unknown(Stream.concat(Stream.of(holder), holder.members().stream())
            .flatMap(each -> each.properties().keySet().stream()).distinct().toList(), advice);
      }
      TypedInput input = TypedInput.ofPerson(new ExactJson(), null);
      if (holder.keys() != null) {
        input.value(steps.get(i).get(0), holder.keys(), null, "");
      }
      if (input.doubt().isPresent()) {
        throw new BadArguments("the state has no '" + this + "': " + input.doubt().get().replaceFirst("the value",
            "a key of that map") + advice);
      }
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
