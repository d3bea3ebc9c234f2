package io.holdfast.object.batch;

import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Operation;
import io.holdfast.model.OperationModel;
import io.holdfast.model.SharedType;
import io.holdfast.model.TypeModel;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Asks an object to take part in a batch over several objects. It does nothing else until the batch lets it go. */
@ApiStatus.Internal
public abstract class JoinCall extends Call {
  /** What such a call asks for, as the checks of calls need to know it. */
  public static final OperationModel MODEL = TypeModel.of(Declaration.class).operation("batch");

  /** The declaration of that. No caller sees it. */
  @SharedType(value = "batch", doc = "A batch over several objects.")
  interface Declaration {
    @Operation("Runs the calls.")
    Future<List<Value>> batch(List<BatchedCall> calls);
  }

  /** @param data what it says besides; its operation is the one of a batch, also in messages and metrics */
  JoinCall(CallData data) {
    super(data.asking(data.target(), MODEL.name(), data.arguments()));
  }

  /** The object takes part. Called on its context, between two turns. */
  public abstract void joined(BatchMember member);
}
