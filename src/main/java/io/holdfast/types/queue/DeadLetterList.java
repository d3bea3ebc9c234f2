package io.holdfast.types.queue;

import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.Pager;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.queue.QueueFact.Buried;
import io.holdfast.types.queue.QueueFact.DeadJob;
import io.holdfast.types.queue.QueueFact.NamedDead;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The dead letters of a queue, by their numbers, with what they remember of their time as items. When there are many,
 * they move to pages between turns, as the items of a {@link PagedOrder} do. Their keys stay in the heap.
 */
final class DeadLetterList {
  /** Higher than the number of any letter. */
  static final long NONE = Long.MAX_VALUE;

  /** About the heap that a letter takes beside its item and its texts. */
  private static final int AROUND_LETTER = 250;
  private static final int AROUND_KEY = 200;
  private static final Comparator<NamedDead> BY_KEY = Comparator.comparing(NamedDead::key)
      .thenComparingLong(NamedDead::number);

  /** @param name empty without a key @param job empty if it died while the log had protocol 2 */
  record Letter(Buried buried, Optional<NamedDead> name, Optional<DeadJob> job) {
    long number() {
      return buried.number();
    }

    Value item() {
      return buried.item();
    }

    /** The id of its job; {@link QueueState#NOBODY} if that is not known. */
    long arrival() {
      return job.map(DeadJob::arrival).orElse(QueueState.NOBODY);
    }

    Stream<QueueFact> facts() {
      return Stream.of(Optional.of(buried), name, job).flatMap(Optional::stream);
    }

    long heapBytes() {
      return AROUND_LETTER + PagedOrder.heapBytes(item()) + job.map(DeadLetterList::textBytes).orElse(0);
    }

    DeadLetter<Value> shown() {
      return new DeadLetter<>(number(), item(), buried.deliveries(), buried.reason(), job.flatMap(DeadJob::error));
    }
  }

  /** All that {@link #clear} replaces, so that one step undoes it. */
  private static final class LetterPlaces {
    final NavigableMap<Long, DeadLetterPage> pages = new TreeMap<>(); // by their last numbers; none is empty
    final NavigableMap<Long, Letter> unpaged = new TreeMap<>(); // the latest letters, and those that were put back
    final Map<Long, Long> unpagedByArrival = new HashMap<>(0);
    final Map<Long, NamedDead> names = new HashMap<>(0); // by number
    final NavigableSet<NamedDead> keys = new TreeSet<>(BY_KEY);
    int size;
  }

  private final UndoLog undos;
  private final Set<DeadLetterPage> emptied = new HashSet<>(0); // in this turn
  private LetterPlaces all = new LetterPlaces();
  private Pager pager; // null if all letters stay in the heap
  private DeadLetterPage latestRead; // stays in the heap, because letters are mostly read in order; null for none
  private long latestAdded; // in a replay, more facts of this letter may follow
  private long addedBytes; // since pages were last considered

  DeadLetterList(UndoLog undos) {
    this.undos = undos;
  }

  void pageWith(Pager given) {
    pager = given;
  }

  // ---------------------------------------------------------------- without the disk

  int size() {
    return all.size;
  }

  /** The lowest number from this one on; {@link #NONE} if there is none. */
  long ceiling(long number) {
    long unpaged = Objects.requireNonNullElse(all.unpaged.ceilingKey(number), NONE);
    for (DeadLetterPage page : all.pages.tailMap(number).values()) {
      long paged = page.ceiling(number);
      if (paged != NONE) {
        return Math.min(paged, unpaged);
      }
    }
    return unpaged;
  }

  LongStream numbersFrom(long first) {
    return LongStream.iterate(ceiling(first), number -> number != NONE, number -> ceiling(number + 1));
  }

  Optional<String> keyOf(long number) {
    return Optional.ofNullable(all.names.get(number)).map(NamedDead::key);
  }

  /** Returns true if {@link #get} would not have to wait in this turn. */
  boolean isInHeap(long number) {
    DeadLetterPage page = pageOf(number);
    return page == null || pager.isInHeap(page.stored);
  }

  /** Null unless this letter is in a page. */
  private DeadLetterPage pageOf(long number) {
    Map.Entry<Long, DeadLetterPage> page = all.pages.ceilingEntry(number);
    return page != null && page.getValue().has(number) ? page.getValue() : null;
  }

  // ---------------------------------------------------------------- before the first fact of an operation

  /** Null if there is none, as below. */
  Letter get(long number) {
    DeadLetterPage page = pageOf(number);
    if (page == null) {
      return all.unpaged.get(number);
    }
    latestRead = page;
    return page.read(number, pager);
  }

  Letter oldest() {
    return get(ceiling(0));
  }

  Letter ofArrival(long arrival) {
    Long unpaged = all.unpagedByArrival.get(arrival);
    return arrival == QueueState.NOBODY ? null : get(unpaged != null ? unpaged
        : all.pages.values().stream().mapToLong(page -> page.numberOf(arrival)).min().orElse(NONE));
  }

  Letter latestWith(String key) {
    NamedDead name = all.keys.floor(new NamedDead(Long.MAX_VALUE, key, 0));
    return name != null && name.key().equals(key) ? get(name.number()) : null;
  }

  /** Reads the pages of the first of these letters at once, until they take this much heap. */
  void requireInHeap(LongStream numbers, long heapBytes) {
    if (all.pages.isEmpty()) {
      return;
    }
    Set<FactPage> needed = new LinkedHashSet<>();
    long bytes = 0;
    for (PrimitiveIterator.OfLong each = numbers.iterator(); bytes < heapBytes && each.hasNext();) {
      DeadLetterPage page = pageOf(each.nextLong());
      if (page != null && needed.add(page.stored)) {
        bytes += page.stored.heapBytes();
      }
    }
    pager.require(List.copyOf(needed));
  }

  // ---------------------------------------------------------------- change

  void add(Buried buried) {
    add(new Letter(buried, Optional.empty(), Optional.empty()));
  }

  void add(Letter letter) {
    count(1);
    latestAdded = letter.number();
    addedBytes += pager == null ? 0 : letter.heapBytes();
    put(letter);
  }

  void add(NamedDead name) {
    Letter letter = all.unpaged.get(name.number());
    put(new Letter(letter.buried, Optional.of(name), letter.job));
  }

  void add(DeadJob job) {
    Letter letter = all.unpaged.get(job.number());
    addedBytes += textBytes(job);
    put(new Letter(letter.buried, letter.name, Optional.of(job)));
  }

  private void put(Letter letter) {
    undos.put(all.unpaged, letter.number(), letter);
    letter.job.ifPresent(job -> undos.put(all.unpagedByArrival, job.arrival(), job.number()));
    letter.name.ifPresent(name -> {
      undos.put(all.names, name.number(), name);
      undos.add(all.keys, name);
    });
  }

  /** Never needs the disk, because a timer can make a queue drop its oldest letter, and cannot wait. */
  void remove(long number) {
    DeadLetterPage page = pageOf(number);
    if (page == null) {
      removeUnpaged(number);
    } else {
      page.remove(number, undos);
      if (page.size() == 0) {
        undos.add(emptied, undos.remove(all.pages, page.lastNumber()));
      }
    }
    Optional.ofNullable(undos.remove(all.names, number)).ifPresent(name -> undos.remove(all.keys, name));
    count(-1);
  }

  private void removeUnpaged(long number) {
    undos.remove(all.unpagedByArrival, undos.remove(all.unpaged, number).arrival());
  }

  private void count(int more) {
    all.size += more;
    undos.add(() -> all.size -= more);
  }

  void clear() {
    LetterPlaces before = all;
    before.pages.values().forEach(page -> undos.add(emptied, page));
    undos.add(() -> all = before);
    all = new LetterPlaces();
  }

  // ---------------------------------------------------------------- between turns

  /** Deletes the pages that have lost all their letters, and makes new ones. */
  void arrange() {
    if (!emptied.isEmpty()) {
      latestRead = emptied.contains(latestRead) ? null : latestRead;
      emptied.forEach(page -> pager.free(page.stored));
      emptied.clear();
    }
    if (addedBytes >= pager.pageBytes()) {
      addedBytes = 0;
      if (!all.pages.isEmpty() || unpagedBytes() > pager.windowBytes()) { // a few letters need no file
        makePages();
      }
    }
  }

  private void makePages() {
    long lastPaged = all.pages.isEmpty() ? 0 : all.pages.lastKey();
    List<Letter> next = new ArrayList<>();
    long bytes = 0;
    for (Letter letter : all.unpaged.tailMap(lastPaged, false).values().stream()
        .takeWhile(one -> one.number() != latestAdded).toList()) {
      next.add(letter);
      bytes += letter.heapBytes();
      if (bytes >= pager.pageBytes()) {
        all.pages.put(letter.number(), new DeadLetterPage(next, bytes, pager));
        next.forEach(paged -> removeUnpaged(paged.number()));
        next.clear();
        bytes = 0;
      }
    }
  }

  /** The pages that stay in the heap. */
  Stream<FactPage> window() {
    return Stream.ofNullable(latestRead).map(page -> page.stored);
  }

  /** See {@link io.holdfast.object.paging.PagedObject#pagesWithRemoved}. */
  void pagesWithRemoved(BiConsumer<FactPage, BitSet> taker) {
    pages().filter(page -> !page.isWhole()).forEach(page -> taker.accept(page.stored, page.neededFacts()));
  }

  // ---------------------------------------------------------------- the whole

  private Stream<DeadLetterPage> pages() {
    return all.pages.values().stream();
  }

  /** About the heap that the letters need, including pages that the disk has not taken yet. */
  long heapBytes() {
    return unpagedBytes() + (long) DeadLetterPage.INDEX_BYTES * all.size + (long) AROUND_KEY * all.keys.size()
        + pages().filter(page -> page.stored.fileBytes() == 0).mapToLong(page -> page.stored.heapBytes()).sum();
  }

  private long unpagedBytes() {
    return all.unpaged.values().stream().mapToLong(Letter::heapBytes).sum();
  }

  private static int textBytes(DeadJob job) {
    return job.group().orElse("").length() + job.error().orElse("").length();
  }

  long itemsOnDisk() {
    return pages().filter(page -> page.stored.factsInHeap() == null).mapToLong(DeadLetterPage::size).sum();
  }

  long bytesOnDisk() {
    return pages().mapToLong(page -> page.stored.fileBytes()).sum();
  }

  /** See {@link io.holdfast.object.paging.PagedObject#pagedSnapshot}. */
  Stream<Object> snapshot() {
    return Stream.concat(pages().flatMap(DeadLetterPage::snapshot),
        all.unpaged.values().stream().flatMap(Letter::facts));
  }
}
