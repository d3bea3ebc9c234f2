package io.holdfast.overview;

import java.util.Optional;

/**
 * How much of a quota is used on one host; in a cluster with partitions, on all of them.
 *
 * @param quota whose it is: {@code names shop/*} or {@code user ana}
 */
public record QuotaUse(String quota, Amount objects, Amount items, Amount bytes) {
  /**
   * One resource.
   *
   * @param limit empty if there is none
   */
  public record Amount(long used, Optional<Long> limit) {
    private double share() {
      return limit.map(most -> most == 0 ? 1 : (double) used / most).orElse(0.0);
    }
  }

  /** Of the resource that is closest to its limit: 1 when it is used up. */
  double share() {
    return Math.max(objects.share(), Math.max(items.share(), bytes.share()));
  }
}
