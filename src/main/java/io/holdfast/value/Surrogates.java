package io.holdfast.value;

import org.jetbrains.annotations.ApiStatus;

/** Finds the half of a surrogate pair that stands alone. UTF-8 cannot encode it. */
@ApiStatus.Internal
public final class Surrogates {
  private static final int BLOCK = 1_024;
  /** Makes a sum of 17 bits of a surrogate, and of no lower character. */
  private static final int LIFT = 0x10000 - Character.MIN_SURROGATE;

  private Surrogates() {
  }

  public static boolean hasLone(String text) {
    for (int i = text.length() < BLOCK ? 0 : lowPrefix(text); i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
          return true;
        }
        i++;
      }
    }
    return false;
  }

  /** The length of the first blocks without a surrogate. A loop without branches is five times as fast. */
  private static int lowPrefix(String text) {
    char[] block = new char[BLOCK];
    int from = 0;
    for (; from <= text.length() - BLOCK; from += BLOCK) {
      text.getChars(from, from + BLOCK, block, 0);
      int bits = 0;
      for (char each : block) {
        bits |= each + LIFT;
      }
      if (bits > Character.MAX_VALUE) {
        break;
      }
    }
    return from;
  }
}
