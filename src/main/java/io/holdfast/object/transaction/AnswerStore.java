package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.object.UserObject.Replay;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps the answers of batches and durable objects for their idempotency keys. It joins the transaction of each call,
 * so the answer is in the same record as the changes. Thread-safe.
 */
@ApiStatus.Internal
public interface AnswerStore {
  /** As {@code UserObject.replayOf}. Call it in the turn of the call's object. */
  Future<Optional<Replay>> find(Call call, OperationModel operation);

  /**
   * Adds the answer to the transaction of this outermost call.
   *
   * @param failure null for a success
   */
  void keep(CallFrame outermost, Call call, OperationModel operation, Value result, HoldfastException failure);

  /** A call by which the host itself adds to the drafts of an object. */
  interface Addition {
    /** @throws HoldfastException if the transaction must have no effect */
    void addTo(Drafts drafts, Call inner);
  }
}
