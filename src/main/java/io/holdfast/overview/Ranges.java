package io.holdfast.overview;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Writes numbers for people, however many there are: {@code 0-3, 7, 9 and 20 more}. */
@ApiStatus.Internal
public final class Ranges {
  private static final int MOST = 8;

  private Ranges() {
  }

  /** @param numbers in ascending order */
  public static String text(List<Integer> numbers) {
    List<String> ranges = new ArrayList<>();
    int next = 0;
    while (next < numbers.size() && ranges.size() < MOST) {
      int first = numbers.get(next);
      int last = first;
      while (++next < numbers.size() && numbers.get(next) == last + 1) {
        last++;
      }
      ranges.add(last == first ? String.valueOf(first) : first + "-" + last);
    }
    return String.join(", ", ranges) + (next < numbers.size() ? " and " + (numbers.size() - next) + " more" : "");
  }
}
