package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.BadJournal;
import io.holdfast.object.Loop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.h2.mvstore.Cursor;
import org.jetbrains.annotations.ApiStatus;

/**
 * The entries of all actors in one copy of a partition. Changes gather in the heap, in front of the {@link ActorFile},
 * until a flush has written them. Without a disk they stay there. Thread-safe; only methods that say so block.
 *
 * <p>Entries of one actor and name are a {@link Space}. To clear them is to forget its number, and the file is purged
 * afterwards, a slice at a time.
 */
@ApiStatus.Internal
public final class EntryStore {
  /** What the heap needs for a change, beside its key and value. */
  private static final int AROUND_CHANGE = 80;
  private static final int AROUND_SPACE = 200;
  /** Of the heap for idle actors, so many parts wait for a flush. Three times that, while the disk lags. */
  private static final int PARTS = 4;
  private static final int PURGED_AT_ONCE = 16_384;
  private static final int PURGED_BYTES_AT_ONCE = 8 << 20;
  /** A range that has to skip more removed keys has them flushed. Else taking from one end would get ever slower. */
  private static final int MOST_SKIPPED = 512;
  /** After a failed write, a replay tries the next when it has so much more. */
  private static final int RETRY_BYTES = 64 << 10;
  private static final long RETRY_MS = 1_000;
  private static final long LEAST_UNWRITTEN_BYTES = 1 << 20;

  /** Its number is never used again. */
  public record Space(long incarnation, long number) {
    private byte[] prefix() {
      return EntryBytes.join(EntryBytes.number(incarnation), EntryBytes.number(number));
    }
  }

  private static final class Changes {
    private final NavigableMap<byte[], byte[]> byKey = new ConcurrentSkipListMap<>(EntryBytes.ORDER);
    private long bytes = AROUND_SPACE;
  }

  /** Where the entries of a space are, the latest changes first. */
  private record Layers(List<NavigableMap<byte[], byte[]>> inHeap, boolean isOnDisk) {
    /** Null if the heap does not know. */
    byte[] get(byte[] key) {
      for (NavigableMap<byte[], byte[]> layer : inHeap) {
        byte[] stored = layer.get(key);
        if (stored != null) {
          return stored;
        }
      }
      return isOnDisk ? null : EntryBytes.REMOVED;
    }
  }

  final AnswerFilter answers;
  private final ActorFile file;
  private final IntSupplier partitions;
  private volatile boolean takesAllMessages;
  private Map<Space, Changes> fresh = new HashMap<>(); // this and the rest: guarded by this
  private Map<Space, Changes> writing = Map.of(); // never changed; stays until a flush has succeeded
  private final Deque<Space> forgotten = new ArrayDeque<>(); // that the file may still have
  private final List<Promise<Void>> waiting = new ArrayList<>(); // for room
  private long freshBytes;
  private long writingBytes;
  private long retryBytes;
  private boolean isOnDisk; // whether a flush has written any
  private boolean isFlushPlanned;
  private boolean isClosed;
  private Loop loop; // null during a replay

  EntryStore(ActorFile file, IntSupplier partitions) {
    this.file = file;
    this.partitions = partitions;
    answers = new AnswerFilter(file, partitions);
  }

  /** The replay is over. From now on, a failed write is tried again by the clock. */
  public void lead(Loop clock) {
    synchronized (this) {
      loop = clock;
    }
    flushIfDue();
  }

  /** The file is that of a checkpoint, or will be rebuilt from the journal. */
  synchronized void takeOver(boolean hasEntries) {
    isOnDisk = hasEntries;
  }

  /** A rebuilt file serves the actors of a running table, and cannot know which of their messages are stubs. */
  void takeAllMessages() {
    takesAllMessages = true;
  }

  /** An actor with more bytes of messages keeps them here. See {@link MessageBodies}. */
  long inlineBytes() {
    return takesAllMessages ? Math.min(MessageBodies.SMALLEST, file.disk().inlineBytes()) : file.disk().inlineBytes();
  }

  /** Whether the heap has no changes. */
  synchronized boolean isEmpty() {
    return fresh.isEmpty() && writing.isEmpty();
  }

  /** Those that are still to be purged from the file. */
  synchronized List<Space> forgotten() {
    return List.copyOf(forgotten);
  }

  // ---------------------------------------------------------------- changes

  /** @param changes by key; {@link EntryBytes#REMOVED} to remove one */
  void write(Space space, List<Map.Entry<byte[], byte[]>> changes) {
    synchronized (this) {
      Changes own = fresh.get(space);
      freshBytes -= own == null ? 0 : own.bytes;
      own = own == null ? new Changes() : own;
      fresh.put(space, own);
      for (Map.Entry<byte[], byte[]> change : changes) {
        byte[] key = change.getKey();
        boolean leavesNothing = change.getValue() == EntryBytes.REMOVED && !mayBeBelow();
        byte[] before = leavesNothing ? own.byKey.remove(key) : own.byKey.put(key, change.getValue());
        own.bytes += (leavesNothing ? 0 : weigh(key, change.getValue())) - (before == null ? 0 : weigh(key, before));
      }
      freshBytes += own.bytes;
    }
    file.flushLater();
    flushIfDue();
  }

  private static long weigh(byte[] key, byte[] stored) {
    return AROUND_CHANGE + key.length + stored.length;
  }

  private boolean mayBeBelow() {
    return isOnDisk || !writing.isEmpty();
  }

  /** Nobody needs the entries any more. Takes no time, however many there are. */
  void forget(Space space) {
    synchronized (this) {
      Changes own = fresh.remove(space);
      freshBytes -= own == null ? 0 : own.bytes;
      if (mayBeBelow()) {
        forgotten.add(space);
      }
    }
    flushIfDue();
  }

  /** Removing frees space, so it goes on while the disk is full. But the heap has each removed key until a flush. */
  public boolean takesRemovalsUnwritten() {
    return file.trouble() != null
        && heapBytes() < Math.max(LEAST_UNWRITTEN_BYTES, 2 * file.disk().idleBytes()) / partitions.getAsInt();
  }

  /** Completes, on any thread, when the disk has kept up. Fails if it cannot be written. */
  public synchronized Future<Void> room() {
    String trouble = file.trouble();
    if (trouble != null) {
      return Future.failedFuture(new Unavailable("the call had no effect: " + trouble));
    }
    return lags() && !isClosed ? Future.future(waiting::add) : Future.succeededFuture();
  }

  /** As {@link #room}, for a replay. Blocks. @throws BadJournal if neither the disk nor the heap takes more */
  void awaitRoom() {
    try {
      if (lags()) {
        file.flush();
      }
    } catch (UncheckedIOException e) {
      if (heapBytes() > Runtime.getRuntime().maxMemory() / 2) {
        throw new BadJournal("the entries of actors do not fit into the heap, and " + file.trouble(), e);
      }
    }
  }

  private synchronized long heapBytes() {
    return freshBytes + writingBytes;
  }

  private long dueBytes() {
    return file.disk().idleBytes() / PARTS / partitions.getAsInt();
  }

  private synchronized boolean lags() {
    return freshBytes > retryBytes && freshBytes / 2 > dueBytes();
  }

  // ---------------------------------------------------------------- flushes

  private void flushIfDue() {
    boolean isDue;
    synchronized (this) {
      isDue = (loop != null || retryBytes == 0) && (freshBytes > dueBytes() || !forgotten.isEmpty() || retryBytes > 0);
    }
    if (isDue) {
      flushSoon();
    }
  }

  private void flushSoon() {
    synchronized (this) {
      if (isFlushPlanned || isClosed || !file.disk().exists()) {
        return;
      }
      isFlushPlanned = true;
    }
    file.inBackground(() -> {
      file.flush();
      return null;
    }).onComplete(flushed -> {
      Loop clock;
      synchronized (this) {
        clock = flushed.succeeded() ? null : loop;
      }
      if (clock == null) {
        planNext();
      } else {
        clock.run(() -> clock.after(RETRY_MS, this::planNext));
      }
    });
  }

  private void planNext() {
    synchronized (this) {
      isFlushPlanned = false;
    }
    flushIfDue();
  }

  /** The part of one flush of the file. They do not overlap. */
  final class Flush {
    private final Map<Space, Changes> changes;
    private final List<Space> toPurge;
    private int purged; // so many of them are gone

    private Flush(Map<Space, Changes> changes, List<Space> toPurge) {
      this.changes = changes;
      this.toPurge = toPurge;
    }

    /** Blocks. @param setter of a key in the file, to null to remove it */
    void write(ActorMaps open, BiConsumer<byte[], byte[]> setter) {
      Map<byte[], Changes> inOrder = new TreeMap<>(EntryBytes.ORDER);
      changes.forEach((space, own) -> inOrder.put(space.prefix(), own));
      inOrder.forEach((prefix, own) -> own.byKey.forEach((key, stored) ->
          setter.accept(EntryBytes.join(prefix, key), stored == EntryBytes.REMOVED ? null : stored)));
      long bytes = 0;
      for (int count = 0; purged < toPurge.size() && count < PURGED_AT_ONCE && bytes < PURGED_BYTES_AT_ONCE;) {
        Space space = toPurge.get(purged);
        Found slice = open.read(() -> EntryScan.read(new Asked(KeyRange.ALL, false, PURGED_AT_ONCE, 1 << 20),
            List.of(onDisk(open, space, KeyRange.ALL, false))));
        byte[] prefix = space.prefix();
        slice.entries().forEach(entry -> setter.accept(EntryBytes.join(prefix, entry.getKey()), null));
        count += slice.entries().size();
        bytes += slice.bytes();
        purged += slice.hasMore() ? 0 : 1;
      }
    }

    /** @param isCommitted false if it has failed */
    void end(boolean isCommitted) {
      List<Promise<Void>> woken;
      synchronized (EntryStore.this) {
        retryBytes = isCommitted || changes.isEmpty() && toPurge.isEmpty() ? 0 : freshBytes + RETRY_BYTES;
        if (isCommitted) {
          isOnDisk |= !changes.isEmpty();
          writing = Map.of();
          writingBytes = 0;
          for (int i = 0; i < purged; i++) {
            forgotten.poll();
          }
        }
        woken = List.copyOf(waiting);
        waiting.clear();
      }
      woken.forEach(one -> (isCommitted ? Future.<Void>succeededFuture() : room()).onComplete(one));
      flushIfDue();
    }
  }

  /** After a failure it has the same changes again. */
  synchronized Flush beginFlush() {
    if (writing.isEmpty() && !fresh.isEmpty()) {
      writing = fresh;
      writingBytes = freshBytes;
      fresh = new HashMap<>();
      freshBytes = 0;
    }
    return new Flush(writing, forgotten.stream().limit(PURGED_AT_ONCE).toList());
  }

  void close() {
    List<Promise<Void>> woken;
    synchronized (this) {
      isClosed = true;
      fresh = new HashMap<>();
      writing = Map.of();
      woken = List.copyOf(waiting);
      waiting.clear();
    }
    woken.forEach(one -> one.fail(givenUp()));
  }

  private static Unavailable givenUp() {
    return new Unavailable("this host does not run these actors any more; try again");
  }

  // ---------------------------------------------------------------- reading

  private synchronized Layers layers(Space space) {
    if (isClosed) {
      throw givenUp();
    }
    return new Layers(Stream.of(fresh.get(space), writing.get(space)).filter(Objects::nonNull).map(own -> own.byKey)
        .toList(), isOnDisk);
  }

  /**
   * Looks up keys of a space that does not change meanwhile. Completes on any thread.
   *
   * @param keep gets each key with its value, or with null, and gives what is needed of them. Must not throw
   */
  public <T> Future<List<T>> find(Space space, List<byte[]> keys, BiFunction<byte[], byte[], T> keep) {
    return Future.succeededFuture().compose(now -> {
      Layers layers = layers(space);
      Function<ActorMaps, List<T>> lookUp = open -> keys.stream().map(key -> {
        byte[] known = layers.get(key);
        return keep.apply(key, known == null ? open.entries.get(EntryBytes.join(space.prefix(), key))
            : known == EntryBytes.REMOVED ? null : known);
      }).toList();
      return keys.stream().allMatch(key -> layers.get(key) != null) ? Future.succeededFuture(lookUp.apply(null))
          : file.soon(() -> file.read(lookUp));
    });
  }

  /** Returns the values that one key has in spaces that do not change meanwhile. Completes on any thread. */
  Future<List<byte[]>> findInEach(List<Space> spaces, byte[] key) {
    Supplier<List<byte[]>> lookUp = () -> spaces.stream().map(space -> findNow(space, key)).filter(Objects::nonNull)
        .toList();
    return Future.succeededFuture().compose(now -> {
      List<byte[]> found = new ArrayList<>(0);
      for (Space space : spaces) {
        byte[] known = layers(space).get(key);
        if (known == null) {
          return file.soon(lookUp);
        } else if (known != EntryBytes.REMOVED) {
          found.add(known);
        }
      }
      return Future.succeededFuture(found);
    });
  }

  /** Blocks. Returns null if there is no such key. */
  byte[] findNow(Space space, byte[] key) {
    byte[] known = layers(space).get(key);
    return known == null ? file.read(open -> open.entries.get(EntryBytes.join(space.prefix(), key)))
        : known == EntryBytes.REMOVED ? null : known;
  }

  /** Completes on any thread. @param above changes that the store does not have, all within the range */
  public Future<Found> scan(Space space, Asked asked, List<Map.Entry<byte[], byte[]>> above) {
    return Future.succeededFuture().compose(now -> {
      Layers layers = layers(space);
      return layers.isOnDisk ? file.soon(() -> scan(space, layers(space), asked, above))
          : Future.succeededFuture(scan(space, layers, asked, above));
    });
  }

  /** Blocks. An entry that changes meanwhile comes as it was before or after that. */
  public Found scanNow(Space space, Asked asked) {
    return scan(space, layers(space), asked, List.of());
  }

  private Found scan(Space space, Layers layers, Asked asked, List<Map.Entry<byte[], byte[]>> above) {
    Function<ActorMaps, Found> read = open -> {
      List<Iterator<Map.Entry<byte[], byte[]>>> all = new ArrayList<>(List.of(above.iterator()));
      layers.inHeap.forEach(layer -> all.add(asked.range().of(layer, asked.descending()).entrySet().iterator()));
      if (open != null) {
        all.add(onDisk(open, space, asked.range(), asked.descending()));
      }
      return EntryScan.read(asked, all);
    };
    Found found = asked.range().isEmpty() ? Found.NOTHING : layers.isOnDisk ? file.read(read) : read.apply(null);
    if (found.skipped() - above.size() > MOST_SKIPPED) {
      flushSoon();
    }
    return found;
  }

  private static Iterator<Map.Entry<byte[], byte[]>> onDisk(ActorMaps open, Space space, KeyRange range,
      boolean descending) {
    byte[] prefix = space.prefix();
    byte[] low = EntryBytes.join(prefix, range.low());
    byte[] high = EntryBytes.join(prefix, range.high());
    Cursor<byte[], byte[]> keys = open.entries.cursor(descending ? high : low, descending ? low : high, descending);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return keys.hasNext();
      }

      @Override
      public Map.Entry<byte[], byte[]> next() {
        byte[] key = keys.next(); // a cursor includes both of its ends
        return Map.entry(Arrays.copyOfRange(key, prefix.length, key.length),
            Arrays.equals(key, high) ? EntryBytes.REMOVED : keys.getValue());
      }
    };
  }
}
