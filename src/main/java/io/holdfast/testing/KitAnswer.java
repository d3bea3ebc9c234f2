package io.holdfast.testing;

import io.holdfast.error.HoldfastException;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.Serializable;
import java.util.Map;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a call has returned or thrown.
 *
 * @param thrown the class of the exception; null if the call has returned
 * @param text the result as JSON, or the exception's message
 */
@ApiStatus.Internal
public record KitAnswer(String thrown, String text) implements Serializable {
  static KitAnswer of(Value result) {
    return new KitAnswer(null, ValueJson.toText(result));
  }

  static KitAnswer of(Throwable failure) {
    return new KitAnswer(failure.getClass().getName(), failure.getMessage());
  }

  public Value value() {
    return ValueJson.fromText(text);
  }

  /** Messages are not compared, because they often show identities. */
  boolean isSameAs(KitAnswer other) {
    return thrown != null ? thrown.equals(other.thrown)
        : other.thrown == null && (text.equals(other.text) || value().equals(other.value()));
  }

  boolean differsOnlyInOrder(KitAnswer other) {
    return thrown == null && other.thrown == null && unordered(value()).equals(unordered(other.value()));
  }

  private static Object unordered(Value value) {
    if (value instanceof ListValue list) {
      return list.items().stream().collect(Collectors.groupingBy(KitAnswer::unordered, Collectors.counting()));
    }
    return !(value instanceof DictValue dict) ? value
        : dict.entries().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
            entry -> unordered(entry.getValue())));
  }

  @Override
  public String toString() {
    return thrown == null ? "returns " + HoldfastException.shortened(text)
        : "throws " + thrown + (text == null ? "" : " (" + text + ")");
  }
}
