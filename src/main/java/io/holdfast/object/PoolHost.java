package io.holdfast.object;

import io.holdfast.model.CallData;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** What a pool needs of its host for the actors whose code is in workers. Futures complete on any thread. */
@ApiStatus.Internal
public interface PoolHost {
  /** Runs a call if its operation only reads. */
  Future<Value> read(CallData question);

  /** Has an actor read its entries, wherever it runs. */
  Future<Value> readEntries(CallData read);

  /** Makes types of actors known to all hosts. @param types their classes, by their names */
  Future<Void> publish(DictValue types);
}
