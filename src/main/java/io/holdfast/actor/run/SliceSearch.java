package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.search.BestStates;
import io.holdfast.actor.search.BestStates.RankedState;
import io.holdfast.actor.search.ExactSum;
import io.holdfast.actor.search.IndexWalk;
import io.holdfast.actor.search.IndexWalk.Candidates;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchSlice.LateCheck;
import io.holdfast.actor.search.SearchSlice.SlicePlace;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.state.StateColumn;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Runs one {@link SearchSlice} in one table: it keeps the first states that match, or adds them up. */
@ApiStatus.Internal
public final class SliceSearch {
  /** A slice ends after so many actors, whether or not they match. */
  public static final int MOST_ACTORS = 4_096;
  /** Of an index. An unsorted search is read to its end, and each page passes them again, so a scan pays sooner. */
  private static final int MOST_UNSORTED_ROWS = 16_384;
  private static final int AROUND_STATE_BYTES = 64;

  private final ActorTable table;
  private final SearchSlice slice;
  private final SearchTerms terms;
  private final long version;
  private final boolean isUnsorted;
  private final boolean checksStates;
  private final StateFilter filter;
  private final StateScan scan;
  private final BestStates best;
  private final List<ExactSum> sums = new ArrayList<>();
  private long count;

  private SliceSearch(ActorTable table, SearchSlice slice, ReaderVersions versions) {
    this.table = table;
    this.slice = slice;
    terms = slice.terms();
    version = versions.version();
    ActorClass code = table.classes.find(terms.type());
    boolean isDeclared = code != null && code.stateSchema().isPresent();
    isUnsorted = slice.unsorted().isPresent();
    checksStates = slice.unsorted().map(LateCheck::isDue).orElse(!isDeclared && slice.from().read() == 0);
    filter = new StateFilter(terms.where(), terms.paths(), versions, code == null || code.writesNotes(), checksStates);
    if (terms.showsConverted() && terms.limit() > 0 && !isUnsorted) {
      filter.convertWithoutConditions();
    }
    if (isDeclared && !isUnsorted) { // before any state, so that all partitions refuse alike, with or without an index
      filter.requireSensible();
      filter.requireOrders();
    }
    for (StateColumn column : filter.columns()) {
      if (terms.limit() > 0) {
        column.requireSortable();
      } else {
        column.requireNumber();
        sums.add(ExactSum.of(BigDecimal.ZERO, column.kindOfZero()));
      }
    }
    scan = new StateScan(table, filter, terms.limit() > 0 ? this::rank : this::add, this::isFull);
    best = new BestStates(terms.limit(), slice.before(), isUnsorted);
  }

  /** Reads about so many actors at most. Completes on any thread. */
  public static Future<SliceResult> run(ActorTable table, SearchSlice slice, ReaderVersions versions, int most) {
    String type = slice.terms().type();
    if (slice.unsorted().map(LateCheck::isDue).orElse(true) && !table.covers(type + "/")) {
      return Future.failedFuture(new NoSuchObject("there is nothing to search: " + table.classes.missing(type)));
    }
    return StateScan.guarded(table, () -> new SliceSearch(table, slice, versions).run(most));
  }

  private Future<SliceResult> run(int most) {
    List<IndexRange> ranges = slice.from().scans() ? List.of() : ranges(!terms.orderBy().isEmpty());
    // If the states come in the wanted order, one more than the page may do. Otherwise the slices grow.
    int wanted = (int) Math.min(most, terms.limit() + 1 + 3 * slice.from().read());
    String after = isByName() && slice.from().name().isEmpty() ? SortKey.nameIn(terms.type(), slice.after(), 0)
        : slice.from().name();
    int byName = isByName() && (!isUnsorted || terms.where().isEmpty()) ? wanted : most;
    int mostRows = isUnsorted ? MOST_UNSORTED_ROWS : IndexWalk.MOST_ROWS / MOST_ACTORS * most;
    Supplier<Future<SliceResult>> search = () -> {
      Candidates found = candidates(ranges, wanted, walk -> walk.byName(after, byName, mostRows));
      return read(found, after, found.index().isEmpty() ? byName : Integer.MAX_VALUE)
          .compose(next -> found.durable().compose(durable -> scan.confirm(result(found, next))));
    };
    return ranges.isEmpty() ? StateScan.offLoop(table, search)
        : table.indexes.whenCurrent(terms.type()::equals, search);
  }

  private List<IndexRange> ranges(boolean sorts) {
    List<IndexRange> ranges = filter.ranges(sorts);
    if (ranges.isEmpty() && slice.from().name().isEmpty()) {
      table.indexes.lacks(terms.type(), terms.names(), () -> filter.idealIndex(sorts));
    } else if (!ranges.isEmpty() && isUnsorted) {
      try {
        filter.requireSensible();
      } catch (HoldfastException doubtful) { // a state outside the range may show that the conditions make sense
        return List.of();
      }
    }
    return ranges;
  }

  private boolean isFull() {
    return isUnsorted && best.isFull();
  }

  private boolean isByName() {
    return terms.limit() > 0 && terms.orderBy().isEmpty();
  }

  private Candidates candidates(List<IndexRange> ranges, int wanted, Function<IndexWalk, Candidates> byName) {
    for (IndexRange range : ranges) {
      Candidates found = !range.isSorted() || !slice.from().name().isEmpty() ? null : table.indexes.walk(terms.type(),
          terms.names(), range, walk -> walk.sorted(slice, wanted, 2 * MOST_ACTORS));
      found = found != null ? found : table.indexes.walk(terms.type(), terms.names(), range, byName);
      if (found != null) {
        return found;
      }
    }
    return Candidates.all(terms.names());
  }

  /** Returns where to go on. Sorted candidates are read to their end, because a name is no place among them. */
  private Future<Optional<String>> read(Candidates found, String after, int most) {
    return scan.read(found.names(), after, most).compose(next -> found.isSorted() && next.isPresent()
        ? StateScan.offLoop(table, () -> read(found, next.get(), most))
        : Future.succeededFuture(next.or(found::until)));
  }

  private SliceResult result(Candidates found, Optional<String> next) {
    if (checksStates && (filter.hasSeenStates() || slice.unsorted().map(LateCheck::isLast).orElse(true))) {
      filter.requireSensible();
    }
    table.indexes.passed(terms.type(), filter);
    return new SliceResult(best.list(), best.before(), count, sums, scan.states(), found.index(), version,
        next.map(at -> new SlicePlace(found.isSorted() ? at : isByName() ? SortKey.ofName(at) : "",
            found.isSorted() ? "" : at, slice.from().read() + scan.actors(), found.index().isEmpty())));
  }

  private boolean rank(String name, NumberedState state) {
    String key = terms.keyOf(name, filter.columns());
    if (key.compareTo(slice.after()) > 0 && key.compareTo(best.before()) < 0) {
      best.add(new RankedState(key, state.bytes() + AROUND_STATE_BYTES + 2L * name.length() + key.length(),
          (terms.showsConverted() ? state.with(filter.asSeen(state.state())) : state).shown(name)));
    }
    return !isUnsorted || key.compareTo(best.before()) < 0;
  }

  private boolean add(String name, NumberedState state) {
    count++;
    for (int i = 0; i < sums.size(); i++) {
      int path = i;
      filter.columns().get(i).addTo((number, kind) -> sums.set(path, sums.get(path).plus(ExactSum.of(number, kind))));
    }
    return true;
  }
}
