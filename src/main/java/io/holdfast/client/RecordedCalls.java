package io.holdfast.client;

import io.holdfast.client.call.PassedReferences;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/** The calls of a batch, and the Futures that complete with it. */
final class RecordedCalls {
  final PassedReferences passed = new PassedReferences(null);
  private record Noted(OperationModel operation, ObjectProxy proxy, Promise<Object> answer) {
  }

  private final List<Value> calls = new ArrayList<>();
  private final List<Noted> noted = new ArrayList<>();
  private BadArguments refused;
  private boolean closed;

  /** @param call what the batch says of it */
  Future<Object> add(OperationModel operation, ObjectProxy proxy, DictValue call) {
    calls.add(call);
    return add(operation, proxy);
  }

  /** The arguments of a call cannot be converted, so the batch will not be sent. */
  Future<Object> refuse(OperationModel operation, ObjectProxy proxy, BadArguments why) {
    refused = why;
    return add(operation, proxy);
  }

  private Future<Object> add(OperationModel operation, ObjectProxy proxy) {
    Promise<Object> answer = Promise.promise();
    noted.add(new Noted(operation, proxy, answer));
    return answer.future();
  }

  StoredRecords storedRecords(int call) {
    return noted.get(call).proxy().storedRecords();
  }

  void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the batch has been sent and takes no more calls; call the object's own proxy");
    }
  }

  /** The number of the call that this Future answers; -1 if it is none of the batch. */
  int indexOf(Future<?> answer) {
    for (int i = noted.size() - 1; i >= 0; i--) {
      if (noted.get(i).answer().future() == answer) {
        return i;
      }
    }
    return -1;
  }

  /** Ends the recording. @throws BadArguments if an argument could not be converted */
  ListValue close() {
    closed = true;
    if (refused != null) {
      throw refused;
    }
    return new ListValue(calls);
  }

  /** Converts the results. Throws {@link IllegalArgumentException} saying which of them does not fit. */
  List<Object> convert(Value results) {
    List<Object> objects = new ArrayList<>(noted.size());
    for (int i = 0; i < noted.size(); i++) {
      OperationModel operation = noted.get(i).operation();
      try {
        Object result = storedRecords(i).converting(operation.converter()).apply(((ListValue) results).items().get(i));
        ObjectProxy proxy = noted.get(i).proxy();
        objects.add(operation.isFluent() ? proxy.orProxy(result, proxy.newProxy(), operation) : result);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("call " + (i + 1) + " of " + noted.size() + ", '" + operation.name() + "': "
            + e.getMessage());
      }
    }
    return objects;
  }

  /**
   * Answers the calls.
   *
   * @param answer the results, converted or not
   * @return the results, converted
   */
  @SuppressWarnings("unchecked") // what convert returned
  List<Object> complete(Object answer) {
    List<Object> objects;
    try {
      objects = answer instanceof Value results ? convert(results) : (List<Object>) answer;
    } catch (IllegalArgumentException e) {
      throw new Failed("TypeError", "the batch has run, but " + e.getMessage() + ". The results are in arguments() of "
          + "this exception. Use a class that fits, or Value", List.of(answer), "");
    }
    for (int i = 0; i < noted.size(); i++) {
      noted.get(i).answer().complete(objects.get(i));
    }
    return objects;
  }

  void fail(Throwable failure) {
    noted.forEach(each -> each.answer().tryFail(failure));
  }
}
