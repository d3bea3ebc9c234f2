package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.holdfast.model.binding.Conversion;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** A property of a class of {@code java.time} with {@code @JsonFormat}: text in its pattern, or else in ISO 8601. */
final class FormattedTime {
  private FormattedTime() {
  }

  /** @param plain the conversion of the class; it reads what is not in the pattern */
  static Conversion of(Class<?> type, JsonFormat annotation, Conversion plain) {
    JsonFormat.Value format = JsonFormat.Value.from(annotation);
    if (!format.hasPattern() || !TemporalAccessor.class.isAssignableFrom(type)) {
      return Conversion.of(plain.expects(), plain::toJava, time -> Value.of(time.toString()));
    }
    DateTimeFormatter pattern = DateTimeFormatter
        .ofPattern(format.getPattern(), format.hasLocale() ? format.getLocale() : Locale.ROOT)
        .withZone(format.hasTimeZone() ? format.getTimeZone().toZoneId()
            : type == Instant.class ? ZoneOffset.UTC : null);
    return Conversion.of("text in the form " + format.getPattern(), value -> {
      try {
        return value instanceof StringValue text
            ? type.getMethod("from", TemporalAccessor.class).invoke(null, pattern.parse(text.value()))
            : plain.toJava(value);
      } catch (DateTimeException | ReflectiveOperationException otherForm) {
        return plain.toJava(value);
      }
    }, time -> Value.of(pattern.format((TemporalAccessor) time)));
  }
}
