package io.holdfast.client;

import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ReadersClasses;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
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
    private final ReadersClasses classes;
    private final String prefix;
    private final List<Value> where;
    private Optional<String> after = Optional.of("");

    Pages(Class<S> type, ReadersClasses classes, String prefix, List<Value> where) {
      this.classes = classes;
      this.type = type;
      this.prefix = prefix;
      this.where = where;
    }

    @Override
    public String operation() {
      return "actor_states";
    }

    @Override
    public Value next() {
      return after.map(at -> Value.list(Value.of(prefix), Value.list(where), Value.of(at), Value.of(PAGE)))
          .orElse(null);
    }

    @Override
    public Future<List<ActorState<S>>> take(Value answer, TypedReader reader) {
      DictValue page = (DictValue) answer;
      after = page.get("next") instanceof StringValue next ? Optional.of(next.value()) : Optional.empty();
      return Future.succeededFuture(((ListValue) page.get("states")).items().stream()
          .map(item -> reader.state(item, type)).toList());
    }

    @Override
    public ReadersClasses classes() {
      return classes;
    }

    @Override
    public boolean hasConditions() {
      return !where.isEmpty();
    }

    Pages<S> with(List<Value> conditions) {
      return new Pages<>(type, classes, prefix, conditions);
    }
  }

  ActorSearch(Shared client, ContextInternal context, String prefix, Class<S> type, ReadersClasses classes) {
    this(client, context, new Pages<>(type, classes, prefix, List.of()));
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
    return new ActorSearch<>(client, context, pages.with(all));
  }

  /** Runs the search anew, and collects all that it finds in memory. */
  public Future<List<ActorState<S>>> toList() {
    return CallFutures.of(new ActorSearch<>(client, context, pages.with(pages.where)).collect(Collectors.toList()));
  }
}
