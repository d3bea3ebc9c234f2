package io.holdfast.schema;

import io.holdfast.error.HoldfastException;
import io.holdfast.schema.Fields.Field;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * An index that a class declares. It turns a stored state into sortable keys without the class's code, and without
 * the schemas of other versions, so that a state always gives the same keys. Immutable.
 */
@ApiStatus.Internal
public final class IndexSchema {
  /** In place of the keys of a state that only the class can interpret. It is below all keys. */
  public static final String UNDECIDED = "\0";
  public static final int MOST_PATHS = 4;
  /** A state with a longer list is undecided, so that one change writes a limited number of rows. */
  public static final int MOST_ELEMENTS = 64;
  private static final int MOST = 8;
  private static final int DEEPEST = 8;
  private static final int FINGERPRINT_LETTERS = 8;

  private final long version;
  private final long since;
  private final Type state;
  private final boolean isOfFields;
  private final List<String> paths;
  private final List<List<Field>> columns;
  private final String fingerprint;

  IndexSchema(ClassSchema schema, List<String> paths, ToLongFunction<List<Field>> unchangedSince) {
    this.paths = paths;
    version = schema.version();
    state = schema.state();
    isOfFields = schema.isOfFields();
    columns = paths.stream().map(this::column).toList();
    if (paths.isEmpty() || paths.size() > MOST_PATHS || Set.copyOf(columns).size() < paths.size()) {
      throw refusal("must have 1 to " + MOST_PATHS + " different paths; correct it");
    } else if (columns.stream().filter(IndexSchema::isList).count() > 1) {
      throw refusal("has more than one list or set; declare an index for each");
    }
    since = Math.min(version, columns.stream().mapToLong(unchangedSince).max().orElseThrow());
    String versions = (isOfFields ? "fields" : "") + (since < version ? since + "-" : "") + version;
    UUID hash = UUID.nameUUIDFromBytes((versions + columns.stream().map(each -> describe(each, state)).toList())
        .getBytes(StandardCharsets.UTF_8));
    fingerprint = Base64.getUrlEncoder().encodeToString(ByteBuffer.allocate(Long.BYTES)
        .putLong(hash.getMostSignificantBits()).array()).substring(0, FINGERPRINT_LETTERS);
  }

  /** Reads the indexes of a class. Throws an {@link IllegalArgumentException} that says what is wrong with one. */
  public static List<IndexSchema> allOf(ClassSchema schema) {
    Value declared = Objects.requireNonNullElse(schema.toValue().get("indexes"), Value.list());
    if (!(declared instanceof ListValue all) || all.items().size() > MOST
        || !all.items().stream().allMatch(ListValue.class::isInstance)) {
      throw new IllegalArgumentException("a class has at most " + MOST + " indexes, each a list of paths; leave the "
          + "others out");
    }
    UnchangedPaths unchanged = UnchangedPaths.of(schema);
    return all.items().stream().map(each -> new IndexSchema(schema,
        ((ListValue) each).items().stream().map(ValueParts::text).toList(), unchanged::since)).toList();
  }

  private List<Field> column(String path) {
    List<Field> fields = new ArrayList<>();
    Type holder = state;
    for (String name : path.split("\\.", DEEPEST)) {
      Field field = Optional.ofNullable(holder.fields().find(Value.of(name))).orElse(holder.fields()
          .find(Value.of(name.replaceAll("(?<=.)\\p{Lu}", "_$0").toLowerCase(Locale.ROOT))));
      if (field == null) {
        throw refusal("has a path that the class lacks: the state has no component '"
            + HoldfastException.shortened(path) + "'; " + (name.startsWith("-")
                ? "leave out the minus, because an index serves both directions"
                : holder.isRecord() ? "choose among " + holder.fields().names()
                : "choose a path that leads only through records"));
      }
      fields.add(field);
      holder = field.type();
    }
    if (!SortKey.isSortable(keyType(holder))) {
      throw refusal("cannot sort by '" + path + "'; choose a number, a text, a time, a flag, an enum, or a list "
          + "or a set of those");
    }
    return fields;
  }

  /** The type whose values give the keys of a field: that of its elements if it is a list or a set. */
  public static Type keyType(Type field) {
    return field.core() instanceof Type.Items items ? items.item().core() : field.core();
  }

  /** Whether these fields lead to a list or a set. A state then has a row for each element, and perhaps none. */
  public static boolean isList(List<Field> column) {
    return column.get(column.size() - 1).type().core() instanceof Type.Items;
  }

  private IllegalArgumentException refusal(String why) {
    return new IllegalArgumentException("the index (" + HoldfastException.shortened(String.join(", ", paths)) + ") "
        + why);
  }

  /** Whether the paths of two versions give the same keys, whatever other fields their records have. */
  static boolean areAlike(List<Field> one, List<Field> other) {
    return describe(one, null).equals(describe(other, null));
  }

  /** With the type of the state, it includes the neighbours of a field that may be omitted. */
  private static String describe(List<Field> column, Type state) {
    List<Object> all = new ArrayList<>();
    Type type = state;
    for (Field field : column) {
      all.add(Arrays.asList(field.name(), field.formerly(), field.otherNames(), textOf(field.absent()),
          textOf(field.omitted()), field.mayBeOmitted() && state != null ? type.fields().names() : null));
      type = keyType(field.type());
    }
    if (isList(column)) {
      all.add("elements");
    }
    return all.toString() + (type instanceof Constants constants ? List.of(textOf(Value.list(constants.values())),
        constants.byFormer.entrySet().stream().map(Object::toString).sorted().toList()) : type);
  }

  private static String textOf(Value value) {
    return value == null ? "" : ValueJson.toText(value);
  }

  /** As the class declares them. */
  public List<String> paths() {
    return paths;
  }

  /** The fields through which each path leads. */
  public List<List<Field>> columns() {
    return columns;
  }

  /** The earliest version whose states have keys. */
  long since() {
    return since;
  }

  /** Whether a state that has keys still has them after a conversion. */
  boolean isKept(long storedVersion, DictValue stored, DictValue converted) {
    Set<String> keys = Set.copyOf(keysOf(storedVersion, stored));
    return keys.contains(UNDECIDED) || keys.equals(Set.copyOf(keysOf(version, converted)))
        || columns.stream().noneMatch(column -> isStored(column, stored) || isStored(column, converted));
  }

  /** Only the upgrade knows what becomes of a field that an earlier state lacks. */
  private boolean decides(List<Field> column, long storedVersion, DictValue stored) {
    return storedVersion == version || since <= storedVersion && storedVersion < version && isStored(column, stored);
  }

  private static boolean isStored(List<Field> column, Value state) {
    Value part = state;
    for (Field field : column) {
      part = part instanceof DictValue record ? record.entries().get(field.name()) : part;
    }
    return part != null;
  }

  /** Changes with all that gives the keys their meaning, and with nothing else. Its length is fixed. */
  public String fingerprint() {
    return fingerprint;
  }

  /** Returns for each row the {@link SortKey}s of all paths, one after the other; or only {@link #UNDECIDED}. */
  public List<String> keysOf(long storedVersion, DictValue stored) {
    return keysOf(storedVersion, stored, column -> stored);
  }

  /** The type of the states if they are the fields of a plain class, with their references and wrappers. */
  public Optional<Type> ofFields() {
    return isOfFields ? Optional.of(state) : Optional.empty();
  }

  /** As {@link #keysOf(long, DictValue)}, with the state as a search for each path sees it. */
  public List<String> keysOf(long storedVersion, DictValue stored, Function<List<Field>, DictValue> seen) {
    List<String> rows = List.of("");
    for (List<Field> column : columns) {
      List<String> keys = decides(column, storedVersion, stored) ? keysAt(column, seen.apply(column)) : null;
      if (keys == null) {
        return List.of(UNDECIDED);
      }
      rows = SortKey.joined(rows, keys);
    }
    return rows;
  }

  private List<String> keysAt(List<Field> column, DictValue stored) {
    Value part = stored;
    Type type = state;
    for (Field field : column) {
      if (!(part instanceof DictValue record)) {
        return null;
      }
      part = record.entries().get(field.name());
      part = part != null || isOfFields ? part
          : missing(field, type.fields(), (DictValue) UnsetNotes.hidden(record, true));
      if (part == null || part == Value.none()) {
        return part == null ? null : List.of(SortKey.NULL);
      }
      type = field.type().core();
    }
    if (type instanceof Type.Items) {
      return keysOfElements(ValueParts.itemsOf(part), keyType(type));
    }
    String key = keyOf(part, type);
    return key == null ? null : List.of(key);
  }

  private static List<String> keysOfElements(Collection<Value> elements, Type type) {
    if (elements == null || elements.size() > MOST_ELEMENTS) {
      return null;
    }
    List<String> keys = elements.stream().filter(each -> each != Value.none()).map(each -> keyOf(each, type))
        .distinct().toList();
    return keys.stream().anyMatch(Objects::isNull) ? null : keys;
  }

  private static String keyOf(Value part, Type type) {
    Object read = type instanceof Constants constants && !constants.hasOrHad(part) ? null
        : ((Type.Single) type).read(part);
    return read == null ? null : SortKey.of(((Type.Single) type).key(read));
  }

  /** What a search sees for a field that is not stored under its name. Null if it may be under an unknown name. */
  private static Value missing(Field field, Fields declared, DictValue record) {
    List<Value> others = record.entries().keySet().stream().filter(name -> declared.get(name) == null).toList();
    if (!others.isEmpty()) {
      return others.size() == 1 && !field.mayBeOmitted() && !field.isIn(record.entries())
          && field.formerly().containsAll(others) ? record.entries().get(others.get(0)) : null;
    }
    return field.isIn(record.entries()) ? field.in(record)
        : field.mayBeOmitted() ? Objects.requireNonNullElse(field.omitted(), Value.none()) : field.absent();
  }
}
