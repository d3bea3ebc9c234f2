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

  /** Makes one of the host's own calls of an actor, such as a read of its entries, wherever that runs. */
  Future<Value> callActor(CallData call);

  /** Makes types of actors known to all hosts. @param types their classes, by their names */
  Future<Void> publish(DictValue types);

  /** Whether later classes of the type store an earlier version now. */
  boolean isRollingBack(String type);

  /** Whether an operator has paused this task of a type that runs in workers. */
  boolean pausesTask(String type, String function);

  /** Ends the rollback of the type, unless this code has begun it, or a worker of a later version is attached. */
  Future<?> admitWorker(String type, Long fingerprint);

  /** Returns the list of the schemas that a type of actors has had. */
  Value schemas(String type);
}
