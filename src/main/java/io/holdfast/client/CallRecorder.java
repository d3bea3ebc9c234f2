package io.holdfast.client;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;

/** A proxy that records the calls of a batch instead of sending them. */
class CallRecorder {
  private final TypeModel model;
  private final StoredRecords stored;
  private final RecordedCalls calls;

  CallRecorder(ObjectProxy proxy, RecordedCalls calls) {
    if (proxy.terms().key() != null) {
      throw new BadArguments("a call in a batch cannot have an idempotency key; call the actor outside the batch");
    }
    model = proxy.model();
    stored = proxy.storedRecords();
    this.calls = calls;
  }

  Object newProxy() {
    return TypedProxies.withObjects(model, () -> "a batch of calls of a " + model.name(), this::note);
  }

  private Future<Object> note(OperationModel operation, Object[] arguments) {
    calls.requireOpen();
    try {
      return calls.add(operation, stored,
          call(operation, calls.passed.apply(() -> stored.arguments(operation, arguments))));
    } catch (IllegalArgumentException e) {
      return calls.refuse(operation, new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
  }

  /** What the batch says of the call. @throws IllegalArgumentException if the batch cannot have it */
  DictValue call(OperationModel operation, Arguments arguments) {
    return DictValue.of("op", operation.name(), "args", operation.inOneValue(arguments));
  }
}
