package io.holdfast.model;

import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The types without parts that a schema can declare. Each reads what people type and what any language stores into the
 * same Java objects, which can be compared, and writes those as the schema's class stores them.
 */
@ApiStatus.Internal
public enum ScalarKind {
  TEXT("text, such as \"tea\""),
  CONSTANT("one of"),
  FLAG("true or false"),
  WHOLE("a whole number, such as 1200"),
  REAL("a number, such as 1200.5"),
  DECIMAL("a decimal number, such as 1200.50"),
  MOMENT("a time, such as 2026-12-15T09:30Z"),
  ZONED("a time, such as 2026-12-15T09:30+01:00[Europe/Paris]"),
  LOCAL("a time without an offset, such as 2026-12-15T09:30"),
  DATE("a date, such as 2026-12-15"),
  TIME("a time of day, such as 09:30"),
  MONTH("a month, such as 2026-12"),
  DURATION("a duration, such as 30s, 1h30m or PT10M"),
  PERIOD("a period, such as P1M15D"),
  ID("a UUID, such as 123e4567-e89b-12d3-a456-426614174000");

  private static final int MOST_NAMED = 50;
  private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS");

  private final String form;

  ScalarKind(String form) {
    this.form = form;
  }

  /** Returns null if the schema describes something else, or nothing. */
  public static ScalarKind of(Schema schema) {
    if (!schema.constants.isEmpty()) {
      return CONSTANT;
    }
    return switch (schema.format) {
      case "decimal" -> DECIMAL;
      case "date-time" -> MOMENT;
      case "date-time-zoned" -> ZONED;
      case "date-time-local" -> LOCAL;
      case "date" -> DATE;
      case "time" -> TIME;
      case "year-month" -> MONTH;
      case "duration" -> DURATION;
      case "period" -> PERIOD;
      case "uuid" -> ID;
      case "bytes" -> null;
      default -> switch (schema.type) {
        case "string" -> TEXT;
        case "boolean" -> FLAG;
        case "integer" -> WHOLE;
        case "number" -> REAL;
        default -> null;
      };
    };
  }

  /** Describes a value that no class describes, by what it is. Takes null. */
  public static Schema schemaOf(Value stored) {
    Object object = stored == null ? null : plain(stored);
    return object == null || object instanceof Value || object instanceof byte[] ? Schema.ANY
        : JavaSchemas.of(object instanceof Instant ? OffsetDateTime.class : object.getClass());
  }

  private static Object plain(Value value) {
    return value instanceof DictValue || value instanceof ListValue || value instanceof SetValue
        || value instanceof TupleValue ? value : JavaValues.toJava(value);
  }

  /** Says how to write a value, for an error. */
  public String form(Schema schema) {
    if (this == CONSTANT) {
      return form + " " + schema.constants.keySet().stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
    }
    return schema.pattern == null ? form : form + ", or in the form " + schema.pattern.text();
  }

  // ---------------------------------------------------------------- reading

  /** Returns what the value means as one of this kind, or null. Any time is read for any kind that has a date. */
  public Object read(Value value, Schema schema) {
    if (this == CONSTANT && schema.storedConstants.contains(value)) {
      return value;
    } else if (value instanceof StringValue text) {
      return this == TEXT ? text.value() : spelled(text.value().strip(), schema);
    }
    Object object = plain(value);
    return switch (this) {
      case TEXT, CONSTANT, MONTH, PERIOD -> null;
      case FLAG -> value instanceof IntValue ? Spellings.flag(value.toString()) : only(object, Boolean.class);
      case WHOLE, REAL, DECIMAL -> number(object);
      case MOMENT, ZONED, LOCAL, DATE -> value instanceof DateTimeValue time
          ? time.offset() == null ? time.local() : time.local().atZone(time.offset()) : only(object, LocalDate.class);
      case TIME -> only(object, LocalTime.class);
      case DURATION -> isCounted(schema) && value instanceof IntValue count
          ? Duration.of(count.value(), ChronoUnit.MICROS) : only(object, Duration.class);
      case ID -> only(object, UUID.class);
    };
  }

  /** Whether a duration is stored as a number of microseconds, as in Python. */
  static boolean isCounted(Schema schema) {
    return schema.format.equals("duration") && schema.type.equals("integer");
  }

  private static Object only(Object object, Class<?> type) {
    return type.isInstance(object) ? object : null;
  }

  private static Object number(Object object) {
    if (object instanceof Double real) {
      return Double.isFinite(real) ? BigDecimal.valueOf(real) : object; // 0.1, not the binary fraction next to it
    }
    return object instanceof Long whole ? BigDecimal.valueOf(whole)
        : object instanceof BigInteger whole ? new BigDecimal(whole) : only(object, BigDecimal.class);
  }

  private Object spelled(String text, Schema schema) {
    Object inPattern = schema.pattern == null ? null : schema.pattern.read(text, this == MOMENT || this == ZONED);
    return inPattern != null ? inPattern : switch (this) {
      case TEXT -> text;
      case CONSTANT -> Spellings.constant(text, schema);
      case FLAG -> Spellings.flag(text);
      case WHOLE, REAL, DECIMAL -> Spellings.number(text);
      case MOMENT, ZONED, LOCAL, DATE -> Spellings.moment(text);
      case TIME -> Spellings.timeOfDay(text);
      case MONTH -> Spellings.valid(text.replaceFirst("^(\\d{4})-(\\d)$", "$1-0$2"), YearMonth::parse);
      case DURATION -> text.equals("0") ? Duration.ZERO
          : schema.isForeign ? Spellings.duration(text) : Spellings.durationOfPydantic(text);
      case PERIOD -> Spellings.valid(text, Period::parse);
      case ID -> Spellings.uuid(text);
    };
  }

  // ---------------------------------------------------------------- comparing

  /** Returns an object that equals the key of whatever means the same. Takes what {@link #read} has returned. */
  public static Object key(Object read) {
    if (read instanceof BigDecimal number) {
      return number.stripTrailingZeros();
    } else if (read instanceof LocalDate || read instanceof LocalDateTime || read instanceof ZonedDateTime) {
      return zoned((Temporal) read).toInstant();
    } else if (read instanceof OffsetTime time) {
      return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    } else if (read instanceof StringValue || read instanceof IntValue || read instanceof FloatValue) { // a constant
      return read instanceof StringValue text ? text.value() : key(number(plain((Value) read)));
    }
    return read instanceof UUID ? read.toString() : read;
  }

  /** Compares two keys. Returns null if they have no order. */
  public static Integer order(Object one, Object other) {
    if (one instanceof BigDecimal a && other instanceof BigDecimal b) {
      return a.compareTo(b);
    } else if (one instanceof Number a && other instanceof Number b) { // at least one is not finite
      double x = a instanceof Double real ? real : 0;
      double y = b instanceof Double real ? real : 0;
      return Double.isNaN(x) || Double.isNaN(y) ? null : Double.compare(x, y);
    } else if (one instanceof String a && other instanceof String b) {
      return Ordering.NATURAL.compare(Value.of(a), Value.of(b));
    } else if (one instanceof Instant a && other instanceof Instant b) {
      return a.compareTo(b);
    } else if (one instanceof LocalTime a && other instanceof LocalTime b) {
      return a.compareTo(b);
    } else if (one instanceof Duration a && other instanceof Duration b) {
      return a.compareTo(b);
    }
    return one instanceof YearMonth a && other instanceof YearMonth b ? a.compareTo(b) : null;
  }

  /** A date is its midnight, and a time without an offset is in UTC. */
  private static ZonedDateTime zoned(Temporal time) {
    return time instanceof ZonedDateTime zoned ? zoned : local(time).atZone(ZoneOffset.UTC);
  }

  private static LocalDateTime local(Temporal time) {
    return time instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(time);
  }

  // ---------------------------------------------------------------- writing

  /**
   * Returns the stored form of what {@link #read} has returned, or null if a part of it would be lost.
   *
   * @param before the value that it replaces, or null. In Python, only that tells whether a time has an offset
   */
  Value write(Object read, Schema schema, Value before) {
    return switch (this) {
      case TEXT, PERIOD -> Value.of(read.toString());
      case CONSTANT -> (Value) read;
      case FLAG -> Value.of((boolean) read);
      // In many countries, 1.000 is a thousand.
      case WHOLE -> read instanceof BigDecimal number && number.scale() < 3 && number.stripTrailingZeros().scale() <= 0
          ? Value.of(number.toBigInteger()) : null;
      case REAL -> read instanceof BigDecimal number && Double.isInfinite(number.doubleValue()) ? null
          : Value.of(((Number) read).doubleValue());
      case DECIMAL -> !(read instanceof BigDecimal number) ? null
          : schema.isForeign ? PythonLiteral.of(number) : Value.of(number.toString());
      case MOMENT, ZONED, LOCAL, DATE, TIME, MONTH -> time(fitted((Temporal) read, schema, before), schema);
      case DURATION -> isCounted(schema) ? Spellings.valid((Duration) read, span ->
          Value.of(span.dividedBy(ChronoUnit.MICROS.getDuration())))
          : schema.isForeign ? JavaValues.toValue(read) // others have one sign for the whole
          : Value.of(((Duration) read).isNegative() ? "-" + read.toString().replace("-", "") : read.toString());
      case ID -> schema.isForeign ? JavaValues.toValue(read) : Value.of(read.toString());
    };
  }

  private Temporal fitted(Temporal time, Schema schema, Value before) {
    Object earlier = before == null ? null : read(before, schema);
    boolean isOfPython = schema.type.equals("string") && !schema.isForeign;
    return switch (this) {
      case MOMENT -> time instanceof ZonedDateTime || !isOfPython || schema.isAware || earlier instanceof ZonedDateTime
          ? zoned(time) : local(time);
      case ZONED -> zoned(time);
      case LOCAL -> time instanceof ZonedDateTime ? null : local(time);
      case DATE -> time instanceof LocalDate ? time : null;
      case TIME -> time instanceof LocalTime clock && earlier instanceof OffsetTime ? clock.atOffset(ZoneOffset.UTC)
          : time instanceof OffsetTime && schema.isForeign ? null : time;
      default -> time;
    };
  }

  private Value time(Temporal time, Schema schema) {
    if (time == null) {
      return null;
    }
    String inPattern = schema.pattern == null ? null : schema.pattern.write(time);
    if (inPattern != null && key(time).equals(key(spelled(inPattern, schema)))) {
      return Value.of(inPattern);
    } else if (this == ZONED || this == MONTH || this == DATE && !schema.isForeign) {
      return Value.of(time.toString());
    } else if (schema.isForeign) {
      return JavaValues.toValue(time instanceof ZonedDateTime zoned ? zoned.toOffsetDateTime() : time);
    }
    return Value.of(isoFormat(time));
  }

  /** As Python writes a time. Before version 3.11, it reads no other form. */
  private static String isoFormat(TemporalAccessor time) {
    return (time.isSupported(ChronoField.EPOCH_DAY) ? LocalDate.from(time) + "T" : "")
        + (time.get(ChronoField.MICRO_OF_SECOND) == 0 ? SECONDS : MICROSECONDS).format(time)
        + (time.isSupported(ChronoField.OFFSET_SECONDS) ? ZoneOffset.from(time).getId().replace("Z", "+00:00") : "");
  }
}
