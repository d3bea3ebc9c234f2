package io.holdfast.actor.history;

/**
 * The actors and entries that a history changes, in a fixed amount of memory. It is a Bloom filter, so it may name
 * more, which only makes the replay keep more.
 */
final class Touched {
  /** For a log that is read only once. */
  static final Touched ALL = new Touched(0);
  /** In place of a key: the actor changes. */
  static final String ACTOR = "actor";
  /** In place of a key: the object, which may be no actor, changes in a transaction of the history. */
  static final String PARTNER = "partner";
  /** In place of a key: some of its entries change. */
  static final String SOME_ENTRIES = "entries";
  /** In place of a key: all its entries go. */
  static final String ALL_ENTRIES = "";

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  private final long[] words;

  Touched(long bytes) {
    words = new long[(int) (bytes / Long.BYTES)];
  }

  void add(long incarnation, String key) {
    long hash = hash(has(incarnation, key) ? ~incarnation : incarnation, key);
    words[wordOf(hash)] |= bitsOf(hash);
  }

  boolean has(long incarnation, String key) {
    long hash = hash(incarnation, key);
    return words.length == 0 || (words[wordOf(hash)] & bitsOf(hash)) == bitsOf(hash);
  }

  boolean hasTwice(long incarnation, String key) {
    return has(~incarnation, key);
  }

  private static long hash(long incarnation, String key) {
    long hash = incarnation * GOLDEN;
    for (int i = 0; i < key.length(); i++) {
      hash = (hash ^ hash >>> Integer.SIZE ^ key.charAt(i)) * GOLDEN;
    }
    return hash ^ hash >>> Integer.SIZE;
  }

  private int wordOf(long hash) {
    return (int) ((hash >>> Integer.SIZE) % words.length);
  }

  private static long bitsOf(long hash) {
    return 1L << hash | 1L << (hash >>> 6) | 1L << (hash >>> 12);
  }
}
