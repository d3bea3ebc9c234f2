package io.holdfast.actor.run;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.search.IndexWalk.Candidates;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/** One page of an unsorted search in one table, in the order of the names. It keeps nothing between pages. */
@ApiStatus.Internal
public final class StateSearch implements StateScan.MatchTaker {
  /** A page ends after so many actors, whether or not they match. */
  public static final int MOST_ACTORS = 4_096;
  /** It ends before its states have more, unless that is the first. */
  private static final int MOST_PAGE_BYTES = 256 << 10;
  /** Of an index. Each page passes them again, and may be short. */
  private static final int MOST_ROWS = 16_384;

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
  private final List<StoredState> found = new ArrayList<>();
  private long pageBytes;

  private StateSearch(ActorTable table, StateQuery query, ReaderVersions versions) {
    this.table = table;
    this.query = query;
    ActorClass code = table.classes.find(query.type);
    filter = new StateFilter(query.where, versions, code == null || code.writesNotes(), query.checks);
  }

  /** @throws HoldfastException if a condition is malformed, or beyond a limit */
  public static void requireWellFormed(List<Value> where) {
    StateCondition.of(where, ClassView.NONE);
  }

  /** Completes on any thread. */
  public static Future<FoundStates> page(ActorTable table, StateQuery query, ReaderVersions versions) {
    return StateScan.guarded(table, query.type, query.checks, () -> new StateSearch(table, query, versions).run());
  }

  private Future<FoundStates> run() {
    StateScan scan = new StateScan(table, filter, this);
    int most = query.where.isEmpty() ? query.limit + 1 : MOST_ACTORS;
    List<IndexRange> ranges = ranges();
    return table.indexes.whenCurrent(() -> {
      Candidates all = ranges.stream()
          .map(range -> table.indexes.walk(query.type, query.names, range,
              walk -> walk.byName(query.after, most, MOST_ROWS)))
          .filter(Objects::nonNull).findFirst().orElse(Candidates.all(query.names));
      return scan.read(all.names(), query.after, most).compose(next -> all.durable().map(next.or(all::until)));
    }).compose(next -> {
      if (query.checks && (filter.hasSeenStates() || query.isLast)) {
        filter.requireSensible();
      }
      return scan.confirm(new FoundStates(new StatePage(found, next), filter.hasSeenStates()));
    });
  }

  private List<IndexRange> ranges() {
    List<IndexRange> ranges = filter.ranges(false);
    if (ranges.isEmpty() && query.after.isEmpty()) {
      table.indexes.lacks(query.type, query.names, () -> filter.idealIndex(false));
    }
    try {
      if (!ranges.isEmpty()) {
        filter.requireSensible();
      }
      return ranges;
    } catch (HoldfastException doubtful) { // a state outside the range may show that the conditions make sense
      return List.of();
    }
  }

  @Override
  public boolean isFull() {
    return found.size() == query.limit;
  }

  @Override
  public boolean take(String name, NumberedState state) {
    pageBytes += StateScan.bytesOf(name, state);
    return (pageBytes <= MOST_PAGE_BYTES || found.isEmpty())
        && found.add(state.with(filter.shown(state.state())).shown(name));
  }
}
