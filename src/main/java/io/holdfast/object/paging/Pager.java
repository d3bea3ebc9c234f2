package io.holdfast.object.paging;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Scratch;
import io.holdfast.object.LiveObject;
import io.holdfast.overview.Loss;
import io.holdfast.system.ClassPathFault;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the pages of one object between the heap and scratch files. While the object serves, another thread does that,
 * and an operation that has to wait for it ends with a {@link PageFault}. In a replay, which runs on no event loop,
 * the methods block instead. Belongs to the thread that changes the object.
 */
@ApiStatus.Internal
public final class Pager {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.object.Pager");
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final int WINDOWS_IN_HEAP = 64;
  private static final int PAGES_IN_WINDOW = 16;
  private static final long LARGEST_PAGE = 1 << 20;
  /** Each page is a file, which every checkpoint links. So further pages have a minimum size, whatever the window. */
  private static final int MOST_TINY_PAGES = 256;
  private static final long SMALLEST_FURTHER_PAGE = 16 << 10;
  /** What one call may bring into the heap. */
  private static final long MOST_WANTED_BYTES = HEAP_BYTES / 4;
  /** Answers of so many windows may wait for their clients while the heap is full. Taking items out is a way out. */
  private static final int WINDOWS_OF_ANSWERS = 8;
  private static final String HEAP_ADVICE = "None is lost. Try again, take items out of other objects, or give the "
      + "host a larger heap (-Xmx).";
  private static final Future<Void> DONE = Future.succeededFuture();

  /** A replay cannot go on. That is a fault of this host's disk, and not of the object. */
  public static final class UnreadablePage extends UncheckedIOException {
    UnreadablePage(Throwable why) {
      super(why.getMessage(), new IOException(why));
    }
  }

  interface DiskTask {
    void run() throws IOException;
  }

  private final LiveObject live;
  private final Scratch scratch;
  private final long windowBytes;
  private final Set<FactPage> pages = ConcurrentHashMap.newKeySet(); // any thread may close
  private final Set<FactPage> wanted = new LinkedHashSet<>();
  private final Set<FactPage> leaving = new LinkedHashSet<>(); // not wanted, and perhaps not written yet
  private volatile FactSpill spill = FactSpill.NONE;
  private volatile boolean isClosed;
  private long wantedBytes;
  private boolean wantsMore; // than the object has said to keep
  private Future<Void> writing = DONE;

  public Pager(LiveObject live, Scratch scratch) {
    this.live = live;
    this.scratch = scratch;
    windowBytes = Math.min(scratch.spillBytes(), HEAP_BYTES / WINDOWS_IN_HEAP);
  }

  /** How much heap the pages should take that the object keeps there. */
  public long windowBytes() {
    return windowBytes;
  }

  /** How much heap the pages should take that one call reads, if the call can leave the rest to the next one. */
  public static long portionBytes() {
    return MOST_WANTED_BYTES / 2;
  }

  /** How much heap the facts of one page should take. */
  public long pageBytes() {
    long least = pages.size() < MOST_TINY_PAGES ? 1 : SMALLEST_FURTHER_PAGE;
    return Math.max(least, Math.min(LARGEST_PAGE, windowBytes / PAGES_IN_WINDOW));
  }

  /**
   * Makes the object's one spill.
   *
   * @param undos takes what undoes each change of it
   */
  public FactSpill spill(Consumer<Runnable> undos) {
    spill = new FactSpill(live, this, undos);
    return spill;
  }

  public FactSpill spill() {
    return spill;
  }

  Scratch scratch() {
    return scratch;
  }

  // ---------------------------------------------------------------- between turns

  /** A new page. It stays in the heap until the next {@link #keepOnly}. */
  public FactPage add(List<?> facts, long heapBytes) {
    FactPage page = new FactPage(facts, heapBytes, live.type.facts());
    pages.add(page);
    want(page);
    return page;
  }

  /** A page of the checkpoint that is being read. It stays on disk. Blocks. */
  public FactPage restore(FactPage.Link link) {
    try {
      FactPage page = new FactPage(link, scratch.takeOver(link.file()), live.type.facts());
      pages.add(page);
      return page;
    } catch (IOException e) {
      throw new UnreadablePage(e);
    }
  }

  /** The object needs this page no more. */
  public void free(FactPage page) {
    pages.remove(page);
    leaving.remove(page);
    wantedBytes -= wanted.remove(page) ? page.heapBytes : 0;
    page.free();
  }

  /** Whether pages were added or read since the latest {@link #keepOnly}. */
  public boolean hasOthersInHeap() {
    return wantsMore;
  }

  /** These pages will be needed next, in this order, so they are read ahead. All others go to disk. */
  public void keepOnly(Collection<FactPage> next) {
    for (Iterator<FactPage> each = wanted.iterator(); each.hasNext();) {
      FactPage page = each.next();
      if (!next.contains(page)) {
        each.remove();
        wantedBytes -= page.heapBytes;
        page.want(false);
        leaving.add(page);
      }
    }
    next.stream().filter(page -> !wanted.contains(page)).forEach(this::fetch);
    wantsMore = false;
    write();
  }

  /**
   * Rewrites the files that have facts which the object no longer needs. One file at a time, so that calls can read
   * others in between. Completes on any thread.
   */
  public Future<Void> eraseRemoved() {
    Map<FactPage, BitSet> needed = new HashMap<>();
    ((PagedObject) live.object).pagesWithRemoved(needed::put);
    Future<Void> ofSpill = spill.eraseRemoved();
    Promise<Void> ofPages = Promise.promise();
    eraseNext(needed.entrySet().iterator(), ofPages);
    return ofPages.future().compose(done -> ofSpill);
  }

  private void eraseNext(Iterator<Map.Entry<FactPage, BitSet>> rest, Promise<Void> done) {
    if (!rest.hasNext()) {
      done.complete();
      return;
    }
    Map.Entry<FactPage, BitSet> page = rest.next();
    writeLater(() -> page.getKey().eraseAllBut(page.getValue(), scratch), null).onFailure(done::fail)
        .onSuccess(written -> scratch.thread().execute(() -> eraseNext(rest, done)));
  }

  /** Deletes all files. Callable from any thread. */
  public void close() {
    isClosed = true;
    pages.forEach(FactPage::free);
    pages.clear();
    spill.close();
  }

  // ---------------------------------------------------------------- in an operation

  /** The facts of a page, which stay in the heap for this turn. Only before the operation's first fact may it wait. */
  public List<?> read(FactPage page) {
    if (!isInHeap(page)) {
      require(List.of(page));
    }
    return page.factsInHeap();
  }

  /** Whether {@link #read} would not have to wait in this turn. */
  public boolean isInHeap(FactPage page) {
    return wanted.contains(page) && page.factsInHeap() != null;
  }

  /** As {@link #read}, for several pages at once. */
  public void require(List<FactPage> needed) {
    List<Future<Void>> reads = new ArrayList<>();
    for (FactPage page : needed) {
      if (wantsMore && !wanted.contains(page)) {
        requireReadable(0);
      }
      Future<Void> read = fetch(page);
      if (!isInHeap(page)) {
        reads.add(read);
      }
    }
    if (!reads.isEmpty()) {
      throw live.serves() ? new PageFault(Future.all(reads)) : new UnreadablePage(reads.get(0).cause());
    }
  }

  /** Limits what one call reads. @param bytes of heap, beside the pages */
  void requireReadable(long bytes) {
    if (live.serves() && wantedBytes + bytes > MOST_WANTED_BYTES) {
      throw new TooLarge("this call would read more of '" + live.name + "' from disk than fits into a quarter of the "
          + "heap; ask for less at once, take items out first, or give the host a larger heap (-Xmx)");
    }
  }

  /** Lets an operation that adds to the object wait while the disk lags, and refuses it while the disk fails. */
  public void requireRoom() {
    if (!leaving.isEmpty() && (writing.failed() || lagsByWindow())) {
      boolean hadFailed = writing.failed();
      write();
      if (!leaving.isEmpty() && (hadFailed || lagsByWindow())) {
        throw new PageFault(writing);
      }
    }
  }

  private boolean lagsByWindow() {
    long bytes = 0;
    for (FactPage page : leaving) {
      bytes += page.heapBytes;
    }
    return bytes > windowBytes;
  }

  // ---------------------------------------------------------------- the heap

  /** Whether the object has data on disk, and the heap has no room for more of it. */
  public boolean lacksHeap() {
    return (!pages.isEmpty() || spill.hasFiles()) && live.isShortOfMemory()
        && (spill.hasFiles() || pages.stream().anyMatch(page -> page.fileBytes() > 0));
  }

  /** Before the first fact of an operation that moves data from disk into the heap, and leaves it there. */
  public void requireHeap() {
    if (lacksHeap()) {
      throw noHeap("this call would bring items of '" + live.name + "' from disk into it", "Take items out");
    }
  }

  /** The same if the data is an answer, which the object keeps until its client has confirmed it. */
  public void requireHeapForAnswer() {
    if (lacksHeap() && exceeds(live.turn().keptResults(), WINDOWS_OF_ANSWERS * windowBytes)) {
      throw noHeap("clients have not confirmed the items that they took from '" + live.name + "'",
          "Try again with fewer calls at once");
    }
  }

  /**
   * While it {@link #lacksHeap}, an object may still keep a little of what it reads. So consumers that finish their
   * items go on, whatever else has filled the heap.
   *
   * @param kept what it has read and keeps
   * @param indexBytes the heap that it needs to find what it has read and written again
   */
  public void requireLittleInHeap(Stream<Value> kept, long indexBytes, String what, String waysOut) {
    if (exceeds(kept, windowBytes - indexBytes)) {
      throw noHeap("'" + live.name + "' needs a part of it for " + what, waysOut);
    }
  }

  private static boolean exceeds(Stream<Value> values, long heapBytes) {
    long[] left = {heapBytes};
    return heapBytes < 0 || values.anyMatch(value -> (left[0] -= Weight.inHeap(value)) < 0);
  }

  private static Unavailable noHeap(String why, String waysOut) {
    return new Unavailable("the call was refused: the host's memory is nearly full, and " + why + ". No item is lost. "
        + waysOut + ", or restart the host with a larger heap (-Xmx)");
  }

  // ---------------------------------------------------------------- the disk

  private void want(FactPage page) {
    if (wanted.add(page)) {
      wantedBytes += page.heapBytes;
      wantsMore = true;
      page.want(true);
    }
  }

  private Future<Void> fetch(FactPage page) {
    want(page);
    if (page.factsInHeap() == null && (page.reading == null || page.reading.isComplete())) {
      page.reading = readLater(page::load, page.reading);
    }
    return page.reading;
  }

  /** Writes the pages that are leaving, unless a write is under way: then they follow it. */
  private void write() {
    leaving.removeIf(page -> !page.awaitsWrite());
    if (!leaving.isEmpty() && writing.isComplete()) {
      List<FactPage> all = List.copyOf(leaving);
      writing = writeLater(() -> {
        for (FactPage page : all) {
          page.write(scratch);
        }
      }, writing);
      if (live.serves()) {
        writing.onSuccess(done -> live.host.run(this::write));
      }
    }
  }

  Future<Void> readLater(DiskTask task, Future<Void> before) {
    return onDisk(task, before, "cannot be read from",
        "The journal has them, too: try again. If that goes on, check the disk and restart this host.");
  }

  Future<Void> writeLater(DiskTask task, Future<Void> before) {
    return onDisk(task, before, "cannot be moved to",
        "They stay in memory. Free space in the data directory, or repair its disk.");
  }

  /** @param before the last try of the same, or null: the operator hears only of the first failure in a row */
  private Future<Void> onDisk(DiskTask task, Future<Void> before, String failure, String advice) {
    boolean serves = live.serves();
    boolean isNews = before == null || !before.failed();
    Executor thread = serves ? scratch.thread() : Runnable::run;
    Promise<Void> done = Promise.promise();
    thread.execute(() -> {
      try {
        task.run();
      } catch (IOException | RuntimeException | Error e) {
        if (!serves && e instanceof OutOfMemoryError noHeap) { // the disk is not to blame
          throw noHeap;
        }
        String why = "Items of '" + live.name + "' " + failure + " disk (" + e + "). "
            + (e instanceof OutOfMemoryError ? HEAP_ADVICE
            : ClassPathFault.caused(e) ? "None is lost; " + ClassPathFault.ADVICE + "." : advice);
        if (isNews && !isClosed) {
          report(serves, why);
        }
        done.fail(new Unavailable(why));
        return;
      }
      done.complete();
    });
    return done.future();
  }

  private void report(boolean serves, String why) {
    if (serves) {
      live.host.run(() -> live.host.lost(
          new Loss(live.name, live.type.name(), Loss.Outcome.FAILED, "disk accesses", 1, 0, why)));
    } else {
      log.warn("{}", why);
    }
  }
}
