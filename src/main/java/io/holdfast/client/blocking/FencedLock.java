package io.holdfast.client.blocking;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A shared lock that belongs to a thread. It is reentrant, and waiting threads of all processes get it in order of
 * arrival; {@link #tryLock()} does not overtake them.
 *
 * <p>Unlike a lock of the JDK it can be lost: the host releases it when the client's session ends. So guard what you
 * change under it with the {@link #token}.
 */
public interface FencedLock extends Lock {
  /**
   * Returns the fencing token of the current thread's hold, for {@code SharedObjects.guarded}. Makes no call.
   *
   * @throws IllegalMonitorStateException if the current thread has not locked it
   */
  long token();

  /** Returns true if the current thread has locked it more often than unlocked. Makes no call, so misses a loss. */
  boolean isHeldByCurrentThread();

  /**
   * Releases one level of the lock.
   *
   * @throws IllegalMonitorStateException if the current thread has not locked it, or if this is the last level and the
   *     host says that the lock was lost
   */
  @Override
  void unlock();

  /**
   * Not supported: no other process could signal a condition that has no name. {@code SharedRLock} has named ones.
   *
   * @throws UnsupportedOperationException always
   */
  @Override
  Condition newCondition();
}
