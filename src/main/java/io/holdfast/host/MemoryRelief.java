package io.holdfast.host;

import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Frees memory when a host is short of it: unloads actors, and asks its listeners to drop objects. Thread-safe. */
final class MemoryRelief {
  /** Of the greatest heap: with more than that in use after a collection it is time to drop what can be spared. */
  private static final int LIVE_PERCENT = 80;
  /** How long a garbage collection waits for what is being dropped before it. */
  private static final long RELIEF_MS = 1_000;

  private final List<Host.Relief> reliefs = new CopyOnWriteArrayList<>();

  /** See {@link Host#whenShort}. */
  Runnable add(Host.Relief relief) {
    reliefs.add(relief);
    return () -> reliefs.remove(relief);
  }

  Future<?> collectGarbage(Vertx vertx, OnDemandObjects extension) {
    Future<?> unloaded = extension.unloadAll();
    Future<?> relieved = Future.join(unloaded, relieve(false));
    return relieved.timeout(RELIEF_MS, TimeUnit.MILLISECONDS).eventually(() -> OwnThreads.HOST.run(vertx, () -> {
      System.gc();
      return null;
    })).onComplete(done -> {
      Runtime jvm = Runtime.getRuntime();
      if (jvm.totalMemory() - jvm.freeMemory() > jvm.maxMemory() / 100 * LIVE_PERCENT) {
        relieve(true);
      }
    });
  }

  Future<?> relieve(boolean isShort) {
    return Future.join(reliefs.stream().map(relief -> relief.relieve(isShort)).toList());
  }
}
