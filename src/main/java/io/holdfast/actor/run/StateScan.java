package io.holdfast.actor.run;

import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.ActorFile.Named;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.loop.Loop;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads the states of one table for one slice of a search, in the order of the names.
 *
 * <p>It takes the actors in the heap first, and then reads the others from the file. An actor leaves the heap only when
 * the file has it, and stays in the file when it comes back. So none is missed, and each state was the actor's present
 * one at some moment of this page. Only loaded actors need their event loops; a worker thread decodes and compares.
 * It pauses for each batch of states that the class has to convert.
 */
final class StateScan {
  /** It ends after so many bytes, whether or not they match. */
  private static final int MOST_READ_BYTES = 8 << 20;
  private static final int NAMES_AT_ONCE = 256;
  /** The class converts at most so many states at a time, or about so many bytes. */
  private static final int BATCH = 512;
  private static final int BATCH_BYTES = 256 << 10;
  private static final long LONGEST_PAUSE_MS = 200;
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  private final ActorTable table;
  private final StateFilter filter;
  private final BiPredicate<String, NumberedState> taker;
  private final BooleanSupplier isFull;
  private final int callsBefore;
  private final NavigableMap<String, Future<Supplier<NumberedState>>> inHeap = new TreeMap<>();
  private final Map<String, NumberedState> batch = new LinkedHashMap<>(); // read, but not compared yet
  private List<String> ranges;
  private int mostActors;
  private long batchBytes;
  private String lastInHeap; // null unless the heap has more than this page takes
  private String lastRead;
  private String last; // that was compared
  private int actors;
  private long states;
  private long readBytes;
  private long scanMs;

  /** The taker gets the states that match, on the worker thread. It returns false if one is for the next page. */
  StateScan(ActorTable table, StateFilter filter, BiPredicate<String, NumberedState> taker, BooleanSupplier isFull) {
    this.table = table;
    this.filter = filter;
    this.taker = taker;
    this.isFull = isFull;
    callsBefore = table.calls();
  }

  /** Runs a search, and gives its failures the form that callers know. */
  static <T> Future<T> guarded(ActorTable table, Supplier<Future<T>> search) {
    return Future.succeededFuture().compose(now -> search.get()).recover(e -> Future.failedFuture(
        e instanceof UncheckedIOException && table.isOpen() ? table.unreadable(e) : StateReads.failure(e)));
  }

  /**
   * Reads at most so many actors behind that name. Call it on the worker thread.
   *
   * @param names in their order: single ones, and beginnings that end with a star. No two overlap
   * @return the name behind which to go on; empty at the end
   */
  Future<Optional<String>> read(List<String> names, String after, int most) {
    ranges = names;
    mostActors = most;
    last = after;
    lastRead = after;
    lastInHeap = null;
    actors = 0;
    readBytes = 0;
    inHeap.clear();
    List<ActorCell> loaded = new ArrayList<>();
    for (ActorCell cell : cellsInHeap()) {
      Captured packed = cell.shard.restingFacts(cell);
      if (packed == null) {
        loaded.add(cell);
      } else {
        inHeap.put(cell.name, Future.succeededFuture(() -> StateNumbers.read(packed)));
      }
    }
    return loaded.isEmpty() ? scan(true) : look(loaded).compose(looked -> scanOffLoop(true));
  }

  /** How many actors the latest {@link #read} has passed, with or without a state. */
  int actors() {
    return actors;
  }

  /** How many states it has read so far. */
  long states() {
    return states;
  }

  /** Completes when what was read may be shown. */
  <T> Future<T> confirm(T result) {
    return table.confirmRead().compose(confirmed -> giveWay()).map(result);
  }

  /** Compares the batch, and then reads on if there are further names. */
  private Future<Optional<String>> scanOffLoop(boolean hasMore) {
    return offLoop(table, () -> scan(hasMore));
  }

  /** Beside a thousand calls a second, a search pauses after each large page: the fewer processors, the longer. */
  private Future<Void> giveWay() {
    long pauseMs = actors < NAMES_AT_ONCE && readBytes < BATCH_BYTES ? 0
        : Math.min(LONGEST_PAUSE_MS, 2 * scanMs / PROCESSORS);
    Loop loop = table.firstLoop();
    return pauseMs == 0 || table.calls() - callsBefore < scanMs ? Future.succeededFuture()
        : Future.future(over -> loop.run(() -> loop.after(pauseMs, over::complete)));
  }

  /** What follows the task stays on its thread, because an event loop may have a long queue. A kit has no threads. */
  static <T> Future<T> offLoop(ActorTable table, Supplier<Future<T>> task) {
    ContextInternal context = table.firstLoop().context();
    return context == null ? Future.succeededFuture().compose(now -> task.get())
        : Future.future(done ->
            OwnThreads.SEARCH.run(context, () -> task.get().onComplete(done)).onFailure(done::tryFail));
  }

  private List<ActorCell> cellsInHeap() {
    List<ActorCell> cells = new ArrayList<>();
    for (String range : ranges) {
      for (ActorCell cell : table.cellsFrom(from(range), isInclusive(range))) {
        if (!covers(range, cell.name)) {
          break;
        } else if (cells.size() == mostActors) {
          lastInHeap = cells.get(mostActors - 1).name;
          return cells;
        }
        cells.add(cell);
      }
    }
    return cells;
  }

  private String from(String range) {
    return isInclusive(range) ? beginning(range) : lastRead;
  }

  private boolean isInclusive(String range) {
    return beginning(range).compareTo(lastRead) > 0;
  }

  private static String beginning(String range) {
    return range.endsWith("*") ? range.substring(0, range.length() - 1) : range;
  }

  /** Whether each range has so few actors that no index is needed. Blocks. */
  static boolean areFew(ActorTable table, List<String> ranges) {
    return ranges.stream().filter(range -> range.endsWith("*")).allMatch(range -> Stream.of(
        StreamSupport.stream(table.cellsFrom(beginning(range), true).spliterator(), false).map(cell -> cell.name),
        table.file.names(beginning(range), true, NAMES_AT_ONCE).stream().map(Named::name))
        .allMatch(names -> names.skip(NAMES_AT_ONCE - 1).limit(1).noneMatch(name -> covers(range, name))));
  }

  static boolean covers(List<String> ranges, String name) {
    for (String range : ranges) {
      if (covers(range, name)) {
        return true;
      }
    }
    return false;
  }

  private static boolean covers(String range, String name) {
    return range.endsWith("*") ? name.regionMatches(0, range, 0, range.length() - 1) : name.equals(range);
  }

  private Future<?> look(List<ActorCell> cells) {
    List<Future<?>> looks = new ArrayList<>();
    cells.stream().collect(Collectors.groupingBy(cell -> cell.shard)).forEach((shard, own) ->
        looks.add(ActorTable.on(shard, () -> {
          List<Future<Supplier<NumberedState>>> seen = own.stream().map(StateReads::look).toList();
          synchronized (inHeap) {
            for (int i = 0; i < own.size(); i++) {
              inHeap.put(own.get(i).name, seen.get(i));
            }
          }
          return Future.all(seen.stream().filter(state -> !state.succeeded()).toList());
        }).compose(durable -> durable)));
    return Future.all(looks);
  }

  // ---------------------------------------------------------------- on the worker thread

  private Future<Optional<String>> scan(boolean hasMore) {
    long beganMs = table.firstLoop().nowMs();
    boolean hasRoom = batch.entrySet().stream().allMatch(each -> compare(each.getKey(), each.getValue()));
    batch.clear();
    batchBytes = 0;
    boolean isAtEnd = hasRoom && (!hasMore || ranges.stream().allMatch(this::scan));
    scanMs += table.firstLoop().nowMs() - beganMs;
    if (!batch.isEmpty()) {
      Map<String, StateSet> byKey = new LinkedHashMap<>();
      batch.forEach((name, each) -> byKey.compute(ActorNames.key(name), (key, none) -> each.state()));
      return filter.convert(byKey).compose(converted -> scanOffLoop(!isAtEnd));
    }
    return Future.succeededFuture(isAtEnd && lastInHeap == null ? Optional.empty() : Optional.of(last));
  }

  /** @return false if the page or the batch has ended within the range */
  private boolean scan(String range) {
    String from = from(range);
    boolean inclusive = isInclusive(range);
    if (!range.endsWith("*") && (!inclusive || inHeap.containsKey(range))) {
      return !inclusive || take(range, null);
    }
    int atOnce = range.endsWith("*") ? NAMES_AT_ONCE : 2;
    while (true) {
      List<Named> onDisk = table.file.names(from, inclusive, atOnce);
      String until = onDisk.size() < atOnce ? null : onDisk.get(atOnce - 1).name();
      List<Named> names = new ArrayList<>(onDisk);
      (until == null ? inHeap.tailMap(from, inclusive) : inHeap.subMap(from, inclusive, until, true)).keySet().stream()
          .takeWhile(name -> covers(range, name)).forEach(name -> names.add(new Named(name, null, false)));
      names.sort(Comparator.comparing(Named::name));
      for (int i = 0; i < names.size(); i++) {
        String name = names.get(i).name();
        // The file may have earlier actors of the name, too.
        boolean isOnly = i + 1 < names.size() && !names.get(i + 1).name().equals(name);
        if (!covers(range, name)) {
          return true;
        } else if (lastInHeap != null && name.compareTo(lastInHeap) > 0
            || !name.equals(lastRead) && !take(name, isOnly ? names.get(i).incarnation() : null)) {
          return false;
        }
      }
      if (until == null) {
        return true;
      }
      from = until;
      inclusive = false;
    }
  }

  /**
   * @param incarnation in the file; null if it has to be looked up
   * @return false if the actor is for the next page or batch
   */
  private boolean take(String name, Long incarnation) {
    if (isFull.getAsBoolean() || actors == mostActors || readBytes > MOST_READ_BYTES
        || batch.size() == BATCH || batchBytes > BATCH_BYTES) {
      return false;
    }
    Future<Supplier<NumberedState>> known = inHeap.get(name);
    Captured idle = known != null || incarnation == null ? null : table.file.facts(name, incarnation);
    NumberedState state = known != null ? known.result().get()
        : idle != null ? StateNumbers.read(idle) : StateReads.onDisk(table.file, name);
    readBytes += state.bytes();
    actors++;
    states += state.state() == null ? 0 : 1;
    lastRead = name;
    if (batch.isEmpty() && (state.state() == null || !filter.needsClass(state.state()))) {
      return compare(name, state);
    }
    batch.put(name, state);
    batchBytes += state.bytes();
    return true;
  }

  /** Returns false if the actor is for the next page. */
  private boolean compare(String name, NumberedState state) {
    if (isFull.getAsBoolean() || state.state() != null && filter.matches(state.state()) && !taker.test(name, state)) {
      return false;
    }
    last = name;
    return true;
  }
}
