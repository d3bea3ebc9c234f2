package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaSchemas;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Schema;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the values that people type in conditions and changes, and those that states have as text. */
final class StateWords {
  /** As in JSON, so that {@code 007} is text. The limits keep a comparison cheap. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][-+]?\\d{1,3})?");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ][\\d:.]{5,18}([Z+-].{0,60})?)?");

  private StateWords() {
  }

  /** Null if it is none, as for the next two. */
  static BigDecimal number(String text) {
    return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
  }

  /** A date is its beginning, and a time without an offset is in UTC. */
  static OffsetDateTime time(String text) {
    Matcher parts = TIME.matcher(text);
    try {
      return !parts.matches() ? null
          : parts.group(1) == null ? LocalDate.parse(text).atStartOfDay().atOffset(ZoneOffset.UTC)
          : parts.group(2) == null ? LocalDateTime.parse(text.replace(' ', 'T')).atOffset(ZoneOffset.UTC)
          : ZonedDateTime.parse(text.replace(' ', 'T')).toOffsetDateTime();
    } catch (DateTimeException noSuchTime) {
      return null;
    }
  }

  static Duration duration(String text) {
    try {
      return text.startsWith("P") ? Duration.parse(text) : null;
    } catch (DateTimeException noSuchDuration) {
      return null;
    }
  }

  /** The value of a word in quotes or brackets; null for any other word. */
  static Value json(String word) {
    try {
      return word.isEmpty() || "\"[{".indexOf(word.charAt(0)) < 0 ? null : ValueJson.fromText(word);
    } catch (MalformedValue e) {
      throw new BadArguments(HoldfastException.shortened(word) + " is " + e.getMessage() + "; correct it, or put it "
          + "in double quotes if it is text");
    }
  }

  /** How the constant of this name is stored; null unless the schema is that of an enum that has it. */
  static Value constant(String word, Schema schema) {
    Map<String, Value> constants = schema.constants();
    if (constants.containsValue(Value.of(word))) {
      return Value.of(word);
    }
    return constants.containsKey(word) ? constants.get(word)
        : constants.keySet().stream().filter(word::equalsIgnoreCase).findFirst().map(constants::get).orElse(null);
  }

  /** The schema of a part that no class describes: it stays what it is. Takes null if there is no such part. */
  static Schema schemaOf(Value stored) {
    return stored instanceof StringValue ? JavaSchemas.of(String.class)
        : stored instanceof DateTimeValue time && time.offset() != null ? JavaSchemas.of(OffsetDateTime.class)
        : PythonLiteral.toJava(stored) instanceof BigDecimal ? JavaSchemas.of(BigDecimal.class) : Schema.ANY;
  }

  /** What the word means for a part with this schema. */
  static Value value(String word, Schema schema) {
    Value known = json(word);
    known = known != null ? known : constant(word, schema);
    if (known != null) {
      return known;
    } else if (word.equals("null")) {
      return Value.none();
    } else if (schema.type().equals("string") && !schema.isForeign()) {
      return Value.of(word);
    } else if (schema.format().equals("date-time") && time(word) != null) {
      return JavaValues.toValue(time(word));
    } else if (schema.format().equals("decimal") && number(word) != null) {
      return PythonLiteral.of(number(word));
    }
    return word.equals("true") || word.equals("false")
        || number(word) != null && Double.isFinite(number(word).doubleValue()) ? ValueJson.fromText(word)
        : Value.of(word);
  }
}
