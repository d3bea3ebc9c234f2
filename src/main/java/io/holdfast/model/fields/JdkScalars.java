package io.holdfast.model.fields;

import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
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
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The immutable values of the JDK, and enums. */
final class JdkScalars {
  private static final List<Scalar> ALL = new ArrayList<>();

  static {
    // Code may compare a field with a literal by identity, as AtomicReference.compareAndSet does.
    ALL.add(new Scalar(String.class, text -> Value.of((String) text), value -> ((StringValue) value).value().intern()));
    for (Class<?> type : List.of(Long.class, Integer.class, Double.class, Boolean.class, Short.class, Byte.class,
        Float.class, Character.class)) {
      Conversion usual = ScalarConversions.of(type);
      ALL.add(new Scalar(type, usual::toValue, usual::toJava));
    }
    // As text, because Python's times end at microseconds, and have no zones.
    text(Instant.class, Instant::parse);
    text(LocalDate.class, LocalDate::parse);
    text(LocalTime.class, LocalTime::parse);
    text(LocalDateTime.class, LocalDateTime::parse);
    text(OffsetDateTime.class, OffsetDateTime::parse);
    text(OffsetTime.class, OffsetTime::parse);
    text(ZonedDateTime.class, ZonedDateTime::parse);
    text(Duration.class, Duration::parse);
    text(Period.class, Period::parse);
    text(MonthDay.class, MonthDay::parse);
    text(Year.class, year -> Year.of(Integer.parseInt(year)));
    text(YearMonth.class, month -> YearMonth.parse(month, DateTimeFormatter.ofPattern("u-MM", Locale.ROOT)));
    text(ZoneOffset.class, ZoneOffset::of);
    text(ZoneId.class, ZoneId::of);
    text(UUID.class, UUID::fromString);
    text(URI.class, URI::create);
    ALL.add(new Scalar(BigDecimal.class, number -> Value.of(number.toString()),
        ScalarConversions.of(BigDecimal.class)::toJava));
    ALL.add(new Scalar(Pattern.class, StoredPatterns::write, StoredPatterns::read));
    ALL.add(new Scalar(Value.class, Value.class::cast, value -> value));
    Stream.of(BigInteger.class, Path.class, File.class, Currency.class, Charset.class, Locale.class, InetAddress.class,
        MathContext.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class).forEach(JdkScalars::checked);
  }

  private JdkScalars() {
  }

  /** Returns null if the class is none of these. A user's subclass is none, because it may have more. */
  static Scalar of(Class<?> type) {
    if (Enum.class.isAssignableFrom(type) && type != Enum.class) {
      return ofEnum(type.isEnum() ? type : type.getSuperclass());
    }
    return !RemoteTypes.isOfJdk(type) && !Value.class.isAssignableFrom(type) ? null
        : ALL.stream().filter(scalar -> scalar.type().isAssignableFrom(type)).findFirst().orElse(null);
  }

  private static void text(Class<?> type, Function<String, ?> parse) {
    ALL.add(new Scalar(type, object -> Value.of(object.toString()),
        value -> parse.apply(((StringValue) value).value())));
  }

  /** The usual conversion of these may lose a detail, such as the variant of a locale. */
  private static void checked(Class<?> type) {
    ALL.add(new Scalar(type, object -> {
      Value value = JavaValues.toValue(object);
      if (!object.equals(JavaValues.toJava(value, type))) {
        throw new UnfitField("holds a " + type.getName() + " that would come back changed; keep its text instead");
      }
      return value;
    }, value -> JavaValues.toJava(value, type)));
  }

  private static Scalar ofEnum(Class<?> type) {
    Map<String, Object> constants = new HashMap<>();
    Stream.of(type.getEnumConstants()).forEach(constant -> constants.put(((Enum<?>) constant).name(), constant));
    Stream.of(type.getFields()).filter(field -> field.isEnumConstant()).forEach(field ->
        StoredClasses.formerNames(field).forEach(former ->
            constants.putIfAbsent(former, constants.get(field.getName()))));
    return new Scalar(type, constant -> Value.of(((Enum<?>) constant).name()), value -> {
      Object constant = constants.get(((StringValue) value).value());
      if (constant == null) {
        throw new UnfitField("has stored a constant that " + type.getName() + " lacks; add it again, or give its "
            + "name to another constant with @Formerly");
      }
      return constant;
    });
  }
}
