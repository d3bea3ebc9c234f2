package io.holdfast.client;

import io.holdfast.client.future.CallFutures;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.overview.StateTotals;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The states of all actors of a type, or of those for which all conditions hold.
 *
 * <pre>{@code
 * objects.states(Order.class, Order.State.class).where("status", PAYING).where("placed", "<", tenMinutesAgo)
 *     .handler(order -> System.out.println(order.key() + ": " + order.state()));
 * }</pre>
 *
 * <p>An actor that has a state throughout the search comes once, with a state that it had meanwhile.
 *
 * @param <S> the class of the states
 */
public final class ActorSearch<S> extends StateStream<S> {
  private final Sought<S> wanted;

  /** Its order is null if any will do. */
  private record Sought<S>(Class<S> type, ReadersClasses classes, String prefix, List<Value> where,
      List<String> order) {

    List<ActorState<S>> statesOf(DictValue page, TypedReader reader) {
      return ((ListValue) page.get("states")).items().stream().map(item -> reader.state(item, type)).toList();
    }

    Value sorted(String after, int limit) {
      return Value.from(List.of(prefix, where, order == null ? List.of() : order, after, limit));
    }

    Pages<ActorState<S>> all() {
      return order != null ? new Pages<>(this, "search_states", after -> sorted(after, PAGE), this::statesOf)
          : new Pages<>(this, "actor_states", after -> Value.from(List.of(prefix, where, after, PAGE)), this::statesOf);
    }
  }

  private static final class Pages<T> implements PageSource<T> {
    private final Sought<?> wanted;
    private final String operation;
    private final Function<String, Value> arguments; // for a cursor; null to end there
    private final BiFunction<DictValue, TypedReader, List<T>> items;
    private Optional<String> after = Optional.of("");

    Pages(Sought<?> wanted, String operation, Function<String, Value> arguments,
        BiFunction<DictValue, TypedReader, List<T>> items) {
      this.wanted = wanted;
      this.operation = operation;
      this.arguments = arguments;
      this.items = items;
    }

    @Override
    public String operation() {
      return operation;
    }

    @Override
    public Value next() {
      return after.map(arguments).orElse(null);
    }

    @Override
    public Future<List<T>> take(Value answer, TypedReader reader) {
      after = nextOf((DictValue) answer);
      return Future.succeededFuture(items.apply((DictValue) answer, reader));
    }

    @Override
    public ReadersClasses classes() {
      return wanted.classes;
    }

    @Override
    public boolean hasConditions() {
      return !wanted.where.isEmpty() || !operation.equals("actor_states");
    }
  }

  ActorSearch(Shared client, ContextInternal context, String prefix, Class<S> type, ReadersClasses classes) {
    this(client, context, new Sought<>(type, classes, prefix, List.of(), null));
  }

  private ActorSearch(Shared client, ContextInternal context, Sought<S> wanted) {
    super(client, context, wanted.all(), null);
    this.wanted = wanted;
  }

  private static Optional<String> nextOf(DictValue page) {
    return page.get("next") instanceof StringValue next ? Optional.of(next.value()) : Optional.empty();
  }

  /** Returns a search that also wants this part of the state to equal the value. */
  public ActorSearch<S> where(String path, Object value) {
    return where(path, "=", value);
  }

  /**
   * Returns a search with one more condition.
   *
   * @param path the name of a component, or names with dots: {@code address.city}
   * @param operator one of {@code = != < <= > >=}, or {@code in} with a collection of at most 1,000 values
   * @throws IllegalArgumentException if the object has no value
   */
  public ActorSearch<S> where(String path, String operator, Object value) {
    return with(Value.list(Value.of(path), Value.of(operator), JavaValues.toValue(value)));
  }

  /** The same with a condition as people type it, such as {@code total>=100}. */
  public ActorSearch<S> where(String condition) {
    return with(Value.of(condition));
  }

  private ActorSearch<S> with(Value condition) {
    List<Value> all = new ArrayList<>(wanted.where);
    all.add(condition);
    return with(all, wanted.order);
  }

  private ActorSearch<S> with(List<Value> where, List<String> order) {
    return new ActorSearch<>(client, context, new Sought<>(wanted.type, wanted.classes, wanted.prefix, where, order));
  }

  /**
   * Returns a search with this order in place of its own. Null comes last, and the actors' names break ties. An actor
   * whose place in the order changes during the search may come twice, or be missed.
   *
   * @param paths at most four, such as {@code placed}, or {@code -placed} to descend
   */
  public ActorSearch<S> orderBy(String... paths) {
    return with(wanted.where, List.of(paths));
  }

  /** Returns the first 1 to 1,000 states. Without {@link #orderBy}, they are sorted by the actors' names. */
  public Future<ActorPage<S>> page(int limit) {
    return page(limit, null);
  }

  /**
   * Returns a further page.
   *
   * @param after the {@link ActorPage#next} of the page before; null or empty for the first
   */
  public Future<ActorPage<S>> page(int limit, String after) {
    return once("search_states", wanted.sorted(after == null ? "" : after, limit), (page, reader) ->
        new ActorPage<>(wanted.statesOf(page, reader), nextOf(page), ((IntValue) page.get("read")).value(),
            ((ListValue) page.get("index")).items().stream().map(ValueParts::text).toList()));
  }

  /** Counts the actors that the search finds. */
  public Future<Long> count() {
    return CallFutures.map(totals(), StateTotals::count);
  }

  /** Counts the actors that the search finds, and adds up the numbers at up to eight paths of their states. */
  public Future<StateTotals> totals(String... paths) {
    return once("total_states", Value.from(List.of(wanted.prefix, wanted.where, List.of(paths))),
        (totals, reader) -> JavaValues.toJava(totals, StateTotals.class));
  }

  /** A stream of one answer, because streams know the reader's version, and go on through failovers. */
  private <T> Future<T> once(String operation, Value arguments, BiFunction<DictValue, TypedReader, T> result) {
    Promise<T> answer = client.calls().promise();
    new AnswerStream<>(client, context, new Pages<T>(wanted, operation, after -> after.isEmpty() ? arguments : null,
        result.andThen(List::of)), null).exceptionHandler(answer::tryFail).handler(answer::tryComplete);
    return CallFutures.of(answer.future());
  }

  /** Runs the search anew, and collects all that it finds in memory. */
  public Future<List<ActorState<S>>> toList() {
    return CallFutures.of(new ActorSearch<>(client, context, wanted).collect(Collectors.toList()));
  }
}
