package io.holdfast.bench.values;

import io.holdfast.bench.peers.HttpCaller;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.bench.values.Mirror.Line;
import io.holdfast.bench.values.Mirror.Order;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.JavaValues;
import io.holdfast.value.ValueJson;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Calls a {@link Mirror} in another process with values from a seed: with a blocking proxy against RMI, over HTTP
 * against a plain handler, and then from Python. The arguments are the rounds, their milliseconds, the seed, and a
 * pattern for the rows.
 */
public final class ValueCalls {
  static final int MOST_THREADS = 64;
  private static final int WARM_UP_ROUNDS = 8;
  private static final List<String> WORDS = List.of("the", "café", "\"naïve\"", "order", "größer", "of", "it's",
      "a\n");

  private final int rounds;
  private final long roundMs;
  private final Random random;
  private final String rows;
  private final List<Mirror> mirrors;
  private final List<HttpCaller> servers;
  private final ExecutorService callers = Executors.newCachedThreadPool();

  private interface Echo<T> {
    T call(Mirror mirror, T value) throws RemoteException;
  }

  private ValueCalls(String[] arguments, List<Mirror> mirrors, List<HttpCaller> servers) {
    rounds = Integer.parseInt(arguments[0]);
    roundMs = Long.parseLong(arguments[1]);
    random = new Random(Long.parseLong(arguments[2]));
    rows = arguments[3];
    this.mirrors = mirrors;
    this.servers = servers;
  }

  public static void main(String[] arguments) throws Exception {
    String key = UUID.randomUUID().toString();
    List<String> java = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow()));
    java.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    java.addAll(List.of("-cp", System.getProperty("java.class.path"), MirrorHost.class.getName()));
    Process host = withKey(new ProcessBuilder(java), key).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    int status = 1;
    try {
      int[] ports = Stream.of(host.inputReader().lines().filter(line -> line.matches("\\d+( \\d+){3}")).findFirst()
          .orElseThrow().split(" ")).mapToInt(Integer::parseInt).toArray();
      String address = MirrorHost.LOOPBACK + ":" + ports[0];
      Vertx vertx = Vertx.vertx();
      Mirror ours = SharedObjects.connect(vertx, address, key).await().blocking()
          .existing(Mirror.class, MirrorHost.NAME);
      Mirror theirs = (Mirror) LocateRegistry.getRegistry(MirrorHost.LOOPBACK, ports[1]).lookup(MirrorHost.NAME);
      new ValueCalls(arguments, List.of(ours, theirs),
          List.of(new HttpCaller(vertx, ports[2]).signIn(key), new HttpCaller(vertx, ports[3]))).run();
      List<String> python = new ArrayList<>(List.of("python3", "bench/python/value_bench.py", address));
      python.addAll(List.of(arguments));
      status = withKey(new ProcessBuilder(python), key).inheritIO().start().waitFor();
    } catch (Exception failure) {
      failure.printStackTrace();
    } finally {
      System.exit(status); // the threads of Vert.x and RMI would run on
    }
  }

  private static ProcessBuilder withKey(ProcessBuilder program, String key) {
    program.environment().put("HOLDFAST_AUTHKEY", key);
    return program;
  }

  private void run() throws Exception {
    Order order = new Order(new UUID(random.nextLong(), random.nextLong()), Instant.ofEpochMilli(random.nextInt()),
        BigDecimal.valueOf(random.nextInt(100_000), 2), lines(10));
    Map<String, Long> counts = counts(1_000);
    String text = text(96_000);
    byte[] bytes = bytes(1_000_000);
    long number = random.nextLong(1_000);
    List<Line> lines = lines(1_000);
    double[] doubles = random.doubles(20_000).toArray();

    row("a number", 1, Mirror::number, number);
    row("an order", 1, Mirror::order, order);
    row("1,000 records", 1, Mirror::lines, lines);
    row("a map of 1,000 numbers", 1, Mirror::counts, counts);
    row("a text of 96,000 characters", 1, Mirror::text, text);
    row("1 MB of bytes", 1, Mirror::bytes, bytes);
    row("20,000 doubles", 1, Mirror::doubles, doubles);
    row("an order, 64 threads", MOST_THREADS, Mirror::order, order);
    row("1,000 records, 64 threads", MOST_THREADS, Mirror::lines, lines(1_000));

    growthRow("10,000 records", Mirror::lines, lines, lines(10_000));
    growthRow("a map of 10,000 numbers", Mirror::counts, counts, counts(10_000));
    growthRow("a text of 960,000 characters", Mirror::text, text, text(960_000));
    growthRow("10 MB of bytes", Mirror::bytes, bytes, bytes(10_000_000));
    growthRow("200,000 doubles", Mirror::doubles, doubles, random.doubles(200_000).toArray());

    httpRow("a number", "number", number);
    httpRow("an order", "order", order);
    httpRow("1,000 records", "lines", lines);
    httpRow("a map of 1,000 numbers", "counts", counts);
    httpRow("a text of 96,000 characters", "text", text);
    httpRow("1 MB of bytes", "bytes", bytes);
    httpRow("20,000 doubles", "doubles", doubles);
  }

  private String article() {
    return "article-" + random.nextInt(1_000_000);
  }

  private Map<String, Long> counts(int count) {
    Map<String, Long> counts = new HashMap<>();
    while (counts.size() < count) {
      counts.put(article(), random.nextLong(1_000_000));
    }
    return counts;
  }

  private String text(int length) {
    return Stream.generate(() -> WORDS.get(random.nextInt(WORDS.size()))).limit(length / 2)
        .collect(Collectors.joining(" ")).substring(0, length);
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private List<Line> lines(int count) {
    return Stream.generate(() -> new Line(article(), random.nextInt(1, 20), random.nextInt(100_000) / 100.0))
        .limit(count).toList();
  }

  private <T> void row(String name, int threads, Echo<T> echo, T value) throws Exception {
    compare("Java: " + name, "RMI", threads, value,
        mirrors.stream().<Callable<?>>map(mirror -> () -> echo.call(mirror, value)).toList());
  }

  /** At a ratio of 1, time grows exactly as the size does. The tenth has been checked in its own row. */
  private <T> void growthRow(String name, Echo<T> echo, T tenth, T value) throws Exception {
    Mirror ours = mirrors.getFirst();
    compare("Growth: " + name, "ten calls with a tenth", 1, value, List.of(() -> echo.call(ours, value), () -> {
      for (int call = 0; call < 10; call++) {
        echo.call(ours, tenth);
      }
      return value;
    }));
  }

  /** Both servers get the same tagged JSON. The caller writes it and parses the answer for each call. */
  private void httpRow(String name, String method, Object value) throws Exception {
    Object json = Json.decodeValue(ValueJson.toText(JavaValues.toValue(value)));
    String path = "/api/objects/" + MirrorHost.NAME + "/" + method;
    compare("HTTP: " + name, "a plain Vert.x handler", 1, json, servers.stream()
        .<Callable<?>>map(server -> () -> server.post(path, JsonArray.of(json)).await().getValue("result")).toList());
  }

  private void compare(String name, String peer, int threads, Object value, List<Callable<?>> sides) throws Exception {
    if (!name.matches(".*(" + rows + ").*")) {
      return;
    }
    double[][] rates = new double[sides.size()][rounds];
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      for (int side = 0; side < sides.size(); side++) {
        if (!Objects.deepEquals(sides.get(side).call(), value)) {
          throw new IllegalStateException(name + " came back changed");
        }
        rates[side][Math.max(0, round)] = rate(threads, sides.get(side));
      }
    }
    System.out.println(Ratios.row(name, peer, rates[0], rates[1]));
  }

  private double rate(int threads, Callable<?> call) throws Exception {
    long start = System.nanoTime();
    long calls = 0;
    for (Future<Long> caller : callers.invokeAll(Collections.<Callable<Long>>nCopies(threads, () -> {
      long own = 0;
      for (; System.nanoTime() - start < roundMs * 1_000_000; own++) {
        call.call();
      }
      return own;
    }))) {
      calls += caller.get();
    }
    return calls * 1e9 / (System.nanoTime() - start);
  }
}
