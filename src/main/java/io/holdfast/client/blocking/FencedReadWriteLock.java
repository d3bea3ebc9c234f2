package io.holdfast.client.blocking;

import java.util.concurrent.locks.ReadWriteLock;

/**
 * A shared read-write lock that works as a fair {@code ReentrantReadWriteLock}. The writer may also read, and so become
 * a reader. A reader cannot become the writer: {@code tryLock} returns false, and {@code lock} throws {@link
 * IllegalMonitorStateException} where the JDK's would wait for ever.
 */
public interface FencedReadWriteLock extends ReadWriteLock {
  /** The lock for reading. Those that read at the same time share one token. */
  @Override
  FencedLock readLock();

  /** The lock for writing. */
  @Override
  FencedLock writeLock();
}
