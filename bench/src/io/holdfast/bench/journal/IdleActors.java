package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The heap of an idle actor with a reminder, among a tenth of so many and among all of them. Then the time that
 * {@code holdfast serve} takes to start with them.
 *
 * <pre>java … io.holdfast.bench.journal.IdleActors ACTORS DIRECTORY</pre>
 */
public final class IdleActors {
  private static final int IN_FLIGHT = 1_024;

  private IdleActors() {
  }

  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[0]);
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[1])), "idle");
    try {
      fill(data, count);
      System.gc(); // gives the heap back before another process needs as much
      String stored = String.format(Locale.ROOT, "%,.1f MB of log, %s", LogDirectory.logBytes(data) / 1e6,
          LogDirectory.has(data, "snapshot\\.\\d+_\\d+") ? "a snapshot" : "no snapshot");
      System.out.printf(Locale.ROOT, "restart with %,d actors (%s): to READY %.1f s%n", count, stored,
          Restart.start(data, "-Xmx" + Runtime.getRuntime().maxMemory(), "--actors", TallyActor.class.getName(),
              "--classpath", "target/bench"));
    } finally {
      LogDirectory.delete(data);
    }
  }

  private static void fill(Path data, int count) {
    Vertx vertx = HostKeeper.vertx();
    try {
      Host host = HostKeeper.durable(vertx, new JournalOptions(data.resolve("journal"))
          .setSpillBytes(JournalOptions.DEFAULT_SPILL_BYTES - 1)); // so that no actor stays in spare heap
      HostKeeper.join(vertx.deployVerticle(Actors.of(TallyActor.class)));
      SharedObjects objects = HostKeeper.join(SharedObjects.connect(vertx));
      HostKeeper.join(objects.actor(Tally.class, "0").addAndRemind(1)); // what the first call sets up is no actor's
      long before = Heap.usedHeap();
      for (int wanted : new int[] {count / 10, count}) {
        int first = host.size();
        long began = System.nanoTime();
        Fill.run(vertx, wanted - first, IN_FLIGHT,
            key -> objects.actor(Tally.class, Integer.toString(first + key)).addAndRemind(1));
        double rate = (wanted - first) * 1e9 / (System.nanoTime() - began);
        until("all actors being unloaded", () -> host.actors().get(0).loaded() == 0);
        long used = Heap.usedHeap();
        System.out.printf(Locale.ROOT, "%,d idle actors with a reminder: %,d bytes of heap each, %,.0f MB in all; "
            + "%,.0f made a second%n", host.size(), (used - before) / (wanted - 1), used / 1e6, rate);
      }
      HostKeeper.join(host.stop());
    } finally {
      HostKeeper.join(vertx.close());
    }
  }
}
