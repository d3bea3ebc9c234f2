package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.AnnotatedElement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An enum's constants as text: their names in lower case, {@code fifo}. Constants that differ only in case keep their
 * exact names, so each text means one constant. The names that Jackson's annotations give are read, too.
 */
@ApiStatus.Internal
public final class EnumConversion {
  private EnumConversion() {
  }

  static Conversion of(Class<?> type) {
    Map<String, Integer> alike = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      alike.merge(lowerCase(constant), 1, Integer::sum);
    }
    Map<String, Object> byText = new LinkedHashMap<>();
    Map<Object, Value> texts = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      String text = alike.get(lowerCase(constant)) == 1 ? lowerCase(constant) : ((Enum<?>) constant).name();
      byText.put(text, constant);
      texts.put(constant, Value.of(text));
    }
    String expects = "one of " + String.join(", ", byText.keySet());
    annotatedNames(type).forEach(byText::putIfAbsent);
    return Conversion.of(expects, value -> {
      Object constant = byText.get(((StringValue) value).value());
      if (constant == null) {
        throw Conversion.not(value);
      }
      return constant;
    }, texts::get);
  }

  /** The constants by the texts of their {@code @JsonProperty} and {@code @JsonAlias}. */
  public static Map<String, Object> annotatedNames(Class<?> type) {
    Map<String, Object> all = new LinkedHashMap<>();
    for (Object constant : type.getEnumConstants()) {
      try {
        AnnotatedElement field = type.getField(((Enum<?>) constant).name());
        Stream.concat(Stream.of(field.getAnnotationsByType(JsonProperty.class)).map(JsonProperty::value),
            Stream.of(field.getAnnotationsByType(JsonAlias.class)).map(JsonAlias::value).flatMap(Stream::of))
            .filter(name -> !name.isEmpty()).forEach(name -> all.putIfAbsent(name, constant));
      } catch (NoSuchFieldException obfuscated) {
        return Map.of();
      }
    }
    return all;
  }

  private static String lowerCase(Object constant) {
    return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
  }
}
