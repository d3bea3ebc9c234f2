package io.holdfast.archive;

import io.holdfast.system.Hashes;
import java.util.HexFormat;

/** Checksums of files. */
final class Digests {
  /** Matches what {@link #inName} returns. */
  static final String PATTERN = "[0-9a-f]{32}";

  private Digests() {
  }

  /** The first half of the SHA-256, which the name of each file contains. */
  static String inName(byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.digest("SHA-256").digest(bytes), 0, 16);
  }
}
