package io.holdfast.client.blocking;

import io.holdfast.client.BlockingClient;
import io.holdfast.model.Wait;
import io.holdfast.types.Grant;
import io.holdfast.types.SharedRwLock;
import io.vertx.core.Future;
import java.util.Optional;

/** An {@code rwlock} as a pair of locks of threads. */
final class ReadWriteView implements FencedReadWriteLock {
  private final LockView<SharedRwLock> read;
  private final LockView<SharedRwLock> write;

  ReadWriteView(BlockingClient client, String name, ThreadHolds readHolds, ThreadHolds writeHolds) {
    SharedRwLock proxy = client.objects().rwlock(name);
    read = new LockView<>(client, name, proxy, readHolds) {
      @Override
      SharedRwLock presentHolder() {
        return write.holder();
      }

      @Override
      Future<Optional<Grant>> acquire(SharedRwLock holder, Wait wait) {
        return holder.leaseRead(SESSION, wait);
      }

      @Override
      Future<Void> release(SharedRwLock holder) {
        return holder.releaseRead();
      }
    };
    write = new LockView<>(client, name, proxy, writeHolds) {
      @Override
      boolean wouldDeadlock() {
        return read.isHeldByCurrentThread() && !isHeldByCurrentThread();
      }

      @Override
      Future<Optional<Grant>> acquire(SharedRwLock holder, Wait wait) {
        return holder.leaseWrite(SESSION, wait);
      }

      @Override
      Future<Void> release(SharedRwLock holder) {
        return holder.releaseWrite();
      }
    };
  }

  @Override
  public FencedLock readLock() {
    return read;
  }

  @Override
  public FencedLock writeLock() {
    return write;
  }
}
