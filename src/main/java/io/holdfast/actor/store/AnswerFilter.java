package io.holdfast.actor.store;

import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.IntSupplier;
import org.h2.mvstore.Cursor;

/**
 * A Bloom filter of the {@link KeptAnswers} in one {@link ActorFile}. Nearly all idempotency keys are new, and the
 * filter says so without the disk. It is only a cache, of a limited size: a leader builds it from the file when a call
 * first needs it, and again when it is full, which also clears out the expired answers. Thread-safe.
 */
final class AnswerFilter {
  /** With so many answers in each word, about one new key in a hundred is looked up on disk. */
  private static final int ANSWERS_PER_WORD = 4;
  private static final int BITS_PER_ANSWER = 5;
  private static final int FEWEST_WORDS = 16_384;
  /** The filters of a host take at most this part of its heap, and twice that while they are built anew. */
  private static final int PART_OF_HEAP = 64;
  /** So many keys are read before a flush gets its turn. */
  private static final int AT_ONCE = 16_384;

  private static final class Bits {
    private final long[] words;
    private long answers;
    private long fullAt = Long.MAX_VALUE;

    Bits(int words) {
      this.words = new long[words];
    }

    void add(long hash) {
      words[place(hash)] |= mask(hash);
      answers++;
    }

    boolean mayHave(long hash) {
      return (words[place(hash)] & mask(hash)) == mask(hash);
    }

    private int place(long hash) {
      return (int) ((hash >>> Integer.SIZE) * words.length >>> Integer.SIZE);
    }

    private static long mask(long hash) {
      long mask = 0;
      for (int i = 0; i < BITS_PER_ANSWER; i++) {
        mask |= 1L << (hash >>> 6 * i); // a shift uses the lowest six bits
      }
      return mask;
    }
  }

  private final ActorFile file;
  private final IntSupplier partitions;
  private Bits current; // this and the rest: guarded by this; null until the first is built
  private Bits next; // null unless one is being built
  private boolean isBuilding;

  AnswerFilter(ActorFile file, IntSupplier partitions) {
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

  /** Call this after the store has the answer, so that a filter that is begun in between finds it there. */
  synchronized void add(long incarnation, byte[] key) {
    if (current != null) {
      current.add(hash(incarnation, key));
    }
    if (next != null) {
      next.add(hash(incarnation, key));
    }
  }

  /** Returns false only if the actor has no answer under this key. Does not block. */
  boolean mayHave(long incarnation, byte[] key) {
    boolean mayHave;
    boolean isDue;
    synchronized (this) {
      mayHave = current == null || current.mayHave(hash(incarnation, key));
      isDue = !isBuilding && (current == null || current.answers >= current.fullAt) && file.isUsed()
          && file.trouble() == null;
      isBuilding |= isDue;
    }
    if (isDue) {
      readOn(file.inBackground(this::begin));
    }
    return mayHave;
  }

  // ---------------------------------------------------------------- building it

  /** Blocks. Afterwards, each answer is in the file or in the next filter. Returns the first key to read. */
  private byte[] begin() {
    long mostWords = file.disk().heapBytes() / PART_OF_HEAP / partitions.getAsInt() / Long.BYTES;
    long stored = file.read(open -> open.entries.sizeAsLong());
    long words = Math.max(FEWEST_WORDS, stored); // so it has room for several times as many
    Bits empty = new Bits((int) Math.max(1, Math.min(words, Math.min(mostWords, Integer.MAX_VALUE / 2))));
    synchronized (this) {
      next = empty;
    }
    try {
      return file.whenFlushed(open -> KeyRange.ALL.low());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** After a failure, which the file reports itself, the next call begins again. */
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
    for (int left = AT_ONCE; keys.hasNext(); left--) {
      byte[] whole = keys.next();
      if (left == 0) {
        return whole;
      }
      long incarnation = EntryBytes.numberIn(whole);
      byte[] inActor = afterNumber(whole);
      if (KeptAnswers.isOwnSpace(EntryBytes.numberIn(inActor))) {
        synchronized (this) {
          next.add(hash(incarnation, afterNumber(inActor)));
        }
      } else { // answers come first, and the actor may have millions of entries
        keys = open.entries.cursor(EntryBytes.aboveAll(EntryBytes.number(incarnation)));
      }
    }
    return null;
  }

  private static byte[] afterNumber(byte[] bytes) {
    return Arrays.copyOfRange(bytes, EntryBytes.lengthOfNumber(bytes), bytes.length);
  }

  private synchronized void end(boolean isComplete) {
    if (isComplete) { // one that is too small from the start is not built again and again
      next.fullAt = Math.max((long) ANSWERS_PER_WORD * next.words.length, 2 * next.answers);
      current = next;
    }
    next = null;
    isBuilding = false;
  }
}
