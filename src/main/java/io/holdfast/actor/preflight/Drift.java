package io.holdfast.actor.preflight;

import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds what a second round trip through a downgrade and its upgrade changes. The first may lose detail. What changes
 * again would change with every call. {@code drift.py} has the same rule.
 */
@ApiStatus.Internal
public final class Drift {
  /** Floats that differ by less than this fraction were only rounded. */
  private static final double ROUNDING = 1e-6;

  private Drift() {
  }

  /**
   * Returns the component that drifts, or "the value" if it has no components.
   *
   * @param once the value after one round trip
   * @param twice after two
   * @param repeated after the first one, made again. Where it differs, a conversion reads a clock or draws a number
   */
  public static Optional<String> in(Value once, Value twice, Value repeated) {
    if (once instanceof DictValue first && twice instanceof DictValue second && repeated instanceof DictValue again) {
      boolean hasSteadyKeys = first.entries().keySet().equals(again.entries().keySet());
      return Stream.concat(first.entries().keySet().stream(), second.entries().keySet().stream()).distinct()
          .filter(key -> hasSteadyKeys
              && in(first.entries().get(key), second.entries().get(key), again.entries().get(key)).isPresent())
          .findFirst().map(Value::toString);
    }
    return drifts(once, twice, repeated) ? Optional.of("the value") : Optional.empty();
  }

  private static boolean drifts(Value once, Value twice, Value repeated) {
    if (once instanceof ListValue first && twice instanceof ListValue second && repeated instanceof ListValue again
        && first.items().size() == again.items().size()) {
      return first.items().size() != second.items().size() || !counted(first.items()).equals(counted(second.items()))
          && IntStream.range(0, first.items().size())
              .anyMatch(at -> in(first.items().get(at), second.items().get(at), again.items().get(at)).isPresent());
    }
    return Objects.equals(once, repeated) && !Objects.equals(once, twice) && !isSameNumber(once, twice);
  }

  /** Items that have passed through a set come back in any order. */
  private static Map<String, Long> counted(List<Value> items) {
    return items.stream().collect(Collectors.groupingBy(ValueJson::toText, Collectors.counting()));
  }

  private static boolean isSameNumber(Value one, Value other) {
    if (one instanceof FloatValue first && other instanceof FloatValue second) {
      return !(Math.abs(first.value() - second.value()) > ROUNDING * Math.max(ROUNDING, Math.abs(first.value())));
    }
    try { // a decimal may gain zeros
      return JavaValues.toJava(one, BigDecimal.class).compareTo(JavaValues.toJava(other, BigDecimal.class)) == 0;
    } catch (RuntimeException noNumber) {
      return false;
    }
  }
}
