package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.ActorFile.Named;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.object.Loop;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.DictValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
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
  private static final int MOST_COMPONENTS = 1_000;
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
  private final List<StateCondition> conditions;
  private final boolean hidesNotes;
  private final int mostActors;
  private final int callsBefore;
  private final NavigableMap<String, Future<Supplier<NumberedState>>> inHeap = new TreeMap<>();
  private final List<StoredState> found = new ArrayList<>();
  private final Set<Value> components = new HashSet<>();
  private String lastInHeap; // null unless the heap has more than this page takes
  private String last;
  private int actors;
  private long readBytes;
  private long pageBytes;
  private long scanMs;

  private StateSearch(ActorTable table, StateQuery query) {
    this.table = table;
    this.query = query;
    ActorClass code = table.classes.find(query.type);
    conditions = StateCondition.of(query.where, code == null ? ClassView.NONE : new ClassView(query.type,
        code.schema().orElse(null), table.classes.schemas().of(query.type), code.warnings()));
    hidesNotes = !conditions.isEmpty() && (code == null || code.writesNotes());
    mostActors = conditions.isEmpty() ? query.limit + 1 : MOST_ACTORS;
    last = query.after;
    callsBefore = table.calls();
  }

  /** @throws HoldfastException if a condition is malformed, or beyond a limit */
  public static void requireWellFormed(List<Value> where) {
    StateCondition.of(where, ClassView.NONE);
  }

  /** Completes on any thread. */
  public static Future<FoundStates> page(ActorTable table, StateQuery query) {
    if (query.checks && !table.covers(query.type + "/")) {
      return Future.failedFuture(new NoSuchObject("there is nothing to search: "
          + table.classes.missing(query.type)));
    }
    return Future.succeededFuture().compose(now -> new StateSearch(table, query).run())
        .recover(e -> Future.failedFuture(e instanceof UncheckedIOException && table.isOpen() ? table.unreadable(e)
            : StateReads.failure(e)));
  }

  private Future<FoundStates> run() {
    return offLoop(this::cellsInHeap).compose(this::look).compose(looked -> offLoop(this::scan))
        .compose(page -> table.confirmRead().compose(confirmed -> giveWay()).map(page));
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
    return isInclusive(range) ? beginning(range) : query.after;
  }

  private boolean isInclusive(String range) {
    return beginning(range).compareTo(query.after) > 0;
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

  private FoundStates scan() {
    long beganMs = table.firstLoop().nowMs();
    boolean isComplete = query.names.stream().allMatch(this::scan) && lastInHeap == null;
    scanMs = table.firstLoop().nowMs() - beganMs;
    if (query.checks && (!components.isEmpty() || query.isLast)) {
      conditions.forEach(condition -> condition.requireSensible(components));
    }
    return new FoundStates(new StatePage(found, isComplete ? Optional.empty() : Optional.of(last)),
        !components.isEmpty());
  }

  /** @return false if the page has ended within the range */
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
            || !name.equals(last) && !take(name, isOnly ? names.get(i).incarnation() : null)) {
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
   * @return false if the actor is for the next page
   */
  private boolean take(String name, Long incarnation) {
    if (found.size() == query.limit || actors++ == mostActors || readBytes > MOST_READ_BYTES) {
      return false;
    }
    Future<Supplier<NumberedState>> known = inHeap.get(name);
    Captured idle = known != null || incarnation == null ? null : table.file.facts(name, incarnation);
    NumberedState state = known != null ? known.result().get()
        : idle != null ? StateNumbers.read(idle) : StateReads.onDisk(table.file, name);
    readBytes += state.bytes();
    if (state.state() != null && matches(state.state())) {
      pageBytes += state.bytes() + AROUND_STATE_BYTES + 2L * name.length();
      if (pageBytes > MOST_PAGE_BYTES && !found.isEmpty()) {
        return false;
      }
      found.add(state.shown(name));
    }
    last = name;
    return true;
  }

  private boolean matches(StateSet stored) {
    StateSet state = !hidesNotes ? stored
        : new StateSet(stored.version(), (DictValue) UnsetNotes.hidden(stored.state(), true));
    if (query.checks && components.size() < MOST_COMPONENTS) {
      components.addAll(state.state().entries().keySet());
    }
    boolean matches = true;
    for (int i = 0; i < conditions.size() && (matches || query.checks); i++) {
      matches &= conditions.get(i).holdsFor(state);
    }
    return matches;
  }
}
