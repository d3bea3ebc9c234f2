package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.schema.Constants;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.SortKey;
import io.holdfast.schema.Type;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.forms.Canonical;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The value of a condition, read for each type that it meets. Serves one page, on one thread. */
final class ComparedValue {
  private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]*");
  /** As in JSON, so that {@code 007} is text. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][-+]?\\d{1,3})?");
  private static final Pattern QUOTED = Pattern.compile("'[^']*'");
  private static final Pattern DIGITS = Pattern.compile("-?\\d{1,18}");

  /** How a part compares with the value. {@code order} is null if the two have none. */
  record Outcome(boolean isEqual, Integer order) {
    static Outcome of(Object key, Object wanted) {
      Integer order = ScalarKind.order(key, wanted);
      return new Outcome(order != null ? order == 0 : key.equals(wanted), order);
    }
  }

  /** The key of the value for one type, or else why it has none. */
  private record Reading(Object key, String misfit) {
  }

  final Value value;
  /** Null if the value has quotes or brackets, or comes from a program. A word may also mean what it spells. */
  final String word;
  /** Null unless it is in single quotes. It then also equals a text that has those quotes. */
  final Value withQuotes;
  private final ExactJson json = new ExactJson();
  private final Map<Type, Reading> readings = new HashMap<>();
  private final boolean isWritten;
  private final boolean isByOrder;
  private final String path;
  // What it spells, for text that may hold a number or a time; each may be null.
  private final Object number;
  private final Object time;

  ComparedValue(Value given, boolean isWritten, Type declared, String path, boolean isByOrder) {
    this.isWritten = isWritten;
    this.isByOrder = isByOrder;
    this.path = path;
    String text = isWritten ? ((StringValue) given).value() : null;
    boolean isNull = isWritten && (text.equals("null") || Decoder.isNull(text, declared));
    boolean isJson = isWritten && Decoder.isJson(text, declared);
    withQuotes = isWritten && !isByOrder && QUOTED.matcher(text).matches() ? given : null;
    value = isNull ? Value.none() : isJson ? Decoder.ofPerson(json, null).untyped(text)
        : withQuotes != null ? Value.of(text.substring(1, text.length() - 1)) : given;
    word = isNull || isJson || withQuotes != null ? null : text;
    number = word != null || !(value instanceof StringValue) ? numberIn(value) : null;
    time = keyOf(ScalarKind.MOMENT, value);
  }

  private static Object keyOf(ScalarKind kind, Value value) {
    return ScalarKind.key(kind.undeclared().read(value));
  }

  private static Object numberIn(Value value) {
    return value instanceof StringValue text && !NUMBER.matcher(text.value()).matches() ? null
        : keyOf(ScalarKind.DECIMAL, value);
  }

  boolean isCollection() {
    return ValueParts.itemsOf(value) != null;
  }

  /** Returns why no part with this type can be compared with the value, or null. */
  String misfit(Type type) {
    return reading(type).misfit;
  }

  /** Returns each {@link SortKey} with which it compares parts of this type; none if an index cannot serve it. */
  List<String> sortKeys(Type.Single type) {
    String key = SortKey.of(reading(type).key);
    Object quoted = withQuotes == null ? null : type.read(withQuotes);
    return key.equals(SortKey.NULL) && (isByOrder || value != Value.none()) ? List.of()
        : quoted == null ? List.of(key) : List.of(key, SortKey.of(type.key(quoted)));
  }

  /** Returns the key of all parts of this type that it equals, or null if they may have several. */
  Object onlyKey(Type type) {
    return type instanceof Type.Single && withQuotes == null && !isCollection() ? reading(type).key : null;
  }

  private Reading reading(Type type) {
    return readings.computeIfAbsent(type, first -> {
      try {
        return value == Value.none() ? new Reading(null, null) : read(type);
      } catch (BadArguments e) {
        return new Reading(null, e.getMessage());
      }
    });
  }

  private Reading read(Type type) {
    ScalarKind kind = type.kind();
    if (!(type instanceof Type.Single single)) {
      Decoder input = Decoder.ofPerson(json, null);
      Value read = word != null ? input.word(word, type, null, path, Value::of)
          : isWritten ? input.value(value, type, null, path) : value;
      if (!isWritten && !(value instanceof DictValue) && !isCollection()) {
        input.value(value, type, null, path);
      }
      return new Reading(input.doubt().isPresent() || word != null ? null : Canonical.loose(read, type),
          input.doubt().orElse(null));
    }
    boolean isCount = kind == ScalarKind.DURATION && word != null && DIGITS.matcher(word).matches();
    Value given = isCount && !word.equals("0") ? Value.of(Long.parseLong(word)) : value;
    boolean lacksUnit = kind == ScalarKind.DURATION && given instanceof IntValue && isWritten;
    Object read = lacksUnit ? null : single.read(given);
    if (read != null) {
      return new Reading(single.key(read), null);
    } else if (kind == ScalarKind.ID && isByOrder && value instanceof StringValue beginning) {
      return new Reading(beginning.value(), null);
    }
    return new Reading(null, misfitOf(single));
  }

  private String misfitOf(Type.Single type) {
    return "'" + path + "' " + (type instanceof Constants constants ? "is an enum that has no " + this + "; it has "
        + constants.someNames().map(name -> Value.of(name).toString()).collect(Collectors.joining(", "))
        : "cannot be compared with " + this + "; it takes " + type.form());
  }

  /** Returns null unless both the part and the value are what the type declares. */
  Outcome asDeclared(Value part, Type type) {
    Object wanted = (type == Type.ANYTHING || type instanceof Union) && !ValueParts.hasParts(value) ? null
        : reading(type).key;
    if (wanted == null || !(type instanceof Type.Single single)) {
      return wanted == null ? null
          : new Outcome(part.equals(value) || Canonical.loose(part, type).equals(wanted), null);
    }
    Object read = single.read(part);
    return read == null ? null : Outcome.of(single.key(read), wanted);
  }

  /** Compares by what the part is. Returns null if the value cannot be such a one. */
  Outcome asStored(Value part, boolean mayBeConstant) {
    if (part instanceof StringValue text) {
      return ofText(text, mayBeConstant);
    }
    Type type = ScalarKind.typeOf(part);
    Outcome outcome = type.kind() == null ? null : asDeclared(part, type);
    return outcome != null || word != null && type.kind() != null || isByOrder ? outcome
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
    // Java stores the constants of enums in lower case, and without a type nobody knows which texts are such.
    return mayBeConstant && word != null && CONSTANT.matcher(word).matches()
        && stored.value().equals(word.toLowerCase(Locale.ROOT)) ? new Outcome(true, 0)
        : Outcome.of(stored.value(), plain.toString());
  }

  /** Whether the part is a number or a time as text, and an order by this word would be that of its letters. */
  boolean isTextByMistake(Value part) {
    return word != null && isByOrder && number == null && time == null && part instanceof StringValue
        && (numberIn(part) != null || keyOf(ScalarKind.MOMENT, part) != null);
  }

  @Override
  public String toString() {
    return HoldfastException.shortened(value.toString());
  }
}
