package io.holdfast.client;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;

/** A proxy that records the calls of a batch instead of sending them. */
class CallRecorder {
  private final ObjectProxy proxy;
  private final TypeModel model;
  private final StoredRecords stored;
  private final RecordedCalls calls;

  CallRecorder(ObjectProxy proxy, RecordedCalls calls) {
    this.proxy = proxy;
    model = proxy.model();
    stored = proxy.storedRecords();
    this.calls = calls;
  }

  Object newProxy() {
    return TypedProxies.withObjects(model, () -> "a batch of calls of a " + model.name(), this::note);
  }

  private Future<Object> note(OperationModel operation, Object[] arguments) {
    calls.requireOpen();
    Class<?> result = operation.method().getReturnType();
    if (result != Future.class && result != void.class) {
      throw new BadArguments(model.name() + "." + operation.name() + " cannot wait for its result while a batch is "
          + "recorded; call it through a view in which it returns a Future");
    }
    try {
      Arguments values = calls.passed.apply(() -> stored.arguments(operation, arguments));
      return calls.add(operation, proxy, withOverload(call(operation, values), values.overload()));
    } catch (IllegalArgumentException e) {
      return calls.refuse(operation, proxy,
          new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
  }

  private static DictValue withOverload(DictValue call, String overload) {
    if (overload == null) {
      return call;
    }
    Map<Value, Value> entries = new LinkedHashMap<>(call.entries());
    entries.put(Value.of("overload"), Value.of(overload));
    return new DictValue(entries);
  }

  /** What the batch says of the call. @throws IllegalArgumentException if the batch cannot have it */
  DictValue call(OperationModel operation, Arguments arguments) {
    return DictValue.of("op", operation.name(), "args", operation.inOneValue(arguments));
  }
}
