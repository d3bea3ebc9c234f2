package io.holdfast.bench.journal;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.object.loop.HandoffBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/** Starts hosts in the JVM of a benchmark. */
final class Embedded {
  private Embedded() {
  }

  /** With an event loop for each processor, two at least, as {@code holdfast serve} has them. */
  static Vertx vertx() {
    return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(Math.max(2, Runtime.getRuntime()
        .availableProcessors())));
  }

  /** A host with a journal. */
  static Host durable(Vertx vertx, JournalOptions options) {
    return join(Host.start(vertx, new HostOptions().setMaxObjects(Integer.MAX_VALUE).setJournal(DiskJournal.open(
        options, DiskJournal.Surroundings.of(options.getDirectory(), Embedded::inOneBurst, progress -> { })))));
  }

  /** As a host that is served hands answers over. */
  private static void inOneBurst(Runnable answers) {
    boolean outer = HandoffBatch.begin();
    try {
      answers.run();
    } finally {
      HandoffBatch.end(outer);
    }
  }

  static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
