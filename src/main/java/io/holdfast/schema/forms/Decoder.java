package io.holdfast.schema.forms;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Pickles;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Positions;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Walk;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads words and JSON into the values that a type declares. HTTP, the shell, the dashboard, conditions and edits all
 * use it. If what a person has typed does not fit, it is refused with the right form, as {@link BadArguments}. If no
 * class describes it, such input is passed on unchanged.
 */
@ApiStatus.Internal
public final class Decoder extends Walk {
  private static final Pattern JSON_WORD =
      Pattern.compile("true|false|-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][-+]?\\d{1,3})?");
  private static final Pattern DIGITS = Pattern.compile("-?\\d{1,18}");
  private static final Set<String> NOTHING = Set.of("None", "none", "NULL", "Null", "nil");

  private final ExactJson json;
  private final boolean hasClass;
  private final boolean isOfPerson;
  private final boolean isPlain;
  private String doubt;
  private Value replaced; // this and the next are those of the whole value
  private String name;

  private Decoder(ExactJson json, boolean hasClass, boolean isOfPerson, boolean isPlain) {
    this.json = json;
    this.hasClass = hasClass;
    this.isOfPerson = isOfPerson;
    this.isPlain = isPlain;
  }

  /** For what a person has typed. Takes null if there is no class. */
  public static Decoder ofPerson(ExactJson json, ClassSchema schema) {
    return new Decoder(json, schema != null, true, false);
  }

  /** For the JSON of a program. It only gives decimals their digits, and refuses nothing. */
  public static Decoder ofProgram(ExactJson json) {
    return new Decoder(json, false, false, false);
  }

  /** Returns the same for {@link UntaggedJson}, where the type says what the tags would have said. */
  public Decoder withoutTags() {
    return new Decoder(json, hasClass, isOfPerson, true);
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

  /** Whether the word is in quotes or brackets that make it JSON for a part of this type. */
  public static boolean isJson(String word, Type type) {
    return !word.isEmpty() && (type.kind() == ScalarKind.TEXT ? "\"" : "\"[{").indexOf(word.charAt(0)) >= 0;
  }

  /** Whether the word means null. Text may be {@code None}. */
  public static boolean isNull(String word, Type type) {
    return (word.equals("null") || NOTHING.contains(word) && !takesText(type))
        && !(type.core() instanceof Constants constants && constants.read(Value.of(word)) != null);
  }

  private static boolean takesText(Type type) {
    return type.alternatives().stream().anyMatch(each -> each == Type.ANYTHING || each.kind() == ScalarKind.TEXT);
  }

  /** Reads a word that no type describes: as JSON if it begins like that, and else as text. */
  public Value untyped(String word) {
    try {
      return isJson(word, Type.ANYTHING) || word.equals("null")
          || JSON_WORD.matcher(word).matches()
              && (Character.isLetter(word.charAt(0)) || Double.isFinite(Double.parseDouble(word)))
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
   * @param untyped reads a word without a type. It must take JSON to this instance's {@link ExactJson}
   */
  public Value word(String word, Type declared, Value before, String path, Function<String, Value> untyped) {
    name = path;
    Type type = described(declared, Value.of(word), before);
    if (isNull(word, type)) {
      return Value.none();
    } else if (isJson(word, type) || type == Type.ANYTHING || type instanceof Union) {
      return value(untyped.apply(word), type, before, path);
    } else if (isCounted(type) && DIGITS.matcher(word).matches()) {
      return counted(Value.of(Long.parseLong(word)), type, null, hasClass);
    }
    Value read = convert(Value.of(word), type, before);
    return read == null ? unfit(untyped.apply(word), Value.of(word), type, null)
        : type.kind() == ScalarKind.REAL && JSON_WORD.matcher(word).matches() ? untyped.apply(word) : read;
  }

  /** A part that may be anything stays a decimal or a time, if the new value is one. */
  private Type described(Type declared, Value given, Value before) {
    return isOfPerson && declared.core() == Type.ANYTHING && ScalarKind.typeOf(before) instanceof Scalar its
        && its.isForeign() && convert(given, its, before) != null ? its : declared.core();
  }

  // ---------------------------------------------------------------- JSON

  /** Returns the value that the JSON means. What equals the value before it stays as it is. */
  public Value value(Value given, Type declared, Value before, String path) {
    replaced = before;
    name = path;
    return visit(given, declared, null);
  }

  /**
   * Returns the whole state or entry that the JSON means.
   *
   * @param schema null if there is no class
   * @param entries the name of the entries; null for a state
   * @param state the present state, or null
   */
  public Value stored(Value given, ClassSchema schema, String entries, Value state) {
    Type declared = schema == null ? Type.ANYTHING
        : entries == null ? schema.state() : schema.entries().getOrDefault(entries, Type.ANYTHING);
    return value(given, declared, entries == null ? state : null, "");
  }

  /** Returns the part that the one in this place replaces, or null. A further item is like the last one. */
  private Value before(Place at) {
    Value outer = at == null || replaced == null ? replaced : before(at.outer());
    if (at == null || outer == null || at.key() == null) {
      return at == null ? outer : null;
    } else if (at.container() instanceof DictValue) {
      return outer instanceof DictValue dict ? dict.entries().get(at.key()) : null;
    }
    return ValueParts.itemsOf(outer) instanceof List<Value> old && !old.isEmpty() && at.key() instanceof IntValue index
        && index.value() >= 0 ? old.get((int) Math.min(index.value(), old.size() - 1)) : null;
  }

  @Override
  protected Value visit(Value given, Type declared, Place at) {
    Value before = before(at);
    boolean hasParts = ValueParts.hasParts(given);
    Type type = described(declared, given, before);
    if (given == Value.none() || type == Type.ANYTHING && (before == null || !hasParts)
        || !hasParts && before != null && given.getClass() == before.getClass() && given.equals(before)) { // 1 == 1.0
      return given;
    } else if (type instanceof Union union && !hasParts) {
      return member(given, union, at);
    } else if (given instanceof ListValue list && type.isTupleOfRecord(list)) {
      return super.visit(new TupleValue(list.items()), type, at);
    }
    // Python reads some records and maps from lists, but no list from a dict.
    return type instanceof Type.Single || given instanceof DictValue && storedAs(type) != null ? single(given, type, at)
        : super.visit(given, type, at);
  }

  private Value member(Value given, Union union, Place at) {
    if (!(union.memberOf(given) instanceof Type.Single member)) {
      return !takesText(union) ? unfit(given, given, union, at)
          : !hasClass || union.members().contains(Type.ANYTHING) ? given
          : Objects.requireNonNullElse(convert(given, Scalar.TEXT, null), given);
    }
    Value read = single(given, member, at);
    Fields wrapper = union.wrapperOf(member);
    boolean isKey = at != null && at.key() == null;
    if (wrapper != null && !isKey && (isOfPerson || read != given && member.kind() == ScalarKind.DECIMAL)) {
      return wrapper.wrap(read);
    }
    // As text, a decimal could become another member.
    return read == given || union.memberOf(read) == member ? read
        : member.read(read) instanceof BigDecimal exact ? PythonLiteral.of(exact) : given;
  }

  @Override
  protected Value single(Value written, Type type, Place at) {
    Value given = isPlain ? UntaggedJson.readScalar(written, type.kind()) : written;
    if (!isOfPerson && !(type.kind() == ScalarKind.DECIMAL && given instanceof FloatValue)
        || type.kind() == ScalarKind.REAL && isNumber(given)) {
      return given;
    } else if (isCounted(type) && given instanceof IntValue) {
      return counted(given, type, at, false);
    }
    Value read = convert(given, type, before(at));
    boolean isStandard = read != null && isGuessed() && type.kind().isSpelled() // which every class reads itself
        && UntaggedJson.writeKey(Pickles.dataOf(read, type)).equals(given) && !isCounted(type);
    return isStandard ? given : read != null ? read : unfit(given, given, type, at);
  }

  private static boolean isNumber(Value value) {
    return value instanceof IntValue || value instanceof BigIntValue || value instanceof FloatValue;
  }

  /** Returns null if it does not fit. */
  private Value convert(Value given, Type type, Value before) {
    String digits = json.digitsOf(given);
    Value exact = digits != null ? Value.of(digits) : type.kind() == ScalarKind.TEXT
        && (isNumber(given) || given instanceof BoolValue) ? UntaggedJson.writeKey(given) : given;
    Object read = type instanceof Type.Single single ? single.read(exact) : null;
    return read == null ? null : ((Type.Single) type).write(read, before);
  }

  private static boolean isCounted(Type type) {
    return type instanceof Scalar scalar && scalar.isCounted();
  }

  /**
   * Python stores a duration as microseconds, and scripts may write it so. But whoever types 30 or 3600 means
   * another unit.
   */
  private Value counted(Value count, Type type, Place at, boolean needsUnit) {
    long micros = ((IntValue) count).value();
    return micros != 0 && (needsUnit || !isMeantAsMicroseconds(micros)) ? unfit(count, count, type, at) : count;
  }

  /** Whether it is whole milliseconds, or at least a second. */
  public static boolean isMeantAsMicroseconds(long count) {
    return count % 1_000 == 0 || Math.abs(count) >= 1_000_000;
  }

  @Override
  protected Value key(Value given, Type keys, Place at) {
    if (keys == Scalar.TEXT || before(at.outer()) instanceof DictValue old && old.entries().containsKey(given)) {
      return given;
    }
    Mapping map = (Mapping) at.type().alternatives().get(0);
    Value read = visit(given instanceof StringValue text && isJsonKey(text, map.shownKeys())
        ? UntaggedJson.readKey(text, json) : given, keys, at);
    if (map.inModel()) {
      return given instanceof StringValue ? UntaggedJson.writeKey(read) : given;
    }
    return map.takesPairs() ? read : Objects.requireNonNullElse(asKey(read, keys), given);
  }

  /** A key is text as it stands if its type has such a text. */
  private boolean isJsonKey(StringValue key, Type keys) {
    Type member = keys.memberOf(key);
    return (isPlain || isOfPerson && keys instanceof Union && key.value().equals("null")) && member != Type.ANYTHING
        && !(member instanceof Type.Single && member.isText())
        || key.value().startsWith("[") && keys.isTupleOfRecord(UntaggedJson.readKey(key, json));
  }

  /** Returns the form that the value has as the key of a map, or null if it has none. */
  private static Value asKey(Value value, Type type) {
    Value key = new Walk() {
      @Override
      protected Value record(DictValue record, Fields fields, Place at) {
        return Objects.requireNonNullElse(fields.keyOf((DictValue) super.record(record, fields, at)), record);
      }

      @Override
      protected Value withItems(Value container, List<Value> items, boolean differs, Type its, Place at) {
        return (container instanceof SetValue || its instanceof Items all && all.isSet()) && areHashable(items)
            ? new SetValue(new LinkedHashSet<>(items), true) : new TupleValue(items);
      }
    }.of(new ReadPolicy(ReadFor.COMPLETION, List::of).read(value, type), type);
    return areHashable(List.of(key)) ? key : null;
  }

  private static boolean areHashable(List<Value> values) {
    return values.stream().allMatch(each -> each instanceof TupleValue tuple ? areHashable(tuple.items())
        : each instanceof SetValue set ? set.frozen() : !ValueParts.hasParts(each));
  }

  @Override
  protected Value withEntries(Value map, List<Map.Entry<Value, Value>> entries, boolean differs, Place ofKeys) {
    boolean needsPairs = differs && !areHashable(entries.stream().map(Map.Entry::getKey).toList());
    return super.withEntries(needsPairs ? Value.list() : map, entries, differs, ofKeys);
  }

  @Override
  protected void repeated(Place at) {
    throw new BadArguments("'" + HoldfastException.shortened(path(at)) + "' is given twice: its key means the same as "
        + "an earlier one; keep one of them");
  }

  /** JSON has only lists, and a class of Python takes no list in place of a stored set or tuple. */
  @Override
  protected Value withItems(Value container, List<Value> items, boolean differs, Type type, Place at) {
    String declared = storedAs(type);
    String collection = !isOfPerson || !(container instanceof ListValue) || declared == null ? container.typeName()
        : declared.isEmpty() && before(at) != null ? before(at).typeName() : declared;
    return collection.endsWith("set") && areHashable(items)
        ? new SetValue(new LinkedHashSet<>(items), collection.equals("frozenset"))
        : collection.equals("tuple") ? new TupleValue(items) : new ListValue(items);
  }

  /** Null unless it is an array. */
  private static String storedAs(Type type) {
    return type instanceof Items items ? items.storedAs() : type instanceof Positions tuple ? tuple.storedAs() : null;
  }

  // ---------------------------------------------------------------- refusals

  /** No class is asked about a flag, which any text makes true, or about a count, which has no unit. */
  private Value unfit(Value passed, Value typed, Type type, Place at) {
    if (isOfPerson) {
      String why = (path(at).isEmpty() ? "the value" : "'" + HoldfastException.shortened(path(at)) + "'") + " takes "
          + form(type) + ", not " + HoldfastException.shortened(typed.toString());
      if (!isGuessed() && (hasClass || type.kind() == ScalarKind.FLAG || isCounted(type))) {
        throw new BadArguments(why);
      }
      doubt = doubt == null ? why : doubt;
    }
    return passed;
  }

  private String path(Place at) {
    String outer = at == null ? name : path(at.outer());
    return at == null ? outer : at.key() == null ? outer + " (its keys)"
        : (outer.isEmpty() ? "" : outer + ".") + ValueParts.text(Pickles.dataOf(at.key(), Type.ANYTHING));
  }

  /** Says how to write a value of this type. */
  public static String form(Type declared) {
    Type type = declared.core();
    if (type instanceof Fields fields) {
      return fields.all().stream().map(each -> ValueJson.toText(each.name()) + ": "
          + (each == fields.tag() ? ValueJson.toText(fields.tagValue()) : "…"))
          .collect(Collectors.joining(", ", "{", "}"));
    } else if (type instanceof Union union) {
      return union.members().stream().map(Decoder::form).collect(Collectors.joining(", or "));
    }
    return type instanceof Type.Single single ? single.form() : type instanceof Type.Trivial its ? its.name()
        : type instanceof Mapping ? "a map in JSON, such as {\"a\": 1}"
        : "a list in JSON, such as [\"a\", \"b\"] or [1, 2]";
  }
}
