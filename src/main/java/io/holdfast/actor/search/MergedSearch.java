package io.holdfast.actor.search;

import io.holdfast.actor.search.BestStates.RankedState;
import io.holdfast.actor.search.SearchSlice.LateCheck;
import io.holdfast.actor.search.SearchSlice.SlicePlace;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateTotals;
import io.holdfast.schema.SortKey;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import org.jetbrains.annotations.ApiStatus;

/** Asks the partitions for slice after slice, and merges those into one page, or into totals. Serves one call. */
@ApiStatus.Internal
public final class MergedSearch {
  private static final int PARTITIONS_AT_ONCE = 16;

  private final SearchTerms terms;
  private final BiFunction<Integer, SearchSlice, Future<SliceResult>> leaders;
  private final Queue<Integer> partitions;
  private final Promise<Void> end = Promise.promise();
  // guarded by this
  private final BestStates best;
  private final Map<Integer, ExactSum> sums = new TreeMap<>();
  private List<String> index; // null before the first slice
  private long version;
  private long count;
  private long read;
  private int unfinished;

  /** Takes at least one partition, and how to ask each. */
  public MergedSearch(SearchTerms terms, List<Integer> partitions,
      BiFunction<Integer, SearchSlice, Future<SliceResult>> leaders) {
    this.terms = terms;
    this.leaders = leaders;
    this.partitions = new ConcurrentLinkedQueue<>(partitions);
    unfinished = partitions.size();
    best = new BestStates(terms.limit(), SortKey.ABOVE, false);
  }

  /** Throws if the cursor or a condition is malformed. */
  public Future<SortedStates> page(String prefix, String after) {
    SearchCursor cursor = new SearchCursor(prefix, terms);
    return run(cursor.read(after)).map(done -> {
      cursor.requireVersion(version);
      List<RankedState> page = best.list();
      return new SortedStates(page.stream().map(RankedState::state).toList(), best.before().equals(SortKey.ABOVE)
          ? Optional.empty() : Optional.of(cursor.write(page.get(page.size() - 1).key(), version)), read, index);
    });
  }

  /** Throws if a condition is malformed. */
  public Future<StateTotals> totals() {
    StateCondition.of(terms.where(), ClassView.NONE);
    return run("").map(done -> {
      Map<String, Value> shown = new LinkedHashMap<>();
      sums.forEach((path, sum) -> shown.put(terms.sum().get(path), sum.shown()));
      return new StateTotals(count, shown, read, index);
    });
  }

  /** Gives the first slice that has states or has to go on. Its cursor is {@code PARTITION:NAME}. */
  public Future<StatePage> unsorted(String afterName, boolean checks) {
    StateCondition.of(terms.where(), ClassView.NONE);
    int partition = partitions.remove();
    return leaders.apply(partition, SearchSlice.behind(terms, afterName, new LateCheck(checks, partitions.isEmpty())))
        .compose(slice -> {
          StatePage page = slice.page(partition + ":");
          if (page.next().isPresent() || partitions.isEmpty()) {
            return Future.succeededFuture(page);
          }
          return page.states().isEmpty() ? unsorted("", checks && slice.read() == 0)
              : Future.succeededFuture(new StatePage(page.states(), Optional.of(partitions.peek() + ":")));
        });
  }

  /** Asks for no further slice. */
  public void fail(Throwable why) {
    end.tryFail(why);
  }

  private Future<Void> run(String after) {
    for (int i = 0; i < PARTITIONS_AT_ONCE; i++) {
      ask(partitions.poll(), after, SlicePlace.START);
    }
    return end.future();
  }

  private void ask(Integer partition, String after, SlicePlace from) {
    if (partition == null || end.future().isComplete()) {
      return;
    }
    SearchSlice slice = new SearchSlice(terms, after, before(), from, Optional.empty());
    leaders.apply(partition, slice).map(this::merge).map(next -> {
      if (next.isPresent()) {
        ask(partition, after, next.get());
      } else if (finishOne()) {
        end.tryComplete();
      } else {
        ask(partitions.poll(), after, SlicePlace.START);
      }
      return null;
    }).onFailure(this::fail);
  }

  private synchronized String before() {
    return best.before();
  }

  private synchronized boolean finishOne() {
    return --unfinished == 0;
  }

  /** Returns where the partition has to go on. */
  private synchronized Optional<SlicePlace> merge(SliceResult slice) {
    if (index != null && version != slice.version()) {
      throw new Unavailable("the leaders run different versions of the class " + terms.type() + ", and this host has "
          + "none; try again after the deployment, or name the version that you read");
    }
    version = slice.version();
    index = index == null || index.equals(slice.index()) ? slice.index() : List.of();
    slice.states().forEach(best::add);
    best.endBefore(slice.before());
    count += slice.count();
    read += slice.read();
    for (int i = 0; i < slice.sums().size(); i++) {
      sums.merge(i, slice.sums().get(i), ExactSum::plus);
    }
    return slice.next().filter(next -> next.key().compareTo(best.before()) < 0);
  }
}
