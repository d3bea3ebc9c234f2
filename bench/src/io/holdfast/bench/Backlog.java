package io.holdfast.bench;

import io.holdfast.actor.Hoard;
import io.holdfast.bench.journal.Tally;
import io.holdfast.bench.journal.TallyActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.cluster.NumberedJobs;
import io.holdfast.kit.TestHost;
import io.holdfast.overview.TaskUse;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Hosts with a heap of 256 MB hold so many jobs of 1 KB in one queue, or so many actors, or half as many tasks.
 *
 * <pre>java … io.holdfast.bench.Backlog all|single|cluster|actors|tasks COUNT DIRECTORY</pre>
 */
public final class Backlog {
  private static final int JOB_BYTES = 1_000;
  private static final int SHORT_JOBS = 20_000;
  private static final int ROUNDS = 9;
  private static final int FIRST_CALLS = 5_000;
  private static final String JAVA_OPTIONS = "-Xmx256m " + System.getenv().getOrDefault("HOLDFAST_JAVA_OPTS", "");

  private interface Step {
    void run() throws Exception;
  }

  private final Vertx vertx = Vertx.vertx();
  private final List<TestHost> hosts = new ArrayList<>();
  private final NumberedJobs jobs = new NumberedJobs(JOB_BYTES);
  private final int count;
  private final Path directory;
  private SharedObjects client;

  private Backlog(int count, Path directory) {
    this.count = count;
    this.directory = directory;
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty(TestHost.START_SECONDS, "900");
    for (String row : List.of("actors", "cluster", "single", "tasks")) {
      if (arguments[0].equals("all") || arguments[0].equals(row)) {
        System.out.println("-- " + row);
        new Backlog(Integer.parseInt(arguments[1]), Files.createDirectories(Path.of(arguments[2], row))).run(row);
      }
    }
  }

  private void run(String row) throws Exception {
    try {
      switch (row) {
        case "single" -> single();
        case "cluster" -> cluster();
        case "tasks" -> tasks();
        default -> actors();
      }
    } catch (Exception | AssertionError e) {
      hosts.forEach(host -> System.err.println(host.log()));
      throw e;
    } finally {
      hosts.forEach(TestHost::close);
      hosts.forEach(TestHost::awaitEnd);
      await(vertx.close());
    }
  }

  // ---------------------------------------------------------------- a long queue

  private void single() throws Exception {
    TestHost host = startSingle();
    fill(host);
    print("heap after a collection: %,d MB", usedHeap(host) / 1_000_000); // this pause could depose a leader
    restart(host);
    drain();
  }

  private void cluster() throws Exception {
    ClusterOfHosts cluster = new ClusterOfHosts(directory);
    cluster.add(3, "--expect", "3").forEach(place -> hosts.add(place.host().byLauncher(JAVA_OPTIONS)));
    cluster.startAll();
    client = cluster.connect(vertx, cluster.owner());
    fill(cluster.owner());

    TestHost leader = cluster.owner();
    await(client.close());
    client = cluster.connect(vertx, cluster.others().get(0));
    jobs.take(queue(), 1);
    print("from the kill of the leader to the next job: %.1f s", seconds(() -> {
      leader.kill();
      jobs.take(queue(), 1);
    }));
    print("that host, from its start to READY: %.1f s", seconds(() -> leader.start().awaitReady()));
    await(client.close());
    client = cluster.connect(vertx, cluster.owner());
    drain();
  }

  private SharedQueue<String> queue() {
    return client.queue("jobs", String.class);
  }

  private void fill(TestHost host) throws Exception {
    long before = writtenBytes(host);
    for (int wanted : new int[] {count / 10, count}) {
      int more = wanted - jobs.waiting();
      double took = seconds(() -> jobs.put(queue(), more));
      print("up to %,d MB: %,.0f puts/s, %.1f bytes written for each byte put", wanted / 1_000, more / took,
          (writtenBytes(host) - before) / ((double) wanted * JOB_BYTES));
    }
    compareWithShortQueue();
  }

  private void compareWithShortQueue() throws Exception {
    NumberedJobs few = new NumberedJobs(JOB_BYTES);
    SharedQueue<String> other = client.queue("few", String.class);
    double[] puts = new double[ROUNDS];
    double[] gets = new double[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      puts[i] = seconds(() -> few.put(other, SHORT_JOBS)) / seconds(() -> jobs.put(queue(), SHORT_JOBS));
      gets[i] = seconds(() -> few.take(other, SHORT_JOBS)) / seconds(() -> jobs.take(queue(), SHORT_JOBS));
    }
    Arrays.sort(puts);
    Arrays.sort(gets);
    print("its rate / that of a queue of 20 MB: put %.2f (worst %.2f), get %.2f (worst %.2f)", puts[ROUNDS / 2],
        puts[0], gets[ROUNDS / 2], gets[0]);
  }

  private void drain() throws Exception {
    int all = jobs.waiting();
    print("all come out in order: %,.0f gets/s", all / seconds(() -> jobs.take(queue(), all)));
  }

  // ---------------------------------------------------------------- idle actors

  private void actors() throws Exception {
    String classes = Path.of(TallyActor.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    Path settings = Files.writeString(directory.resolve("settings.json"), "{\"limits\": {\"objects\": 10000000}}");
    TestHost host = startSingle("--config", settings.toString(), "--classpath", classes, "--actors",
        TallyActor.class.getName());
    for (int first : new int[] {0, count / 2}) {
      double took = seconds(() -> NumberedJobs.call(count / 2, 256, key -> tally(first + key).addAndRemind(1)));
      print("up to %,d actors with a reminder: %,.0f made a second; heap after a collection: %,d MB", first + count / 2,
          count / 2 / took, usedHeap(host) / 1_000_000);
    }
    Random random = new Random(1);
    double[] first = new double[FIRST_CALLS];
    double[] second = new double[FIRST_CALLS];
    for (int i = -FIRST_CALLS; i < FIRST_CALLS; i++) { // the first half warms up
      Tally actor = tally(random.nextInt(count / 2));
      first[Math.max(0, i)] = seconds(() -> await(actor.add(0)));
      second[Math.max(0, i)] = seconds(() -> await(actor.add(0)));
    }
    printTimes("the first call of an actor on disk", first);
    printTimes("its second call", second);
    restart(host);
    NumberedJobs.call(FIRST_CALLS, 256, i -> tally(random.nextInt(count)).add(0).expecting(total -> total == 1));
  }

  private Tally tally(int key) {
    return client.actor(Tally.class, Integer.toString(key));
  }

  private static void printTimes(String what, double[] seconds) {
    Arrays.sort(seconds);
    print("%s: p50 %.2f ms, p99 %.2f ms", what, 1e3 * seconds[seconds.length / 2],
        1e3 * seconds[seconds.length * 99 / 100]);
  }

  // ---------------------------------------------------------------- waiting tasks

  private void tasks() throws Exception {
    int all = count / 2;
    Path settings = Files.writeString(directory.resolve("settings.json"), "{\"limits\": {\"objects\": 10000000}}");
    List<String> arguments = new ArrayList<>(Hoard.deployment());
    arguments.addAll(List.of("--config", settings.toString(), "--bridge", "127.0.0.1:0", "--python", "off"));
    TestHost host = new TestHost(directory, arguments).byLauncher(JAVA_OPTIONS + " -D" + Hoard.MAIL + "=hangs");
    hosts.add(host);
    connect(host.start());
    for (int first : new int[] {0, all / 2}) {
      double took = seconds(() -> NumberedJobs.call(all / 2, 256,
          key -> client.actor(Hoard.class, "" + (first + key)).pile(Hoard.Input.TASK, 1, JOB_BYTES)));
      print("up to %,d actors with a waiting task: %,.0f made a second; heap after a collection: %,d MB",
          first + all / 2, all / 2 / took, usedHeap(host) / 1_000_000);
    }
    restart(host.byLauncher(JAVA_OPTIONS + " -D" + Hoard.MAIL + "=up"));
    for (int quarter = 1; quarter <= 4; quarter++) {
      long left = all - (long) all * quarter / 4;
      Duration before = host.processorTime();
      print("quarter %d of the tasks and their continuations: %.1f s, with %d s of processor time", quarter,
          seconds(() -> awaitOutboxes(left)), host.processorTime().minus(before).toSeconds());
    }
    Random random = new Random(1);
    NumberedJobs.call(FIRST_CALLS, 256,
        i -> client.actor(Hoard.class, "" + random.nextInt(all)).mails().expecting(mails -> mails == 1));
  }

  private void awaitOutboxes(long most) throws Exception {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    long poll = vertx.setPeriodic(250, id -> client.host().overview().onSuccess(now -> {
      if (now.actors().stream().mapToLong(use -> use.waiting() + use.tasks().stream().mapToLong(TaskUse::open).sum())
          .sum() <= most) {
        reached.complete(null);
      }
    }));
    reached.get(30, TimeUnit.MINUTES);
    vertx.cancelTimer(poll);
  }

  // ---------------------------------------------------------------- hosts

  private TestHost startSingle(String... more) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("--bridge", "127.0.0.1:0", "--python", "off"));
    arguments.addAll(List.of(more));
    TestHost host = new TestHost(directory, arguments).byLauncher(JAVA_OPTIONS);
    hosts.add(host);
    connect(host.start());
    return host;
  }

  private void connect(TestHost host) throws Exception {
    client = await(SharedObjects.connect(vertx, host.awaitReady().getString("bridge"), TestHost.KEY));
  }

  private void restart(TestHost host) throws Exception {
    await(client.close());
    host.kill();
    print("after a kill, from the start to READY: %.1f s", seconds(() -> host.start().awaitReady()));
    connect(host);
  }

  /** What the process has made Linux write to disks. */
  private static long writtenBytes(TestHost host) throws Exception {
    return Files.readAllLines(Path.of("/proc", Long.toString(host.pid()), "io")).stream()
        .filter(line -> line.startsWith("write_bytes")).mapToLong(Backlog::lastNumber).sum();
  }

  private static long usedHeap(TestHost host) throws Exception {
    Process histogram = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
        Long.toString(host.pid()), "GC.class_histogram").start();
    return histogram.inputReader().lines().filter(line -> line.startsWith("Total")).mapToLong(Backlog::lastNumber)
        .sum();
  }

  private static long lastNumber(String line) {
    return Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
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
    return future.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
  }
}
