package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.actor.store.SpaceChanges.FewChanges;
import io.holdfast.actor.store.SpaceChanges.ManyChanges;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.BadJournal;
import io.holdfast.object.loop.Loop;
import io.holdfast.system.MappedIterator;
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
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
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
  /** Of {@link GatheredChanges}, in one flush. Others wait for it, so it is short. */
  private static final int SLICE_BYTES = 768 << 10;
  /** Of the heap for idle actors, so many parts wait for a flush. Three times that, while the disk lags. */
  private static final int PARTS = 4;
  /** After so many without a change, the heap is given back. */
  private static final int QUIET_UPKEEPS = 6;
  private static final int PURGED_AT_ONCE = 16_384;
  private static final int PURGED_BYTES_AT_ONCE = 8 << 20;
  /** A range that has to skip more removed keys has them flushed. Else taking from one end would get ever slower. */
  private static final int MOST_SKIPPED = 512;
  /** After a failed write, a replay tries the next when it has so much more. */
  private static final int RETRY_BYTES = 64 << 10;
  private static final long RETRY_MS = 1_000;
  private static final long LEAST_UNWRITTEN_BYTES = 1 << 20;

  /** Its number is never used again. */
  public record Space(long incarnation, long number) implements Comparable<Space> {
    @Override
    public int compareTo(Space other) {
      return compareTo(other.incarnation, other.number);
    }

    int compareTo(long otherIncarnation, long otherNumber) {
      return incarnation != otherIncarnation ? Long.compare(incarnation, otherIncarnation)
          : Long.compare(number, otherNumber);
    }

    private byte[] prefix() {
      return EntryBytes.join(EntryBytes.number(incarnation), EntryBytes.number(number));
    }
  }

  /** Where the entries of a space are. Each layer hides those after it. */
  private record Layers(SpaceChanges latest, SpaceChanges writing, boolean isOnDisk) {
  }

  /** The changes that the file lacks. Release each page when it is read. */
  record Unwritten(Map<Space, SpaceChanges> fresh, List<GatheredPage> gathered) {
  }

  private final KeyFilter answerKeys;
  private final KeyFilter entryKeys;
  private final ActorFile file;
  private final IntSupplier partitions;
  private volatile boolean takesAllMessages;
  private Map<Space, SpaceChanges> fresh = new HashMap<>(); // this and the rest: guarded by this
  private GatheredChanges gathered = new GatheredChanges(); // of other spaces than those
  private Map<Space, SpaceChanges> writing = Map.of(); // never changed; stays until a flush has succeeded
  private final Deque<Space> forgotten = new ArrayDeque<>(); // that the file may still have
  private final List<Promise<Void>> waiting = new ArrayList<>(); // for room
  private long freshBytes;
  private long writingBytes;
  private long retryBytes;
  private boolean isOnDisk; // whether a flush has written any
  private boolean isFlushPlanned;
  private boolean isSliceDue;
  private int quietUpkeeps; // since the latest change
  private boolean isClosed;
  private Loop loop; // null during a replay

  EntryStore(ActorFile file, IntSupplier partitions) {
    this.file = file;
    this.partitions = partitions;
    answerKeys = new KeyFilter(file, partitions, KeptAnswers::isOwnSpace);
    entryKeys = new KeyFilter(file, partitions, space -> space > 0);
  }

  private KeyFilter filterOf(Space space) {
    return KeptAnswers.isOwnSpace(space.number) ? answerKeys : entryKeys;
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
    return fresh.isEmpty() && writing.isEmpty() && gathered.heapBytes() == 0;
  }

  synchronized long gatheredBytes() {
    return gathered.heapBytes();
  }

  boolean usesSpareHeap() {
    return gatheredBytes() > dueBytes();
  }

  /** Call this after a flush has succeeded, and before the next. */
  synchronized Unwritten unwritten() {
    requireOpen();
    return new Unwritten(new HashMap<>(fresh), gathered.share());
  }

  /** Those that are still to be purged from the file. */
  synchronized List<Space> forgotten() {
    return List.copyOf(forgotten);
  }

  // ---------------------------------------------------------------- changes

  /** @param changes by key; {@link EntryBytes#REMOVED} to remove one */
  void write(Space space, List<Map.Entry<byte[], byte[]>> changes) {
    long roomBytes = roomToGather();
    boolean isDue;
    synchronized (this) {
      quietUpkeeps = 0;
      if (gathered.heapBytes() >= roomBytes || fresh.containsKey(space) || !gathered.add(space, changes)) {
        writeFresh(space, changes);
      }
      isDue = !isFlushPlanned && isFlushDue(roomBytes);
    }
    file.flushLater();
    if (isDue) {
      flushSoon();
    }
  }

  private void writeFresh(Space space, List<Map.Entry<byte[], byte[]>> changes) {
    ManyChanges before = (ManyChanges) fresh.get(space);
    ManyChanges own = before == null ? new ManyChanges() : before;
    if (before == null) {
      fresh.put(space, own);
      gathered.remove(space).in(KeyRange.ALL, false).forEachRemaining(each -> own.set(each.getKey(), each.getValue()));
    } else {
      freshBytes -= own.heapBytes();
    }
    for (Map.Entry<byte[], byte[]> change : changes) {
      own.set(change.getKey(), change.getValue() == EntryBytes.REMOVED && !mayBeBelow() ? null : change.getValue());
    }
    freshBytes += own.heapBytes();
  }

  /** A rebuild has no other result than its file. */
  private long roomToGather() {
    long ofHost = takesAllMessages ? 0 : file.disk().gatheredBytes();
    return ofHost == 0 ? 0 : ofHost / partitions.getAsInt();
  }

  private boolean mayBeBelow() {
    return isOnDisk || !writing.isEmpty();
  }

  /** Nobody needs the entries any more. Takes no time, however many there are. */
  void forget(Space space) {
    synchronized (this) {
      gathered.remove(space);
      ManyChanges own = (ManyChanges) fresh.remove(space);
      freshBytes -= own == null ? 0 : own.heapBytes();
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

  /** Called every few seconds while there are changes. Each gathered one is written at last, however few follow. */
  synchronized void upkeep() {
    isSliceDue = true;
    quietUpkeeps = Math.min(quietUpkeeps + 1, QUIET_UPKEEPS);
  }

  /** The last eighth of the room is for what comes while a slice is written. */
  private boolean hasGatheredEnough(long roomBytes) {
    return gathered.heapBytes() > (quietUpkeeps == QUIET_UPKEEPS ? 0 : roomBytes - roomBytes / 8);
  }

  private synchronized boolean isFlushDue(long roomBytes) {
    return (loop != null || retryBytes == 0)
        && (freshBytes > dueBytes() || !forgotten.isEmpty() || retryBytes > 0 || hasGatheredEnough(roomBytes));
  }

  private void flushIfDue() {
    if (isFlushDue(roomToGather())) {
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
    private final Map<Space, SpaceChanges> changes;
    private final List<Space> toPurge;
    private int purged; // so many of them are gone

    private Flush(Map<Space, SpaceChanges> changes, List<Space> toPurge) {
      this.changes = changes;
      this.toPurge = toPurge;
    }

    Map<Space, SpaceChanges> changes() {
      return changes;
    }

    /** Returns the spaces of which {@link #write} has removed the last entries. */
    List<Space> purged() {
      return toPurge.subList(0, purged);
    }

    /** Blocks. @param setter of a key in the file, to null to remove it */
    void write(ActorMaps open, BiConsumer<byte[], byte[]> setter) {
      new TreeMap<>(changes).forEach((space, own) -> {
        byte[] prefix = space.prefix();
        own.in(KeyRange.ALL, false).forEachRemaining(change -> {
          byte[] stored = change.getValue() == EntryBytes.REMOVED ? null : change.getValue();
          if (stored != null) {
            filterOf(space).add(space, change.getKey());
          }
          setter.accept(EntryBytes.join(prefix, change.getKey()), stored);
        });
      });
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
    if (writing.isEmpty()) {
      long roomBytes = roomToGather();
      writing = fresh;
      writingBytes = freshBytes + gathered.takeSlice(!isSliceDue && !hasGatheredEnough(roomBytes) ? 0
          : roomBytes == 0 ? SLICE_BYTES : Math.min(SLICE_BYTES, 1 + roomBytes / 4), writing);
      isSliceDue = false;
      fresh = new HashMap<>();
      freshBytes = 0;
    }
    return new Flush(writing, forgotten.stream().limit(PURGED_AT_ONCE).toList());
  }

  void close() {
    List<Promise<Void>> woken;
    synchronized (this) {
      isClosed = true;
      gathered = new GatheredChanges();
      fresh = new HashMap<>();
      writing = Map.of();
      woken = List.copyOf(waiting);
      waiting.clear();
    }
    woken.forEach(one -> one.fail(givenUp()));
  }

  private void requireOpen() {
    if (isClosed) {
      throw givenUp();
    }
  }

  private static Unavailable givenUp() {
    return new Unavailable("this host does not run these actors any more; try again");
  }

  // ---------------------------------------------------------------- reading

  private synchronized Layers layers(Space space) {
    requireOpen();
    SpaceChanges many = fresh.get(space);
    return new Layers(many != null ? many : gathered.of(space).copy(), writing.get(space), isOnDisk);
  }

  /** Returns {@link EntryBytes#REMOVED} if there is no such key, and null if only the disk knows. */
  private synchronized byte[] inHeap(Space space, byte[] key) {
    requireOpen();
    SpaceChanges many = fresh.get(space);
    byte[] stored = (many != null ? many : gathered.of(space)).get(key);
    stored = stored != null ? stored : writing.getOrDefault(space, FewChanges.NONE).get(key);
    return stored != null || isOnDisk && filterOf(space).mayHave(space, key) ? stored : EntryBytes.REMOVED;
  }

  /** Blocks. Returns null if the file does not have the key. */
  private byte[] inFile(ActorMaps open, Space space, byte[] key) {
    byte[] stored = open.entries.get(EntryBytes.join(space.prefix(), key));
    if (stored == null) {
      filterOf(space).missed(open.entries.sizeAsLong());
    }
    return stored;
  }

  /**
   * Looks up keys of a space that does not change meanwhile. Completes on any thread.
   *
   * @param keep gets each key with its value, or with null, and gives what is needed of them. Must not throw
   */
  public <T> Future<List<T>> find(Space space, List<byte[]> keys, BiFunction<byte[], byte[], T> keep) {
    return Future.succeededFuture().compose(now -> {
      byte[][] known = new byte[keys.size()][];
      boolean needsDisk = false;
      for (int i = 0; i < known.length; i++) {
        known[i] = inHeap(space, keys.get(i));
        needsDisk |= known[i] == null;
      }
      Function<ActorMaps, List<T>> lookUp = open -> {
        List<T> all = new ArrayList<>(known.length);
        for (int i = 0; i < known.length; i++) {
          all.add(keep.apply(keys.get(i), known[i] == null ? inFile(open, space, keys.get(i))
              : known[i] == EntryBytes.REMOVED ? null : known[i]));
        }
        return all;
      };
      return needsDisk ? file.soon(() -> file.read(lookUp)) : Future.succeededFuture(lookUp.apply(null));
    });
  }

  /** Returns the values that one key has in spaces that do not change meanwhile. Completes on any thread. */
  Future<List<byte[]>> findInEach(List<Space> spaces, byte[] key) {
    return Future.succeededFuture().compose(now -> {
      List<byte[]> found = new ArrayList<>(0);
      for (Space space : spaces) {
        byte[] known = inHeap(space, key);
        if (known == null) {
          return file.soon(() -> spaces.stream().map(each -> findNow(each, key)).filter(Objects::nonNull).toList());
        } else if (known != EntryBytes.REMOVED) {
          found.add(known);
        }
      }
      return Future.succeededFuture(found);
    });
  }

  /** Blocks. Returns null if there is no such key. */
  byte[] findNow(Space space, byte[] key) {
    byte[] known = inHeap(space, key);
    return known == null ? file.read(open -> inFile(open, space, key)) : known == EntryBytes.REMOVED ? null : known;
  }

  /** Completes on any thread. @param above changes that the store does not have, all within the range */
  public Future<Found> scan(Space space, Asked asked, List<Map.Entry<byte[], byte[]>> above) {
    return Future.succeededFuture().compose(now -> {
      Layers layers = layers(space);
      return layers.isOnDisk() ? file.soon(() -> scan(space, layers(space), asked, above))
          : Future.succeededFuture(scan(space, layers, asked, above));
    });
  }

  /** Blocks. An entry that changes meanwhile comes as it was before or after that. */
  public Found scanNow(Space space, Asked asked) {
    return scan(space, layers(space), asked, List.of());
  }

  private Found scan(Space space, Layers layers, Asked asked, List<Map.Entry<byte[], byte[]>> above) {
    Function<ActorMaps, Found> read = open -> {
      List<Iterator<Map.Entry<byte[], byte[]>>> all = new ArrayList<>(4);
      all.add(above.iterator());
      for (SpaceChanges layer : new SpaceChanges[] {layers.latest, layers.writing}) {
        if (layer != null && layer != FewChanges.NONE) {
          all.add(layer.in(asked.range(), asked.descending()));
        }
      }
      if (open != null) {
        all.add(onDisk(open, space, asked.range(), asked.descending()));
      }
      return EntryScan.read(asked, all);
    };
    Found found = asked.range().isEmpty() ? Found.NOTHING : layers.isOnDisk() ? file.read(read) : read.apply(null);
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
    return new MappedIterator<>(keys, key -> Map.entry(Arrays.copyOfRange(key, prefix.length, key.length),
        Arrays.equals(key, high) ? EntryBytes.REMOVED : keys.getValue())); // a cursor includes both of its ends
  }
}
