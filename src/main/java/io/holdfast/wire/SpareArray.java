package io.holdfast.wire;

import java.lang.ref.SoftReference;
import org.jetbrains.annotations.ApiStatus;

/**
 * A large array that the decoders of one event loop use one after another, because creating an array of ten megabytes
 * takes about as long as filling it. The garbage collector may drop it when memory is short. Not thread-safe.
 */
@ApiStatus.Internal
public final class SpareArray {
  /** Shorter messages come in at most a few reads. */
  private static final int SMALLEST = 1 << 20;
  private static final int LARGEST = 1 << 24;

  private SoftReference<byte[]> kept = new SoftReference<>(null);

  /** Returns the array, with old content, if it has at least this size; otherwise null. Then it is the caller's. */
  byte[] take(int size) {
    byte[] there = size < SMALLEST ? null : kept.get();
    if (there == null || there.length < size) {
      return null;
    }
    kept.clear();
    return there;
  }

  /** Keeps an array that the caller does not need any more. */
  void give(byte[] array) {
    if (array.length >= SMALLEST && array.length <= LARGEST) {
      byte[] there = kept.get();
      if (there == null || there.length < array.length) {
        kept = new SoftReference<>(array);
      }
    }
  }
}
