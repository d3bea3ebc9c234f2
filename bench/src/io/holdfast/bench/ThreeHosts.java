package io.holdfast.bench;

import io.holdfast.bench.peers.Build;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A cluster of three processes on this machine: calls through its owner, through another host and to a host that is
 * alone, rounds in turn; what the hosts use while idle; and how long calls wait when the owner is killed or stopped.
 * With {@linkplain Build#other another build}, it compares the calls of two clusters instead.
 *
 * <pre>java … io.holdfast.bench.ThreeHosts ROUNDS MILLIS_A_ROUND STRIKES DIRECTORY</pre>
 */
public final class ThreeHosts {
  static final String COUNTER = "hits";
  static final int HEAP_MB = 1024;

  private ThreeHosts() {
  }

  /** What happens to the owner. */
  private interface Strike {
    void on(TestHost owner) throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    long millis = Long.parseLong(arguments[1]);
    int strikes = Integer.parseInt(arguments[2]);
    Path directory = Path.of(arguments[3]);
    Vertx vertx = Vertx.vertx();
    TestHost alone = alone(directory);
    try (ClusterOfHosts cluster = of(Build.OWN, HEAP_MB, directory)) {
      cluster.startAll();
      if (Build.other().isPresent()) {
        try (ClusterOfHosts others = of(Build.other().get(), HEAP_MB, directory)) {
          others.startAll();
          against(cluster, others, vertx, rounds, millis);
        }
        return;
      }
      idle(cluster.hosts(), millis * rounds);
      String aloneAt = alone.start().awaitReady().getString("bridge");
      SharedCounter owner = cluster.connect(vertx, cluster.owner()).counter(COUNTER);
      SharedCounter other = cluster.connect(vertx, cluster.others().get(0)).counter(COUNTER);
      SharedCounter single = SharedObjects.connect(vertx, BridgeAddress.of(aloneAt, TestHost.KEY))
          .toCompletionStage().toCompletableFuture().get().counter(COUNTER);
      rate(other::add, 1, 6 * millis * rounds); // four compilers share the processors
      compare("add, 1 in flight: another host / the owner", other::add, owner::add, 1, rounds, millis);
      reads("", other, owner, rounds, millis);
      compare("add, 1 in flight: the owner / a host alone", owner::add, single::add, 1, rounds, millis);
      compare("add, 256 in flight: the owner / a host alone", owner::add, single::add, 256, rounds, millis);
      compare("get, 256 in flight: the owner / a host alone", owner::get, single::get, 256, rounds, millis);
      alone.close();
      pauses("the owner is killed", TestHost::kill, cluster, vertx, strikes);
      pauses("the owner is stopped", TestHost::stop, cluster, vertx, strikes);
    } finally {
      alone.close();
      vertx.close().toCompletionStage().toCompletableFuture().get();
    }
  }

  /** Three hosts with a counter, which do not run yet. */
  static ClusterOfHosts of(Build build, int heapMegabytes, Path directory) throws IOException {
    ClusterOfHosts cluster = new ClusterOfHosts(Files.createTempDirectory(directory, build.name()));
    cluster.add(3, "--expect", "3", "--declare", COUNTER + "=counter")
        .forEach(place -> place.host().byLauncher(build.launcher(), build.javaOptions(heapMegabytes)));
    return cluster;
  }

  /** The same without a cluster. */
  static TestHost alone(Path directory) {
    return new TestHost(directory.resolve("alone"),
        List.of("--bridge", "127.0.0.1:0", "--python", "off", "--declare", COUNTER + "=counter"))
        .byLauncher(Build.OWN.javaOptions(HEAP_MB));
  }

  private static void against(ClusterOfHosts own, ClusterOfHosts others, Vertx vertx, int rounds, long millis)
      throws Exception {
    for (ClusterOfHosts each : List.of(own, others)) {
      reads((each == own ? "this build" : Build.other().orElseThrow().name()) + ", ",
          each.connect(vertx, each.others().get(0)).counter(COUNTER),
          each.connect(vertx, each.owner()).counter(COUNTER), rounds, millis);
    }
    for (boolean atLeader : List.of(true, false)) {
      SharedCounter ours = own.connect(vertx, atLeader ? own.owner() : own.others().get(0)).counter(COUNTER);
      SharedCounter theirs = others.connect(vertx, atLeader ? others.owner() : others.others().get(0)).counter(COUNTER);
      for (int round = 0; round < (atLeader ? 3 * rounds : rounds); round++) { // six compilers share the processors
        rate(ours::add, 8, millis);
        rate(theirs::add, 8, millis);
      }
      for (int inFlight : List.of(1, 256)) {
        compare("add at " + (atLeader ? "the leader, " : "a follower, ") + inFlight + " in flight: this build / "
            + Build.other().orElseThrow().name(), ours::add, theirs::add, inFlight, rounds, millis);
      }
    }
  }

  /** With one call in flight, the compilers would need minutes to see enough of them. */
  private static void reads(String whose, SharedCounter other, SharedCounter owner, int rounds, long millis)
      throws InterruptedException {
    rate(other::get, 4, 4 * millis * rounds);
    compare(whose + "get, 1 in flight: another host / the owner", other::get, owner::get, 1, rounds, millis);
  }

  private static void idle(List<TestHost> hosts, long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis)); // their start is over
    Duration before = used(hosts);
    long began = System.nanoTime();
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    System.out.printf(Locale.ROOT, "three idle hosts: %.2f processors%n",
        (double) used(hosts).minus(before).toNanos() / (System.nanoTime() - began));
  }

  static Duration used(List<TestHost> hosts) {
    return hosts.stream().map(TestHost::processorTime).reduce(Duration.ZERO, Duration::plus);
  }

  private static void compare(String what, Supplier<Future<Long>> one, Supplier<Future<Long>> two, int inFlight,
      int rounds, long millis) throws InterruptedException {
    double[] ours = new double[rounds];
    double[] theirs = new double[rounds];
    for (int round = -1; round < rounds; round++) { // one to warm up
      double mine = rate(one, inFlight, millis);
      double yours = rate(two, inFlight, millis);
      if (round >= 0) {
        ours[round] = mine;
        theirs[round] = yours;
      }
    }
    System.out.printf(Locale.ROOT, "%s: %,.0f/s and %,.0f/s; ratio (median, worst, best rounds) %s%n", what,
        Ratios.median(ours), Ratios.median(theirs), Ratios.of(ours, theirs));
  }

  static double rate(Supplier<Future<Long>> call, int inFlight, long millis) throws InterruptedException {
    Load load = new Load(call, inFlight);
    long began = System.nanoTime();
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    double rate = load.answers.get() * 1e9 / (System.nanoTime() - began);
    load.stop();
    return rate;
  }

  /** So many calls under way; the next begins as soon as one is answered. */
  static final class Load {
    private final Supplier<Future<Long>> call;
    private final CountDownLatch running;
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong slowestNanos = new AtomicLong();
    private volatile boolean stopping;

    Load(Supplier<Future<Long>> call, int inFlight) {
      this.call = call;
      running = new CountDownLatch(inFlight);
      for (int i = 0; i < inFlight; i++) {
        next();
      }
    }

    private void next() {
      long began = System.nanoTime();
      call.get().onSuccess(answer -> {
        answers.incrementAndGet();
        slowestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
        if (stopping) {
          running.countDown();
        } else {
          next();
        }
      }).onFailure(Throwable::printStackTrace);
    }

    long slowestMs() {
      return TimeUnit.NANOSECONDS.toMillis(slowestNanos.get());
    }

    void stop() throws InterruptedException {
      stopping = true;
      if (!running.await(1, TimeUnit.MINUTES)) {
        throw new IllegalStateException("a call failed or was not answered within a minute");
      }
    }
  }

  /** The longest call of a client of another host, while the owner is struck and starts again. */
  private static void pauses(String what, Strike strike, ClusterOfHosts cluster, Vertx vertx, int strikes)
      throws Exception {
    long[] longest = new long[strikes];
    for (int i = 0; i < strikes; i++) {
      TestHost owner = cluster.owner();
      SharedObjects client = cluster.connect(vertx, cluster.others().get(i % 2));
      SharedCounter counter = client.counter(COUNTER);
      Load load = new Load(counter::add, 1);
      strike.on(owner);
      try {
        counter.add().toCompletionStage().toCompletableFuture().get(); // by the next owner
      } catch (ExecutionException e) {
        throw new IllegalStateException(cluster.logs(), e);
      }
      owner.start().awaitReady();
      load.stop();
      longest[i] = load.slowestMs();
      client.close().toCompletionStage().toCompletableFuture().get();
    }
    Arrays.sort(longest);
    System.out.printf(Locale.ROOT, "%s, %d times: calls waited for %,d ms (median), %,d ms (worst)%n", what, strikes,
        longest[strikes / 2], longest[strikes - 1]);
  }
}
