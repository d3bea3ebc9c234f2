package io.holdfast.client;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A proxy that records the calls of a batch instead of sending them. */
class CallRecorder implements InvocationHandler {
  private final TypeModel model;
  private final RecordedCalls calls;

  CallRecorder(TypeModel model, RecordedCalls calls) {
    this.model = model;
    this.calls = calls;
  }

  Object newProxy() {
    Class<?> type = model.declaration();
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    OperationModel operation = model.operation(method);
    if (operation != null) {
      return note(operation, arguments);
    }
    if (method.isDefault()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    return switch (method.getName()) {
      case "equals" -> proxy == arguments[0];
      case "hashCode" -> System.identityHashCode(proxy);
      default -> "a batch of calls of a " + model.name();
    };
  }

  private Future<Object> note(OperationModel operation, Object[] arguments) {
    calls.requireOpen();
    try {
      return calls.add(operation, call(operation, operation.arguments(arguments)));
    } catch (IllegalArgumentException e) {
      return calls.refuse(operation, new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
  }

  /** What the batch says of the call. @throws IllegalArgumentException if the batch cannot have it */
  DictValue call(OperationModel operation, Arguments arguments) {
    return DictValue.of("op", operation.name(), "args", args(operation, arguments));
  }

  /** By position, or by name when one is left out. */
  private static Value args(OperationModel operation, Arguments arguments) {
    List<Value> list = new ArrayList<>(arguments.size());
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.value(i) != null) {
        list.add(arguments.value(i));
        named.put(new StringValue(operation.parameters().get(i).name()), arguments.value(i));
      }
    }
    return list.size() == arguments.size() ? new ListValue(list) : new DictValue(named);
  }
}
