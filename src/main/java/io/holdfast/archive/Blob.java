package io.holdfast.archive;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A file with data: a part of a snapshot, a part of a log, or a schema. Its name has the number of the round with which
 * it expires, and its checksum.
 */
record Blob(String name, int bytes) {
  static final String FOLDER = "data/";
  private static final Pattern NAME = Pattern.compile(FOLDER + "\\d{10}-" + Digests.PATTERN);

  Blob {
    if (!isOne(name)) {
      throw new IllegalArgumentException("it names a file outside of the archive");
    }
  }

  static Blob of(long round, byte[] content) {
    return new Blob(prefix(round) + Digests.inName(content), content.length);
  }

  /** What the names of a round's files begin with. */
  static String prefix(long round) {
    return String.format(Locale.ROOT, "%s%010d-", FOLDER, round);
  }

  static boolean isOne(String name) {
    return NAME.matcher(name).matches();
  }

  long round() {
    return Long.parseLong(name, FOLDER.length(), name.indexOf('-'), 10);
  }

  boolean has(byte[] content) {
    return content.length == bytes && name.endsWith(Digests.inName(content));
  }
}
