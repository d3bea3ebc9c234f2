package io.holdfast.model.binding;

import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.schema.Spellings;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** The conversions of single classes of Java and Vert.x. docs/java-values.md has them as a table. */
@ApiStatus.Internal
public final class ScalarConversions {
  private static final Map<Class<?>, Conversion> BY_CLASS = new HashMap<>();
  // Python has the years 1 to 9999. A time before or after, such as Instant.MAX, is text.
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");

  static {
    numbers();
    texts();
    times();
    add("true or false", value -> ((BoolValue) value).value(), flag -> Value.of((boolean) (Boolean) flag),
        boolean.class, Boolean.class);
    add("bytes", value -> ((BytesValue) value).value().clone(), bytes -> Value.of((byte[]) bytes), byte[].class);
    add("bytes", value -> Buffer.buffer(((BytesValue) value).value()),
        buffer -> new BytesValue(((Buffer) buffer).getBytes()), Buffer.class);
    add("a dict whose keys are text", value -> toJson((DictValue) value),
        json -> JavaValues.toValue(((JsonObject) json).getMap()), JsonObject.class);
    add("a list", value -> toJson((Conversion.items(value))),
        json -> JavaValues.toValue(((JsonArray) json).getList()), JsonArray.class);
    add("null", value -> null, nothing -> Value.none(), void.class, Void.class);
    add("null (for ever), 0 (not at all) or milliseconds", ScalarConversions::toWait,
        wait -> ((Wait) wait).isForever() ? Value.none() : Value.of(((Wait) wait).millis()), Wait.class);
  }

  private ScalarConversions() {
  }

  /** Null when the class has none of its own. */
  public static Conversion of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  private static void add(String expects, Function<Value, Object> toJava, Function<Object, Value> toValue,
      Class<?>... types) {
    Conversion conversion = Conversion.of(expects, toJava, toValue);
    for (Class<?> type : types) {
      BY_CLASS.put(type, conversion);
    }
  }

  // ---------------------------------------------------------------- numbers

  private static void numbers() {
    add("a whole number of 64 bits", ScalarConversions::whole, ScalarConversions::fromWhole, long.class, Long.class);
    add("a whole number of 32 bits", value -> Math.toIntExact(whole(value)), ScalarConversions::fromWhole, int.class,
        Integer.class);
    add("a whole number of 16 bits", value -> {
      short number = (short) whole(value);
      return number == whole(value) ? number : beyond(value);
    }, ScalarConversions::fromWhole, short.class, Short.class);
    add("a whole number from -128 to 127", value -> {
      byte number = (byte) whole(value);
      return number == whole(value) ? number : beyond(value);
    }, ScalarConversions::fromWhole, byte.class, Byte.class);
    add("a number", ScalarConversions::real, number -> Value.of((double) (Double) number), double.class, Double.class);
    add("a number of 32 bits", value -> {
      float number = (float) real(value);
      return Float.isInfinite(number) && !Double.isInfinite(real(value)) ? beyond(value) : number;
    }, number -> Value.of((double) (Float) number), float.class, Float.class);
    add("a whole number", value -> value instanceof BigIntValue big ? big.value() : BigInteger.valueOf(whole(value)),
        number -> Value.of((BigInteger) number), BigInteger.class);
    add("a number or its text, such as 19.90", ScalarConversions::decimal,
        number -> PythonLiteral.of((BigDecimal) number), BigDecimal.class);
    add("a whole number of 32 bits or null", value -> value == NoneValue.NONE ? OptionalInt.empty()
        : OptionalInt.of(Math.toIntExact(whole(value))), number -> ((OptionalInt) number).isEmpty() ? Value.none()
        : Value.of(((OptionalInt) number).getAsInt()), OptionalInt.class);
    add("a whole number of 64 bits or null", value -> value == NoneValue.NONE ? OptionalLong.empty()
        : OptionalLong.of(whole(value)), number -> ((OptionalLong) number).isEmpty() ? Value.none()
        : Value.of(((OptionalLong) number).getAsLong()), OptionalLong.class);
    add("a number or null", value -> value == NoneValue.NONE ? OptionalDouble.empty() : OptionalDouble.of(real(value)),
        number -> ((OptionalDouble) number).isEmpty() ? Value.none()
        : Value.of(((OptionalDouble) number).getAsDouble()), OptionalDouble.class);
  }

  private static Value fromWhole(Object number) {
    return IntValue.of(((Number) number).longValue());
  }

  private static Object beyond(Value value) {
    throw Conversion.not(value);
  }

  private static long whole(Value value) {
    return ((IntValue) value).value();
  }

  private static double real(Value value) {
    return value instanceof FloatValue number ? number.value()
        : value instanceof BigIntValue big ? big.value().doubleValue() : (double) whole(value);
  }

  private static BigDecimal decimal(Value value) {
    if (value instanceof IntValue || value instanceof BigIntValue) {
      return new BigDecimal(value.toString());
    }
    if (value instanceof FloatValue number && Double.isFinite(number.value())) {
      return new BigDecimal(number.toString()); // as it is written: 0.1, not the binary fraction next to it
    }
    if (value instanceof StringValue text && Spellings.number(text.value()) instanceof BigDecimal number) {
      return number; // JavaScript has no other exact form
    }
    return literal(value, BigDecimal.class);
  }

  /** What an instance of one of Python's classes of data is in Java. */
  private static <T> T literal(Value value, Class<T> type) {
    Object object = PythonLiteral.toJava(value);
    if (!type.isInstance(object)) {
      throw Conversion.not(value);
    }
    return type.cast(object);
  }

  private static Wait toWait(Value value) {
    if (value == NoneValue.NONE) {
      return Wait.forever();
    }
    if (value instanceof FloatValue millis && millis.value() >= 0) {
      return Wait.ofMillis((long) Math.ceil(millis.value()));
    }
    if (whole(value) < 0) {
      throw new IllegalArgumentException("not " + whole(value));
    }
    return Wait.ofMillis(whole(value));
  }

  // ---------------------------------------------------------------- text

  private static void texts() {
    add("text", ScalarConversions::text, text -> Value.of(text.toString()), String.class, CharSequence.class);
    add("text of one character", value -> text(value).length() == 1 ? text(value).charAt(0) : beyond(value),
        character -> Value.of(character.toString()), char.class, Character.class);
    spelled("a UUID", UUID::fromString, UUID.class, id -> PythonLiteral.of((UUID) id));
    spelled("a URI as text", URI::create, URI.class, null);
    spelled("a language tag as text", Locale::forLanguageTag, Locale.class,
        locale -> Value.of(((Locale) locale).toLanguageTag()));
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  /**
   * A class that text spells. What Python has a class of its own for is read from that as well.
   *
   * @param toValue null when its text is its value
   */
  private static <T> void spelled(String expects, Function<String, T> parse, Class<T> type,
      Function<Object, Value> toValue) {
    add(expects, value -> value instanceof StringValue text ? parsed(parse, text) : literal(value, type),
        toValue == null ? object -> Value.of(object.toString()) : toValue, type);
  }

  private static <T> T parsed(Function<String, T> parse, StringValue text) {
    try {
      return parse.apply(text.value());
    } catch (RuntimeException noSuchText) { // the classes disagree about which
      throw Conversion.not(text);
    }
  }

  // ---------------------------------------------------------------- times

  private static void times() {
    String moment = "a time with an offset, such as 2026-12-15T09:30Z";
    instant(moment, ScalarConversions::parseInstant, value -> aware(value).toInstant(), Instant.class,
        instant -> instantValue((Instant) instant));
    instant(moment, text -> Date.from(parseInstant(text)),
        value -> Date.from(aware(value).toInstant()), Date.class, date -> instantValue(instantOf((Date) date)));
    instant(moment, OffsetDateTime::parse, ScalarConversions::aware, OffsetDateTime.class,
        time -> isOfPython(((OffsetDateTime) time).getYear())
            ? new DateTimeValue(((OffsetDateTime) time).toLocalDateTime(), ((OffsetDateTime) time).getOffset())
            : Value.of(time.toString()));
    instant("a time with an offset, and perhaps a zone, such as 2026-12-15T09:30+01:00[Europe/Paris]",
        ZonedDateTime::parse, value -> aware(value).toZonedDateTime(), ZonedDateTime.class,
        time -> Value.of(time.toString()));
    instant("a time without an offset, such as 2026-12-15T09:30", LocalDateTime::parse, ScalarConversions::naive,
        LocalDateTime.class,
        time -> isOfPython(((LocalDateTime) time).getYear()) ? new DateTimeValue((LocalDateTime) time, null)
            : Value.of(time.toString()));
    spelled("a date, such as 2026-12-15", LocalDate::parse, LocalDate.class,
        date -> orText(PythonLiteral.of((LocalDate) date), date));
    spelled("a duration, such as PT30S", Duration::parse, Duration.class,
        duration -> orText(PythonLiteral.of((Duration) duration), duration));
    spelled("a time of day, such as 09:30", LocalTime::parse, LocalTime.class,
        time -> PythonLiteral.of((LocalTime) time));
    spelled("a time of day with an offset, as text, such as 09:30+01:00", OffsetTime::parse, OffsetTime.class, null);
    spelled("a period as text, such as P1M", Period::parse, Period.class, null);
    add("a year", value -> Year.of(Math.toIntExact(whole(value))), year -> Value.of(((Year) year).getValue()),
        Year.class);
    spelled("a month as text, such as 2026-01", YearMonth::parse, YearMonth.class, null);
    spelled("a day as text, such as --12-24", MonthDay::parse, MonthDay.class, null);
    spelled("a time zone as text, such as Europe/Paris", ZoneId::of, ZoneId.class, null);
    spelled("an offset as text, such as +02:00", ZoneOffset::of, ZoneOffset.class, null);
  }

  private static <T> void instant(String expects, Function<String, T> parse, Function<DateTimeValue, T> read,
      Class<T> type, Function<Object, Value> toValue) {
    add(expects, value -> value instanceof StringValue text ? parsed(parse, text) : read.apply((DateTimeValue) value),
        toValue, type);
  }

  private static Instant parseInstant(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException perhapsWithoutSeconds) { // which only this class insists on
      return OffsetDateTime.parse(text).toInstant();
    }
  }

  private static Instant instantOf(Date date) {
    try {
      return date.toInstant();
    } catch (UnsupportedOperationException dateOrTimeOfJdbc) {
      return Instant.ofEpochMilli(date.getTime());
    }
  }

  private static Value instantValue(Instant instant) {
    return instant.isBefore(FIRST) || instant.isAfter(LAST) ? Value.of(instant.toString())
        : new DateTimeValue(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), ZoneOffset.UTC);
  }

  private static boolean isOfPython(int year) {
    return year >= 1 && year <= 9999;
  }

  private static Value orText(Value value, Object object) {
    return value == null ? Value.of(object.toString()) : value;
  }

  private static OffsetDateTime aware(DateTimeValue time) {
    if (time.offset() == null) {
      throw Conversion.not(time);
    }
    return time.local().atOffset(time.offset());
  }

  private static LocalDateTime naive(DateTimeValue time) {
    if (time.offset() != null) {
      throw Conversion.not(time);
    }
    return time.local();
  }

  /** Of what JSON has no word for, the text. */
  private static JsonObject toJson(DictValue dict) {
    Map<String, Object> entries = new LinkedHashMap<>();
    dict.entries().forEach((key, item) -> entries.put(((StringValue) key).value(), json(item)));
    return new JsonObject(entries);
  }

  /** As above. */
  private static JsonArray toJson(Collection<Value> items) {
    List<Object> list = new ArrayList<>(items.size());
    items.forEach(item -> list.add(json(item)));
    return new JsonArray(list);
  }

  private static Object json(Value value) {
    if (value instanceof DictValue dict) {
      return toJson(dict);
    } else if (value instanceof ListValue || value instanceof TupleValue || value instanceof SetValue) {
      return toJson(Conversion.items(value));
    }
    if (value instanceof IntValue number && number.value() == (int) number.value()) {
      return (int) number.value(); // as a JSON parser does
    }
    Object object = JavaValues.toJava(value);
    return object instanceof Number || object instanceof Boolean || object instanceof byte[]
        || object instanceof Instant || object == null ? object : object.toString();
  }
}
