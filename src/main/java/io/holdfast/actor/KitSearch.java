package io.holdfast.actor;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.search.MergedSearch;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.object.Clock;
import io.holdfast.object.Failures;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A search among the actors of an {@link ActorKit}. It has the methods of a client's {@code ActorSearch}, and runs the
 * code of a host, but returns its results and throws its errors at once.
 *
 * @param <S> the class of the states
 */
public final class KitSearch<S> {
  private static final int LARGEST_PAGE = 1_000;

  /**
   * An actor that was found.
   *
   * @param <S> the class of its state
   */
  public record KitState<S>(String key, S state) {
  }

  /**
   * One page.
   *
   * @param next pass this as {@code after} to get the next page; empty on the last page
   * @param read how many states were read for it
   * @param index the paths of the index that was used; empty for none
   * @param <S> the class of the states
   */
  public record KitPage<S>(List<KitState<S>> states, Optional<String> next, long read, List<String> index) {
  }

  private final Supplier<KitData> kit;
  private final Clock clock;
  private final ReadersClasses classes;
  private final Class<S> type;
  private final List<Value> where;
  private final List<String> order;

  KitSearch(Supplier<KitData> kit, Clock clock, ReadersClasses classes, Class<S> type, List<Value> where,
      List<String> order) {
    this.kit = kit;
    this.clock = clock;
    this.classes = classes;
    this.type = type;
    this.where = where;
    this.order = order;
  }

  /** Returns a search that also wants this part of the state to equal the value. */
  public KitSearch<S> where(String path, Object value) {
    return where(path, "=", value);
  }

  /** Returns a search with one more condition. The operator is one of {@code = != < <= > >= in}. */
  public KitSearch<S> where(String path, String operator, Object value) {
    return with(Value.list(Value.of(path), Value.of(operator), JavaValues.toValue(value)));
  }

  /** The same with a condition as people type it, such as {@code total>=100}. */
  public KitSearch<S> where(String condition) {
    return with(Value.of(condition));
  }

  private KitSearch<S> with(Value condition) {
    return new KitSearch<>(kit, clock, classes, type, Stream.concat(where.stream(), Stream.of(condition)).toList(),
        order);
  }

  /** Returns a search that is sorted by these paths, such as {@code placed}, or {@code -placed} to descend. */
  public KitSearch<S> orderBy(String... paths) {
    return new KitSearch<>(kit, clock, classes, type, where, List.of(paths));
  }

  /** Returns the first 1 to 1,000 states. */
  public KitPage<S> page(int limit) {
    return page(limit, null);
  }

  /** Returns the page after the one that has this {@link KitPage#next}; for null, the first. */
  public KitPage<S> page(int limit, String after) {
    if (limit < 1 || limit > LARGEST_PAGE) {
      throw new BadArguments("'limit' is 1 to " + LARGEST_PAGE + ", not " + limit + "; read further pages with 'next'");
    }
    SortedStates page = now(search(order, List.of(), limit).page(classes.type(), after == null ? "" : after));
    List<Value> shown = now(versions().show(page.states().stream().map(JavaValues::toValue).toList(), Optional.empty(),
        null, false));
    TypedReads reads = reads().in(versions().version());
    return new KitPage<>(shown.stream().map(each -> JavaValues.toJava(each, StoredState.class))
        .map(each -> new KitState<>(each.key(), reads.state(each.version(), each.state().orElseThrow(), type)))
        .toList(), page.next(), page.read(), page.index());
  }

  /** Returns all that the search finds. */
  public List<KitState<S>> toList() {
    List<KitState<S>> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      KitPage<S> page = page(LARGEST_PAGE, after.get());
      all.addAll(page.states());
      after = page.next();
    }
    return all;
  }

  /** Counts the actors that the search finds. */
  public long count() {
    return totals().count();
  }

  /** Counts the actors that the search finds, and adds up the numbers at these paths of their states. */
  public StateTotals totals(String... paths) {
    return now(search(List.of(), List.of(paths), 0).totals());
  }

  private MergedSearch search(List<String> orderBy, List<String> sum, int limit) {
    return new MergedSearch(new SearchTerms(classes.type(), List.of(classes.type() + "/*"), where, orderBy, sum, limit,
        false), List.of(0), (only, slice) ->
            SliceSearch.run(kit.get().table(), slice, versions(), SliceSearch.MOST_ACTORS));
  }

  private TypedReads reads() {
    ActorClasses all = kit.get().classes();
    return new TypedReads(all.runningSchema(classes.type()).orElse(null), all.schemas().of(classes.type()));
  }

  private ReaderVersions versions() {
    ActorClasses all = kit.get().classes();
    StateReader reader = new StateReader(classes.hasVersion() ? classes.versions(reads()) : List.of(), Optional.empty(),
        Optional.empty(), Optional.empty(), Optional.of(classes.hasVersion() && !classes.isMarked()));
    return new ReaderVersions(classes.type(), reader, all, batch -> Optional.ofNullable(all.find(classes.type()))
        .map(code -> code.convert(batch, all, null, clock, false, Call.NO_DEADLINE)).orElse(Future.succeededFuture())
        .compose(values -> values != null ? Future.succeededFuture(values) : Future.failedFuture(batch.lacksClass())));
  }

  private static <T> T now(Future<T> answer) {
    if (!answer.isComplete()) {
      throw new IllegalStateException("a kit cannot search during an operation; search when the call has returned");
    } else if (answer.failed()) {
      throw Failures.of(answer.cause());
    }
    return answer.result();
  }
}
