package io.holdfast.archive;

import java.io.IOException;
import java.io.InputStream;

/** The parts of a file as one stream. It asks for a part only when the one before has been read. */
final class Concatenation extends InputStream {
  interface Parts {
    /** Null after the last. */
    byte[] next() throws IOException;
  }

  private final Parts parts;
  private byte[] part = {};
  private int at;

  Concatenation(Parts parts) {
    this.parts = parts;
  }

  private boolean hasMore() throws IOException {
    while (part != null && at == part.length) {
      part = null; // so that two parts are not in the heap at once
      part = parts.next();
      at = 0;
    }
    return part != null;
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? part[at++] & 0xFF : -1;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    if (most == 0 || !hasMore()) {
      return most == 0 ? 0 : -1;
    }
    int count = Math.min(most, part.length - at);
    System.arraycopy(part, at, into, from, count);
    at += count;
    return count;
  }
}
