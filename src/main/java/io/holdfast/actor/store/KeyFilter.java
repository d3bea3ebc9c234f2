package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import org.h2.mvstore.Cursor;

/**
 * A Bloom filter of the keys that one {@link ActorFile} has in some of its spaces. Nearly all idempotency keys are new,
 * and so is the key of an appended entry: the filter says so without the disk. It is only a cache, of a limited size.
 * It is built from the file when reads in vain have cost about as much as that, and again when it is full, which also
 * clears out the removed keys. Thread-safe.
 */
final class KeyFilter {
  /** A build reads so many keys in the time of one lookup. */
  private static final int KEYS_PER_MISS = 32;
  /** With so many keys in each word, about one new key in a hundred is looked up on disk. */
  private static final int KEYS_PER_WORD = 4;
  private static final int BITS_PER_KEY = 5;
  private static final int FEWEST_WORDS = 16_384;
  /** The filters of one kind take at most this part of the heap, and twice that while they are built anew. */
  private static final int PART_OF_HEAP = 64;
  /** So many keys are read before a flush gets its turn. */
  private static final int AT_ONCE = 16_384;
  /** After so many keys of other spaces, the rest of that space is skipped. It may have millions. */
  private static final int MOST_PASSED = 32;

  private static final class Bits {
    private final long[] words;
    private long keys;
    private long fullAt = Long.MAX_VALUE;

    Bits(int words) {
      this.words = new long[words];
    }

    void add(long hash) {
      words[place(hash)] |= mask(hash);
      keys++;
    }

    boolean mayHave(long hash) {
      return (words[place(hash)] & mask(hash)) == mask(hash);
    }

    private int place(long hash) {
      return (int) ((hash >>> Integer.SIZE) * words.length >>> Integer.SIZE);
    }

    private static long mask(long hash) {
      long mask = 0;
      for (int i = 0; i < BITS_PER_KEY; i++) {
        mask |= 1L << (hash >>> 6 * i); // a shift uses the lowest six bits
      }
      return mask;
    }
  }

  private final ActorFile file;
  private final IntSupplier partitions;
  private final LongPredicate covers;
  private Bits current; // this and the rest: guarded by this; null until the first is built
  private Bits next; // null unless one is being built
  private boolean isBuilding;
  private long misses; // since a build could have helped

  KeyFilter(ActorFile file, IntSupplier partitions, LongPredicate covers) {
    this.covers = covers;
    this.file = file;
    this.partitions = partitions;
  }

  private static long hash(long incarnation, byte[] key) {
    long hash = incarnation;
    for (byte each : key) {
      hash = hash * 0x9E3779B97F4A7C15L + each;
      hash ^= hash >>> 29;
    }
    return hash * 0x9E3779B97F4A7C15L ^ hash >>> Integer.SIZE;
  }

  /** Call this in the flush that writes the key. */
  synchronized void add(Space space, byte[] key) {
    if (current != null && covers.test(space.number())) {
      current.add(hash(space.incarnation(), key));
    }
    if (next != null && covers.test(space.number())) {
      next.add(hash(space.incarnation(), key));
    }
  }

  /** Returns false only if no flush has written this key. Does not block. */
  synchronized boolean mayHave(Space space, byte[] key) {
    return current == null || !covers.test(space.number()) || current.mayHave(hash(space.incarnation(), key));
  }

  /** A key was not found among so many in the file. Does not block. */
  void missed(long stored) {
    synchronized (this) {
      if (isBuilding || current != null && current.keys < current.fullAt || ++misses < stored / KEYS_PER_MISS
          || file.trouble() != null) {
        return;
      }
      isBuilding = true;
      misses = 0;
    }
    readOn(file.inBackground(() -> begin(stored)));
  }

  // ---------------------------------------------------------------- building it

  /** Blocks. Afterwards, each key is in the file, or goes to the next filter. Returns the first key to read. */
  private byte[] begin(long stored) {
    long mostWords = file.disk().heapBytes() / PART_OF_HEAP / partitions.getAsInt() / Long.BYTES;
    long words = Math.max(FEWEST_WORDS, stored); // so it has room for several times as many
    Bits empty = new Bits((int) Math.max(1, Math.min(words, Math.min(mostWords, Integer.MAX_VALUE / 2))));
    file.whileUnchanged(() -> {
      synchronized (this) {
        next = empty;
      }
    });
    return KeyRange.ALL.low();
  }

  /** After a failure, which the file reports itself, further misses begin it again. */
  private void readOn(Future<byte[]> step) {
    step.onComplete(from -> {
      if (from.result() == null) {
        end(from.succeeded());
      } else {
        readOn(file.inBackground(() -> file.read(open -> read(open, from.result()))));
      }
    });
  }

  /** Returns the key at which to go on, or null at the end. */
  private byte[] read(ActorMaps open, byte[] from) {
    Cursor<byte[], byte[]> keys = open.entries.cursor(from);
    int others = 0;
    for (int left = AT_ONCE; keys.hasNext(); left--) {
      byte[] whole = keys.next();
      if (left == 0) {
        return whole;
      }
      long incarnation = EntryBytes.numberIn(whole);
      byte[] inActor = afterNumber(whole);
      if (covers.test(EntryBytes.numberIn(inActor))) {
        synchronized (this) {
          next.add(hash(incarnation, afterNumber(inActor)));
        }
        others = 0;
      } else if (++others == MOST_PASSED) {
        others = 0;
        keys = open.entries.cursor(EntryBytes.aboveAll(
            Arrays.copyOf(whole, whole.length - inActor.length + EntryBytes.lengthOfNumber(inActor))));
      }
    }
    return null;
  }

  private static byte[] afterNumber(byte[] bytes) {
    return Arrays.copyOfRange(bytes, EntryBytes.lengthOfNumber(bytes), bytes.length);
  }

  private synchronized void end(boolean isComplete) {
    if (isComplete) { // one that is too small from the start is not built again and again
      next.fullAt = Math.max((long) KEYS_PER_WORD * next.words.length, 2 * next.keys);
      current = next;
    }
    next = null;
    isBuilding = false;
  }
}
