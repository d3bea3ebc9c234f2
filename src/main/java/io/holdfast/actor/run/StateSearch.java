package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.ActorFile.Named;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.Loop;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * One page of a search in one table. It goes through the names in their order, and keeps nothing between pages.
 *
 * <p>It takes the actors in the heap first, and then reads the others from the file. An actor leaves the heap only when
 * the file has it, and stays in the file when it comes back. So none is missed, and each state was the actor's present
 * one at some moment of this page. The event loops only hand out references; a worker thread decodes and compares.
 * It pauses for each batch of states that the class has to convert.
 */
@ApiStatus.Internal
public final class StateSearch {
  /** A page ends after so many actors or bytes, whether or not they match. */
  public static final int MOST_ACTORS = 4_096;
  private static final int MOST_READ_BYTES = 8 << 20;
  /** It ends before its states have more, unless that is the first. */
  private static final int MOST_PAGE_BYTES = 256 << 10;
  private static final int AROUND_STATE_BYTES = 64;
  private static final int NAMES_AT_ONCE = 256;
  /** The class converts at most so many states at a time, or about {@link #MOST_PAGE_BYTES}. */
  private static final int BATCH = 512;
  private static final long LONGEST_PAUSE_MS = 200;
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  /**
   * @param names in their order: single ones, and beginnings that end with a star. No two overlap
   * @param after the name behind which the page begins
   * @param checks whether the conditions are yet to be checked against states
   * @param isLast whether no other partition follows, which could do that
   */
  public record StateQuery(String type, List<String> names, List<Value> where, String after, int limit, boolean checks,
      boolean isLast) {
  }

  /** @param page its {@code next} is a name @param hasChecked whether it has had states to check the conditions */
  public record FoundStates(StatePage page, boolean hasChecked) {
  }

  private final ActorTable table;
  private final StateQuery query;
  private final StateFilter filter;
  private final int mostActors;
  private final int callsBefore;
  private final NavigableMap<String, Future<Supplier<NumberedState>>> inHeap = new TreeMap<>();
  private final List<StoredState> found = new ArrayList<>();
  private final Map<String, NumberedState> batch = new LinkedHashMap<>(); // read, but not compared yet
  private long batchBytes;
  private String lastInHeap; // null unless the heap has more than this page takes
  private String lastRead;
  private String last; // that was compared
  private int actors;
  private long readBytes;
  private long pageBytes;
  private long scanMs;

  private StateSearch(ActorTable table, StateQuery query, ReaderVersions versions) {
    this.table = table;
    this.query = query;
    ActorClass code = table.classes.find(query.type);
    filter = new StateFilter(query.where, versions, code == null || code.writesNotes(), query.checks);
    mostActors = query.where.isEmpty() ? query.limit + 1 : MOST_ACTORS;
    last = query.after;
    lastRead = last;
    callsBefore = table.calls();
  }

  /** @throws HoldfastException if a condition is malformed, or beyond a limit */
  public static void requireWellFormed(List<Value> where) {
    StateCondition.of(where, ClassView.NONE);
  }

  /** Completes on any thread. */
  public static Future<FoundStates> page(ActorTable table, StateQuery query, ReaderVersions versions) {
    if (query.checks && !table.covers(query.type + "/")) {
      return Future.failedFuture(new NoSuchObject("there is nothing to search: "
          + table.classes.missing(query.type)));
    }
    return Future.succeededFuture().compose(now -> new StateSearch(table, query, versions).run())
        .recover(e -> Future.failedFuture(e instanceof UncheckedIOException && table.isOpen() ? table.unreadable(e)
            : StateReads.failure(e)));
  }

  private Future<FoundStates> run() {
    return offLoop(this::cellsInHeap).compose(this::look).compose(looked -> scanOffLoop(true))
        .compose(page -> table.confirmRead().compose(confirmed -> giveWay()).map(page));
  }

  /** Compares the batch, and then reads on if there are further names. */
  private Future<FoundStates> scanOffLoop(boolean hasMore) {
    return offLoop(() -> scan(hasMore)).compose(page -> page);
  }

  /** Beside a thousand calls a second, a search pauses after each page: the fewer processors, the longer. */
  private Future<Void> giveWay() {
    long pauseMs = Math.min(LONGEST_PAUSE_MS, 2 * scanMs / PROCESSORS);
    Loop loop = table.firstLoop();
    return pauseMs == 0 || table.calls() - callsBefore < scanMs ? Future.succeededFuture()
        : Future.future(over -> loop.run(() -> loop.after(pauseMs, over::complete)));
  }

  /** A kit has no threads. */
  private <T> Future<T> offLoop(Supplier<T> task) {
    ContextInternal context = table.firstLoop().context();
    return context == null ? Future.succeededFuture().map(now -> task.get())
        : OwnThreads.SEARCH.run(context, task::get);
  }

  private List<ActorCell> cellsInHeap() {
    List<ActorCell> cells = new ArrayList<>();
    for (String range : query.names) {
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

  private static boolean covers(String range, String name) {
    return range.endsWith("*") ? name.regionMatches(0, range, 0, range.length() - 1) : name.equals(range);
  }

  private Future<?> look(List<ActorCell> cells) {
    List<Future<?>> looks = new ArrayList<>();
    cells.stream().collect(Collectors.groupingBy(cell -> cell.shard)).forEach((shard, own) ->
        looks.add(ActorTable.on(shard, () -> {
          List<Future<Supplier<NumberedState>>> states = own.stream().map(StateReads::look).toList();
          synchronized (inHeap) {
            for (int i = 0; i < own.size(); i++) {
              inHeap.put(own.get(i).name, states.get(i));
            }
          }
          return Future.all(states.stream().filter(state -> !state.succeeded()).toList());
        }).compose(durable -> durable)));
    return Future.all(looks);
  }

  // ---------------------------------------------------------------- on the worker thread

  private Future<FoundStates> scan(boolean hasMore) {
    long beganMs = table.firstLoop().nowMs();
    boolean hasRoom = batch.entrySet().stream().allMatch(each -> compare(each.getKey(), each.getValue()));
    batch.clear();
    batchBytes = 0;
    boolean isAtEnd = hasRoom && (!hasMore || query.names.stream().allMatch(this::scan));
    scanMs += table.firstLoop().nowMs() - beganMs;
    if (!batch.isEmpty()) {
      Map<String, StateSet> states = new LinkedHashMap<>();
      batch.forEach((name, each) -> states.compute(ActorNames.key(name), (key, none) -> each.state()));
      return filter.convert(states).compose(converted -> scanOffLoop(!isAtEnd));
    } else if (query.checks && (filter.hasSeenStates() || query.isLast)) {
      filter.requireSensible();
    }
    return Future.succeededFuture(new FoundStates(
        new StatePage(found, isAtEnd && lastInHeap == null ? Optional.empty() : Optional.of(last)),
        filter.hasSeenStates()));
  }

  /** @return false if the page or the batch has ended within the range */
  private boolean scan(String range) {
    String from = from(range);
    boolean inclusive = isInclusive(range);
    int atOnce = range.endsWith("*") ? NAMES_AT_ONCE : 1;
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
    if (found.size() == query.limit || actors == mostActors || readBytes > MOST_READ_BYTES
        || batch.size() == BATCH || batchBytes > MOST_PAGE_BYTES) {
      return false;
    }
    Future<Supplier<NumberedState>> known = inHeap.get(name);
    Captured idle = known != null || incarnation == null ? null : table.file.facts(name, incarnation);
    NumberedState state = known != null ? known.result().get()
        : idle != null ? StateNumbers.read(idle) : StateReads.onDisk(table.file, name);
    readBytes += state.bytes();
    actors++;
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
    if (found.size() == query.limit) {
      return false;
    } else if (state.state() != null && filter.matches(state.state())) {
      pageBytes += state.bytes() + AROUND_STATE_BYTES + 2L * name.length();
      if (pageBytes > MOST_PAGE_BYTES && !found.isEmpty()) {
        return false;
      }
      found.add(state.with(filter.shown(state.state())).shown(name));
    }
    last = name;
    return true;
  }
}
