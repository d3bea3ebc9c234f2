package io.holdfast.client;

import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StatePage;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private final Pages<S> pages;

  private static final class Pages<S> implements PageSource<ActorState<S>> {
    private final Class<S> type;
    private final String prefix;
    private final List<Value> where;
    private Optional<String> after = Optional.of("");

    Pages(Class<S> type, String prefix, List<Value> where) {
      this.type = type;
      this.prefix = prefix;
      this.where = where;
    }

    @Override
    public String operation() {
      return "actor_states";
    }

    @Override
    public Arguments next() {
      return after.map(at -> Arguments.positional(Value.of(prefix), Value.list(where), Value.of(at), Value.of(PAGE)))
          .orElse(null);
    }

    @Override
    public Future<List<ActorState<S>>> take(Value answer, RunningClasses classes) {
      StatePage page = JavaValues.toJava(answer, StatePage.class);
      after = page.next();
      return classes.readsOf(prefix, type)
          .map(reads -> page.states().stream().map(stored -> new ActorState<>(stored, type, reads)).toList());
    }
  }

  ActorSearch(Shared client, ContextInternal context, String prefix, Class<S> type) {
    this(client, context, new Pages<>(type, prefix, List.of()));
  }

  private ActorSearch(Shared client, ContextInternal context, Pages<S> pages) {
    super(client, context, pages, null);
    this.pages = pages;
  }

  /** Returns a search that also wants this part of the state to equal the value. */
  public ActorSearch<S> where(String path, Object value) {
    return where(path, "=", value);
  }

  /**
   * Returns a search with one more condition.
   *
   * @param path the name of a component, or names with dots: {@code address.city}
   * @param operator one of {@code = != < <= > >=}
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
    List<Value> all = new ArrayList<>(pages.where);
    all.add(condition);
    return new ActorSearch<>(client, context, new Pages<>(pages.type, pages.prefix, all));
  }

  /** Runs the search anew, and collects all that it finds in memory. */
  public Future<List<ActorState<S>>> toList() {
    return CallFutures.of(new ActorSearch<>(client, context, new Pages<>(pages.type, pages.prefix, pages.where))
        .collect(Collectors.toList()));
  }
}
