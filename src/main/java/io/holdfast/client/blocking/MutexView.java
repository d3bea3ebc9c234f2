package io.holdfast.client.blocking;

import io.holdfast.client.BlockingClient;
import io.holdfast.model.Wait;
import io.holdfast.types.Grant;
import io.holdfast.types.SharedRLock;
import io.vertx.core.Future;
import java.util.Optional;

/** An {@code rlock} as a lock of threads. */
final class MutexView extends LockView<SharedRLock> {
  MutexView(BlockingClient client, String name, ThreadHolds holds) {
    super(client, name, client.objects().rlock(name), holds);
  }

  @Override
  Future<Optional<Grant>> acquire(SharedRLock holder, Wait wait) {
    return holder.lease(SESSION, wait);
  }

  @Override
  Future<Void> release(SharedRLock holder) {
    return holder.release();
  }
}
