package io.holdfast.actor.search;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.schema.ScalarKind;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import org.jetbrains.annotations.ApiStatus;

/**
 * A sum that does not depend on the order of its numbers, because even floats are rounded only at the end.
 *
 * @param beyond the sum of the numbers that are not finite; 0 if there are none
 */
@ApiStatus.Internal
public record ExactSum(BigDecimal finite, double beyond, ScalarKind kind) {
  /** On each side of the point. Adding 1 to 1E+999999999 would fill the heap. */
  private static final int MOST_DIGITS = 400;

  /** Takes a {@code BigDecimal}, or a {@code Double} that is not finite. */
  public static ExactSum of(Number number, ScalarKind kind) {
    if (!(number instanceof BigDecimal exact)) {
      return new ExactSum(BigDecimal.ZERO, number.doubleValue(), ScalarKind.REAL);
    } else if (exact.scale() > MOST_DIGITS || (long) exact.precision() - exact.scale() > MOST_DIGITS) {
      throw new TooLarge("a sum takes numbers with at most " + MOST_DIGITS + " digits on each side of the point; "
          + "exclude the others with a condition");
    }
    return new ExactSum(exact, 0, kind == ScalarKind.WHOLE && exact.scale() > 0 ? ScalarKind.DECIMAL : kind);
  }

  public ExactSum plus(ExactSum other) {
    return new ExactSum(finite.add(other.finite), beyond + other.beyond,
        kind == ScalarKind.WHOLE || other.kind == ScalarKind.REAL ? other.kind : kind);
  }

  Value shown() {
    return switch (kind) {
      case WHOLE -> Value.of(finite.toBigIntegerExact());
      case DECIMAL -> PythonLiteral.of(finite);
      default -> Value.of(beyond != 0 ? beyond : finite.doubleValue());
    };
  }
}
