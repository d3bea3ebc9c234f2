package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Names;
import io.holdfast.model.fields.PlainFields;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.SortKey;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Walk;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The way to a part of a state, such as {@code address.city} or {@code lines.0.sku}. For one thread. */
final class StatePath {
  /** The most parts of a path. */
  static final int DEEPEST = 8;
  private static final int LONGEST = 1_000;
  private static final int MOST_NAMED = 50;
  private static final Pattern POSITION = Pattern.compile("-?\\d{1,18}");

  /**
   * What a path leads to in one state.
   *
   * @param value null if the state does not have it
   * @param missing the field on the way that its class always writes and that this state lacks, or null
   */
  record StatePart(Value value, Type type, Field missing) {

    /** The type of this very value. */
    Type member() {
      return value == null || value == Value.none() ? type.core() : type.memberOf(value);
    }

    /** The member of a union that Python has stored with the name of its class; else the part itself. */
    StatePart unwrapped() {
      Type wrapped = member().fields().wrapped();
      return wrapped != null && value instanceof DictValue wrapper
          ? new StatePart(wrapper.entries().get(Fields.WRAPPED), wrapped, missing) : this;
    }
  }

  /** For each step the keys that it may mean: as written, in snake case, and as a number. */
  private final List<List<Value>> steps;
  private final String text;
  private final List<Map<Type, List<Value>>> keys = new ArrayList<>(); // of each step, as a type spells them
  private final List<Map<Type, Type>> tags = new ArrayList<>();
  private boolean followsRenames = true;

  private StatePath(List<String> names) {
    text = String.join(".", names);
    if (names.size() > DEEPEST || text.length() > LONGEST) {
      throw new TooLarge("the path '" + this + "' is too long; a path has at most " + DEEPEST
          + " parts and " + LONGEST + " characters");
    }
    steps = names.stream().map(name -> POSITION.matcher(name).matches()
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
      return new StatePath(parts.stream().map(ValueParts::text).toList());
    }
    throw new BadArguments(HoldfastException.shortened(given.toString()) + " is not a path into a state; write the "
        + "name of a component, or names with dots as in address.city");
  }

  /** Lets a former name mean only what is stored under it. Call it before the first use. */
  StatePath withoutFormerNames() {
    followsRenames = false;
    return this;
  }

  /** Null unless it is a list or a tuple. */
  static List<Value> items(Value value) {
    return value instanceof ListValue list ? list.items() : value instanceof TupleValue tuple ? tuple.items() : null;
  }

  /** Returns the one part that an edit would replace. */
  StatePart in(DictValue state, Type type) {
    StatePart part = new StatePart(state, type, null);
    for (int i = 0; i < steps.size(); i++) {
      part = child(part, part.member(), i);
    }
    return part;
  }

  /** Returns the path with a step into each wrapper of Python that it passes over, as a condition may. */
  StatePath throughWrappers(DictValue state, Type type) {
    List<String> names = new ArrayList<>();
    StatePart part = new StatePart(state, type, null);
    for (int i = 0; i < steps.size(); i++) {
      if (field(part.member(), i) == null && part.unwrapped() != part) {
        names.add(ValueParts.text(Fields.WRAPPED));
        part = part.unwrapped();
      }
      names.add(ValueParts.text(steps.get(i).get(0)));
      part = child(part, part.member(), i);
    }
    return names.size() == steps.size() ? this : new StatePath(names);
  }

  /** Whether it names a field that the record at its place does not declare. */
  boolean isUndeclaredIn(DictValue state, Type type) {
    Type holder = prefix(steps.size() - 1).in(state, type).member();
    return holder.isRecord() && inner(holder, steps.size() - 1) == null;
  }

  private StatePath prefix(int length) {
    return new StatePath(steps.stream().limit(length).map(step -> ValueParts.text(step.get(0))).toList());
  }

  /** Null if the state does not have it. */
  Value in(DictValue state) {
    return in(state, Type.ANYTHING).value;
  }

  /** Returns the parts that a condition compares. A name leads into each element of a list. */
  List<StatePart> allIn(DictValue state, Type type) {
    List<StatePart> found = new ArrayList<>(1);
    collect(new StatePart(state, type, null), 0, found);
    return found;
  }

  private void collect(StatePart part, int depth, List<StatePart> found) {
    if (depth == steps.size()) {
      found.add(part);
      return;
    }
    Type member = part.member();
    Field its = field(member, depth);
    if (its == null && member.fields().wrapped() != null && part.value instanceof DictValue) {
      collect(part.unwrapped(), depth, found);
    } else if (ValueParts.itemsOf(part.value) != null && !isIndex(depth) && !member.isRecord()) {
      elementsOf(part).forEach(element -> collect(element, depth, found));
    } else {
      StatePart child = child(part, member, depth);
      collect(its == null || child.value != null || !(part.value instanceof DictValue) ? child
          : new StatePart(its.omitted(), child.type, child.missing), depth + 1, found);
    }
  }

  /** Takes a part that is a list, a tuple or a set. */
  static List<StatePart> elementsOf(StatePart part) {
    Type member = part.member();
    List<StatePart> all = new ArrayList<>();
    ValueParts.itemsOf(part.value)
        .forEach(each -> all.add(new StatePart(each, Walk.typeOfPart(member, Value.of(all.size())), null)));
    return all;
  }

  private boolean isIndex(int depth) {
    return steps.get(depth).get(1) instanceof IntValue;
  }

  /** Returns the stored field with which it begins, as {@link PlainFields} reads it. */
  DictValue plainIn(DictValue state, Type type) {
    return PlainFields.one(state, type, keyIn(state, type.core(), 0), steps.size() + 1);
  }

  /** Whether the state has the component with which the path begins. */
  boolean beginsIn(DictValue state) {
    return child(new StatePart(state, Type.ANYTHING, null), Type.ANYTHING, 0).value != null;
  }

  private StatePart child(StatePart parent, Type member, int depth) {
    // Of several members that fit, the class reads the first.
    Type first = parent.value == null || member.alternatives().isEmpty() ? member : member.alternatives().get(0);
    Type tags = tagsOf(parent.type.core(), depth);
    Type its = tags != null ? tags : Objects.requireNonNullElse(inner(first, depth), Type.ANYTHING);
    Field field = field(first, depth);
    Value value = field != null && parent.value instanceof TupleValue key ? first.fields().recordOf(key, null)
        : parent.value;
    if (value instanceof DictValue dict) {
      Value key = keyIn(dict, first, depth);
      boolean isStale = value != parent.value && dict.entries().size() != first.fields().all().size();
      return new StatePart(key == null || isStale ? null : dict.entries().get(key), its,
          key == null && !isStale && field != null && !field.mayBeOmitted() ? field : null);
    }
    int index = index(value, steps.get(depth));
    return new StatePart(index < 0 ? null : items(value).get(index), its, parent.missing);
  }

  /** Returns null if the dict has none of the keys that the step may mean. */
  private Value keyIn(DictValue dict, Type type, int depth) {
    for (Value key : keys.get(depth).computeIfAbsent(type, first -> keysFor(type, depth))) {
      if (dict.entries().containsKey(key)) {
        return key;
      }
    }
    return null;
  }

  /** The first one is for a new key of a map. */
  private List<Value> keysFor(Type type, int depth) {
    List<Value> all = new ArrayList<>();
    Field field = field(type, depth);
    if (field != null) {
      if (field(type.fields()::find, depth) == null) { // a former name, under which the value may still be
        all.addAll(steps.get(depth));
      }
      all.add(field.name());
      all.addAll(field.otherNames());
    } else if (type instanceof Mapping map) {
      Value entry = new DictValue(Map.of(steps.get(depth).get(0), Value.none()));
      if (Decoder.ofPerson(new ExactJson(), null).value(entry, map, null, text) instanceof DictValue read) {
        all.addAll(read.entries().keySet());
      }
    }
    all.addAll(steps.get(depth));
    return all;
  }

  private Field field(Type type, int depth) {
    Field found = field(type.fields()::find, depth);
    return found != null || !followsRenames ? found : field(type.fields()::findEver, depth);
  }

  private Field field(Function<Value, Field> byName, int depth) {
    Field found = byName.apply(steps.get(depth).get(0));
    return found != null ? found : byName.apply(steps.get(depth).get(1));
  }

  private static int index(Value parent, List<Value> step) {
    List<Value> items = items(parent);
    return items != null && step.get(1) instanceof IntValue index && index.value() >= 0 && index.value() < items.size()
        ? (int) index.value() : -1;
  }

  /**
   * The state with its class's present names and defaults, so that this part can be added to it. Only what the
   * path leads through gets its default, because a stored default would count as set.
   */
  DictValue prepared(DictValue state, Type type, Supplier<List<Type>> versions) {
    DictValue whole = (DictValue) new ReadPolicy(ReadFor.SEARCH, versions).read(state, type);
    DictValue result = (DictValue) new ReadPolicy(ReadFor.RENAMING, versions).read(state, type);
    for (int depth = 1; depth < steps.size(); depth++) {
      StatePath outer = prefix(depth);
      Value given = outer.in(whole, type).value;
      if (given != null && outer.in(result, type).value == null) {
        result = outer.with(result, given, type);
      }
    }
    return result;
  }

  /**
   * A copy of the state with another value here.
   *
   * @param value null to remove it
   * @param type of the state; it says how a new component is spelled
   * @throws BadArguments if the state does not have what the path leads through, or what is to be removed
   */
  DictValue with(DictValue state, Value value, Type type) {
    return (DictValue) with(state, 0, value, type);
  }

  private Value with(Value parent, int depth, Value value, Type declared) {
    List<Value> step = steps.get(depth);
    StatePart child = child(new StatePart(parent, declared, null), declared.memberOf(parent), depth);
    boolean isLast = depth == steps.size() - 1;
    if (child.value == null && !(isLast && value != null && parent instanceof DictValue)
        || !(parent instanceof DictValue) && index(parent, step) < 0) {
      throw new BadArguments("the state has no '" + this + "'" + (parent instanceof DictValue dict
          ? "; there it has " + named(dict.entries().keySet())
          : (items(parent) == null || isIndex(depth) ? "; " : "; name an element by its position, as in lines.0.sku, "
              + "or ") + "set the whole of what it is in"));
    }
    Value next = isLast ? value : with(child.value, depth + 1, value, child.type);
    if (parent instanceof DictValue dict) {
      Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
      Type type = declared.memberOf(parent);
      boolean hasNumbers = isIndex(depth) && !entries.isEmpty()
          && entries.keySet().stream().allMatch(IntValue.class::isInstance);
      Value key = child.value != null ? keyIn(dict, type, depth)
          : field(type, depth) != null ? field(type, depth).name()
          : hasNumbers ? step.get(1) : keysFor(type, depth).get(0);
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

  // ---------------------------------------------------------------- in a type

  /** What the type of the state says about this part; null if it rules the path out. */
  Type findIn(Type type) {
    Type part = type;
    for (int i = 0; i < steps.size() && part != null; i++) {
      part = inner(holder(part, i), i);
    }
    return part;
  }

  /** Returns the fields on its way, or null unless it leads only through records to what an index can have. */
  List<Field> columnIn(Type type) {
    List<Field> fields = new ArrayList<>();
    Type part = type;
    for (int i = 0; i < steps.size(); i++) {
      Field field = field(part.fields()::find, i);
      if (field == null) {
        return null;
      }
      fields.add(field);
      part = field.type();
    }
    return SortKey.isSortable(IndexSchema.keyType(part)) ? fields : null;
  }

  /** Whether it leads to a part of each element of a list. The type must have the path. */
  boolean entersList(Type type) {
    Type part = type;
    for (int i = 0; i < steps.size(); i++) {
      if (holder(part, i) != part.core()) {
        return true;
      }
      part = inner(part.core(), i);
    }
    return false;
  }

  /** Returns the type of the elements if the step leads through a list, and else the same one. */
  private Type holder(Type type, int depth) {
    return isIndex(depth) ? type.core() : elementOf(type);
  }

  /** Returns the type of the innermost elements of a list, and else the same one. */
  static Type elementOf(Type type) {
    Type part = type.core();
    for (int i = 0; i < DEEPEST && part instanceof Items items; i++) {
      part = items.item().core();
    }
    return part;
  }

  /** Null unless the step names the tag of a union. It is kept, because a condition reads its value once for each. */
  private Type tagsOf(Type type, int depth) {
    return !(type instanceof Union union) ? null
        : tags.get(depth).computeIfAbsent(union, first -> union.tags(steps.get(depth).get(0)));
  }

  /** Null if the type rules the step out. */
  private Type inner(Type type, int depth) {
    Field field = field(type, depth);
    if (field != null) {
      return field.type();
    } else if (tagsOf(type, depth) != null) {
      return tagsOf(type, depth);
    } else if (type instanceof Union union && union.members().stream().allMatch(Type::isRecord)) {
      List<Type> having = union.choices().stream().map(each -> inner(each, depth)).filter(Objects::nonNull).toList();
      return having.isEmpty() ? null : having.size() == 1 ? having.get(0) : Type.ANYTHING;
    }
    Type found = type.part(steps.get(depth).get(isIndex(depth) && !type.isRecord() ? 1 : 0));
    return found != null ? found : type.part(steps.get(depth).get(1));
  }

  /** Throws {@link BadArguments} if the type rules the path out, and says which components there are. */
  void requireIn(Type type, String advice) {
    Type part = type;
    for (int i = 0; i < steps.size(); i++) {
      Type holder = holder(part, i);
      part = inner(holder, i);
      if (part == null) {
        throw unknown(holder.alternatives().stream()
            .flatMap(each -> each.fields().names().stream()).distinct().toList(), advice);
      }
      Decoder input = Decoder.ofPerson(new ExactJson(), null);
      if (holder instanceof Mapping map) {
        input.value(steps.get(i).get(0), map.keys(), null, "");
        if (input.doubt().isPresent()) {
          throw new BadArguments("the state has no '" + this + "': a key of that map takes " + Decoder.form(map.keys())
              + ", not " + HoldfastException.shortened(steps.get(i).get(0).toString()) + advice);
        }
      }
    }
  }

  BadArguments unknown(Collection<Value> known, String advice) {
    return new BadArguments("the state has no component '" + this + "'; " + (steps.size() > 1 ? "there " : "")
        + "it has " + named(known) + advice);
  }

  private static String named(Collection<Value> names) {
    return names.isEmpty() ? "none" : names.stream().map(name -> HoldfastException.shortened(ValueParts.text(name)))
        .sorted().limit(MOST_NAMED).collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMED ? " and more" : "");
  }

  @Override
  public String toString() {
    return HoldfastException.shortened(text);
  }
}
