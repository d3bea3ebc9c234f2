package io.holdfast.model;

import io.holdfast.model.Schema.Property;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The rule for reading a value that another version of a class may have written; {@code docs/deploy.md} has it as a
 * table. It gives the value the reader's names and defaults. A {@link Conversion} then checks the types, and makes the
 * objects. A value that needs no change is not copied. Immutable.
 */
@ApiStatus.Internal
public final class SchemaReader {
  private static final SchemaReader QUIET = new SchemaReader(ReadFor.COMPLETION, Strictness.ALWAYS, List::of);
  private static final String IF_RENAMED = "If it was renamed, mark its successor @Formerly";

  /** Why a value is read. That decides what a misfit would lose, and what released programs may rely on. */
  public enum ReadFor {
    /** An actor's state. Unknown components at its top stay in the result, and are stored again. */
    STATE,
    /** An entry, or the state of a plain class. */
    STORAGE,
    /** The arguments of a message, a reminder, a task or a continuation. */
    WAITING_CALL,
    /** The same without {@link ParameterNames}, as version 0.4 stored them. No schema may describe their writer. */
    UNNAMED_CALL,
    /** The arguments of a client's call. */
    CALL,
    /** A state or an entry that a client looks at. */
    TYPED_READ,
    /** A result that a caller looks at. */
    RESULT,
    /** Only names and defaults apply, and nothing is refused. */
    COMPLETION,
    /** The same, but a record that looks as if a field was renamed gets no defaults: its class would decline it. */
    SEARCH,
    /** Only names apply, and nothing is refused. */
    RENAMING;

    boolean refusesNothing() {
      return this == COMPLETION || this == SEARCH || this == RENAMING;
    }

    boolean onlyLooks() {
      return this == TYPED_READ || this == RESULT;
    }
  }

  /** The way from the top. {@code key} is null for the keys of a map, {@code record} in any collection. */
  private record Trail(Trail outer, Value container, Value key, Schema record) {
    /** Whether it leads through a bean or an alias. Version 0.4 let the records there lose components. */
    boolean wasUnchecked() {
      return record != null && (record.isBean || record.isAlias(key)) || outer != null && outer.wasUnchecked();
    }
  }

  private final ReadFor purpose;
  private final Strictness strictness;
  private final Supplier<List<Schema>> versions;
  private final String operation; // null unless it reads arguments

  /** Takes what the known versions of the class say about the whole value, the earliest first. */
  public SchemaReader(ReadFor purpose, Strictness strictness, Supplier<List<Schema>> versions) {
    this(purpose, strictness, versions, null);
  }

  SchemaReader(ReadFor purpose, Strictness strictness, Supplier<List<Schema>> versions, String operation) {
    this.operation = operation;
    this.purpose = purpose;
    this.strictness = strictness;
    this.versions = versions;
  }

  OtherVersions versions() {
    return others(null);
  }

  /** Selects one place from the schemas of a class, only when a reader asks for it. The place may be null. */
  public static Supplier<List<Schema>> among(List<ClassSchema> known, Function<ClassSchema, Schema> place) {
    return () -> known.stream().map(place).filter(Objects::nonNull).toList();
  }

  static Value complete(Value value, Schema schema) {
    return QUIET.read(value, schema);
  }

  /** Throws an {@link IllegalArgumentException} to decline. Its message has the path and the cure. */
  public Value read(Value value, Schema schema) {
    return read(value, schema, null);
  }

  private Value read(Value value, Schema declared, Trail at) {
    if (declared.isLeaf() || value == Value.none()) {
      return value;
    }
    Schema schema = member(value, declared, at);
    if (value instanceof DictValue dict) {
      return schema.isRecord() ? record(dict, schema, at) : schema.values != null ? map(dict, schema, at) : value;
    } else if (value instanceof TupleValue tuple && schema.isRecord()) {
      return key(tuple, schema, at);
    } else if (value instanceof ListValue || value instanceof SetValue || value instanceof TupleValue) {
      return items(value, schema, at);
    } else if (schema.constants.isEmpty() || schema.storedConstants.contains(value)) {
      return value;
    }
    return schema.formerConstants.containsKey(value) ? schema.formerConstants.get(value)
        : others(at).formerConstants(value).filter(schema.storedConstants::contains).findFirst().orElse(value);
  }

  private Value part(Value value, Schema schema, Trail outer, Value container, Value key, Schema record) {
    return schema == null || schema.isLeaf() ? value : read(value, schema, new Trail(outer, container, key, record));
  }

  private OtherVersions others(Trail at) {
    return at == null ? new OtherVersions(versions.get()) : others(at.outer).in(at.container, at.key);
  }

  private Schema member(Value value, Schema union, Trail at) {
    Schema known = union.memberFor(value);
    if (known != Schema.ANY) {
      return known;
    }
    OtherVersions others = others(at).of(value);
    return union.members.stream().filter(each -> each.tag != null
        && others.formerNames(each.tag.name()).anyMatch(each.tag.schema().constant::equals)).findFirst().orElse(known);
  }

  // ---------------------------------------------------------------- collections

  private Value items(Value container, Schema schema, Trail at) {
    if (schema.prefixItems.isEmpty() && (schema.items == null || schema.items.isLeaf())) {
      return container;
    }
    List<Value> items = new ArrayList<>(JavaValues.items(container));
    boolean differs = false;
    for (int i = 0; i < items.size(); i++) {
      Value index = Value.of(i);
      Value read = part(items.get(i), schema.part(index), at, container, index, null);
      differs |= items.set(i, read) != read;
    }
    return !differs ? container : SortedParts.carry(container, container instanceof SetValue set
        ? new SetValue(new LinkedHashSet<>(items), set.frozen())
        : container instanceof TupleValue ? new TupleValue(items) : new ListValue(items));
  }

  private Value map(DictValue map, Schema schema, Trail at) {
    if (schema.values.isLeaf() && (schema.keys == null || schema.keys.isLeaf())) {
      return map;
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    boolean differs = false;
    for (Map.Entry<Value, Value> entry : map.entries().entrySet()) {
      Value key = part(entry.getKey(), schema.keys, at, map, null, null);
      Value item = part(entry.getValue(), schema.values, at, map, entry.getKey(), null);
      differs |= key != entry.getKey() || item != entry.getValue();
      if (entries.put(key, item) != null && !purpose.refusesNothing()) {
        throw new IllegalArgumentException("two keys of a map" + where(at) + " would become the same; raise the "
            + "version, and merge them in its upgrade");
      }
    }
    return differs ? SortedParts.carry(map, new DictValue(entries)) : map;
  }

  // ---------------------------------------------------------------- records

  private DictValue record(DictValue stored, Schema schema, Trail at) {
    Map<Value, Value> changed = null;
    if (stored.entries().size() != schema.properties.size()
        || !stored.entries().keySet().containsAll(schema.properties.keySet())) {
      Fields fields = new Fields(stored, schema, at);
      fields.judge();
      changed = fields.read;
    } else {
      for (Property property : schema.properties.values()) {
        if (property == schema.tag || !property.schema().isLeaf()) {
          Value read = field(stored, property.name(), property, schema, at);
          if (read != stored.entries().get(property.name())) {
            changed = changed != null ? changed : new LinkedHashMap<>(stored.entries());
            changed.put(property.name(), read);
          }
        }
      }
    }
    return changed == null ? stored : new DictValue(changed);
  }

  private Value field(DictValue stored, Value storedName, Property property, Schema record, Trail at) {
    Value value = stored.entries().get(storedName);
    Value tag = property.schema().constant;
    if (property == record.tag && !tag.equals(value) && (property.formerly().contains(value)
        || others(at).of(stored).formerNames(storedName).anyMatch(tag::equals))) {
      return tag;
    }
    return part(value, property.schema(), at, stored, storedName, record);
  }

  /** In a set, and as the key of a map, a record is the tuple of its components. */
  private Value key(TupleValue stored, Schema schema, Trail at) {
    Value tag = schema.tagOf(stored);
    if (schema.isBean || !((tag == null ? stored : stored.items().get(1)) instanceof TupleValue components)) {
      return stored;
    }
    int count = components.items().size();
    List<Value> names = count == schema.positional.size() ? null : others(at).of(stored).namesOf(count);
    if (names == null && count > schema.positional.size()) {
      return stored; // the conversion declines it
    }
    Map<Value, Value> named = new LinkedHashMap<>(tag == null ? Map.of() : Map.of(schema.tag.name(), tag));
    for (int i = 0; i < count; i++) {
      named.put(names == null ? schema.positional.get(i).name() : names.get(i), components.items().get(i));
    }
    DictValue given = new DictValue(named);
    Map<Value, Value> read = record(given, schema, at).entries();
    if (read == given.entries() || !read.keySet().containsAll(schema.properties.keySet())) {
      return stored;
    }
    Value tuple = new TupleValue(schema.positional.stream().map(each -> read.get(each.name())).toList());
    return tag == null ? tuple : Value.tuple(read.get(schema.tag.name()), tuple);
  }

  /** Matches the fields of a value with those of a record that has others. */
  private final class Fields {
    private final Map<Value, Value> read = new LinkedHashMap<>();
    private final List<Value> unknown = new ArrayList<>(); // without those that hold their defaults
    private final List<Property> missing = new ArrayList<>();
    private final Schema schema;
    private final OtherVersions others;
    private final Trail at;
    private final Property successor; // null unless an unknown field may have been renamed to it

    Fields(DictValue stored, Schema schema, Trail at) {
      this.schema = schema;
      this.at = at;
      others = others(at).of(stored);
      // One annotated name would make the conversion take the whole record for the annotated form.
      Function<Property, Value> nameOf = schema.positional.stream().anyMatch(each -> stored.entries()
          .containsKey(each.plainName()) && !schema.properties.containsKey(each.plainName()))
          ? Property::plainName : Property::name;
      stored.entries().forEach((name, value) -> {
        Property own = schema.properties.get(name);
        Property property = own != null ? own : renamed(name, stored);
        if (property != null) {
          read.put(own != null ? name : nameOf.apply(property), field(stored, name, property, schema, at));
        } else if (schema.part(name) != null) {
          read.put(name, schema.positional.stream().filter(each -> each.otherNames().contains(name)).findFirst()
              .map(each -> field(stored, name, each, schema, at)).orElse(value));
        } else {
          read.put(name, value);
          if (!others.isDefault(name, value) && (isStored() || !schema.isOpen || others.have(name))) {
            unknown.add(name);
          }
        }
      });
      List<Property> absent = schema.positional.stream().filter(each -> !each.isIn(read)).toList();
      absent.stream().filter(each -> !each.mayBeOmitted()).forEach(missing::add);
      successor = (isStored() ? absent : missing).stream()
          .filter(each -> unknown.stream().anyMatch(name -> !others.haveBoth(name, each.name())))
          .max(Comparator.comparing(Property::isRequired)).orElse(null);
      if (purpose != ReadFor.RENAMING && (purpose != ReadFor.SEARCH || successor == null)) {
        missing.stream().filter(each -> each.absent() != null)
            .forEach(each -> read.put(nameOf.apply(each), each.absent()));
      }
    }

    private boolean isStored() {
      return purpose == ReadFor.STATE || purpose == ReadFor.STORAGE;
    }

    private Property renamed(Value name, DictValue stored) {
      for (Property each : schema.positional) {
        if (!each.isIn(stored.entries()) && !each.isIn(read)
            && (each.formerly().contains(name) || others.formerNames(name).anyMatch(each.name()::equals))) {
          return each;
        }
      }
      return null;
    }

    void judge() {
      if (purpose.refusesNothing()) {
        return;
      }
      Property required = missing.stream().filter(Property::isRequired).findFirst().orElse(null);
      boolean isLost = !schema.isBean && (isStored() ? at == null || !at.wasUnchecked() || isWriterKnown()
          : !purpose.onlyLooks() && unknown.stream().anyMatch(others::haveAdded));
      if (successor != null) {
        decline(isLost || required != null && isSurelyRenamed(),
            hasUnknown() + ", and the value lacks " + successor.name() + ". " + IF_RENAMED + otherwise());
      } else if (!unknown.isEmpty() && !purpose.onlyLooks() && (purpose != ReadFor.STATE || at != null)) {
        decline(isLost, hasUnknown() + ", which would be lost. " + IF_RENAMED + otherwise());
      } else if (required != null && (purpose != ReadFor.CALL || strictness.isStrict())) {
        decline(false, "the value lacks the component " + required.name() + where(at) + ", which has no default. "
            + "Make it an Optional, or mark it @Default" + otherwise());
      }
      if (operation != null) {
        judgeCollections();
      }
    }

    /** A caller who forgets a collection may empty the stored one. */
    void judgeCollections() {
      for (Property each : missing) {
        if (each.isDemanded() && !mayPredateMark(each)) {
          throw new IllegalArgumentException("the call lacks " + each.name() + where(at) + ", which is required; pass "
              + "it, even if it is empty");
        } else if (ImpliedDefaults.isOne(each.absent()) && others.allHave(each)) {
          strictness.advise("A call of " + operation + " lacked " + each.name() + where(at) + ", and ran with an empty "
              + "collection. " + (each.isDemanded() ? "It is required, so correct the actor that has sent the call."
              : "Mark it @JsonProperty(required = true) to refuse such calls, or @Default to allow them."));
        }
      }
    }

    /** A call that was right when it was stored must still run. Version 0.4 let the records of tasks lack anything. */
    private boolean mayPredateMark(Property demanded) {
      return purpose != ReadFor.CALL
          && (!others.allDemand(demanded.name()) || purpose == ReadFor.UNNAMED_CALL && at != null);
    }

    /** If not, the class may have changed before any schema was remembered, and has run like this ever since. */
    private boolean isWriterKnown() {
      return unknown.stream().anyMatch(others::have);
    }

    private boolean isSurelyRenamed() {
      return switch (purpose) {
        case WAITING_CALL -> true;
        case UNNAMED_CALL -> isWriterKnown();
        case TYPED_READ -> isWriterKnown() && others.have(successor.name()); // a client may have fields of its own
        default -> false;
      };
    }

    private String hasUnknown() {
      String name = unknown.get(0).toString(); // this goes to the log, and a caller may have data as its keys
      return "the class does not have " + (name.matches("'[\\p{L}_][\\p{L}\\d_-]{0,60}'") ? "the component " + name
          : "one of the components") + where(at);
    }

    private String otherwise() {
      return isStored() ? "; or run the class that has stored it; or raise @StateVersion, and convert it"
          : "; or run the version of the class that has written it";
    }
  }

  /** Released programs may rely on a null or on a dropped field, so these only warn, unless they are surely wrong. */
  private void decline(boolean isSurelyWrong, String why) {
    if (isSurelyWrong) {
      throw new IllegalArgumentException(why);
    }
    strictness.refuseOrWarn("A value was read although " + why, () -> new IllegalArgumentException(why));
  }

  /** Keys of maps are data of users, so they are left out. */
  private static String where(Trail at) {
    Deque<String> names = new ArrayDeque<>();
    for (Trail step = at; step != null; step = step.outer) {
      names.addFirst(step.record != null ? SchemaParser.text(step.key) : "*");
    }
    return at == null ? "" : " in '" + String.join(".", names) + "'";
  }

  // ---------------------------------------------------------------- arguments

  /**
   * Reads arguments as the fields of a record. Those that have no parameter, or are missing, are left to {@link
   * Parameters}, which refuses them.
   *
   * @param written the names that the sender's version has for the positions; null if they are not known
   */
  Arguments read(Arguments given, List<Value> written, Schema parameters) {
    int count = given.positionalCount();
    List<Property> own = parameters.positional;
    List<Value> names = written == null && count > own.size() ? others(null).namesOf(count) : written;
    if (names == null && count > own.size()) {
      return given;
    }
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      Value name = i >= count ? Value.of(given.name(i)) : names == null ? own.get(i).name() : names.get(i);
      if (given.value(i) != null && named.put(name, given.value(i)) != null) {
        return given;
      }
    }
    DictValue stored = new DictValue(named);
    if (named.keySet().equals(parameters.properties.keySet())) {
      return Arguments.named(record(stored, parameters, null));
    }
    Fields fields = new Fields(stored, parameters, null);
    for (int i = 0; written != null && !strictness.isStrict() && i < Math.min(count, own.size()); i++) {
      Value name = written.get(i);
      if (fields.missing.contains(own.get(i)) && fields.read.containsKey(name) && parameters.part(name) == null) {
        strictness.warn("The argument " + name + " of a waiting call was taken for the parameter " + own.get(i).name()
            + ", which has its position. " + IF_RENAMED);
        fields.read.remove(name);
        fields.missing.remove(own.get(i));
        fields.read.put(own.get(i).name(), field(stored, name, own.get(i), parameters, null));
      }
    }
    fields.judgeCollections();
    fields.read.keySet().removeIf(name -> parameters.part(name) == null && !fields.unknown.contains(name)
        && (written != null || fields.others.have(name))); // a client's misspelled name is refused, whatever its value
    return Arguments.named(new DictValue(fields.read));
  }
}
