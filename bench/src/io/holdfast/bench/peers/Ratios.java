package io.holdfast.bench.peers;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;

/** How the rates of two contestants compare whose rounds followed one another. */
public final class Ratios {
  private Ratios() {
  }

  /**
   * The median of the rounds' ratios, the worst of them, and the ratio of the two best rounds, which is the one least
   * disturbed by what else the machine does.
   */
  public static String of(double[] ours, double[] theirs) {
    double[] ratios = ratios(ours, theirs);
    return String.format(Locale.ROOT, "%.2f, %.2f, %.2f", median(ratios), ratios[0],
        Arrays.stream(ours).max().orElse(0) / Arrays.stream(theirs).max().orElse(1));
  }

  /** A row of the table of targets, with the median rates, and the median and range of the rounds' ratios. */
  public static String row(String work, String against, double[] ours, double[] theirs, double target) {
    return row(work, against, ours, theirs) + String.format(Locale.ROOT, " %.1f |", target);
  }

  /** The same without a target. */
  public static String row(String work, String against, double[] ours, double[] theirs) {
    double[] ratios = ratios(ours, theirs);
    return String.format(Locale.ROOT, "| %s | %s | %,.0f | %,.0f | %.2f (%.2f to %.2f) |", work, against,
        median(ours), median(theirs), median(ratios), ratios[0], ratios[ratios.length - 1]);
  }

  /** In ascending order. */
  private static double[] ratios(double[] ours, double[] theirs) {
    return IntStream.range(0, ours.length).mapToDouble(round -> ours[round] / theirs[round]).sorted().toArray();
  }

  public static double median(double[] figures) {
    double[] sorted = figures.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
