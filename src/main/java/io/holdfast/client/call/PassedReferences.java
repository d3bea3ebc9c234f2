package io.holdfast.client.call;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Arguments;
import io.holdfast.model.Wait;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The proxies and listeners among the arguments of one call. The call waits until the objects of the proxies are found,
 * and the client polls for the listeners' events. Arguments are converted at once, since the caller may change them.
 */
@ApiStatus.Internal
public final class PassedReferences extends ReferenceScope {
  private final BiFunction<Object, JavaType, Passing> listeners;
  private Map<Value, Future<RefValue>> placeholders = Map.of();
  private List<Passing> passings = List.of();

  /**
   * A listener as the argument of one call.
   *
   * @param ready completes when the call may be sent
   * @param settle runs when it has its answer
   */
  public record Passing(RefValue reference, Future<?> ready, Runnable settle) {
  }

  /** @param listeners registers a listener; null if the call takes none */
  public PassedReferences(BiFunction<Object, JavaType, Passing> listeners) {
    this.listeners = listeners;
  }

  /** False for the arguments of most calls, which then need no scope. */
  public static boolean mayBeIn(Object[] arguments) {
    for (int i = 0; arguments != null && i < arguments.length; i++) {
      Object each = arguments[i];
      if (!(each == null || each instanceof String || each instanceof Number || each instanceof Wait
          || each instanceof Boolean || each instanceof Value)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public RefValue referenceOf(ReferenceHandler proxy) {
    Future<RefValue> present = proxy.presentReference();
    if (present.succeeded()) {
      return ReferenceNames.isListener(present.result()) ? null : present.result();
    }
    placeholders = placeholders.isEmpty() ? new HashMap<>() : placeholders;
    RefValue placeholder = new RefValue("*" + placeholders.size(), "", 0);
    placeholders.put(placeholder, present);
    return placeholder;
  }

  @Override
  public RefValue exportListener(Object local, JavaType type) {
    if (listeners == null) {
      return null;
    }
    Passing passing = listeners.apply(local, type);
    passings = Stream.concat(passings.stream(), Stream.of(passing)).toList();
    return passing.reference();
  }

  public boolean isEmpty() {
    return placeholders.isEmpty() && passings.isEmpty();
  }

  /** Completes, on any thread, when the call can be sent. */
  Future<?> ready() {
    return Future.all(Stream.concat(placeholders.values().stream(),
        passings.stream().map(Passing::ready)).toList());
  }

  /** The arguments with the references that were found. */
  Arguments in(Arguments given) {
    return placeholders.isEmpty() ? given : Arguments.positional(IntStream.range(0, given.size())
        .mapToObj(i -> in(given.value(i))).toArray(Value[]::new)).forOverload(given.overload())
        .withTypeArguments(given.typeArguments());
  }

  Value in(Value value) {
    if (value instanceof RefValue && placeholders.containsKey(value)) {
      return placeholders.get(value).result();
    } else if (value instanceof ListValue list) {
      return new ListValue(all(list.items()));
    } else if (value instanceof TupleValue tuple) {
      return new TupleValue(all(tuple.items()));
    } else if (value instanceof SetValue set) {
      return new SetValue(new LinkedHashSet<>(all(set.members())), set.frozen());
    } else if (value instanceof DictValue dict) {
      Map<Value, Value> entries = new LinkedHashMap<>();
      dict.entries().forEach((key, item) -> entries.put(in(key), in(item)));
      return new DictValue(entries);
    }
    return value;
  }

  private List<Value> all(Collection<Value> values) {
    return values.stream().map(this::in).toList();
  }

  /** The call has its answer, or will never be sent. */
  public void settle() {
    passings.forEach(each -> each.settle().run());
    passings = List.of();
  }
}
