package io.holdfast.host.session;

import io.holdfast.object.SessionLedger;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** What the sessions of a node need of all partitions of its cluster. Thread-safe. */
@ApiStatus.Internal
public interface OtherPartitions {
  /** Whether the cluster has more than one. The other methods are called only then. */
  boolean exist();

  /** See {@link SessionLedger#lastFloor}. */
  Future<Long> lastFloor(String session, long floor);

  /** As {@link SessionTable#settle}, at the durable objects of all partitions but the first. */
  Future<Boolean> settle(String session, String operation, List<Value> calls);
}
