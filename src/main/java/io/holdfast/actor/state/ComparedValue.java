package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ScalarKind;
import io.holdfast.model.Schema;
import io.holdfast.model.TypedInput;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.IntValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The value of a condition, read for each type that it meets. Serves one page, on one thread. */
final class ComparedValue {
  private static final int MOST_NAMED = 50;
  private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]*");
  /** As in JSON, so that {@code 007} is text. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][-+]?\\d{1,3})?");
  private static final Pattern DIGITS = Pattern.compile("-?\\d{1,18}");
  private static final Pattern YEAR_OR_MONTH = Pattern.compile("\\d{4}(-\\d\\d)?");

  /** How a part compares with the value. {@code order} is null if the two have none. */
  record Outcome(boolean isEqual, Integer order) {
    static Outcome of(Object key, Object wanted) {
      Integer order = ScalarKind.order(key, wanted);
      return new Outcome(order != null ? order == 0 : key.equals(wanted), order);
    }
  }

  /** The key of the value for one schema, or else why it has none. */
  private record Reading(Object key, String misfit) {
  }

  final Value value;
  /** Null if the value has quotes or brackets, or comes from a program. A word may also mean what it spells. */
  final String word;
  private final ExactJson json = new ExactJson();
  private final Map<Schema, Reading> readings = new IdentityHashMap<>();
  private final boolean isWritten;
  private final boolean isStrict;
  private final boolean isByOrder;
  private final String path;
  // What it spells, for text that may hold a number or a time; each may be null.
  private final Object number;
  private final Object time;

  ComparedValue(Value given, boolean isWritten, Schema declared, String path, boolean isByOrder, boolean isStrict) {
    this.isWritten = isWritten;
    this.isStrict = isStrict;
    this.isByOrder = isByOrder;
    this.path = path;
    String text = isWritten ? ((StringValue) given).value() : null;
    boolean isNull = isWritten && (text.equals("null") || TypedInput.isNull(text, declared));
    boolean isJson = isWritten && (TypedInput.isJson(text, declared) || !isStrict && isListOrMap(text));
    value = isNull ? Value.none() : isJson ? TypedInput.ofPerson(json, null).untyped(text) : given;
    word = isNull || isJson ? null : text;
    number = word != null || !(value instanceof StringValue) ? numberIn(value) : null;
    time = keyOf(ScalarKind.MOMENT, value);
  }

  /** A class that is not strict may have stored one where it declares text. */
  private static boolean isListOrMap(String word) {
    try {
      return TypedInput.isJson(word, Schema.ANY) && !(ValueJson.fromText(word) instanceof StringValue);
    } catch (MalformedValue text) {
      return false;
    }
  }

  private static Object keyOf(ScalarKind kind, Value value) {
    return ScalarKind.key(kind.read(value, Schema.ANY));
  }

  private static Object numberIn(Value value) {
    return value instanceof StringValue text && !NUMBER.matcher(text.value()).matches() ? null
        : keyOf(ScalarKind.DECIMAL, value);
  }

  boolean isCollection() {
    return StatePath.elements(value) != null;
  }

  /** Returns why no part with this schema can be compared with the value, or null. */
  String misfit(Schema schema) {
    return reading(schema).misfit;
  }

  private Reading reading(Schema schema) {
    return readings.computeIfAbsent(schema, first -> {
      try {
        return value == Value.none() ? new Reading(null, null) : read(schema);
      } catch (BadArguments e) {
        return new Reading(null, e.getMessage());
      }
    });
  }

  private Reading read(Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    if (kind == null) {
      TypedInput input = TypedInput.ofPerson(json, null);
      Value read = word != null ? input.word(word, schema, null, path, Value::of)
          : isWritten ? input.value(value, schema, null, path) : value;
      if (!isWritten && !(value instanceof DictValue) && !isCollection()) {
        input.value(value, schema, null, path);
      }
      return new Reading(input.doubt().isPresent() || word != null ? null : key(read, schema),
          input.doubt().orElse(null));
    }
    Value given = value;
    if (kind == ScalarKind.DURATION && word != null && DIGITS.matcher(word).matches() && !word.equals("0")) {
      given = Value.of(Long.parseLong(word));
    }
    boolean lacksUnit = kind == ScalarKind.DURATION && given instanceof IntValue count && isWritten
        && (isStrict || !TypedInput.isMeantAsMicroseconds(count.value()));
    Object read = lacksUnit ? null : kind.read(given, schema);
    if (read == null && kind == ScalarKind.ID && isByOrder && value instanceof StringValue beginning) {
      return new Reading(beginning.value(), null);
    } else if (read == null && kind == ScalarKind.TEXT && !isStrict && !isCollection()) {
      return new Reading(null, null); // the text may hold numbers or times
    } else if (read == null && isTextBound(schema)) {
      return new Reading(null, null);
    }
    return read == null ? new Reading(null, misfit(kind, schema))
        : new Reading(key(read, kind, schema), null);
  }

  /** Whether it bounds the text of such parts, as {@code 2026-06} does for times that are stored as text. */
  private boolean isTextBound(Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    if (isStrict || !isByOrder || kind == null || !(value instanceof StringValue text)) {
      return false;
    }
    boolean isMeant = word == null && (text.value().isEmpty() || Character.isDigit(text.value().charAt(0)));
    return switch (kind) {
      case MOMENT, ZONED, LOCAL, DATE, TIME, MONTH ->
          !schema.isForeign() && (isMeant || YEAR_OR_MONTH.matcher(text.value()).matches());
      case CONSTANT -> word == null;
      default -> false;
    };
  }

  private String misfit(ScalarKind kind, Schema schema) {
    return "'" + path + "' " + (kind != ScalarKind.CONSTANT
        ? "cannot be compared with " + this + "; it takes " + kind.form(schema)
        : "is an enum that has no " + this + "; it has " + schema.constants().keySet().stream().limit(MOST_NAMED)
            .map(name -> Value.of(name).toString()).collect(Collectors.joining(", ")));
  }

  /** A float of 32 bits stores 0.1 as 0.10000000149011612. */
  private static Object key(Object read, ScalarKind kind, Schema schema) {
    return ScalarKind.key(kind == ScalarKind.REAL && schema.format().equals("float")
        && read instanceof BigDecimal exact && Float.isFinite(exact.floatValue())
        ? new BigDecimal(exact.floatValue()) : read);
  }

  /** Returns an object that equals the key of any value that means the same to the class. */
  private static Object key(Value value, Schema declared) {
    Schema schema = declared == null ? Schema.ANY : declared.memberFor(value);
    ScalarKind kind = ScalarKind.of(schema);
    Object read = kind == null ? null : kind.read(value, schema);
    List<Value> elements = StatePath.elements(value);
    if (read != null) {
      return key(read, kind, schema);
    } else if (value instanceof DictValue dict) {
      Map<Object, Object> keys = new HashMap<>();
      schema.properties().forEach((name, property) -> {
        Value absent = property.omitted() != null ? property.omitted() : property.absent();
        keys.put(name, absent == null ? Value.none() : key(absent, property.schema()));
      });
      dict.entries().forEach((name, item) -> {
        Schema.Property property = schema.property(name);
        keys.put(property != null ? property.name() : schema.isRecord() ? name : key(name, schema.keys()),
            key(item, property != null ? property.schema() : schema.part(name)));
      });
      return keys;
    } else if (elements == null) {
      return value;
    } else if (schema.isRecord() && elements.size() == schema.properties().size()) { // as a member of a set
      Map<Value, Value> named = new HashMap<>();
      schema.properties().keySet().forEach(name -> named.put(name, elements.get(named.size())));
      return key(new DictValue(named), schema);
    }
    List<Object> keys = new ArrayList<>();
    elements.forEach(item -> keys.add(key(item, schema.part(Value.of(keys.size())))));
    return schema.isSet() || value instanceof SetValue ? new HashSet<>(keys) : keys;
  }

  /** Returns null unless both the part and the value are what the schema declares. */
  Outcome asDeclared(Value part, Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    Object wanted = kind == null && schema.type().isEmpty() && !isCollection() && !(value instanceof DictValue) ? null
        : reading(schema).key;
    if (wanted == null) {
      return null;
    } else if (kind == null) {
      return new Outcome(part.equals(value) || key(part, schema).equals(wanted), null);
    }
    Object read = kind.read(part, schema);
    return read == null ? null : Outcome.of(key(read, kind, schema), wanted);
  }

  /** Compares by what the part is. Returns null if the value cannot be such a one. */
  Outcome asStored(Value part, boolean mayBeConstant) {
    if (part instanceof StringValue text) {
      return ofText(text, mayBeConstant);
    }
    Schema schema = ScalarKind.schemaOf(part);
    Outcome outcome = ScalarKind.of(schema) == null ? null : asDeclared(part, schema);
    return outcome != null || word != null && ScalarKind.of(schema) != null || isByOrder ? outcome
        : new Outcome(part.equals(value), null);
  }

  /** Python stores decimals and times as text, and so may any class. */
  private Outcome ofText(StringValue stored, boolean mayBeConstant) {
    Object storedNumber = number == null ? null : numberIn(stored);
    Object storedTime = time == null ? null : keyOf(ScalarKind.MOMENT, stored);
    if (storedNumber != null || storedTime != null) {
      return storedNumber != null ? Outcome.of(storedNumber, number) : Outcome.of(storedTime, time);
    }
    Object plain = isCollection() || value instanceof DictValue ? null : JavaValues.toJava(value);
    if (!(plain instanceof String || plain instanceof UUID || plain instanceof LocalTime)) {
      return isByOrder ? null : new Outcome(false, null);
    }
    // Java stores the constants of enums in lower case, and without a schema nobody knows which texts are such.
    return mayBeConstant && word != null && CONSTANT.matcher(word).matches()
        && stored.value().equals(word.toLowerCase(Locale.ROOT)) ? new Outcome(true, 0)
        : Outcome.of(stored.value(), plain.toString());
  }

  /** Whether the part is a number or a time as text, and an order by this word would be that of its letters. */
  boolean isTextByMistake(Value part, Schema schema) {
    return word != null && isByOrder && number == null && time == null && part instanceof StringValue
        && !isTextBound(schema) && (numberIn(part) != null || keyOf(ScalarKind.MOMENT, part) != null);
  }

  @Override
  public String toString() {
    return HoldfastException.shortened(value.toString());
  }
}
