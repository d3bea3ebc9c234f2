package io.holdfast.schema;

import io.holdfast.schema.Scalar.Tagged;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.EnumSet;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The table of the types without parts, and how their values compare. */
@ApiStatus.Internal
public enum ScalarKind {
  TEXT("string", null, "text, such as \"tea\""),
  FLAG("boolean", null, "true or false"),
  WHOLE("integer", "int64", "a whole number, such as 1200"),
  REAL("number", "double", "a number, such as 1200.5"),
  CONSTANT("enum", null, "a constant"),
  BYTES("bytes", "byte", "bytes, such as {\"$bytes\": \"aGk=\"}"),
  DECIMAL("decimal", "decimal", "a decimal number, such as 1200.50"),
  MOMENT("date-time", "date-time", "a time, such as 2026-12-15T09:30Z"),
  ZONED("date-time-zoned", null, "a time, such as 2026-12-15T09:30+01:00[Europe/Paris]"),
  LOCAL("date-time-local", "date-time-local", "a time without an offset, such as 2026-12-15T09:30"),
  DATE("date", "date", "a date, such as 2026-12-15"),
  TIME("time", null, "a time of day, such as 09:30"),
  MONTH("year-month", null, "a month, such as 2026-12"),
  /** OpenAPI's format {@code duration} has neither fractions nor a sign. */
  DURATION("duration", null, "a duration, such as 30s, 1h30m or PT10M"),
  PERIOD("period", null, "a period, such as P1M15D"),
  ID("uuid", "uuid", "a UUID, such as 123e4567-e89b-12d3-a456-426614174000");

  private static final Map<Class<?>, ScalarKind> BY_CLASS = Map.of(String.class, TEXT, Boolean.class, FLAG,
      Long.class, WHOLE, BigInteger.class, WHOLE, Double.class, REAL, BigDecimal.class, DECIMAL, LocalDate.class, DATE,
      LocalTime.class, TIME, Duration.class, DURATION, UUID.class, ID);

  final String plainFormat; // in OpenAPI; null for none
  final String form;
  private final String keyword; // its type in a schema, or from BYTES on its format

  ScalarKind(String keyword, String plainFormat, String form) {
    this.keyword = keyword;
    this.plainFormat = plainFormat;
    this.form = form;
  }

  /** Returns null if these keywords describe no scalar. */
  static ScalarKind of(String type, String format) {
    return Stream.concat(EnumSet.range(BYTES, ID).stream().filter(each -> each.keyword.equals(format)),
        EnumSet.range(TEXT, REAL).stream().filter(each -> each.keyword.equals(type))).findFirst().orElse(null);
  }

  /** Describes a value that no class describes, by what it is. Takes null. */
  public static Type typeOf(Value stored) {
    ScalarKind kind = stored instanceof DateTimeValue time ? time.offset() == null ? LOCAL : MOMENT
        : stored == null || stored == Value.none() ? null : BY_CLASS.get(ValueParts.scalar(stored).getClass());
    return kind == null ? Type.ANYTHING : kind.undeclared();
  }

  /** The type of such a value where no class declares it. */
  public Scalar undeclared() {
    return new Scalar(this, jsonType(), "", isSpelled() ? Tagged.ALWAYS : Tagged.NEVER, false, null);
  }

  /** Whether one client sends it as text, and another as an instance. */
  public boolean isSpelled() {
    return compareTo(DECIMAL) >= 0;
  }

  /** Whether it is text in plain JSON. */
  public boolean isText() {
    return this != FLAG && this != WHOLE && this != REAL;
  }

  public String jsonType() {
    return isText() ? "string" : keyword;
  }

  static Object number(Object object) {
    if (object instanceof Double real) {
      return Double.isFinite(real) ? BigDecimal.valueOf(real) : object; // 0.1, not the binary fraction next to it
    }
    return object instanceof Long whole ? BigDecimal.valueOf(whole)
        : object instanceof BigInteger whole ? new BigDecimal(whole) : object instanceof BigDecimal ? object : null;
  }

  /** Returns an object that equals the key of whatever means the same. Takes what a type has read. */
  public static Object key(Object read) {
    if (read instanceof BigDecimal number) {
      return number.stripTrailingZeros();
    } else if (read instanceof LocalDate || read instanceof LocalDateTime || read instanceof ZonedDateTime) {
      return zoned((Temporal) read).toInstant();
    } else if (read instanceof OffsetTime time) {
      return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    } else if (read instanceof StringValue || read instanceof IntValue || read instanceof FloatValue) { // a constant
      return read instanceof StringValue text ? text.value() : key(number(ValueParts.scalar((Value) read)));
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
  static ZonedDateTime zoned(Temporal time) {
    return time instanceof ZonedDateTime zoned ? zoned : local(time).atZone(ZoneOffset.UTC);
  }

  static LocalDateTime local(Temporal time) {
    return time instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(time);
  }
}
