package io.holdfast.object;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Scratch;
import io.holdfast.overview.Loss;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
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
  private static final Logger log = LoggerFactory.getLogger(Pager.class);
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final int WINDOWS_IN_HEAP = 64;
  private static final int PAGES_IN_WINDOW = 16;
  private static final long LARGEST_PAGE = 1 << 20;
  /** What one call may bring into the heap. */
  private static final long MOST_WANTED_BYTES = HEAP_BYTES / 4;
  private static final String HEAP_ADVICE = "None is lost. Try again, drop objects, or give the host a larger heap "
      + "(-Xmx).";
  private static final Future<Void> DONE = Future.succeededFuture();

  /** A replay cannot go on. That is a fault of this host's disk, and not of the object. */
  static final class UnreadablePage extends UncheckedIOException {
    UnreadablePage(Throwable why) {
      super(why.getMessage(), new IOException(why));
    }
  }

  private interface DiskTask {
    void run() throws IOException;
  }

  private final LiveObject live;
  private final Scratch scratch;
  private final long windowBytes;
  private final Set<FactPage> pages = ConcurrentHashMap.newKeySet(); // any thread may close
  private final Set<FactPage> wanted = new LinkedHashSet<>();
  private final Set<FactPage> leaving = new LinkedHashSet<>(); // not wanted, and perhaps not written yet
  private long wantedBytes;
  private boolean wantsMore; // than the object has said to keep
  private Future<Void> writing = DONE;

  Pager(LiveObject live, Scratch scratch) {
    this.live = live;
    this.scratch = scratch;
    windowBytes = Math.min(scratch.spillBytes(), HEAP_BYTES / WINDOWS_IN_HEAP);
  }

  /** How much heap the pages should take that the object keeps there. */
  public long windowBytes() {
    return windowBytes;
  }

  /** How much heap the facts of one page should take. */
  public long pageBytes() {
    return Math.max(1, Math.min(LARGEST_PAGE, windowBytes / PAGES_IN_WINDOW));
  }

  // ---------------------------------------------------------------- between turns

  /** A new page. It stays in the heap until the next {@link #keepOnly}. */
  public FactPage add(List<?> facts, long heapBytes) {
    FactPage page = new FactPage(facts, heapBytes, live.type.facts());
    pages.add(page);
    want(page);
    return page;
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

  /** Deletes all files. Callable from any thread. */
  void close() {
    pages.forEach(FactPage::free);
    pages.clear();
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
      if (live.object.serves && wantsMore && wantedBytes > MOST_WANTED_BYTES && !wanted.contains(page)) {
        throw new TooLarge("this call would read more of '" + live.name + "' from disk than fits into a quarter of the "
            + "heap; ask for less at once, take items out first, or give the host a larger heap (-Xmx)");
      }
      Future<Void> read = fetch(page);
      if (!isInHeap(page)) {
        reads.add(read);
      }
    }
    if (!reads.isEmpty()) {
      throw live.object.serves ? new PageFault(Future.all(reads)) : new UnreadablePage(reads.get(0).cause());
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
      page.reading = onDisk(page::load, page.reading, "cannot be read from",
          "The journal has them, too: repair the disk if need be, and restart this host.");
    }
    return page.reading;
  }

  /** Writes the pages that are leaving, unless a write is under way: then they follow it. */
  private void write() {
    leaving.removeIf(page -> !page.awaitsWrite());
    if (!leaving.isEmpty() && writing.isComplete()) {
      List<FactPage> all = List.copyOf(leaving);
      writing = onDisk(() -> {
        for (FactPage page : all) {
          page.write(scratch);
        }
      }, writing, "cannot be moved to", "They stay in memory. Free space in the data directory, or repair its disk.");
      if (live.object.serves) {
        writing.onSuccess(done -> live.host.run(this::write));
      }
    }
  }

  /** @param before the last try of the same, or null: the operator hears only of the first failure in a row */
  private Future<Void> onDisk(DiskTask task, Future<Void> before, String failure, String advice) {
    boolean serves = live.object.serves;
    boolean isNews = before == null || !before.failed();
    Executor thread = serves ? scratch.thread() : Runnable::run;
    return Future.future(done -> thread.execute(() -> {
      try {
        task.run();
      } catch (IOException | RuntimeException | Error e) {
        String why = "Items of '" + live.name + "' " + failure + " disk (" + e + "). "
            + (e instanceof OutOfMemoryError ? HEAP_ADVICE : advice);
        if (isNews && !pages.isEmpty()) {
          report(serves, why);
        }
        done.fail(new Unavailable(why));
        return;
      }
      done.complete();
    }));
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
