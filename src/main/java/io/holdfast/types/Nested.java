package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A value inside a list or dict, identified by its path. Thread-safe. Each call follows the path again, and works on
 * the value that is there then.
 */
public final class Nested {
  // reading a declaration takes far longer than a call; one for each combination of classes that the program names
  private static final Map<List<?>, TypeModel> MODELS = new ConcurrentHashMap<>();

  private final PathOperations container;
  private final List<Value> path;

  Nested(PathOperations container, List<Value> path) {
    this.container = container;
    this.path = List.copyOf(path);
  }

  /** Returns the current value. */
  public Future<Value> get() {
    return container.getAt(path);
  }

  /** Runs an operation by its name on the wire. Arguments are converted as {@link JavaValues#toValue} does. */
  public Future<Value> call(String operation, Object... arguments) {
    List<Value> values = new ArrayList<>(arguments.length);
    for (Object argument : arguments) {
      values.add(JavaValues.toValue(argument));
    }
    return container.at(path, operation, new ListValue(values));
  }

  /** Returns a proxy for a nested list. Calls that the value does not support fail. */
  public SharedList<Value> asList() {
    return asList(Value.class);
  }

  /** As above, with items of the user's class. */
  @SuppressWarnings("unchecked") // the items are converted to and from itemType
  public <V> SharedList<V> asList(Class<V> itemType) {
    return as(SharedList.class, itemType);
  }

  /** Returns a proxy for a nested dict. Calls that the value does not support fail. */
  public SharedDict<Value, Value> asDict() {
    return asDict(Value.class, Value.class);
  }

  /** As above, with keys and values of the user's classes. */
  @SuppressWarnings("unchecked") // both are converted to and from these classes
  public <K, V> SharedDict<K, V> asDict(Class<K> keyType, Class<V> valueType) {
    return as(SharedDict.class, keyType, valueType);
  }

  /** Returns a proxy for a nested set. Calls that the value does not support fail. */
  public SharedSet<Value> asSet() {
    return asSet(Value.class);
  }

  /** As above, with members of the user's class. */
  @SuppressWarnings("unchecked") // the members are converted to and from memberType
  public <V> SharedSet<V> asSet(Class<V> memberType) {
    return as(SharedSet.class, memberType);
  }

  private <T> T as(Class<T> declaration, Type... valueTypes) {
    TypeModel model = MODELS.computeIfAbsent(List.of(declaration, List.of(valueTypes)),
        key -> TypeModel.of(declaration, valueTypes));
    return declaration.cast(TypedProxies.withObjects(model, () -> model.name() + " at " + path,
        (operation, arguments) -> call(model, operation, arguments)));
  }

  private Future<Object> call(TypeModel model, OperationModel operation, Object[] arguments) {
    StoredRecords stored = StoredRecords.of(model, Proxy.isProxyClass(container.getClass())
        && Proxy.getInvocationHandler(container) instanceof StoredRecords.OfProxy named ? named.containerName() : "");
    Arguments values;
    try {
      values = stored.arguments(operation, arguments);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
    return stored.call(operation, arguments, values,
        sent -> send(operation, sent).map(stored.converting(operation.resultReader())));
  }

  private Future<Value> send(OperationModel operation, Arguments values) {
    if (operation.method().getDeclaringClass() == PathOperations.class) {
      return further(values);
    }
    List<Value> positional = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      positional.add(values.value(i));
    }
    return container.at(path, operation.name(), new ListValue(positional));
  }

  /** A call at a path inside this value is a call at a longer path in the container. */
  private Future<Value> further(Arguments values) {
    List<Value> longer = new ArrayList<>(path);
    longer.addAll(((ListValue) values.value(0)).items());
    return values.size() == 1 ? container.getAt(longer)
        : container.at(longer, ((StringValue) values.value(1)).value(), values.value(2));
  }
}
