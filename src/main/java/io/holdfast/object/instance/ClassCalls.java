package io.holdfast.object.instance;

import io.holdfast.model.Call;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectRuntime;

/** Tells which calls of a standing object have to wait for an instance. */
final class ClassCalls {
  private ClassCalls() {
  }

  /** A description lists the methods of the class. */
  static boolean needsClass(Call call) {
    String operation = call.operation();
    return operation.equals(CommonNames.DESCRIBE) || operation.equals(CommonNames.CANCEL)
        && CommonNames.mayMeanMethod(call.data())
        || call.arguments().overload() != null && !CommonNames.OF_HOST.equals(call.arguments().overload())
        || ObjectOperations.MODEL.find(operation) == null && !operation.equals(ObjectRuntime.RECEIVED);
  }

  /** The host's own {@code describe} is answered in the end, even if no instance has come. */
  static boolean isDescription(Call call) {
    return call.operation().equals(CommonNames.DESCRIBE)
        && !(CommonNames.mayMeanMethod(call.data()) && call.arguments().overload() != null);
  }
}
