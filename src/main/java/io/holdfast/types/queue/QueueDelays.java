package io.holdfast.types.queue;

import io.holdfast.model.JavaValues;
import io.holdfast.object.KeptTimes;
import io.holdfast.object.paging.FactSpill;
import io.holdfast.object.paging.SpillableFact;
import io.holdfast.types.queue.QueueFact.HeldBack;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.TimedState;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The delayed items of a queue, and when each is due. Their times behave as {@code DatedLifetimes}, but take half the
 * heap, which is all that an item on disk takes. Such an item stays delayed until it was read.
 */
final class QueueDelays extends TimedState implements KeptTimes {
  private static final Comparator<Delay> BY_ARRIVAL = Comparator.comparingLong(delay -> delay.arrival);
  private static final Comparator<Delay> BY_END = Comparator.<Delay>comparingLong(delay -> delay.untilMs)
      .thenComparingLong(delay -> delay.number);

  /** When some delays began, by the wall clock. */
  private static final class DelayDate {
    long wallMs = NO_DATE;
    int delays;
  }

  /** Its fact is a {@link HeldBack}. */
  private static final class Delay extends SpillableFact {
    final long arrival;
    final boolean isRetry;
    long untilMs; // until the object serves, how long it lasts
    long number; // tells apart those that end at the same time
    DelayDate date;

    Delay(long arrival, HeldBack item) {
      super(item);
      this.arrival = arrival;
      isRetry = item != null && item.deliveries() > 0;
    }

    @Override
    protected long heapBytes(Object item) {
      return PagedOrder.heapBytes(((HeldBack) item).item());
    }

    @Override
    protected boolean isItem() {
      return true;
    }
  }

  private final UndoLog undos;
  private final LongConsumer whenDue;
  private NavigableSet<Delay> byArrival = new TreeSet<>(BY_ARRIVAL);
  private NavigableSet<Delay> byEnd = new TreeSet<>(BY_END); // empty until the object serves
  private FactSpill spill = FactSpill.NONE;
  private DelayDate undated = new DelayDate();
  private DelayDate latestDate = new DelayDate(); // of a snapshot
  private long latest; // number
  private int retries;
  private boolean isFetching;

  /** @param whenDue commits that the delay of this arrival has ended */
  QueueDelays(BuiltInObject<?> object, LongConsumer whenDue) {
    super(object);
    undos = object.undos;
    this.whenDue = whenDue;
  }

  void spillTo(FactSpill given) {
    spill = given;
  }

  int size() {
    return byArrival.size();
  }

  /** Whether some of the items were delivered before. */
  boolean hasRetries() {
    return retries > 0;
  }

  boolean has(long arrival) {
    return find(arrival) != null;
  }

  private Delay find(long arrival) {
    Delay found = byArrival.isEmpty() ? null : byArrival.ceiling(new Delay(arrival, null));
    return found != null && found.arrival == arrival ? found : null;
  }

  /** Null unless it is delayed. May need the disk. */
  HeldBack get(long arrival) {
    Delay delay = find(arrival);
    return delay == null ? null : read(delay);
  }

  private HeldBack read(Delay delay) {
    return (HeldBack) spill.read(delay);
  }

  /** It must be delayed. */
  long leftMs(long arrival) {
    return find(arrival).untilMs - nowMs();
  }

  /** For a queue that was restored and does not serve: at least 1 ms, or 0 if the item is not delayed. */
  long restoredLeftMs(long arrival) {
    Delay delay = find(arrival);
    return delay == null ? 0 : delay.date == undated ? delay.untilMs
        : Math.max(1, KeptTimes.leftMs(delay.untilMs, delay.date.wallMs, object.wallClockMs()));
  }

  /** By arrival. May need the disk, from which it reads at once as many as take so much heap. */
  Stream<HeldBack> after(long arrival, int most, long heapBytes) {
    List<Delay> later = first(byArrival.tailSet(new Delay(arrival, null), false), most).toList();
    spill.require(later.stream(), heapBytes);
    return IntStream.range(0, later.size()).mapToObj(i -> {
      if (!later.get(i).isInHeap()) { // the operation begins again after each read, so it must need few
        spill.require(later.subList(i, later.size()).stream(), heapBytes);
      }
      return read(later.get(i));
    });
  }

  /** The stream of a part of a set would count that part first. */
  private static Stream<Delay> first(NavigableSet<Delay> some, int most) {
    return Stream.iterate(some.isEmpty() ? null : some.first(), delay -> delay != null, some::higher).limit(most);
  }

  // ---------------------------------------------------------------- change

  /** @param mayLeave whether it may leave the heap */
  void add(HeldBack item, boolean mayLeave) {
    Delay delay = new Delay(item.arrival(), item);
    delay.untilMs = nowMs() + item.delayMs();
    delay.number = ++latest;
    delay.date = undated;
    put(delay);
    if (mayLeave) {
      spill.add(delay);
    }
  }

  private void put(Delay delay) {
    byArrival.add(delay);
    delay.date.delays++;
    retries += delay.isRetry ? 1 : 0;
    undos.add(() -> takeOut(delay));
    if (serving) {
      byEnd.add(delay);
      wake();
    }
  }

  /** It must be delayed. Never needs the disk. */
  void remove(long arrival) {
    Delay delay = find(arrival);
    spill.remove(delay);
    takeOut(delay);
  }

  private void takeOut(Delay delay) {
    byArrival.remove(delay);
    byEnd.remove(delay);
    delay.date.delays--;
    retries -= delay.isRetry ? 1 : 0;
    undos.add(() -> put(delay));
  }

  void clear() {
    NavigableSet<Delay> allByArrival = byArrival;
    NavigableSet<Delay> allByEnd = byEnd;
    int withoutDate = undated.delays;
    int allRetries = retries;
    spill.removeAll(byArrival);
    retries = 0;
    byArrival = new TreeSet<>(BY_ARRIVAL);
    byEnd = new TreeSet<>(BY_END);
    undated.delays = 0;
    undos.add(() -> {
      byArrival = allByArrival;
      byEnd = allByEnd;
      undated.delays = withoutDate;
      retries = allRetries;
    });
  }

  /** Says anew which items may leave the heap. The others must be there. It is never undone. */
  void spillOnly(LongPredicate mayLeave) {
    for (Delay delay : byArrival) {
      if (mayLeave.test(delay.arrival)) {
        spill.add(delay);
      } else {
        spill.read(delay);
        spill.remove(delay);
      }
    }
  }

  // ---------------------------------------------------------------- time

  @Override
  protected void begin() {
    serving = true;
    long now = nowMs();
    long wallMs = byArrival.isEmpty() ? 0 : object.wallClockMs();
    for (Delay delay : byArrival) {
      delay.untilMs = now + (delay.date == undated ? delay.untilMs
          : KeptTimes.leftMs(delay.untilMs, delay.date.wallMs, wallMs));
      byEnd.add(delay);
    }
    wake();
  }

  @Override
  protected long nextEndMs() {
    return byEnd.isEmpty() || isFetching && isOverdue() ? NEVER : byEnd.first().untilMs;
  }

  private boolean isOverdue() {
    return !byEnd.isEmpty() && byEnd.first().untilMs <= nowMs();
  }

  private Stream<Delay> overdue() {
    long now = nowMs();
    return byEnd.stream().takeWhile(delay -> delay.untilMs <= now);
  }

  @Override
  protected void endOverdue() {
    while (isOverdue() && byEnd.first().isInHeap()) {
      whenDue.accept(byEnd.first().arrival);
    }
    if (!isFetching && isOverdue()) {
      isFetching = true;
      spill.fetch(overdue(), () -> {
        isFetching = false;
        object.catchUp();
        wake();
      });
    }
  }

  /** Lets an operation wait until the first items that are due were read. They can be taken when it runs again. */
  void requireOverdue() {
    if (isOverdue() && spill.hasFiles()) {
      spill.require(overdue(), spill.batchBytes());
      spill.runAgain(); // they have arrived since the queue caught up
    }
  }

  // ---------------------------------------------------------------- dates

  @Override
  public String name() {
    return "delays";
  }

  @Override
  public boolean hasUndated() {
    return undated.delays > 0 && object.outlivesHost();
  }

  @Override
  public void dateAll(long wallMs) {
    if (undated.delays > 0) {
      undated.wallMs = wallMs;
      undated = new DelayDate();
    }
  }

  @Override
  public void dateEach(long wallMs) {
    long nowMs = nowMs();
    for (Delay delay : byArrival) {
      date(delay, wallMs - (read(delay).delayMs() - (delay.untilMs - nowMs)));
    }
  }

  @Override
  public void date(KeyDate date) {
    Delay delay = find(JavaValues.toJava(date.key(), Long.class));
    if (delay != null) {
      date(delay, date.wallMs());
      delay.number = ++latest; // of those that end at the same time, it is the last one so far
    }
  }

  private void date(Delay delay, long wallMs) {
    if (latestDate.wallMs != wallMs) {
      latestDate = new DelayDate();
      latestDate.wallMs = wallMs;
    }
    delay.date.delays--;
    delay.date = latestDate;
  }

  /** In the order in which they were set. */
  @Override
  public Stream<KeyDate> dates() {
    return capturedDates().stream();
  }

  /** A view, because there may be no heap for a copy. A delay that has a date keeps it. */
  @Override
  public List<KeyDate> capturedDates() {
    Delay[] dated = byArrival.stream().filter(delay -> delay.date != undated).toArray(Delay[]::new);
    Arrays.sort(dated, Comparator.comparingLong(delay -> delay.number));
    return new AbstractList<>() {
      @Override
      public KeyDate get(int index) {
        return new KeyDate(Value.of(dated[index].arrival), dated[index].date.wallMs);
      }

      @Override
      public int size() {
        return dated.length;
      }
    };
  }

  /** See {@link FactSpill#snapshot}. */
  Stream<Object> snapshot() {
    return spill.snapshot(byArrival.stream());
  }
}
