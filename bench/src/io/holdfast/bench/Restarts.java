package io.holdfast.bench;

import static io.holdfast.kit.Await.until;

import io.holdfast.bench.journal.Tally;
import io.holdfast.bench.journal.TallyActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.NumberedJobs;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How long a host with a heap of 256 MB is away, with so many actors or jobs of 1 KB, and with a tenth of them. With
 * {@code -Dbench.against}, that build writes the first nine tenths, and is restarted with them.
 *
 * <pre>java … io.holdfast.bench.Restarts actors|queue|handover COUNT DIRECTORY</pre>
 */
public final class Restarts {
  private static final String AGAINST = System.getProperty("bench.against", "");
  private static final String JAVA_OPTIONS = "-Xmx256m " + System.getenv().getOrDefault("HOLDFAST_JAVA_OPTS", "");
  private static final Path OWN = Path.of("holdfast").toAbsolutePath();

  private interface Step {
    void run() throws Exception;
  }

  private final Vertx vertx = Vertx.vertx();
  private final List<TestHost> hosts = new ArrayList<>();
  private final NumberedJobs jobs = new NumberedJobs(1_000);
  private final boolean ofActors;
  private final Path directory;
  private int filled;

  private Restarts(boolean ofActors, Path directory) throws IOException {
    this.ofActors = ofActors;
    this.directory = Files.createDirectories(directory);
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty(TestHost.START_SECONDS, "900");
    int count = Integer.parseInt(arguments[1]);
    Path other = AGAINST.isEmpty() ? null : Path.of(AGAINST, "holdfast").toAbsolutePath();
    for (int run = 0; run < 2; run++) {
      Restarts bench = new Restarts(arguments[0].equals("actors"), Path.of(arguments[2], arguments[0] + run));
      try {
        if (!arguments[0].equals("handover")) {
          bench.restart(run == 0 ? count / 10 : count, run == 0 ? null : other);
        } else if (run == 0 || other != null) {
          bench.handOver(count, run == 0 ? OWN : other);
        }
      } catch (Exception | AssertionError e) {
        bench.hosts.forEach(host -> System.err.println(host.log()));
        throw e;
      } finally {
        bench.hosts.forEach(TestHost::close);
        bench.hosts.forEach(TestHost::awaitEnd);
        await(bench.vertx.close());
      }
    }
  }

  private void restart(int count, Path other) throws Exception {
    String what = String.format(Locale.ROOT, "%,d %s", count, ofActors ? "actors" : "jobs");
    Path settings = Files.writeString(directory.resolve("settings.json"), "{\"limits\": {\"objects\": 10000000}}");
    TestHost host = new TestHost(directory, List.of("--bridge", "127.0.0.1:0", "--python", "off", "--config",
        settings.toString(), "--classpath", Path.of("target/bench").toAbsolutePath().toString(), "--actors",
        TallyActor.class.getName()));
    hosts.add(host);
    if (other != null) {
      fill(host.byLauncher(other, JAVA_OPTIONS).start(), count / 10 * 9);
      print("nine tenths of %s, the other build: %.1f s to stop, %.1f s to READY", what, seconds(host::stop),
          seconds(() -> host.start().awaitReady()));
      host.stop();
    }
    fill(host.byLauncher(OWN, JAVA_OPTIONS).start(), count - count / 100);
    host.kill();
    print("%s: %.1f s from kill -9 amid calls to READY", what, seconds(() -> host.start().awaitReady()));
    fill(host, count);
    print("%s: %.1f s to stop, %.1f s to READY", what, seconds(host::stop), seconds(() -> host.start().awaitReady()));
    SharedObjects client = connect(host);
    if (ofActors) {
      NumberedJobs.call(1_000, 256, i -> tally(client, i * (count / 1_000)).add(0).expecting(total -> total == 1));
    } else {
      jobs.take(client.queue("jobs", String.class), count / 10);
    }
  }

  private SharedObjects connect(TestHost host) throws Exception {
    return await(SharedObjects.connect(vertx, host.awaitReady().getString("bridge"), TestHost.KEY));
  }

  private static Tally tally(SharedObjects client, int key) {
    return client.actor(Tally.class, Integer.toString(key));
  }

  private void fill(TestHost host, int upTo) throws Exception {
    SharedObjects client = connect(host);
    int first = filled;
    if (ofActors) {
      NumberedJobs.call(upTo - first, 256, key -> tally(client, first + key).addAndRemind(1));
    } else {
      jobs.put(client.queue("jobs", String.class), upTo - first);
    }
    filled = upTo;
    await(client.close());
  }

  private void handOver(int count, Path launcher) throws Exception {
    ClusterOfHosts cluster = new ClusterOfHosts(directory);
    List<ClusterOfHosts.Place> places = cluster.add(3, "--expect", "3");
    places.forEach(place -> hosts.add(place.host().byLauncher(launcher, JAVA_OPTIONS)));
    cluster.startAll();
    TestHost first = cluster.owner();
    SharedObjects client = cluster.connect(vertx, first);
    SharedQueue<String> queue = client.within(client.queue("jobs", String.class), Duration.ofMinutes(10));
    jobs.put(queue, count);
    String address = places.stream().filter(place -> place.host() == first).findAny().orElseThrow().cluster();
    double away = seconds(() -> {
      await(client.host().clusterMove(Optional.empty()));
      jobs.take(queue, 1);
    });
    print("%,d jobs, %s build: %.1f s to hand over, %.1f s until the same host serves again", count,
        launcher == OWN ? "this" : "the other", away, seconds(() -> {
          until("the move back",
              () -> client.host().clusterMove(Optional.of(address)).map(true).otherwise(false).await());
          jobs.take(queue, 1);
        }));
  }

  private static double seconds(Step step) throws Exception {
    long began = System.nanoTime();
    step.run();
    return (System.nanoTime() - began) / 1e9;
  }

  private static void print(String format, Object... figures) {
    System.out.printf(Locale.ROOT, format + "%n", figures);
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(10, TimeUnit.MINUTES);
  }
}
