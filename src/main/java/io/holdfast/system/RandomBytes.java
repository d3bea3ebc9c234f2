package io.holdfast.system;

import java.security.SecureRandom;
import org.jetbrains.annotations.ApiStatus;

/** Bytes that nobody can guess, for keys, secrets and challenges. Thread-safe. */
@ApiStatus.Internal
public final class RandomBytes {
  private static final SecureRandom RANDOM = new SecureRandom();

  private RandomBytes() {
  }

  public static byte[] of(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
