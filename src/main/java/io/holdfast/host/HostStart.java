package io.holdfast.host;

import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.StandIns;
import io.holdfast.host.routing.HostService;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.object.Clock;
import io.holdfast.object.instance.Recipes;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.RemovedSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The slow parts of a host's start, and the warnings for a program that starts one. */
final class HostStart {
  private static final Logger log = LoggerFactory.getLogger(Host.class);
  private static final long SAY_AFTER_MS = 3_000;

  private HostStart() {
  }

  /** Reads the types, and puts the opened journal into the options. Does not block an event loop. */
  static Future<KnownTypes> prepare(Vertx vertx, HostOptions options, Platform platform) {
    if (platform.network().isPresent() && (options.getData() != null || options.getJournal() instanceof DiskJournal)) {
      return Future.failedFuture(new IllegalArgumentException("a host in a cluster needs a ClusterJournal, because a "
          + "DiskJournal would belong to it alone; deploy a HostVerticle, which opens one from its config"));
    } else if (platform.network().isEmpty() && vertx.isClustered()
        && (options.getData() != null || options.getJournal().durable())) {
      return Future.failedFuture(new IllegalArgumentException("a host with a journal of its own cannot start on a "
          + "clustered Vert.x, because each node would have its own locks and objects. To share them, deploy "
          + "HostVerticle.voter(data, voters) on each node (see docs/verticles.md). To keep them apart, start the host "
          + "on a Vert.x instance that is not clustered"));
    }
    return offEventLoop(vertx, () -> read(options, VertxHost.of(vertx).recipes()));
  }

  private static <T> Future<T> offEventLoop(Vertx vertx, Callable<T> task) {
    if (Context.isOnEventLoopThread()) {
      return OwnThreads.HOST.run(vertx, task);
    }
    try {
      return Future.succeededFuture(task.call());
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
  }

  /** Does what takes long: reads the declarations of all types, then opens the journal. */
  private static KnownTypes read(HostOptions options, Recipes recipes) throws IllegalAccessException {
    RemovedSettings.refusalOfSwitches(System.getenv()).ifPresent(refusal -> {
      throw new IllegalArgumentException(refusal);
    });
    MethodHandles.lookup().ensureInitialized(HostService.class);
    MethodHandles.lookup().ensureInitialized(StandIns.class);
    KnownTypes types = new KnownTypes(options.getTypes(), recipes);
    if (options.getData() != null) {
      Path directory = options.getData().resolve("journal");
      options.setJournal(DiskJournal.open(new JournalOptions(directory),
          DiskJournal.Surroundings.of(directory, Runnable::run, progress -> { })));
    }
    return types;
  }

  /**
   * Logs what a host waits for whenever that differs from {@code before}. In a cluster, it may wait for ever.
   *
   * @param withoutHosts runs while {@link ClusterDirectory#awaitsFirstHost}
   */
  static void sayIfItWaits(Directory directory, Clock clock, Future<?> started, String before, Runnable withoutHosts) {
    if (directory instanceof ClusterDirectory cluster) {
      clock.after(SAY_AFTER_MS, () -> {
        if (!started.isComplete()) {
          String now = cluster.awaited();
          if (!now.equals(before)) {
            log.warn("this host has not started yet. {}", now);
          }
          sayIfItWaits(directory, clock, started, now, withoutHosts);
          if (cluster.awaitsFirstHost()) {
            withoutHosts.run();
          }
        }
      });
    }
  }
}
