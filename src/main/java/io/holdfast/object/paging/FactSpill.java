package io.holdfast.object.paging;

import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.object.LiveObject;
import io.holdfast.object.paging.SpillFile.SpillPlaces;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Moves single facts of an object to scratch files: those that are needed in no known order, which a {@link FactPage}
 * could not give back one by one. The latest stay in the heap. It waits for the disk as its {@link Pager} does, and
 * belongs to the same thread.
 */
@ApiStatus.Internal
public final class FactSpill {
  /** Of an object whose state stays in the heap. */
  public static final FactSpill NONE = new FactSpill(null, null, null);

  /** About the heap that an object needs to find a fact on disk. */
  private static final int AROUND_FACT = 150;
  /** A file is rewritten when less than one part in so many is needed, or one fact could keep it for a year. */
  private static final int SPARSE = 4;
  private static final long LEAST_FETCHED_BYTES = 64 << 10;
  private static final long RETRY_MS = 1_000;

  private final LiveObject live;
  private final Pager pager;
  private final Consumer<Runnable> undos;
  private final Set<SpillableFact> unwritten = new LinkedHashSet<>(0); // the oldest first
  private final ArrayList<SpillableFact> removed = new ArrayList<>(0); // in this turn; an undo may add them again
  private final List<SpillableFact> loaded = new ArrayList<>(0); // for this turn
  private final Set<SpillFile> files = ConcurrentHashMap.newKeySet(0); // any thread may close
  private final Set<SpillFile> sparse = new LinkedHashSet<>(0);
  private final Set<SpillFile> toErase = new HashSet<>(0); // also among the sparse ones
  private volatile Promise<Void> erased; // completes when they are gone; null before the first erasure
  private long unwrittenBytes;
  private long arrangedBytes; // unwritten after the last turn: a batch must not wait for its own facts
  private long loadedBytes;
  private long sparseBytes;
  private long retryAtBytes; // unwritten ones, after a write has failed
  private long factsOnDisk;
  private long itemsOnDisk;
  private Future<Void> reading; // the latest; null before the first
  private Future<Void> writing; // likewise
  private boolean isWriting; // until the facts know of their file
  private volatile boolean isClosed;

  FactSpill(LiveObject live, Pager pager, Consumer<Runnable> undos) {
    this.live = live;
    this.pager = pager;
    this.undos = undos;
  }

  // ---------------------------------------------------------------- while a fact is applied

  /** It may go to disk from now on. */
  public void add(SpillableFact one) {
    if (pager != null && !one.mayLeave) {
      one.mayLeave = true;
      if (one.file == null && unwritten.add(one)) {
        unwrittenBytes += one.heapBytes(one.fact);
      }
      undos.accept(() -> remove(one));
    }
  }

  /** The disk need not have it any more. It stays in the heap if it is there. */
  public void remove(SpillableFact one) {
    if (one.mayLeave) {
      release(one);
      undos.accept(() -> add(one));
    }
  }

  /** As {@link #remove}, with one undo for all: there may be no heap for more. */
  public void removeAll(Collection<? extends SpillableFact> all) {
    List<? extends SpillableFact> added = all.stream().filter(one -> one.mayLeave).toList();
    if (!added.isEmpty()) {
      added.forEach(this::release);
      undos.accept(() -> added.forEach(this::add));
    }
  }

  private void release(SpillableFact one) {
    one.mayLeave = false;
    if (one.file == null) {
      needsNoWrite(one);
    } else {
      removed.add(one);
    }
  }

  private void needsNoWrite(SpillableFact one) {
    unwrittenBytes -= unwritten.remove(one) ? one.heapBytes(one.fact) : 0;
  }

  // ---------------------------------------------------------------- in an operation

  /** See {@link Pager#read}. */
  public Object read(SpillableFact one) {
    if (one.fact == null) {
      require(Stream.of(one), 0);
    }
    return one.fact;
  }

  /** As {@link #read}, for the first of these and as many more as take so much heap. */
  public void require(Stream<? extends SpillableFact> next, long heapBytes) {
    List<SpillableFact> missing = files.isEmpty() ? List.of() : onDiskOf(firstOf(next, heapBytes));
    if (!missing.isEmpty()) {
      // As with pages, the first read is allowed: else a large fact could never be read. Unless it asks for all.
      boolean isLimited = loadedBytes > 0 || heapBytes == Long.MAX_VALUE;
      loadedBytes += missing.stream().mapToLong(FactSpill::heapBytes).sum();
      loaded.addAll(missing);
      if (isLimited) {
        pager.requireReadable(loadedBytes);
      }
      Future<Void> read = load(missing);
      if (live.serves() || read.failed()) {
        throw live.serves() ? new PageFault(read) : new Pager.UnreadablePage(read.cause());
      }
    }
  }

  /** Ends the operation as if it had to wait for the disk: the object catches up, and it runs again. */
  public void runAgain() {
    throw new PageFault(Future.succeededFuture());
  }

  /** How much heap the facts should take that are read at once without a call that asks for them. */
  public long batchBytes() {
    return pager == null ? 0 : Math.max(LEAST_FETCHED_BYTES, pager.pageBytes());
  }

  /**
   * Reads the first of these while other turns go on. That waits while pages cannot be written, since they are to go
   * there. What is read stays in the heap.
   *
   * @param then runs as a turn when it is worth to look again
   */
  public void fetch(Stream<? extends SpillableFact> next, Runnable then) {
    Future<?> over;
    try {
      pager.requireRoom();
      over = load(onDiskOf(firstOf(next, batchBytes())));
    } catch (PageFault lagging) {
      over = lagging.over;
    }
    over.onComplete(done -> live.host.run(() -> {
      if (done.succeeded()) {
        live.turn().next(then);
      } else {
        live.host.clock().after(RETRY_MS, () -> live.turn().next(then));
      }
    }));
  }

  /** See {@link Pager#requireRoom}. */
  public void requireRoom() {
    if (pager != null && Math.min(unwrittenBytes, arrangedBytes) > pager.windowBytes() * (retryAtBytes > 0 ? 1 : 2)) {
      writeNext();
      throw new PageFault(writing);
    }
  }

  private static List<SpillableFact> firstOf(Stream<? extends SpillableFact> next, long heapBytes) {
    List<SpillableFact> first = new ArrayList<>();
    long bytes = 0;
    for (Iterator<? extends SpillableFact> each = next.iterator(); bytes <= heapBytes && each.hasNext();) {
      SpillableFact one = each.next();
      first.add(one);
      bytes += heapBytes(one);
    }
    return first;
  }

  private static List<SpillableFact> onDiskOf(List<SpillableFact> some) {
    return some.stream().filter(one -> one.fact == null).toList();
  }

  private static long heapBytes(SpillableFact one) {
    return one.file == null ? one.heapBytes(one.fact) : one.file.heapBytes(one.position);
  }

  private Future<Void> load(List<SpillableFact> missing) {
    SpillPlaces places = SpillPlaces.of(missing);
    reading = pager.readLater(() -> {
      Iterator<byte[]> encoded = places.read().iterator();
      missing.forEach(one -> one.fact = live.type.facts().decode(encoded.next()));
    }, reading);
    return reading;
  }

  // ---------------------------------------------------------------- between turns

  /** See {@link PagedObject#arrangePages}. */
  public void arrange() {
    if (pager == null) {
      return;
    }
    if (!loaded.isEmpty() || !removed.isEmpty()) {
      loaded.stream().filter(one -> one.mayLeave && one.file != null).forEach(one -> one.fact = null);
      removed.stream().filter(one -> !one.mayLeave).forEach(this::leaveFile);
      loaded.clear();
      removed.clear();
      removed.trimToSize();
      loadedBytes = 0;
    }
    arrangedBytes = unwrittenBytes;
    writeAll();
  }

  /** Moves the rest out of each file that has lost a fact. One call at a time. Completes on any thread. */
  Future<Void> eraseRemoved() {
    if (pager == null) {
      return Future.succeededFuture();
    }
    Promise<Void> done = Promise.promise();
    erased = done;
    if (isWriting) { // that file may have facts that were removed meanwhile
      writing.onComplete(over -> live.host.run(this::eraseFiles));
    } else {
      eraseFiles();
    }
    return done.future();
  }

  private void eraseFiles() {
    files.stream().filter(file -> file.neededBytes > 0 && file.neededBytes < file.stored.bytes()).forEach(file -> {
      toErase.add(file);
      sparseBytes += sparse.add(file) ? file.stored.bytes() : 0;
    });
    if (toErase.isEmpty() || isClosed) {
      erased.tryComplete();
    }
    writeAll();
  }

  private void writeAll() {
    while (!isWriting && !isClosed && (!toErase.isEmpty()
        || unwrittenBytes > Math.max(pager.windowBytes(), retryAtBytes) || sparseBytes > pager.windowBytes())) {
      writeNext();
    }
  }

  /** Writes one file, of the oldest facts in the heap or else of the rest of sparse files. */
  private void writeNext() {
    if (isWriting) {
      return;
    }
    boolean moves = unwrittenBytes <= pager.windowBytes();
    List<SpillableFact> some = firstOf(!moves ? unwritten.stream()
        : sparse.stream().flatMap(file -> Arrays.stream(file.needed)).filter(Objects::nonNull), pager.pageBytes());
    long heapBytes = some.stream().mapToLong(FactSpill::heapBytes).sum();
    SpillPlaces places = moves ? SpillPlaces.of(some) : null;
    List<Object> inHeap = moves ? null : some.stream().map(one -> one.fact).toList();
    FactCodec codec = live.type.facts();
    AtomicReference<SpillFile> made = new AtomicReference<>();
    isWriting = true;
    writing = pager.writeLater(() -> {
      made.set(new SpillFile(moves ? places.read().stream().map(codec::decode).toList() : inHeap, heapBytes, codec,
          pager.scratch()));
      files.add(made.get());
      if (isClosed) {
        close();
      }
    }, writing);
    if (!live.serves()) {
      written(some, made.get());
      return;
    }
    writing.onComplete(done -> live.host.run(() -> {
      written(some, made.get());
      writeAll();
    }));
  }

  /** @param file null if the write has failed */
  private void written(List<SpillableFact> some, SpillFile file) {
    isWriting = false;
    retryAtBytes = file == null ? unwrittenBytes + pager.pageBytes() : 0;
    if (file == null) { // they are sparse again when they lose another fact
      sparse.clear();
      sparseBytes = 0;
      if (!toErase.isEmpty()) {
        toErase.clear();
        erased.tryFail(writing.cause());
      }
      return;
    }
    for (int i = 0; i < some.size(); i++) {
      if (some.get(i).mayLeave) {
        enterFile(some.get(i), file, i);
      }
    }
    arrangedBytes = Math.min(arrangedBytes, unwrittenBytes);
    shrunk(file);
  }

  private void enterFile(SpillableFact one, SpillFile file, int position) {
    if (one.file == null) {
      needsNoWrite(one);
      if (live.turn().isInBatch()) { // its undo may need the fact in the heap
        loaded.add(one);
      } else {
        one.fact = null;
      }
    }
    leaveFile(one);
    one.file = file;
    one.position = position;
    file.needed[position] = one;
    count(one, 1);
  }

  private void leaveFile(SpillableFact one) {
    SpillFile file = one.file;
    if (file != null) {
      count(one, -1);
      file.needed[one.position] = null;
      one.file = null;
      shrunk(file);
    }
  }

  private void count(SpillableFact one, int change) {
    one.file.neededBytes += (long) change * one.file.stored.bytes(one.position);
    factsOnDisk += change;
    itemsOnDisk += one.isItem() ? change : 0;
  }

  private void shrunk(SpillFile file) {
    if (file.neededBytes == 0) {
      sparseBytes -= sparse.remove(file) ? file.stored.bytes() : 0;
      delete(file);
      if (toErase.remove(file) && toErase.isEmpty()) {
        erased.tryComplete();
      }
    } else if (file.neededBytes * SPARSE < file.stored.bytes() && sparse.add(file)) {
      sparseBytes += file.stored.bytes();
    }
  }

  private void delete(SpillFile file) {
    if (files.remove(file)) {
      file.stored.delete();
    }
  }

  /** Deletes all files. Callable from any thread. */
  void close() {
    isClosed = true;
    files.forEach(this::delete);
    if (erased != null) {
      erased.tryComplete();
    }
  }

  // ---------------------------------------------------------------- the whole

  public boolean hasFiles() {
    return !files.isEmpty();
  }

  public long itemsOnDisk() {
    return itemsOnDisk;
  }

  public long bytesOnDisk() {
    return files.stream().mapToLong(file -> file.stored.bytes()).sum();
  }

  /** About the heap that is still taken for the facts on disk. */
  public long indexBytes() {
    return factsOnDisk * AROUND_FACT;
  }

  /** These facts in their order, with {@link FactsOnDisk} in place of those that are not in the heap. */
  public Stream<Object> snapshot(Stream<? extends SpillableFact> all) {
    if (files.isEmpty()) {
      return all.map(one -> one.fact);
    }
    Stream.Builder<Object> facts = Stream.builder();
    List<SpillableFact> run = new ArrayList<>();
    long bytes = 0;
    for (Iterator<? extends SpillableFact> each = all.iterator(); each.hasNext();) {
      SpillableFact one = each.next();
      Object inHeap = one.fact;
      if (inHeap == null) {
        run.add(one);
        bytes += heapBytes(one);
      }
      if (!run.isEmpty() && (inHeap != null || bytes >= pager.pageBytes() || !each.hasNext())) {
        facts.add(new SpilledRun(SpillPlaces.of(run)));
        run.clear();
        bytes = 0;
      }
      if (inHeap != null) {
        facts.add(inHeap);
      }
    }
    return facts.build();
  }

  private record SpilledRun(SpillPlaces places) implements FactsOnDisk {
    @Override
    public long weight() {
      return IntStream.range(0, places.files().length)
          .mapToLong(i -> places.files()[i].weight(places.positions()[i])).sum();
    }

    @Override
    public Set<String> references() {
      Set<String> names = new HashSet<>();
      Arrays.stream(places.files()).distinct().forEach(file -> names.addAll(file.references));
      return names;
    }

    @Override
    public List<byte[]> read() throws IOException {
      return places.read();
    }
  }
}
