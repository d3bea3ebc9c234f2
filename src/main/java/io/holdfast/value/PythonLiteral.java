package io.holdfast.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Python's classes that hold nothing but data, spelled as text: {@code Decimal}, {@code date}, {@code time},
 * {@code timedelta} and {@code UUID}. Any client may write one, in any language: the class is one of these five and the
 * text is checked before it reaches Python, so no code can be in it and it needs no seal.
 *
 * <p>The texts are those of Java: {@code 12.50}, {@code 2026-01-31}, {@code 12:00}, {@code PT1M30S}. They may be finer
 * than Python's microseconds: Python does not see the rest.
 */
@ApiStatus.Internal
public final class PythonLiteral {
  private static final String DECIMAL = "decimal.Decimal";
  private static final String DATE = "datetime.date";
  private static final String TIME = "datetime.time";
  private static final String TIMEDELTA = "datetime.timedelta";
  private static final String UUID_CLASS = "uuid.UUID";
  private static final Set<String> TYPES = Set.of(DECIMAL, DATE, TIME, TIMEDELTA, UUID_CLASS);

  private static final int LONGEST = 10_000; // as many digits as an int may have
  private static final Pattern DIGITS = Pattern.compile("-?[0-9]+(\\.[0-9]+)?(E[+-]?[0-9]{1,10})?");
  private static final Set<String> NO_NUMBERS = Set.of("NaN", "-NaN", "sNaN", "-sNaN", "Infinity", "-Infinity");
  private static final long MOST_DAYS = 999_999_999;
  private static final long SECONDS_OF_DAY = 86_400;
  private static final int UUID_BITS = 128;

  private PythonLiteral() {
  }

  // ---------------------------------------------------------------- between Java and values

  /** A {@code Decimal} with the same digits behind the point. */
  public static Value of(BigDecimal number) {
    return literal(DECIMAL, number);
  }

  /** @return null for a year that Python cannot say: it has 1 to 9999 */
  public static Value of(LocalDate date) {
    return date.getYear() < 1 || date.getYear() > 9999 ? null : literal(DATE, date);
  }

  /** A time of day. */
  public static Value of(LocalTime time) {
    return literal(TIME, time);
  }

  /** @return null for more than 999,999,999 days, which is as far as Python counts */
  public static Value of(Duration duration) {
    return Math.abs(Math.floorDiv(duration.getSeconds(), SECONDS_OF_DAY)) > MOST_DAYS ? null
        : literal(TIMEDELTA, duration);
  }

  /** A {@code UUID}. */
  public static Value of(UUID id) {
    return literal(UUID_CLASS, id);
  }

  private static Value literal(String type, Object text) {
    return new ForeignValue(PythonData.PYTHON, type, new StringValue(text.toString()));
  }

  /** The BigDecimal, LocalDate, LocalTime, Duration or UUID that a value is; null when it is none. */
  public static Object toJava(Value value) {
    return value instanceof ForeignValue foreign && isOne(foreign) ? parse(foreign) : null;
  }

  private static boolean isOne(ForeignValue foreign) {
    return foreign.parts() instanceof StringValue && foreign.language().equals(PythonData.PYTHON)
        && TYPES.contains(foreign.type());
  }

  private static Object parse(ForeignValue foreign) {
    String text = ((StringValue) foreign.parts()).value();
    try {
      return switch (foreign.type()) {
        case DECIMAL -> isDecimal(text) ? new BigDecimal(text) : null;
        case DATE -> LocalDate.parse(text);
        case TIME -> LocalTime.parse(text);
        case TIMEDELTA -> Duration.parse(text);
        default -> UUID.fromString(text);
      };
    } catch (DateTimeException | IllegalArgumentException noSuchText) { // or a number that is none in Java
      return null;
    }
  }

  private static boolean isDecimal(String text) {
    return text.length() <= LONGEST && (DIGITS.matcher(text).matches() || NO_NUMBERS.contains(text));
  }

  // ---------------------------------------------------------------- as Python pickles them

  /**
   * How Python makes the instance; everything in it is made here, of the checked text.
   *
   * @return null when the value is no such literal
   */
  public static PythonInstance instance(ForeignValue foreign) {
    if (!isOne(foreign)) {
      return null;
    }
    if (foreign.type().equals(DECIMAL)) {
      return isDecimal(((StringValue) foreign.parts()).value()) ? call(DECIMAL, foreign.parts()) : null;
    }
    Object object = parse(foreign);
    if (object instanceof LocalDate date) {
      return of(date) == null ? null : call(DATE, bytes(date.getYear() >> 8, date.getYear(), date.getMonthValue(),
          date.getDayOfMonth()));
    } else if (object instanceof LocalTime time) {
      int micros = time.getNano() / 1000;
      return call(TIME, bytes(time.getHour(), time.getMinute(), time.getSecond(), micros >> 16, micros >> 8, micros));
    } else if (object instanceof Duration duration) {
      return of(duration) == null ? null : call(TIMEDELTA,
          Value.of(Math.floorDiv(duration.getSeconds(), SECONDS_OF_DAY)),
          Value.of(Math.floorMod(duration.getSeconds(), SECONDS_OF_DAY)), Value.of(duration.getNano() / 1000));
    }
    return object == null ? null : new PythonInstance(UUID_CLASS, true, List.of(), List.of(Value.tuple(
        Value.of("build"), DictValue.of("int", new BigInteger(object.toString().replace("-", ""), 16)))));
  }

  private static PythonInstance call(String type, Value... arguments) {
    return new PythonInstance(type, false, List.of(arguments), List.of());
  }

  private static Value bytes(int... bytes) {
    byte[] state = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      state[i] = (byte) bytes[i];
    }
    return new BytesValue(state);
  }

  /** Whether instances of the class, {@code module.name}, may be literals. */
  public static boolean isOne(String name) {
    return TYPES.contains(name);
  }

  /**
   * The literal of an instance that came in a pickle.
   *
   * @param name {@code module.name} of the class
   * @param arguments what the class is called with
   * @param state what the instance is given then; null for nothing
   * @return null when it is none, or says more than the text would: a time zone, the second of two equal hours
   */
  public static Value of(String name, List<Value> arguments, DictValue state) {
    Value only = arguments.size() == 1 ? arguments.get(0) : null;
    byte[] bytes = only instanceof BytesValue given ? given.value() : new byte[0];
    try {
      return switch (name) {
        case DECIMAL -> state == null && only instanceof StringValue text && isDecimal(text.value())
            ? literal(DECIMAL, text.value()) : null;
        case DATE -> state != null || bytes.length != 4 ? null : of(date(bytes));
        case TIME -> state != null || bytes.length != 6 ? null : of(time(bytes, 0));
        case TIMEDELTA -> state != null ? null : timedelta(arguments);
        case UUID_CLASS -> state == null || !arguments.isEmpty() ? null : uuid(state);
        default -> null;
      };
    } catch (DateTimeException noSuchTime) {
      return null;
    }
  }

  /** @throws DateTimeException if the four bytes are no date */
  public static LocalDate date(byte[] bytes) {
    return LocalDate.of((bytes[0] & 0xff) << 8 | bytes[1] & 0xff, bytes[2], bytes[3]);
  }

  /** @throws DateTimeException if the six bytes from there on are no time of day */
  public static LocalTime time(byte[] bytes, int from) {
    return LocalTime.of(bytes[from], bytes[from + 1], bytes[from + 2],
        (ByteBuffer.wrap(bytes, from + 2, Integer.BYTES).getInt() & 0xff_ffff) * 1000);
  }

  private static Value timedelta(List<Value> parts) {
    if (parts.size() != 3 || !parts.stream().allMatch(IntValue.class::isInstance)) {
      return null;
    }
    long days = ((IntValue) parts.get(0)).value();
    long seconds = ((IntValue) parts.get(1)).value();
    long micros = ((IntValue) parts.get(2)).value();
    return Math.abs(days) > MOST_DAYS || seconds < 0 || seconds >= SECONDS_OF_DAY || micros < 0 || micros >= 1_000_000
        ? null : of(Duration.ofSeconds(days * SECONDS_OF_DAY + seconds, micros * 1000));
  }

  private static Value uuid(DictValue state) {
    Value number = state.entries().size() == 1 ? state.get("int") : null;
    if (!(number instanceof IntValue) && !(number instanceof BigIntValue)) {
      return null;
    }
    BigInteger id = Numbers.bigInteger(number);
    return id.signum() < 0 || id.bitLength() > UUID_BITS ? null
        : of(new UUID(id.shiftRight(Long.SIZE).longValue(), id.longValue()));
  }
}
