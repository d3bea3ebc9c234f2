package io.holdfast.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.RawClient;
import io.holdfast.cli.NodeProgram;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestExtent;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sixteen clients in three languages move money while the owner of a cluster is killed or cut off, for
 * {@code holdfast.crash.seconds}. Nobody ever sees another sum.
 */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("object") @Tag("host/cluster")
class BankIT {
  private static final int ACCOUNTS = 100;
  private static final long SECONDS = Long.getLong("holdfast.crash.seconds", TestExtent.of(10, 60));
  private static final int IN_JAVA = 10;
  private static final int IN_EACH_OTHER_LANGUAGE = 3;
  private static final long PATIENCE_MS = 120_000;
  private static final long PAUSE_MS = 50; // hosts that start need the processors, too
  private static final long EACH = 100;
  private static final String KEY = new String(RawClient.KEY, StandardCharsets.UTF_8);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final Random random = Seeds.random(5);
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<CommandRun> programs = new ArrayList<>();
  private final AtomicInteger sums = new AtomicInteger();
  private volatile boolean closed;

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(120, TimeUnit.SECONDS);
  }

  /** A Java client. */
  private final class Teller {
    private final SharedObjects bank;
    private final List<SharedCounter> accounts;
    private final Promise<Void> done = Promise.promise();

    Teller(String address) throws Exception {
      bank = await(SharedObjects.connect(vertx, BridgeAddress.of(address, KEY).withPatienceMs(PATIENCE_MS)
          .withLeaseMs(PATIENCE_MS)));
      accounts = IntStream.range(0, ACCOUNTS).mapToObj(i -> bank.counter("account-" + i)).toList();
    }

    Future<?> checkTheSum() {
      return bank.together(calls -> accounts.forEach(account -> calls.of(account).get())).map(amounts -> {
        assertThat(amounts.stream().mapToLong(amount -> (Long) amount).sum()).as("%s", amounts)
            .isEqualTo(EACH * ACCOUNTS);
        assertThat(amounts).allMatch(amount -> (Long) amount >= 0);
        return sums.incrementAndGet();
      });
    }

    Future<?> pay() {
      long amount = 1 + random.nextInt(80);
      SharedCounter payer = accounts.get(random.nextInt(ACCOUNTS));
      SharedCounter payee = accounts.get(random.nextInt(ACCOUNTS));
      return bank.together(calls -> {
        calls.must(calls.of(payer).add(-amount), ">=", 0);
        calls.of(payee).add(amount);
      }).recover(e -> e instanceof Failed ? Future.succeededFuture() : Future.failedFuture(e));
    }

    void work() {
      if (closed) {
        done.complete();
      } else {
        (random.nextInt(10) == 0 ? checkTheSum() : pay()).onFailure(done::fail)
            .onSuccess(answered -> vertx.setTimer(PAUSE_MS, over -> work()));
      }
    }
  }

  /** All hosts, each time with another one first. */
  private static String address(ThreeHosts hosts) {
    InetSocketAddress first = hosts.awaitUp();
    return Stream.concat(Stream.of(first), hosts.others(first).stream())
        .map(each -> each.getHostString() + ":" + each.getPort()).collect(Collectors.joining(","));
  }

  private void startPrograms(ThreeHosts hosts) throws Exception {
    String python = PythonScript.newest().orElseThrow().program().toString();
    String accounts = String.valueOf(ACCOUNTS);
    for (int i = 0; i < IN_EACH_OTHER_LANGUAGE; i++) {
      String seed = String.valueOf(Seeds.of(i));
      programs.add(CommandRun.program(Path.of("."), Map.of("PYTHONPATH", "clients/python"),
          List.of(python, "src/test/python/bank.py", address(hosts), KEY, accounts, seed)));
      programs.add(NodeProgram.start(Path.of("."), "src/test/node/bank.mjs", address(hosts), KEY, accounts, seed));
    }
    for (CommandRun program : programs) {
      program.awaitLine("connected");
    }
  }

  @Test
  void theSumIsRightInEveryStateThatAReaderSees() throws Exception {
    PythonScript.assumeNewest();
    HostNetwork.assumePossible();
    try (ThreeHosts hosts = new ThreeHosts(directory, List.of(), Seeds.random(5), System.out::println,
        Set.of(ThreeHosts.Fault.KILLED, ThreeHosts.Fault.ISOLATED), "")) {
      hosts.start();
      List<Teller> tellers = new ArrayList<>();
      while (tellers.size() < IN_JAVA) {
        tellers.add(new Teller(address(hosts)));
      }
      Teller first = tellers.get(0);
      await(Future.all(first.accounts.stream().map(account -> account.set(EACH)).toList()));
      tellers.forEach(Teller::work);
      startPrograms(hosts);

      for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS); System.nanoTime() < end;) {
        hosts.kill();
        hosts.start();
        for (Teller teller : tellers) {
          await(teller.checkTheSum());
        }
      }
      closed = true;
      await(first.bank.event("closed").set());
      await(Future.all(tellers.stream().map(teller -> teller.done.future()).toList()));
      for (CommandRun program : programs) {
        System.out.println(program.awaitLine("paid "));
      }
      hosts.killAll();
      hosts.start();
      await(first.checkTheSum());
      System.out.println(sums + " sums were right");
    }
  }
}
