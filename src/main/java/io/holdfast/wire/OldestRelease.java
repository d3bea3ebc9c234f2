package io.holdfast.wire;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The oldest release that may be at the other end of a bridge, or in the same cluster. The handshake checks it on both
 * sides. Code that only this release needs names this class, and goes when the release is raised.
 */
@ApiStatus.Internal
public final class OldestRelease {
  public static final String NAME = "0.9";
  /** The release whose protocol the Java client follows. The other clients have the same two constants. */
  public static final String OF_CLIENT = "1.0";
  private static final Pattern VERSION = Pattern.compile("(?:holdfast/)?(\\d{1,9})\\.(\\d{1,9})");

  private OldestRelease() {
  }

  /** @param version such as {@code 0.8} or {@code holdfast/0.8.0}. A text without a number is not too old */
  public static boolean excludes(String version) {
    int[] theirs = numbers(version);
    return theirs != null && Arrays.compare(theirs, numbers(NAME)) < 0;
  }

  private static int[] numbers(String version) {
    Matcher found = VERSION.matcher(version);
    return found.lookingAt() ? new int[] {Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))} : null;
  }
}
