package io.holdfast.bench.journal;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;

/** Adds to many persistent actors of Pekko, one after the other. Needs the class path of {@code bench/pekko}. */
final class PekkoKeeper implements Keeper {
  private final ObjIntConsumer<Runnable> tallies;
  private final int count;
  private final AtomicInteger calls = new AtomicInteger();

  @SuppressWarnings("unchecked") // PekkoTallies is one
  PekkoKeeper(Path directory, int count, boolean fsync) throws ReflectiveOperationException {
    this.count = count;
    tallies = (ObjIntConsumer<Runnable>) start(directory, count, fsync);
  }

  /** Returns a {@code PekkoTallies}. */
  static Object start(Path directory, int count, boolean fsync) throws ReflectiveOperationException {
    return Class.forName("io.holdfast.bench.pekko.PekkoTallies")
        .getConstructor(Path.class, int.class, boolean.class).newInstance(directory, count, fsync);
  }

  @Override
  public void keep(Runnable kept) {
    tallies.accept(kept, calls.getAndIncrement() % count);
  }

  @Override
  public void close() throws Exception {
    ((AutoCloseable) tallies).close();
  }
}
