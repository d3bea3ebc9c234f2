package io.holdfast.schema;

import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.value.Weight;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a class of actors, or an interface of tasks, says about all its values. It is data, so it is the same for every
 * language. Two are equal if their documents have the same text, because the order of parameters counts. Immutable.
 */
@ApiStatus.Internal
public final class ClassSchema {
  /** The largest document that a host takes from a worker, or remembers. */
  public static final int MOST_BYTES = 256 << 10;
  /**
   * What a cluster remembers of a plain class, so that readers and hosts without the class know that its type has
   * fields. It declares nothing, and no state has its version, so those who do not know it never apply it.
   */
  public static final ClassSchema OF_FIELDS =
      parse(DictValue.of("version", 0, "x-fields", true, "state", DictValue.of("properties", DictValue.of())));

  /** An operation or a task. Its parameters are the fields of a record. */
  public record CallSchema(Fields parameters, Type result, List<String> formerly) {
    public static final CallSchema UNTYPED = new CallSchema(Fields.UNKNOWN, Type.ANYTHING, List.of());
  }

  private final DictValue document;
  private final String text;
  private final Type state;
  private final Map<String, Type> entries;
  private final Map<String, CallSchema> operations;
  private final Map<String, CallSchema> tasks;
  private volatile List<IndexSchema> indexes; // null until they are needed
  private volatile UnchangedPaths unchanged; // likewise

  private ClassSchema(DictValue document) {
    this.document = document;
    text = ValueJson.toText(document).intern(); // hosts compare equal schemas often
    TypeParser parser = new TypeParser(document);
    Function<Value, CallSchema> call = described -> {
      DictValue its = TypeParser.dict(described);
      return new CallSchema(parser.read(its.get("parameters")).fields(), parser.read(its.get("result")),
          TypeParser.list(its.get("x-formerly")).stream().map(TypeParser::text).toList());
    };
    state = parser.read(document.get("state"));
    entries = section("entries", parser::read);
    operations = section("operations", call);
    tasks = section("tasks", call);
  }

  private <T> Map<String, T> section(String name, Function<Value, T> reader) {
    Map<String, T> all = new LinkedHashMap<>();
    TypeParser.dict(document.get(name)).entries()
        .forEach((key, each) -> all.put(TypeParser.text(key), reader.apply(each)));
    return Collections.unmodifiableMap(all);
  }

  /** Throws an {@link IllegalArgumentException} if the document is malformed, or too deep. */
  public static ClassSchema parse(Value document) {
    try {
      return new ClassSchema(TypeParser.dict(document));
    } catch (RuntimeException malformed) {
      throw new IllegalArgumentException("the schema of the class is malformed: " + malformed.getMessage(), malformed);
    }
  }

  public static boolean isTooLarge(Value document) {
    return Weight.of(document, MOST_BYTES + 1) > MOST_BYTES;
  }

  public DictValue toValue() {
    return document;
  }

  /** Whether it describes at most a state, as that of a plain class, or of a worker that has sent no schema. */
  public boolean isOutline() {
    return document.get("operations") == null;
  }

  /**
   * Returns the part of a document that describes these operations, with only the definitions that it needs.
   *
   * @param withState whether it also has the state and the entries
   */
  public static DictValue partOf(Value document, List<String> operations, boolean withState) {
    Map<Value, Value> part = new LinkedHashMap<>(TypeParser.dict(document).entries());
    Map<Value, Value> definitions = TypeParser.dict(part.remove(Value.of("$defs"))).entries();
    (withState ? Stream.of("tasks", "x-claims")
        : Stream.of("tasks", "x-claims", "state", "entries", "entries_as_stored", "indexes", "unchanged_fields"))
        .map(Value::of).forEach(part::remove);
    Map<Value, Value> calls = new LinkedHashMap<>(TypeParser.dict(part.get(Value.of("operations"))).entries());
    calls.keySet().retainAll(operations.stream().map(Value::of).collect(Collectors.toSet()));
    part.put(Value.of("operations"), new DictValue(calls));
    part.put(Value.of("$defs"), TypeParser.definitionsFor(part.values(), definitions));
    return new DictValue(part);
  }

  /** Whether the other schema says the same, and perhaps more about entries. */
  public boolean isCompletedBy(ClassSchema other) {
    return Stream.of("version", "state", "operations", "tasks", "indexes", "unchanged_fields")
        .allMatch(part -> Objects.equals(document.get(part), other.document.get(part)))
        && TypeParser.dict(other.document.get("$defs")).entries().entrySet()
            .containsAll(TypeParser.dict(document.get("$defs")).entries().entrySet());
  }

  /** The version of the state and the entries. */
  public long version() {
    return document.get("version") instanceof IntValue version ? version.value() : 1;
  }

  /** The version that a Java class of this name claims in this build; 0 for none. */
  public long claimOf(String javaClass) {
    return document.get("x-claims") instanceof DictValue all && all.get(javaClass) instanceof IntValue version
        ? version.value() : 0;
  }

  public boolean hasClaims() {
    return document.get("x-claims") instanceof DictValue;
  }

  /** Whether it is of a class of actors from before version 1.0 that could store what did not fit its schema. */
  boolean wasLenient() {
    return document.get("state") != null && !TypeParser.isSet(document, "strict") && !isOfFields();
  }

  /** Whether its states are the fields of a plain class, with their references and wrappers. */
  public boolean isOfFields() {
    return TypeParser.isSet(document, "x-fields");
  }

  /** Adds the schema of a plain class's states to that of its methods, where readers of states ignore it. */
  public static Value withStored(Value methods, ClassSchema stored) {
    Map<Value, Value> parts = new LinkedHashMap<>(TypeParser.dict(methods).entries());
    parts.put(Value.of("x-stored"), stored.document);
    return isTooLarge(stored.document) ? methods : new DictValue(parts);
  }

  /** What {@link #withStored} has added. */
  public Optional<ClassSchema> stored() {
    return Optional.ofNullable(document.get("x-stored")).map(ClassSchema::parse);
  }

  public Type state() {
    return state;
  }

  /** Returns the schema with these unchanged paths, each with its first version. {@link #withIndexes} checks them. */
  public ClassSchema withUnchanged(Map<String, Long> since) {
    Map<Value, Value> parts = new LinkedHashMap<>(document.entries());
    parts.put(Value.of("unchanged_fields"), Value.from(since));
    return since.isEmpty() ? this : parse(new DictValue(parts));
  }

  /** Has none if one is malformed, as in a schema that version 0.6 has stored unchecked. */
  public UnchangedPaths unchanged() {
    try {
      unchanged = unchanged != null ? unchanged : UnchangedPaths.of(this);
    } catch (IllegalArgumentException malformed) {
      unchanged = UnchangedPaths.NONE;
    }
    return unchanged;
  }

  /** Returns the schema with these indexes. Throws as {@link IndexSchema#allOf}. */
  public ClassSchema withIndexes(List<List<String>> paths) {
    Map<Value, Value> parts = new LinkedHashMap<>(document.entries());
    parts.put(Value.of("indexes"), Value.from(paths));
    ClassSchema indexed = paths.isEmpty() ? this : parse(new DictValue(parts));
    indexed.indexes = IndexSchema.allOf(indexed);
    return indexed;
  }

  /** Empty if one is malformed, as in a schema that version 0.5 has stored unchecked. */
  public List<IndexSchema> indexes() {
    try {
      indexes = indexes != null ? indexes : IndexSchema.allOf(this);
    } catch (IllegalArgumentException malformed) {
      indexes = List.of();
    }
    return indexes;
  }

  public Map<String, Type> entries() {
    return entries;
  }

  /** Whether it is known that these entries have no upgrade. */
  public boolean readsAsStored(String name) {
    return document.get("entries_as_stored") instanceof ListValue names && names.items().contains(Value.of(name));
  }

  /** Whether one of these classes had an upgrade that took such entries from one version towards the other. */
  public static boolean anyUpgrades(List<ClassSchema> known, String entries, long from, long to) {
    for (ClassSchema each : known) {
      if (each.version() > from && each.version() <= to && each.entries.containsKey(entries)
          && !each.readsAsStored(entries) && !each.isOutline()) {
        return true;
      }
    }
    return false;
  }

  public Map<String, CallSchema> operations() {
    return operations;
  }

  public Map<String, CallSchema> tasks() {
    return tasks;
  }

  /** Returns the operation or task that has or had this name, or null. */
  public CallSchema call(String name) {
    CallSchema found = operations.getOrDefault(name, tasks.get(name));
    return found != null ? found : Stream.concat(operations.values().stream(), tasks.values().stream())
        .filter(each -> each.formerly.contains(name)).findFirst().orElse(null);
  }

  /** The names that an operation or task of this name had before, in any of these versions. */
  public static Stream<String> formerNames(List<ClassSchema> versions, String name) {
    return versions.stream().map(each -> each.operations.getOrDefault(name, each.tasks.get(name)))
        .filter(Objects::nonNull).flatMap(call -> call.formerly.stream());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ClassSchema that && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }
}
