package io.holdfast.schema;

import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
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
import org.jetbrains.annotations.ApiStatus;

/**
 * A number, a text, a time or the like, with the way in which its class stores it.
 *
 * @param storedType the JSON type in the schema; empty if the class reads several
 * @param isAware whether it is a time of Python that needs an offset
 * @param pattern null unless it is a time that is stored in one
 */
@ApiStatus.Internal
public record Scalar(ScalarKind kind, String storedType, String format, Tagged tagged, boolean isAware,
    TimePattern pattern) implements Type.Single {
  public static final Scalar TEXT = new Scalar(ScalarKind.TEXT, "string", "", Tagged.NEVER, false, null);
  private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS");

  /** Where a decimal, a time or a UUID is a tagged value, and not text. */
  public enum Tagged {
    /** In a model of pydantic, and under Jackson's formats. */
    NEVER,
    /** In Python, which stores text, or microseconds for a duration. */
    IN_CALLS,
    /** In Java. */
    ALWAYS
  }

  /** Whether it is stored as a tagged value. */
  public boolean isForeign() {
    return tagged == Tagged.ALWAYS;
  }

  /** Whether it is a duration that is stored as a number of microseconds, as in Python. */
  public boolean isCounted() {
    return kind == ScalarKind.DURATION && storedType.equals("integer");
  }

  @Override
  public String form() {
    return pattern == null ? kind.form : kind.form + ", or in the form " + pattern.text();
  }

  /** Says how a program writes it in plain JSON. */
  public String plainForm() {
    return pattern != null ? "a time in the form " + pattern.text() : switch (kind) {
      case TEXT -> "text";
      case BYTES -> "bytes in base64";
      case MOMENT -> isForeign() || isAware ? "a time with an offset, such as 2026-12-15T09:30:00Z"
          : "a time with or without an offset, such as 2026-12-15T09:30:00+01:00";
      case LOCAL -> kind.form + ":00";
      case DURATION -> "a duration, such as PT1M30S";
      default -> kind.form;
    };
  }

  /** Its format in OpenAPI. Null unless every value has that, because generated clients parse by it. */
  public String plainFormat() {
    return format.equals("int32") || format.equals("float") ? format
        : pattern != null || kind == ScalarKind.MOMENT && !isForeign() && !isAware ? null : kind.plainFormat;
  }

  /** A float of 32 bits stores 0.1 as 0.10000000149011612. */
  @Override
  public Object key(Object read) {
    return ScalarKind.key(format.equals("float") && read instanceof BigDecimal exact
        && Float.isFinite(exact.floatValue()) ? new BigDecimal(exact.floatValue()) : read);
  }

  /** Any time is read for any kind that has a date. */
  @Override
  public Object read(Value value) {
    if (value instanceof StringValue text) {
      return kind == ScalarKind.TEXT ? text.value() : spelled(text.value().strip());
    }
    Object object = ValueParts.scalar(value);
    return switch (kind) {
      case TEXT, CONSTANT, MONTH, PERIOD -> null;
      case BYTES -> only(value, BytesValue.class);
      case FLAG -> value instanceof IntValue ? Spellings.flag(value.toString()) : only(object, Boolean.class);
      case WHOLE, REAL, DECIMAL -> ScalarKind.number(object);
      case MOMENT, ZONED, LOCAL, DATE -> value instanceof DateTimeValue time
          ? time.offset() == null ? time.local() : time.local().atZone(time.offset()) : only(object, LocalDate.class);
      case TIME -> only(object, LocalTime.class);
      case DURATION -> isCounted() && value instanceof IntValue count
          ? Duration.of(count.value(), ChronoUnit.MICROS) : only(object, Duration.class);
      case ID -> only(object, UUID.class);
    };
  }

  private static Object only(Object object, Class<?> type) {
    return type.isInstance(object) ? object : null;
  }

  private Object spelled(String text) {
    Object inPattern = pattern == null ? null
        : pattern.read(text, kind == ScalarKind.MOMENT || kind == ScalarKind.ZONED);
    return inPattern != null ? inPattern : switch (kind) {
      case TEXT, CONSTANT, BYTES -> null;
      case FLAG -> Spellings.flag(text);
      case WHOLE, REAL, DECIMAL -> Spellings.number(text);
      case MOMENT, ZONED, LOCAL, DATE -> Spellings.moment(text);
      case TIME -> Spellings.timeOfDay(text);
      case MONTH -> Spellings.valid(text.replaceFirst("^(\\d{4})-(\\d)$", "$1-0$2"), YearMonth::parse);
      case DURATION -> text.equals("0") ? Duration.ZERO
          : isForeign() ? Spellings.duration(text) : Spellings.durationOfPydantic(text);
      case PERIOD -> Spellings.valid(text, Period::parse);
      case ID -> Spellings.uuid(text);
    };
  }

  @Override
  public Value write(Object read, Value before) {
    return switch (kind) {
      case TEXT, PERIOD -> Value.of(read.toString());
      case CONSTANT, BYTES -> (Value) read;
      case FLAG -> Value.of((boolean) read);
      // In many countries, 1.000 is a thousand.
      case WHOLE -> read instanceof BigDecimal number && number.scale() < 3 && number.stripTrailingZeros().scale() <= 0
          ? Value.of(number.toBigInteger()) : null;
      case REAL -> read instanceof BigDecimal number && Double.isInfinite(number.doubleValue()) ? null
          : Value.of(((Number) read).doubleValue());
      case DECIMAL -> !(read instanceof BigDecimal number) ? null
          : isForeign() ? PythonLiteral.of(number) : Value.of(number.toString());
      case MOMENT, ZONED, LOCAL, DATE, TIME, MONTH -> time(fitted((Temporal) read, before));
      case DURATION -> isCounted() ? Spellings.valid((Duration) read, span ->
          Value.of(span.dividedBy(ChronoUnit.MICROS.getDuration())))
          : isForeign() ? orText(PythonLiteral.of((Duration) read), read) // others have one sign for the whole
          : Value.of(((Duration) read).isNegative() ? "-" + read.toString().replace("-", "") : read.toString());
      case ID -> isForeign() ? PythonLiteral.of((UUID) read) : Value.of(read.toString());
    };
  }

  private Temporal fitted(Temporal time, Value before) {
    Object earlier = before == null ? null : read(before);
    boolean isOfPython = storedType.equals("string") && !isForeign();
    return switch (kind) {
      case MOMENT -> time instanceof ZonedDateTime || !isOfPython || isAware || earlier instanceof ZonedDateTime
          ? ScalarKind.zoned(time) : ScalarKind.local(time);
      case ZONED -> ScalarKind.zoned(time);
      case LOCAL -> time instanceof ZonedDateTime ? null : ScalarKind.local(time);
      case DATE -> time instanceof LocalDate ? time : null;
      case TIME -> time instanceof LocalTime clock && earlier instanceof OffsetTime ? clock.atOffset(ZoneOffset.UTC)
          : time instanceof OffsetTime && isForeign() ? null : time;
      default -> time;
    };
  }

  private Value time(Temporal time) {
    if (time == null) {
      return null;
    }
    String inPattern = pattern == null ? null : pattern.write(time);
    if (inPattern != null && key(time).equals(key(spelled(inPattern)))) {
      return Value.of(inPattern);
    } else if (kind == ScalarKind.ZONED || kind == ScalarKind.MONTH || kind == ScalarKind.DATE && !isForeign()) {
      return Value.of(time.toString());
    } else if (isForeign()) {
      return orText(tagged(time), time instanceof ZonedDateTime zoned ? zoned.toOffsetDateTime() : time);
    }
    return Value.of(isoFormat(time));
  }

  /** Returns null for a year that Python does not have. */
  private static Value tagged(Temporal time) {
    if (time instanceof LocalTime clock) {
      return PythonLiteral.of(clock);
    }
    Value date = PythonLiteral.of(LocalDate.from(time));
    return date == null || time instanceof LocalDate ? date
        : new DateTimeValue(LocalDateTime.from(time), time instanceof ZonedDateTime zoned ? zoned.getOffset() : null);
  }

  private static Value orText(Value tagged, Object read) {
    return tagged != null ? tagged : Value.of(read.toString());
  }

  /** As Python writes a time. Before version 3.11, it reads no other form. */
  private static String isoFormat(TemporalAccessor time) {
    return (time.isSupported(ChronoField.EPOCH_DAY) ? LocalDate.from(time) + "T" : "")
        + (time.get(ChronoField.MICRO_OF_SECOND) == 0 ? SECONDS : MICROSECONDS).format(time)
        + (time.isSupported(ChronoField.OFFSET_SECONDS) ? ZoneOffset.from(time).getId().replace("Z", "+00:00") : "");
  }
}
