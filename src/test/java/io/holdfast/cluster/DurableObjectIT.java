package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.NodeProgram;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes of {@link OfficeNode} lose their leader and change their version, while clients in three languages
 * use the proxies that they made at the start. Each call adds 1 and returns the sum, so the answers show every call
 * that was lost or ran twice.
 */
@StartsCluster
class DurableObjectIT {
  private static final int CALLS_PER_STEP = 10;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> nodes = new ArrayList<>();
  @Closing
  private final List<CommandRun> programs = new ArrayList<>();
  @Closing
  private final List<Raiser> raisers = new ArrayList<>();
  private final List<String> bridges = new ArrayList<>();
  private final ConcurrentLinkedQueue<Long> salaries = new ConcurrentLinkedQueue<>();
  private SharedObjects objects;
  private Bob bob;
  private Prices prices;
  private volatile boolean isStarting; // the clients then pause between calls, because a node needs the processors

  public interface Bob {
    Future<Long> raiseSalary(String by);

    Future<Map<String, Long>> raises();

    Future<List<String>> award(String title);
  }

  public interface Prices {
    Future<Long> pid();
  }

  /** Makes one call after another, until one fails or it is closed. */
  private final class Raiser implements AutoCloseable {
    private final String name;
    private final AtomicLong answers = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isClosed;

    Raiser(String name, Callable<Long> raise) {
      this.name = name;
      new Thread(() -> {
        try {
          while (!isClosed) {
            salaries.add(raise.call());
            answers.incrementAndGet();
            LockSupport.parkNanos(isStarting ? PAUSE_NANOS : 0);
          }
          ended.complete(null);
        } catch (Exception | AssertionError e) {
          ended.completeExceptionally(new AssertionError("a call of " + name + " has failed", e));
        }
      }, name).start();
    }

    void awaitAnswers() {
      long wanted = answers.get() + CALLS_PER_STEP;
      until("answers to " + name, () -> ended.getNow(null) == null && answers.get() >= wanted);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @Test
  void eachCallTakesEffectOnceThroughAKillAnUpgradeAndARollback() throws Exception {
    startNodes();
    startClients();

    TestHost leader = activeNode();
    leader.kill();
    assertThat(activeNode()).isNotSameAs(leader);

    restartInTurn(true); // begins with the node that was killed
    assertThat(await(bob.award("upgraded"))).containsExactly("hired", "upgraded");
    restartInTurn(false);
    assertThat(failureOf(bob.award("rolled back"))).isInstanceOf(NoSuchOperation.class);
    restartInTurn(true);
    assertThat(await(bob.award("again"))).containsExactly("hired", "upgraded", "again");

    raisers.forEach(Raiser::close);
    raisers.forEach(raiser -> raiser.ended.join());
    assertThat(salaries.stream().sorted().toList())
        .isEqualTo(LongStream.rangeClosed(1, salaries.size()).boxed().toList());
    assertThat(await(bob.raises()))
        .isEqualTo(raisers.stream().collect(Collectors.toMap(each -> each.name, each -> each.answers.get())));
  }

  private void startNodes() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Path key = Files.writeString(directory.resolve("key"), TestHost.KEY);
    List<String> addresses = List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(),
        ClusterOfHosts.freeAddress());
    for (String address : addresses) {
      String bridge = ClusterOfHosts.freeAddress();
      TestHost node = new TestHost(directory.resolve("node" + nodes.size()), List.of()).withOwnKey();
      node.runAs(OfficeNode.class, JsonObject.of("authkeyFile", key.toString(), "bridge", bridge, "python", "off",
          "http", JsonObject.of("address", "off"), "cluster", JsonObject.of("address", address, "expect", 3,
              "join", addresses, "secretFile", secret.toString())).encode());
      nodes.add(node);
      bridges.add(bridge);
    }
    TestHost.startAll(nodes);
  }

  private void startClients() throws IOException {
    String hosts = String.join(",", bridges);
    objects = await(SharedObjects.connect(vertx, hosts, TestHost.KEY));
    bob = objects.existing(Bob.class, "bob");
    prices = objects.existing(Prices.class, "prices");
    raiseWith("python", CommandRun.program(Path.of("."), Map.of("PYTHONPATH", "clients/python"), List.of(
        PythonScript.assumeForClient().program().toString(), "src/test/python/raising.py", TestHost.KEY, hosts)));
    raiseWith("node", NodeProgram.start(Path.of("."), "src/test/node/raising.mjs", TestHost.KEY, hosts));
    for (String name : List.of("java 1", "java 2", "java 3")) {
      raisers.add(new Raiser(name, () -> await(bob.raiseSalary(name))));
    }
  }

  private void raiseWith(String name, CommandRun program) {
    programs.add(program);
    raisers.add(new Raiser(name, () -> {
      program.type(name);
      return Long.valueOf(program.awaitLine(""));
    }));
  }

  private void restartInTurn(boolean isNew) throws IOException {
    for (TestHost node : Stream.concat(nodes.stream().filter(each -> !each.isAlive()),
        nodes.stream().filter(TestHost::isAlive)).toList()) {
      if (node.isAlive()) {
        node.command().terminate().ended();
        assertThat(openFeeds(node)).as(node::log).isZero();
      }
      isStarting = true;
      node.startedBy(HostJvm.java("-Xmx256m", "-Doffice.new=" + isNew)).start().awaitReady();
      isStarting = false;
      activeNode();
    }
  }

  /** Waits until all clients get answers, and one node alone has both objects. */
  private TestHost activeNode() {
    raisers.forEach(Raiser::awaitAnswers);
    List<TestHost> active = new ArrayList<>();
    until("one node has the durable object and the only feed", () -> {
      active.clear();
      nodes.stream().filter(node -> node.isAlive() && openFeeds(node) > 0).forEach(active::add);
      return active.size() == 1 && openFeeds(active.get(0)) == 1 && await(prices.pid()) == active.get(0).pid()
          && await(objects.describe("bob")).get("node").equals(Value.of(active.get(0).at("address")));
    });
    return active.get(0);
  }

  private static int openFeeds(TestHost node) {
    return node.log().lines()
        .mapToInt(line -> line.equals(OfficeNode.OPENED) ? 1 : line.equals(OfficeNode.CLOSED) ? -1 : 0).sum();
  }
}
