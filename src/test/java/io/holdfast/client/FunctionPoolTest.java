package io.holdfast.client;

import static io.holdfast.client.GivingUpContract.await;
import static io.holdfast.client.GivingUpContract.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.SourceCode;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.types.PoolOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FunctionPoolTest {
  private static final String KEY = "the-key-of-this-test";

  private final Vertx vertx = Vertx.vertx();
  private String address;
  private SharedObjects objects;
  private Workers workers;
  private FunctionPool pool;

  @BeforeAll
  void start() {
    Host host = await(Host.start(vertx, new HostOptions()));
    address = "127.0.0.1:"
        + await(Bridge.start(host, new BridgeOptions(KEY.getBytes()).setAddress("127.0.0.1", 0))).port();
    objects = await(SharedObjects.connect(vertx, address, KEY));
    pool = objects.pool();
    workers = Workers.attach(objects, 4);
    await(Future.all(workers.offer("square", (Integer n) -> n * n), workers.offer("same", (String text) -> text),
        workers.offer("repeat", (String text, Integer times) -> text.repeat(times))));
  }

  @AfterAll
  void stop() {
    await(workers.close());
    await(vertx.close());
  }

  @Test
  void resultsAreTypedAndInOrder() {
    for (FunctionPool each : List.of(pool, await(SharedObjects.connect(vertx)).pool())) {
      assertThat(await(each.apply("repeat", String.class, "ab", 2))).isEqualTo("abab");
      assertThat(await(each.map("square", int.class, List.of(1, 2, 3)))).containsExactly(1, 4, 9);
      assertThat(await(each.map("square", int.class, List.of()))).isEmpty();
      assertThat(await(each.map("same", String.class, Arrays.asList("a", null)))).containsExactly("a", null);
      assertThat(await(each.starmap("repeat", String.class, List.of(List.of("a", 1), List.of("b", 2)))))
          .containsExactly("a", "bb");
    }
  }

  @Test
  void aNamedPoolHasItsOwnWorkersAndMapsMoreThanItsLimitOfCalls() {
    await(objects.pool("small", Object.class, new PoolOptions().setCalls(4)).offered());
    Workers own = Workers.attach(objects, "small");
    await(own.offer("negate", (Integer n) -> -n));
    assertThat(await(objects.pool("small").withWindow(4).map("negate", int.class, IntStream.range(0, 100).boxed()
        .toList()))).isEqualTo(IntStream.range(0, 100).mapToObj(n -> -n).toList());
    assertThatThrownBy(() -> await(pool.apply("negate", int.class, 1))).isInstanceOf(Unavailable.class);
    await(own.close());
  }

  @Test
  void aSlowCallHoldsUpOnlyAnOrderedStream() {
    CountDownLatch open = new CountDownLatch(1);
    await(workers.offer("gate", (Integer n) -> {
      if (n == 0) {
        open.await();
      }
      return n;
    }));
    Future<List<Integer>> ordered = pool.imap("gate", int.class, List.of(0, 1, 2)).collect(Collectors.toList());
    List<Integer> unordered = new CopyOnWriteArrayList<>();
    pool.withWindow(2).imapUnordered("gate", int.class, List.of(0, 1, 2)).handler(unordered::add);
    until(() -> unordered.size() == 2);
    open.countDown();
    until(() -> unordered.size() == 3);
    assertThat(unordered).containsExactly(1, 2, 0);
    assertThat(await(ordered)).containsExactly(0, 1, 2);
  }

  @Test
  void aPausedStreamReadsOnlyAWindowOfEndlessInputs() {
    AtomicInteger read = new AtomicInteger();
    Iterable<Integer> endless = Stream.generate(read::incrementAndGet)::iterator;
    List<Integer> results = new CopyOnWriteArrayList<>();
    ResultStream<Integer> stream = pool.withWindow(5).imap("square", int.class, endless).pause().handler(results::add);
    stream.fetch(3);
    until(() -> results.size() == 3);
    await(pool.map("square", int.class, List.of(1, 2, 3, 4, 5))); // these calls are behind those of the stream
    assertThat(results).containsExactly(1, 4, 9);
    assertThat(read.get()).isBetween(5, 3 + 5);
    await(Future.<Void>future(ended -> stream.endHandler(ended::complete).close()));
  }

  @Test
  void aFailureCancelsTheRemainingCalls() {
    CountDownLatch begun = new CountDownLatch(1);
    Promise<Void> interrupted = Promise.promise();
    await(workers.offer("fragile", (Integer n) -> {
      if (n == 0) {
        begun.await();
        throw new IllegalStateException("no zeros");
      }
      begun.countDown();
      try {
        new CountDownLatch(1).await();
      } finally {
        interrupted.complete();
      }
      return n;
    }));
    assertThatThrownBy(() -> await(pool.map("fragile", int.class, List.of(0, 1)))).isInstanceOf(Failed.class)
        .hasMessageContaining("no zeros");
    await(interrupted.future());
  }

  @Test
  void mistakesAreExplained() {
    assertThatThrownBy(() -> await(pool.apply("same", int.class, "a"))).hasMessageContaining("does not fit int");
    assertThatThrownBy(() -> await(pool.map("same", String.class, List.of(Thread.currentThread()))))
        .isInstanceOf(BadArguments.class);
    for (int window : List.of(1, 5)) {
      Iterable<Integer> broken = Stream.of(1, 0).map(n -> 1 / n)::iterator;
      assertThatThrownBy(() -> await(pool.withWindow(window).imap("square", int.class, broken)
          .collect(Collectors.toList()))).isInstanceOf(ArithmeticException.class);
    }
    assertThatThrownBy(() -> pool.withWindow(4_097)).hasMessageContaining("1 to 4096");
    assertThatThrownBy(() -> pool.withTries(0)).hasMessageContaining("at least 1");
  }

  @Test
  void theExampleOfTheManualRuns(@TempDir Path directory) throws Exception {
    String code = Files.readString(Path.of("docs/workers.md")).split("## Pools in Java")[1].split("```(java)?")[1];
    Method run = compile(directory, "PoolPage", "import io.holdfast.client.*; import io.holdfast.client.worker.*;"
        + "import java.util.*; public class PoolPage { public static Workers run(SharedObjects objects) {" + code
        + "return workers; } }").getMethod("run", SharedObjects.class);
    try (Printed printed = new Printed()) {
      Workers ofPage = (Workers) run.invoke(null, objects);
      until(() -> printed.lines().containsAll(List.of("9", "[1, 4, 9]", "[8.0, 9.0]", "16", "25")));
      await(ofPage.close());
    }
  }

  @Test
  void theExampleFactorizes(@TempDir Path directory) throws Exception {
    Path example = Path.of("examples/factor-worker");
    String source = Files.readString(example.resolve("Factorize.java"));
    assertThat(source.lines()).hasSizeLessThan(60);
    Method main = compile(directory, "Factorize", source).getMethod("main", String[].class);
    String key = Files.writeString(directory.resolve("authkey"), KEY).toString();
    FutureTask<?> worker = new FutureTask<>(() -> main.invoke(null, (Object) new String[] {address, key}));
    try (Printed printed = new Printed()) {
      new Thread(worker).start();
      until(() -> printed.lines().contains("ATTACHED"));
      main.invoke(null, (Object) new String[] {address, key, "15", "999999999999"});
      List<String> shown = List.of("15 = [3, 5]", "999999999999 = [3, 3, 3, 7, 11, 13, 37, 101, 9901]");
      assertThat(printed.lines()).containsSubsequence(shown);
      assertThat(Files.readString(example.resolve("README.md"))).contains(shown);
    } finally {
      worker.cancel(true);
    }
  }

  private static Class<?> compile(Path directory, String name, String source) throws Exception {
    SourceCode.compile(directory, name, source);
    return new URLClassLoader(new URL[] {directory.toUri().toURL()}).loadClass(name);
  }

  /** Takes the place of standard output. */
  private static final class Printed implements AutoCloseable {
    private final PrintStream original = System.out;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Printed() {
      System.setOut(new PrintStream(bytes, true));
    }

    List<String> lines() {
      return bytes.toString().lines().toList();
    }

    @Override
    public void close() {
      System.setOut(original);
    }
  }
}
