package io.holdfast.overview;

import io.holdfast.schema.ScalarKind;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * How many actors a search finds, and the sums of parts of their states.
 *
 * @param sums by path: each a whole number, a decimal or a float, as the class declares the part
 * @param read how many states the hosts have read
 * @param index the paths of the index that all partitions have used; empty if one has used none
 */
public record StateTotals(long count, Map<String, Value> sums, long read, List<String> index) {

  /**
   * Returns the sum of this path.
   *
   * @throws IllegalArgumentException if it was not asked for, or is not finite
   */
  public BigDecimal sum(String path) {
    if (!sums.containsKey(path)) {
      throw new IllegalArgumentException("there is no sum of '" + path + "'; pass that path to totals(…)");
    } else if (ScalarKind.DECIMAL.undeclared().read(sums.get(path)) instanceof BigDecimal finite) {
      return finite;
    }
    throw new IllegalArgumentException("the sum of '" + path + "' is not finite; read it from sums()");
  }
}
