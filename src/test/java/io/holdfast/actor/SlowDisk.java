package io.holdfast.actor;

import io.holdfast.actor.store.ActorDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;

/** A disk to which each idle actor goes at once, and which reads and writes only when the test says so. */
public final class SlowDisk {
  public boolean isFull;
  /** It is full after room was taken so many more times. */
  public int roomFor = Integer.MAX_VALUE;
  public long dataBytes;
  /** With little, messages are deferred and their arguments go to disk. */
  public long heapBytes = 1L << 30;
  public long idleBytes;
  public long spareBytes;
  public int mostLoaded = 1;
  /** For which room was asked. */
  public long writtenBytes;
  private final Queue<Runnable> reads = new ArrayDeque<>();
  private final Queue<Runnable> writes = new ArrayDeque<>();
  private final Queue<Runnable> later = new ArrayDeque<>();
  private int files;
  private int turn;

  public ActorDisk in(Path directory) {
    return new ActorDisk(new ActorDisk.Space() {
      @Override
      public Path newFile() {
        return directory.resolve("actors-" + files++);
      }

      @Override
      public void takeRoom(long bytes) throws IOException {
        if (isFull || roomFor-- <= 0) {
          throw new IOException("the disk is full");
        }
        writtenBytes += bytes;
      }

      @Override
      public void countData(long moreBytes) {
        dataBytes += moreBytes;
      }
    }, idleBytes, mostLoaded, reads::add, writes::add, later::add, heapBytes, () -> spareBytes);
  }

  /** What was planned for later becomes a write. @return false if there is nothing */
  public boolean passTime() {
    boolean hasAny = writes.addAll(later);
    later.clear();
    return hasAny;
  }

  /** Does so many tasks. Reads and writes overtake each other. */
  public void work(int tasks) {
    for (int i = 0; i < tasks && !isIdle(); i++) {
      (reads.isEmpty() || !writes.isEmpty() && turn++ % 3 == 0 ? writes : reads).remove().run();
    }
  }

  public void finish() {
    work(Integer.MAX_VALUE);
  }

  /** The next write fails amid the store: an interrupt closes its file. */
  public void breakNextWrite() {
    Thread.currentThread().interrupt();
    try {
      writes.remove().run();
    } finally {
      Thread.interrupted();
    }
  }

  boolean isIdle() {
    return reads.isEmpty() && writes.isEmpty();
  }
}
