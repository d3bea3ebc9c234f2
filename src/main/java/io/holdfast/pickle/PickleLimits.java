package io.holdfast.pickle;

import org.jetbrains.annotations.ApiStatus;

/**
 * Limits on the memory and time that a pickle may take.
 *
 * @param containers lists, dicts, sets, tuples and instances in one pickle: one byte can create one, which takes about
 *     100 bytes of memory
 * @param expanded items of one pickle when shared parts count each time they are reached, in addition to the bytes of
 *     the pickle; a container, an item and each 8 bytes of text count as one. Sixty lists that each hold the previous
 *     one twice are 2^60 items for whoever compares or prints them
 * @param integerBytes bytes of one integer: the time for arithmetic and decimal digits grows faster than its length
 * @param outputBytes bytes of one pickle that is written
 */
@ApiStatus.Internal
public record PickleLimits(int containers, long expanded, int integerBytes, int outputBytes) {
  /** A million containers, sixteen million items, integers of 64 KiB, replies of 256 MiB. */
  public static final PickleLimits DEFAULT = new PickleLimits(1_000_000, 16_000_000, 1 << 16, 1 << 28);

  /** These limits for a pickle that is of no use if it has more bytes. */
  public PickleLimits writingAtMost(int bytes) {
    return new PickleLimits(containers, expanded, integerBytes, Math.min(bytes, outputBytes));
  }
}
