package io.holdfast.archive;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Checksums of files. */
final class Digests {
  /** Matches what {@link #inName} returns. */
  static final String PATTERN = "[0-9a-f]{32}";

  private Digests() {
  }

  static byte[] of(String algorithm, byte[] bytes) {
    try {
      return MessageDigest.getInstance(algorithm).digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
  }

  /** The first half of the SHA-256, which the name of each file contains. */
  static String inName(byte[] bytes) {
    return HexFormat.of().formatHex(of("SHA-256", bytes), 0, 16);
  }
}
