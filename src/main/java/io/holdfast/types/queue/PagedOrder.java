package io.holdfast.types.queue;

import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.Pager;
import io.holdfast.types.queue.QueueFact.Held;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * An {@link ArrivalOrder} that may be larger than the heap. Its items stand in three parts: {@link #first}, the {@link
 * #pages} and {@link #last}, which is all that a short queue uses. Only the pages that are taken next are in the heap.
 *
 * <p>Items move from part to part only in {@link #arrange}, between turns, so what undoes a fact finds them where it
 * has left them. Methods that return an item may need the disk: see {@link Pager#read}.
 */
final class PagedOrder implements QueueOrder {
  /** The heap that an item takes beside its value. */
  private static final int AROUND_ITEM = 40;

  private final Pager pager;
  private final UndoLog undos;
  private final LongPredicate staysInHeap;
  private final List<QueuePage> dropped = new ArrayList<>(); // since the last turn, and perhaps put back by an undo
  private boolean fromFirst;
  private ArrivalOrder first; // went back in front of the pages
  private Deque<QueuePage> pages = new ArrayDeque<>(0); // those at its ends are never empty
  private ArrivalOrder last;
  private int inPages;
  private long addedBytes; // to the last part, since pages were last made of it

  /** @param staysInHeap says, by arrival, which items a fact may need although no operation has asked for them */
  PagedOrder(boolean fromFirst, Pager pager, UndoLog undos, LongPredicate staysInHeap) {
    this.fromFirst = fromFirst;
    this.pager = pager;
    this.undos = undos;
    this.staysInHeap = staysInHeap;
    first = new ArrivalOrder(fromFirst, undos);
    last = new ArrivalOrder(fromFirst, undos);
  }

  // ---------------------------------------------------------------- the ends

  @Override
  public void add(Held item) {
    addedBytes = size() == 0 ? 0 : addedBytes + heapBytes(item.item());
    last.add(item);
  }

  @Override
  public void putBack(Held item) {
    (fromFirst && size() > last.size() ? first : last).putBack(item);
  }

  /** The part from which items are taken before the pages. */
  private ArrivalOrder near() {
    return fromFirst ? first : last;
  }

  private ArrivalOrder far() {
    return fromFirst ? last : first;
  }

  private ArrivalOrder headPart() {
    return near().size() > 0 ? near() : far();
  }

  /** Null unless the next item is in a page. */
  private QueuePage headPage() {
    return inPages == 0 || near().size() > 0 ? null : fromFirst ? pages.getFirst() : pages.getLast();
  }

  private Iterable<QueuePage> pagesAhead() {
    return fromFirst ? pages : pages::descendingIterator;
  }

  @Override
  public Held head() {
    QueuePage page = headPage();
    return page == null ? headPart().head() : page.get(page.end(fromFirst));
  }

  @Override
  public Held take() {
    QueuePage page = headPage();
    return page == null ? headPart().take() : remove(page, page.end(fromFirst));
  }

  @Override
  public boolean isHeadInHeap() {
    QueuePage page = headPage();
    return page == null || pager.isInHeap(page.stored);
  }

  @Override
  public void requireInHeap(int items, long weight) {
    long itemsLeft = (long) items - near().size();
    if (inPages == 0 || itemsLeft <= 0 || items == 1 && isHeadInHeap()) {
      return;
    }
    List<FactPage> needed = new ArrayList<>();
    long weightLeft = weight;
    for (QueuePage page : pagesAhead()) {
      if (itemsLeft <= 0 || weightLeft < 0) {
        break;
      } else if (page.size() > 0) {
        needed.add(page.stored);
        itemsLeft -= page.size();
        weightLeft -= page.weight();
      }
    }
    pager.require(needed);
  }

  @Override
  public void requireRoom() {
    pager.requireRoom();
  }

  // ---------------------------------------------------------------- anywhere

  /** Null unless this item is in a page. */
  private QueuePage pageOf(long arrival) {
    for (QueuePage page : pages) {
      if (page.positionOf(arrival) != QueuePage.ABSENT) {
        return page;
      }
    }
    return null;
  }

  private ArrivalOrder partOf(long arrival) {
    return first.size() > 0 && first.find(arrival) != null ? first : last;
  }

  @Override
  public Held find(long arrival) {
    QueuePage page = pageOf(arrival);
    return page == null ? partOf(arrival).find(arrival) : page.get(page.positionOf(arrival));
  }

  @Override
  public int deliveriesOf(long arrival) {
    QueuePage page = pageOf(arrival);
    return page == null ? partOf(arrival).deliveriesOf(arrival) : page.deliveriesOf(arrival);
  }

  @Override
  public Held remove(long arrival) {
    QueuePage page = pageOf(arrival);
    return page == null ? partOf(arrival).remove(arrival) : remove(page, page.positionOf(arrival));
  }

  private Held remove(QueuePage page, int position) {
    Held item = page.get(position);
    discard(page, position);
    return item;
  }

  @Override
  public void discard(long arrival) {
    QueuePage page = pageOf(arrival);
    if (page == null) {
      partOf(arrival).discard(arrival);
    } else {
      discard(page, page.positionOf(arrival));
    }
  }

  private void discard(QueuePage page, int position) {
    page.remove(position);
    inPages--;
    undos.add(() -> inPages++);
    if (page.size() == 0) {
      drop(page);
      trim();
    }
  }

  private void drop(QueuePage page) {
    dropped.add(page);
    undos.add(() -> dropped.remove(dropped.size() - 1));
  }

  private void trim() {
    while (!pages.isEmpty() && pages.getFirst().size() == 0) {
      QueuePage empty = pages.removeFirst();
      undos.add(() -> pages.addFirst(empty));
    }
    while (!pages.isEmpty() && pages.getLast().size() == 0) {
      QueuePage empty = pages.removeLast();
      undos.add(() -> pages.addLast(empty));
    }
  }

  @Override
  public void replace(long arrival, Value item) {
    QueuePage page = pageOf(arrival);
    if (page == null) {
      partOf(arrival).replace(arrival, item);
    } else {
      page.replace(arrival, item);
    }
  }

  // ---------------------------------------------------------------- the whole

  @Override
  public int size() {
    return first.size() + inPages + last.size();
  }

  @Override
  public long indexBytes() {
    return pages.stream().mapToLong(QueuePage::indexBytes).sum();
  }

  @Override
  public long itemsOnDisk() {
    return pages.stream().mapToLong(QueuePage::onDisk).sum();
  }

  @Override
  public long bytesOnDisk() {
    return pages.stream().filter(page -> page.size() > 0).mapToLong(page -> page.stored.fileBytes()).sum();
  }

  @Override
  public void clear() {
    Deque<QueuePage> before = pages;
    int inPagesBefore = inPages;
    undos.add(() -> {
      pages = before;
      inPages = inPagesBefore;
    });
    pages.forEach(this::drop);
    pages = new ArrayDeque<>(0);
    inPages = 0;
    first.clear();
    last.clear();
  }

  /** Items are taken from this end from now on. It is never undone. */
  void takeFrom(boolean firstEnd) {
    fromFirst = firstEnd;
    first = partWith(first.inOrder());
    last = partWith(last.inOrder());
  }

  private ArrivalOrder partWith(Stream<Held> items) {
    ArrivalOrder part = new ArrivalOrder(fromFirst, undos);
    items.forEach(part::add);
    return part;
  }

  @Override
  public Stream<Held> ahead() {
    return joined(near().ahead(),
        StreamSupport.stream(pagesAhead().spliterator(), false).flatMap(page -> page.items(fromFirst)), far().ahead());
  }

  @Override
  public Stream<Held> inOrder() {
    return joined(first.inOrder(), pages.stream().flatMap(page -> page.items(true)), last.inOrder());
  }

  @Override
  public Stream<?> snapshot() {
    return joined(first.inOrder(), pages.stream().flatMap(QueuePage::snapshot), last.inOrder());
  }

  private static <T> Stream<T> joined(Stream<? extends T> one, Stream<? extends T> two, Stream<? extends T> three) {
    return Stream.concat(one, Stream.concat(two, three));
  }

  // ---------------------------------------------------------------- between turns

  @Override
  public boolean arrange() {
    if (addedBytes >= pager.pageBytes()) {
      makePages();
    }
    if (dropped.isEmpty()) {
      return false;
    }
    dropped.forEach(page -> pager.free(page.stored));
    dropped.clear();
    return true;
  }

  /** See {@link io.holdfast.object.paging.PagedObject#pagesWithRemoved}. */
  void pagesWithRemoved(BiConsumer<FactPage, BitSet> taker) {
    pages.forEach(page -> page.neededUnlessAll().ifPresent(needed -> taker.accept(page.stored, needed)));
  }

  private void makePages() {
    Stream<Held> items = Stream.concat(restOfTopPage().stream(), last.inOrder());
    List<Held> next = new ArrayList<>();
    long bytes = 0;
    for (Held item : items.toList()) {
      next.add(item);
      bytes += heapBytes(item.item());
      if (bytes >= pager.pageBytes()) {
        pages.addLast(new QueuePage(List.copyOf(next), bytes, staysInHeap, pager, undos));
        inPages += next.size();
        next.clear();
        bytes = 0;
      }
    }
    last = partWith(next.stream());
    addedBytes = 0;
  }

  /** Adds a page of a checkpoint behind all items so far. It is never undone. */
  void restore(FactPage stored, Value index) {
    List<Held> before = last.inOrder().toList();
    if (!before.isEmpty()) {
      pages.addLast(new QueuePage(before, before.stream().mapToLong(item -> heapBytes(item.item())).sum(), staysInHeap,
          pager, undos));
      last = partWith(Stream.empty());
      addedBytes = 0;
    }
    pages.addLast(QueuePage.restore(stored, index, pager, undos));
    inPages += before.size() + pages.getLast().size();
  }

  /** Without this, a stack that grows and shrinks in turn would pile up pages that are nearly empty. */
  private List<Held> restOfTopPage() {
    QueuePage top = pages.peekLast();
    if (fromFirst || top == null || top.isWhole() || !pager.isInHeap(top.stored)) {
      return List.of();
    }
    drop(pages.removeLast());
    inPages -= top.size();
    trim();
    return top.items(true).toList();
  }

  @Override
  public List<FactPage> window() {
    List<FactPage> next = new ArrayList<>();
    long bytes = 0;
    for (QueuePage page : pagesAhead()) {
      if (bytes >= pager.windowBytes()) {
        break;
      } else if (page.size() > 0) {
        next.add(page.stored);
        bytes += page.stored.heapBytes();
      }
    }
    return next;
  }

  /** About the heap that an item with this value takes. */
  static long heapBytes(Value item) {
    return AROUND_ITEM + Weight.inHeap(item);
  }
}
