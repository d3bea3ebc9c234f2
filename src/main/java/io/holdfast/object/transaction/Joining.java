package io.holdfast.object.transaction;

import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.marks.OutsideTransactions;
import io.holdfast.object.ObjectOperations;
import org.jetbrains.annotations.ApiStatus;

/** Which operations of a durable object join a transaction. The rule is the same here and in another partition. */
@ApiStatus.Internal
public final class Joining {
  public static final String ONLY_OWN_OPERATIONS = "a batch takes operations of the object's type only; call this one "
      + "alone";

  private Joining() {
  }

  /** Whether the call is for the host's own bookkeeping, or for an operation that every object has. */
  public static boolean isCommon(TypeModel type, Call call) {
    return CommonNames.ownOperation(type, call.data()) == null && !BatchRun.isOne(call) && !BatchRun.isOfRevert(call)
        && (call.operation().startsWith("$") || ObjectOperations.MODEL.find(call.operation()) != null);
  }

  /**
   * Whether the call may wait for another caller, or its type deals in holds. An operation that adds something, such as
   * {@code put}, joins and does not wait: whether it is atomic must not depend on how full its queue is.
   */
  public static boolean waits(TypeModel type, Call call) {
    if (type.declaration() != null && type.declaration().isAnnotationPresent(OutsideTransactions.class)) {
      return true;
    }
    OperationModel operation = CommonNames.ownOperation(type, call.data());
    return operation != null && operation.waitParameter() >= 0 && !operation.grows()
        && operation.accepts(call.arguments())
        && !((Wait) operation.bind(operation.input(call.arguments()))[operation.waitParameter()]).isNone();
  }
}
