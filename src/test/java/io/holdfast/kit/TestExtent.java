package io.holdfast.kit;

import java.util.List;

/**
 * How much the tests do, by {@code -Dholdfast.tests}:
 *
 * <ul>
 *   <li>{@code quick}, the default: a few minutes' worth, enough to find a mistake before a commit
 *   <li>{@code long}: every test, on the oldest and the newest Python
 *   <li>{@code full}: also more samples, and every version of Python that is installed
 * </ul>
 */
public final class TestExtent {
  private static final String EXTENT = known(System.getProperty("holdfast.tests", "quick"));

  private TestExtent() {
  }

  private static String known(String extent) {
    if (!List.of("quick", "long", "full").contains(extent)) {
      throw new IllegalArgumentException("holdfast.tests is '" + extent + "'; use quick, long or full");
    }
    return extent;
  }

  public static boolean isQuick() {
    return EXTENT.equals("quick");
  }

  public static boolean isFull() {
    return EXTENT.equals("full");
  }

  /** The second value in a full run, else the first. */
  public static int of(int usual, int full) {
    return isFull() ? full : usual;
  }

  /** The value for a quick, a long or a full run. */
  public static int of(int quick, int usual, int full) {
    return isQuick() ? quick : of(usual, full);
  }

  /** The newest; in a long run also the oldest, in a full run all. @param versions the oldest first */
  public static <T> List<T> some(List<T> versions) {
    int last = versions.size() - 1;
    return isFull() || last <= 0 ? versions : EXTENT.equals("long") ? List.of(versions.get(0), versions.get(last))
        : List.of(versions.get(last));
  }
}
