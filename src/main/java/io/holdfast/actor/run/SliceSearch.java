package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.search.BestStates;
import io.holdfast.actor.search.BestStates.RankedState;
import io.holdfast.actor.search.ExactSum;
import io.holdfast.actor.search.IndexWalk;
import io.holdfast.actor.search.IndexWalk.Candidates;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchSlice.SlicePlace;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.state.StateColumn;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** Runs one {@link SearchSlice} in one table: it keeps the first states that match, or adds them up. */
@ApiStatus.Internal
public final class SliceSearch {
  private final ActorTable table;
  private final SearchSlice slice;
  private final SearchTerms terms;
  private final long version;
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
    boolean isDeclared = code != null && code.schema().isPresent();
    checksStates = !isDeclared && slice.from().read() == 0;
    filter = new StateFilter(terms.where(), terms.paths(), versions, code == null || code.writesNotes(), checksStates);
    if (terms.showsConverted() && terms.limit() > 0) {
      filter.convertWithoutConditions();
    }
    if (isDeclared) { // before any state, so that all partitions refuse the same searches, with or without an index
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
    scan = new StateScan(table, filter, terms.limit() > 0 ? this::rank : this::add);
    best = new BestStates(terms.limit(), slice.before());
  }

  /** Reads about so many actors at most. Completes on any thread. */
  public static Future<SliceResult> run(ActorTable table, SearchSlice slice, ReaderVersions versions, int most) {
    return StateScan.guarded(table, slice.terms().type(), true,
        () -> new SliceSearch(table, slice, versions).run(most));
  }

  private Future<SliceResult> run(int most) {
    boolean sorts = !terms.orderBy().isEmpty();
    List<IndexRange> ranges = slice.from().scans() ? List.of() : filter.ranges(sorts);
    if (ranges.isEmpty() && !slice.from().scans()) {
      table.indexes.lacks(terms.type(), terms.names(), () -> filter.idealIndex(sorts));
    }
    // If the states come in the wanted order, one more than the page may do. Otherwise the slices grow.
    int wanted = (int) Math.min(most, terms.limit() + 1 + 3 * slice.from().read());
    String after = isByName() && slice.from().name().isEmpty() ? SortKey.nameIn(terms.type(), slice.after(), 0)
        : slice.from().name();
    int byName = isByName() ? wanted : most;
    int mostRows = IndexWalk.MOST_ROWS / StateSearch.MOST_ACTORS * most; // each slice passes them again
    return table.indexes.whenCurrent(() -> {
      Candidates found = candidates(ranges, wanted, walk -> walk.byName(after, byName, mostRows));
      return read(found, after, found.index().isEmpty() ? byName : Integer.MAX_VALUE)
          .compose(next -> found.durable().compose(durable -> scan.confirm(result(found, next))));
    });
  }

  private boolean isByName() {
    return terms.limit() > 0 && terms.orderBy().isEmpty();
  }

  private Candidates candidates(List<IndexRange> ranges, int wanted, Function<IndexWalk, Candidates> byName) {
    for (IndexRange range : ranges) {
      Candidates found = !range.isSorted() || !slice.from().name().isEmpty() ? null : table.indexes.walk(terms.type(),
          terms.names(), range, walk -> walk.sorted(slice, wanted, 2 * StateSearch.MOST_ACTORS));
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
    if (checksStates) {
      filter.requireSensible();
    }
    return new SliceResult(best.list(), best.before(), count, sums, scan.states(), found.index(), version,
        next.map(at -> new SlicePlace(found.isSorted() ? at : isByName() ? SortKey.ofName(at) : "",
            found.isSorted() ? "" : at, slice.from().read() + scan.actors(), found.index().isEmpty())));
  }

  private boolean rank(String name, NumberedState state) {
    String key = terms.keyOf(name, filter.columns());
    if (key.compareTo(slice.after()) > 0 && key.compareTo(best.before()) < 0) {
      best.add(new RankedState(key, StateScan.bytesOf(name, state) + key.length(),
          (terms.showsConverted() ? state.with(filter.asSeen(state.state())) : state).shown(name)));
    }
    return true;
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
