package io.holdfast.bench;

import io.holdfast.bench.peers.Build;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedDict;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills the leader of three hosts again and again, while a client of another host adds to a counter. Prints the time
 * from each kill until a call is answered that began after it, and the longest call while the killed host starts again.
 *
 * <pre>java … io.holdfast.bench.Failovers KILLS MEGABYTES_OF_STATE DIRECTORY</pre>
 */
public final class Failovers {
  private static final int VALUE_BYTES = 10_000;
  private static final int MEGABYTES_OF_A_DICT = 5;
  private static final int IN_FLIGHT = 100;
  /** Calls run for so long before each kill, so that it meets a cluster at work. */
  private static final long WORK_MS = 2_000;

  private Failovers() {
  }

  public static void main(String[] arguments) throws Exception {
    int kills = Integer.parseInt(arguments[0]);
    int megabytes = Integer.parseInt(arguments[1]);
    Vertx vertx = Vertx.vertx();
    try (ClusterOfHosts cluster = ThreeHosts.of(Build.OWN, 256 + 5 * megabytes, Path.of(arguments[2]))) {
      cluster.startAll();
      SharedObjects filler = cluster.connect(vertx, cluster.owner());
      fill(filler, megabytes);
      await(filler.close());
      long[] failovers = new long[kills];
      long[] returns = new long[kills];
      for (int i = 0; i < kills; i++) {
        TestHost leader = cluster.owner();
        SharedObjects client = cluster.connect(vertx, cluster.others().get(i % 2));
        SharedCounter counter = client.counter(ThreeHosts.COUNTER);
        ThreeHosts.Load before = new ThreeHosts.Load(counter::add, 1);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WORK_MS));
        long killedNs = System.nanoTime();
        leader.kill();
        await(counter.add());
        failovers[i] = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs);
        before.stop();
        ThreeHosts.Load after = new ThreeHosts.Load(counter::add, 1);
        String phases = cluster.owner().latest("silence");
        leader.start().awaitReady();
        after.stop();
        returns[i] = after.slowestMs();
        await(client.close());
        System.out.printf(Locale.ROOT, "kill %d: %,d ms  %s%n", i + 1, failovers[i], phases);
      }
      print("from the kill of the leader to the next answer", megabytes, failovers);
      print("the longest call while that host starts again", megabytes, returns);
    } finally {
      await(vertx.close());
    }
  }

  private static void fill(SharedObjects client, int megabytes) throws Exception {
    String value = "x".repeat(VALUE_BYTES);
    List<Future<Void>> writes = new ArrayList<>();
    for (int made = 0; made < megabytes; made += MEGABYTES_OF_A_DICT) {
      SharedDict<String, String> dict = client.dict("state-" + made, String.class, String.class);
      for (int i = 0; i < Math.min(MEGABYTES_OF_A_DICT, megabytes - made) * 1_000_000 / VALUE_BYTES; i++) {
        writes.add(dict.set("key-" + i, value));
        if (writes.size() == IN_FLIGHT) {
          await(Future.all(writes));
          writes.clear();
        }
      }
    }
    await(Future.all(writes));
  }

  private static void print(String what, int megabytes, long[] ms) {
    Arrays.sort(ms);
    System.out.printf(Locale.ROOT, "%s, %d times, %d MB of state: %,d ms (median), %,d ms (worst)%n", what, ms.length,
        megabytes, ms[ms.length / 2], ms[ms.length - 1]);
  }

  private static void await(Future<?> future) throws Exception {
    future.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
  }
}
