package io.holdfast.durability;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.durability.BankNode.AccountView;
import io.holdfast.durability.BankNode.AuditorView;
import io.holdfast.durability.BankNode.Declined;
import io.holdfast.durability.BankNode.Statement;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three voters, each a {@link BankNode}, lose no money and fail no call while one of them is away. The accounts are so
 * few that transfers deadlock all the time.
 */
@StartsCluster
@Tag("lane:faults") @Tag("actor") @Tag("journal/raft")
class BankOfVotersIT {
  private static final int VOTERS = 3;
  private static final int ACCOUNTS = 8;
  private static final long OPENING_CENTS = 1_000;
  private static final int TELLERS = 9;
  private static final int CALLS_PER_STEP = 30;
  private static final Duration STEP = Duration.ofMinutes(3);

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> voters = new ArrayList<>();
  @Closing
  private HostNetwork network;
  private final List<String> addresses = new ArrayList<>();
  private final List<String> bridges = new ArrayList<>();
  private final List<SharedObjects> clients = new ArrayList<>();
  private final List<Caller> callers = new ArrayList<>();
  /** What the accounts must hold, by the answers that the tellers got. */
  private final Map<String, Statement> ledger = new ConcurrentHashMap<>();
  private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
  private volatile boolean isOpen = true;

  /** Makes one call after another, until the bank closes. */
  private final class Caller {
    private final AtomicInteger answers = new AtomicInteger();
    private final Future<Void> ended;
    private int goal;

    Caller(IntFunction<Future<?>> call) {
      ended = Future.future(end -> Thread.startVirtualThread(() -> {
        try {
          while (isOpen) {
            await(call.apply(answers.get()).toCompletionStage().toCompletableFuture(), "an answer", STEP);
            answers.incrementAndGet();
          }
        } catch (Exception | AssertionError failure) {
          mistakes.add(failure + ", caused by " + failure.getCause());
        }
        end.complete();
      }));
    }
  }

  @AfterEach
  void endCalls() {
    isOpen = false;
  }

  @Test
  void eachTransferTakesEffectOnceThroughAKillOfTheLeader() throws IOException {
    open();
    voters.get(leader()).kill();
    requireProgress("the kill of the leader");
    close();
  }

  @Test
  @ReleaseTest
  void eachTransferTakesEffectOnceThroughPausesSplitsAndRestarts() throws IOException {
    HostNetwork.assumePossible();
    network = HostNetwork.open(VOTERS);
    open();

    TestHost paused = voters.get(leader());
    paused.signal("STOP");
    requireProgress("the pause of the leader");
    paused.signal("CONT");
    requireProgress("the end of the pause");

    network.unplug(leader());
    requireProgress("the split from the leader");
    network.heal();
    requireProgress("the end of the split");

    leader();
    for (TestHost voter : voters) {
      voter.command().terminate().ended();
      requireProgress("the stop of " + voter);
      voter.start().awaitReady();
    }

    voters.get(leader()).kill();
    requireProgress("the kill of the leader");
    close();

    voters.forEach(TestHost::kill); // so the reads find only what is on the disks
    TestHost.startAll(voters);
    requireTheLedger(connect(0));
  }

  /** Starts the voters, and callers at each of them. */
  private void open() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Path key = Files.writeString(directory.resolve("key"), TestHost.KEY);
    for (int i = 0; i < VOTERS; i++) {
      addresses.add(freeAddress(i));
      bridges.add(freeAddress(i));
    }
    for (int i = 0; i < VOTERS; i++) {
      TestHost voter = new TestHost(directory.resolve("voter" + i), List.of()).withOwnKey();
      voter.runAs(BankNode.class, JsonObject.of("data", "data", "authkeyFile", key.toString(), "bridge", bridges.get(i),
          "python", "off", "http", JsonObject.of("address", "off"), "cluster", JsonObject.of("address",
              addresses.get(i), "expect", VOTERS, "join", addresses, "secretFile", secret.toString())).encode());
      voters.add(network == null ? voter : voter.on(network.on(i)));
    }
    TestHost.startAll(voters);
    for (int i = 0; i < VOTERS; i++) {
      clients.add(connect(i));
    }
    for (int i = 0; i < ACCOUNTS; i++) {
      await(clients.getFirst().actor(AccountView.class, "" + i).deposit(OPENING_CENTS));
      book("" + i, new Statement(OPENING_CENTS, 0, 1));
    }
    book(BankNode.CLOSED, new Statement(0, 0, 0));

    for (int i = 0; i < TELLERS; i++) {
      SharedObjects client = clients.get(i % VOTERS);
      Random random = Seeds.random(i);
      String teller = "teller " + i;
      callers.add(new Caller(number -> transfer(client, random, teller + ", transfer " + number)));
    }
    for (SharedObjects client : clients) {
      AuditorView auditor = client.actor(AuditorView.class, "" + callers.size());
      callers.add(new Caller(_ -> auditor.total(ACCOUNTS)
          .map(total -> assertThat(total).as("the total").isEqualTo(ACCOUNTS * OPENING_CENTS))));
    }
    requireProgress("the start");
  }

  private String freeAddress(int voter) throws IOException {
    String onLoopback = ClusterOfHosts.freeAddress();
    return network == null ? onLoopback : onLoopback.replace("127.0.0.1", network.address(voter));
  }

  private SharedObjects connect(int firstVoter) {
    List<String> inOrder = new ArrayList<>(bridges);
    Collections.rotate(inOrder, -firstVoter);
    return await(SharedObjects.connect(vertx, String.join(",", inOrder), TestHost.KEY)).throwing(Declined.class);
  }

  /** Some transfers are declined after the withdrawal, and some are sent twice with an idempotency key. */
  private Future<?> transfer(SharedObjects client, Random random, String id) {
    int payer = random.nextInt(ACCOUNTS);
    String to = random.nextInt(10) == 0 ? BankNode.CLOSED : "" + (payer + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
    long amount = random.nextLong(1, OPENING_CENTS / 2);
    AccountView from = client.actor(AccountView.class, "" + payer);
    AccountView once = client.idempotent(from, id);
    Future<Void> answer = random.nextInt(4) > 0 ? from.transfer(to, amount)
        : once.transfer(to, amount).compose(_ -> once.transfer(to, amount));
    return answer.map(_ -> {
      book("" + payer, new Statement(-amount, 1, 0));
      book(to, new Statement(amount, 0, 1));
      return null;
    }).recover(why -> why instanceof Declined ? Future.succeededFuture() : Future.failedFuture(why));
  }

  private void book(String account, Statement change) {
    ledger.merge(account, change, (one, other) ->
        new Statement(one.cents() + other.cents(), one.sent() + other.sent(), one.received() + other.received()));
  }

  /** Waits until the cluster can lose a voter. */
  private int leader() {
    AtomicInteger leader = new AtomicInteger();
    until("three voters with a leader", STEP, () -> {
      var status = await(clients.getFirst().host().clusterStatus());
      Optional<ClusterHost> owner = status.hosts().stream().filter(ClusterHost::owner).findAny();
      owner.ifPresent(host -> leader.set(addresses.indexOf(host.address())));
      return owner.isPresent() && status.spare() == 1;
    });
    return leader.get();
  }

  private void requireProgress(String step) {
    callers.forEach(caller -> caller.goal = caller.answers.get() + CALLS_PER_STEP);
    until("answers after " + step, STEP,
        () -> !mistakes.isEmpty() || callers.stream().allMatch(caller -> caller.answers.get() >= caller.goal));
    assertThat(mistakes).as("after %s", step).isEmpty();
  }

  private void close() {
    endCalls();
    callers.forEach(caller -> await(caller.ended));
    assertThat(mistakes).isEmpty();
    assertThat(ledger.values().stream().mapToLong(Statement::sent).sum()).as("transfers").isGreaterThan(100);
    requireTheLedger(clients.getFirst());
  }

  private void requireTheLedger(SharedObjects client) {
    ledger.forEach((key, expected) -> assertThat(await(client.actor(AccountView.class, key).statement()))
        .as("account %s", key).isEqualTo(expected));
  }
}
