package io.holdfast.model;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Schema.Property;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads what people type, as words or as JSON, into the values that a schema declares. The shell, the dashboard,
 * conditions and edits all use it. What does not fit is refused with the right form, as {@link BadArguments}. But a
 * class that is not strict may take more than it declares, so it gets such input unchanged, and decides itself.
 *
 * <p>An instance serves one call or edit, on one thread at a time.
 */
@ApiStatus.Internal
public final class TypedInput {
  private static final Pattern JSON_WORD =
      Pattern.compile("true|false|-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][-+]?\\d{1,3})?");
  private static final Pattern DIGITS = Pattern.compile("-?\\d{1,18}");
  private static final Set<String> NOTHING = Set.of("None", "none", "NULL", "Null", "nil");

  private final ExactJson json;
  private final boolean isStrict;
  private final boolean onlyDecimals;
  private String doubt;

  private TypedInput(ExactJson json, boolean isStrict, boolean onlyDecimals) {
    this.json = json;
    this.isStrict = isStrict;
    this.onlyDecimals = onlyDecimals;
  }

  /** For what a person has typed. Takes null if there is no class. */
  public static TypedInput ofPerson(ExactJson json, ClassSchema schema) {
    return new TypedInput(json, schema != null && schema.isStrict(), false);
  }

  /** For the JSON of a program. It only gives decimals their digits, and refuses nothing. */
  public static TypedInput ofProgram(ExactJson json) {
    return new TypedInput(json, false, true);
  }

  /** Says what is wrong with the first input that did not fit and was passed on. */
  public Optional<String> doubt() {
    return Optional.ofNullable(doubt);
  }

  /** Adds the right form to the error with which a class has refused what was passed on. */
  public Throwable explained(Throwable failure) {
    return doubt != null && failure instanceof BadArguments
        ? new BadArguments(doubt + ". The class says: " + failure.getMessage()) : failure;
  }

  // ---------------------------------------------------------------- words

  /** Whether the word is in quotes or brackets that make it JSON for a part with this schema. */
  public static boolean isJson(String word, Schema schema) {
    return !word.isEmpty() && (ScalarKind.of(schema) == ScalarKind.TEXT ? "\"" : "\"[{").indexOf(word.charAt(0)) >= 0;
  }

  /** Whether the word means null. Text may be {@code None}. */
  public static boolean isNull(String word, Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    return (word.equals("null") || NOTHING.contains(word) && !takesText(schema))
        && (kind != ScalarKind.CONSTANT || Spellings.constant(word, schema) == null);
  }

  private static boolean takesText(Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    return kind == ScalarKind.TEXT || schema.members.stream().anyMatch(each -> each.members.isEmpty()
        && takesText(each)) || kind == null && schema.type.isEmpty() && schema.members.isEmpty();
  }

  /** Reads a word that no schema describes: as JSON if it begins like that, and else as text. */
  public Value untyped(String word) {
    try {
      return isJson(word, Schema.ANY) || word.equals("null")
          || JSON_WORD.matcher(word).matches()
              && (Spellings.flag(word) != null || Double.isFinite(Double.parseDouble(word)))
          ? json.read(word) : Value.of(word);
    } catch (MalformedValue e) {
      throw new BadArguments(HoldfastException.shortened(word) + " is " + e.getMessage() + ". If it is text, put it in "
          + "double quotes");
    }
  }

  /**
   * Returns the value that the word means.
   *
   * @param before the value that it replaces, or null
   * @param path names the value in errors
   * @param untyped reads a word without a schema. It must take JSON to this instance's {@link ExactJson}
   */
  public Value word(String word, Schema declared, Value before, String path, Function<String, Value> untyped) {
    Schema schema = described(declared, Value.of(word), before);
    ScalarKind kind = ScalarKind.of(schema);
    if (isNull(word, schema)) {
      return Value.none();
    } else if (isJson(word, schema) || takesText(schema) && kind == null) {
      return value(untyped.apply(word), schema, before, path);
    } else if (ScalarKind.isCounted(schema) && DIGITS.matcher(word).matches()) {
      return counted(Value.of(Long.parseLong(word)), schema, path, isStrict);
    }
    Value read = kind == null ? null : scalar(Value.of(word), kind, schema, before);
    if (read != null) {
      return kind == ScalarKind.REAL && JSON_WORD.matcher(word).matches() ? untyped.apply(word) : read;
    }
    return schema.members.isEmpty() ? unfit(untyped.apply(word), Value.of(word), schema, path)
        : value(untyped.apply(word), schema, before, path);
  }

  /** A part that may be anything stays a decimal or a time, if the new value is one. */
  private Schema described(Schema declared, Value given, Value before) {
    if (declared.isLeaf() && declared.type.isEmpty() && declared.format.isEmpty()) {
      Schema its = ScalarKind.schemaOf(before);
      ScalarKind kind = ScalarKind.of(its);
      return its.isForeign && kind != null && scalar(given, kind, its, before) != null ? its : declared;
    }
    return declared;
  }

  // ---------------------------------------------------------------- JSON

  /** Returns the value that the JSON means. What equals the value before it stays as it is. */
  public Value value(Value given, Schema declared, Value before, String path) {
    if (given == Value.none() || isUnchanged(given, before)) {
      return given;
    }
    Schema schema = onlyDecimals ? declared : described(declared, given, before);
    ScalarKind kind = ScalarKind.of(schema);
    if (!schema.members.isEmpty()) {
      return ofUnion(given, schema, before, path);
    } else if (kind != null) {
      if (onlyDecimals && !(kind == ScalarKind.DECIMAL && given instanceof FloatValue)
          || kind == ScalarKind.REAL && isNumber(given)) {
        return given;
      } else if (ScalarKind.isCounted(schema) && given instanceof IntValue) {
        return counted(given, schema, path, false);
      }
      Value read = scalar(given, kind, schema, before);
      return read != null ? read : unfit(given, given, schema, path);
    } else if (given instanceof DictValue dict && !schema.type.equals("array") && !schema.type.equals("string")) {
      return ofDict(dict, schema, before, path);
    } else if (isCollection(given) && (schema.type.equals("array") || schema.type.isEmpty())) {
      return ofItems(given, schema, before, path);
    }
    // A record in a set is a tuple, and Python reads some records and maps from lists.
    return schema.type.isEmpty() || given instanceof BytesValue && schema.format.equals("bytes")
        || isCollection(given) && schema.type.equals("object") ? given : unfit(given, given, schema, path);
  }

  /**
   * Returns the whole state or entry that the JSON means.
   *
   * @param schema null if there is no class
   * @param entries the name of the entries; null for a state
   * @param state the present state, or null
   */
  public Value stored(Value given, ClassSchema schema, String entries, Value state) {
    Schema declared = schema == null ? Schema.ANY
        : entries == null ? schema.state() : schema.entries().getOrDefault(entries, Schema.ANY);
    return value(given, declared, entries == null ? state : null, "");
  }

  /** Compares the classes too, because 1, 1.0 and true are equal values. */
  private static boolean isUnchanged(Value given, Value before) {
    return before != null && given.getClass() == before.getClass() && !isCollection(given)
        && !(given instanceof DictValue) && given.equals(before);
  }

  private static boolean isNumber(Value value) {
    return value instanceof IntValue || value instanceof BigIntValue || value instanceof FloatValue;
  }

  private static boolean isCollection(Value value) {
    return value instanceof ListValue || value instanceof TupleValue || value instanceof SetValue;
  }

  /** Returns null if it does not fit. */
  private Value scalar(Value given, ScalarKind kind, Schema schema, Value before) {
    String digits = json.digitsOf(given);
    Value exact = digits != null ? Value.of(digits)
        : kind == ScalarKind.TEXT && (isNumber(given) || given instanceof BoolValue)
            ? Value.of(ValueJson.toText(given).replaceAll("\\{.*\"(.+)\"}", "$1")) : given;
    Object read = kind.read(exact, schema);
    return read == null ? null : kind.write(read, schema, before);
  }

  /**
   * Python stores a duration as microseconds, and released scripts write it so. But whoever types 30 or 3600 means
   * another unit.
   */
  private static Value counted(Value count, Schema schema, String path, boolean needsUnit) {
    long micros = ((IntValue) count).value();
    if (micros != 0 && (needsUnit || !isMeantAsMicroseconds(micros))) {
      throw new BadArguments(misfit(count, schema, path));
    }
    return count;
  }

  /** Whether it is whole milliseconds, or at least a second. */
  public static boolean isMeantAsMicroseconds(long count) {
    return count % 1_000 == 0 || Math.abs(count) >= 1_000_000;
  }

  private Value ofUnion(Value given, Schema union, Value before, String path) {
    if (given instanceof DictValue || isCollection(given)) {
      Schema member = union.memberFor(given);
      return member.members.isEmpty() ? value(given, member, before, path) : given;
    } else if (onlyDecimals || takesText(union) || union.members.stream().anyMatch(each -> isOf(given, each))) {
      return given;
    }
    for (Schema member : union.members) {
      Property tagged = member.tag != null && member.positional.size() == 1 // as Python stores a member
          && member.tag.name().equals(Value.of("__type__")) ? member.positional.get(0) : null;
      Schema its = tagged == null ? member : tagged.schema();
      ScalarKind kind = ScalarKind.of(its);
      Value read = kind == null ? null : scalar(given, kind, its, null);
      if (read != null) {
        return tagged == null ? read
            : new DictValue(Map.of(member.tag.name(), member.tag.schema().constant, tagged.name(), read));
      }
    }
    return unfit(given, given, union, path);
  }

  private static boolean isOf(Value given, Schema member) {
    ScalarKind kind = ScalarKind.of(member);
    return given instanceof BoolValue ? kind == ScalarKind.FLAG : isNumber(given)
        && (kind == ScalarKind.REAL || kind == ScalarKind.WHOLE && !(given instanceof FloatValue));
  }

  private Value ofDict(DictValue given, Schema schema, Value before, String path) {
    Map<Value, Value> old = before instanceof DictValue dict ? dict.entries() : Map.of();
    Map<Value, Value> read = new LinkedHashMap<>();
    given.entries().forEach((name, item) -> {
      String its = (path.isEmpty() ? "" : path + ".") + (name instanceof StringValue text ? text.value() : name);
      Value key = schema.keys == null || onlyDecimals || old.containsKey(name) ? name
          : value(name, schema.keys, null, path + " (its keys)");
      Property property = schema.property(name);
      Schema part = property != null ? property.schema() : schema.values != null ? schema.values : Schema.ANY;
      if (read.put(isHashable(key) ? key : name, value(item, part, old.get(key), its)) != null) {
        throw new BadArguments("'" + HoldfastException.shortened(its) + "' is given twice; keep one of them");
      }
    });
    return new DictValue(read);
  }

  private Value ofItems(Value given, Schema schema, Value before, String path) {
    List<Value> old = before instanceof ListValue || before instanceof TupleValue
        ? List.copyOf(JavaValues.items(before)) : List.of();
    List<Value> read = new ArrayList<>();
    for (Value item : JavaValues.items(given)) {
      int index = read.size(); // a further item is like the last one
      read.add(value(item, schema.part(Value.of(index)), old.isEmpty() ? null
          : old.get(Math.min(index, old.size() - 1)), path + "." + index));
    }
    // JSON has only lists, and a class of Python takes no list in place of a stored set or tuple.
    String collection = onlyDecimals || !(given instanceof ListValue) ? given.typeName()
        : schema.collection.isEmpty() && before != null && schema.type.equals("array") ? before.typeName()
        : schema.collection;
    return collection.endsWith("set") && read.stream().allMatch(TypedInput::isHashable)
        ? new SetValue(new LinkedHashSet<>(read), collection.equals("frozenset"))
        : collection.equals("tuple") ? new TupleValue(read) : new ListValue(read);
  }

  private static boolean isHashable(Value value) {
    return value instanceof TupleValue tuple ? tuple.items().stream().allMatch(TypedInput::isHashable)
        : value instanceof SetValue set ? set.frozen() : !(value instanceof ListValue || value instanceof DictValue);
  }

  // ---------------------------------------------------------------- arguments

  /** Reads one argument. */
  public interface ArgumentReader {
    /** Gets {@link Schema#ANY} if no parameter describes the argument. */
    Value read(Value given, Schema schema, String name);
  }

  /** Reads each argument by its parameter. */
  public static Arguments arguments(Arguments given, Schema parameters, ArgumentReader reader) {
    int count = given.positionalCount();
    List<Property> own = parameters.positional.stream().filter(each -> !parameters.isKeywordOnly(each.name())).toList();
    // If some are missing, the call fails, or a decorator adds them at any position.
    boolean areInPlace = count < given.size() || own.stream().skip(count).noneMatch(Property::isRequired);
    String[] names = new String[given.size() - count];
    Value[] values = new Value[given.size()];
    for (int i = 0; i < values.length; i++) {
      Property parameter = i >= count ? parameters.property(Value.of(given.name(i)))
          : areInPlace && i < own.size() ? own.get(i) : null;
      values[i] = parameter == null ? reader.read(given.value(i), Schema.ANY, "")
          : reader.read(given.value(i), parameter.schema(), SchemaParser.text(parameter.name()));
      if (i >= count) {
        names[i - count] = given.name(i);
      }
    }
    return Arguments.mixed(names, values);
  }

  // ---------------------------------------------------------------- refusals

  /** No class is asked about a flag, which any text makes true, or about a count, which has no unit. */
  private Value unfit(Value passed, Value typed, Schema schema, String path) {
    if (!onlyDecimals) {
      String why = misfit(typed, schema, path);
      if (isStrict || ScalarKind.of(schema) == ScalarKind.FLAG || ScalarKind.isCounted(schema)) {
        throw new BadArguments(why);
      }
      doubt = doubt == null ? why : doubt;
    }
    return passed;
  }

  /** Says that the part does not take this value, and what it takes. */
  private static String misfit(Value typed, Schema schema, String path) {
    return (path.isEmpty() ? "the value" : "'" + HoldfastException.shortened(path) + "'") + " takes " + form(schema)
        + ", not " + HoldfastException.shortened(typed.toString());
  }

  private static String form(Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    if (kind != null) {
      return kind.form(schema);
    } else if (schema.isRecord()) {
      return schema.properties.values().stream().map(each -> ValueJson.toText(each.name()) + ": "
          + (each == schema.tag ? ValueJson.toText(each.schema().constant) : "…"))
          .collect(Collectors.joining(", ", "{", "}"));
    } else if (!schema.members.isEmpty()) {
      return schema.members.stream().filter(each -> each.members.isEmpty()).map(TypedInput::form)
          .collect(Collectors.joining(", or "));
    }
    return schema.format.equals("bytes") ? "bytes, such as {\"$bytes\": \"aGk=\"}"
        : schema.type.equals("array") ? "a list in JSON, such as [\"a\", \"b\"] or [1, 2]"
        : "a map in JSON, such as {\"a\": 1}";
  }
}
