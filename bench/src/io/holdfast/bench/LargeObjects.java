package io.holdfast.bench;

import io.holdfast.bench.peers.Build;
import io.holdfast.bench.peers.Ratios;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.kit.TestHost;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Payments into one durable object with many accounts: on one host, and on three voters. With {@linkplain Build#other
 * another build}, the rounds of two clusters alternate.
 *
 * <pre>java … io.holdfast.bench.LargeObjects ROUNDS MILLIS_A_ROUND DIRECTORY</pre>
 */
public final class LargeObjects {
  private static final int ACCOUNTS = 7_000;
  private static final int IN_FLIGHT = 64;
  private static final int CALLERS_OF_CLUSTER = 500;
  private static final int WEIGHED_CALLS = 100;
  private static final double TARGET = 5;

  private LargeObjects() {
  }

  /** The durable object. */
  public static final class Bank {
    private final Map<String, Account> accounts = new HashMap<>();
    private long payments;

    private static final class Account {
      private String owner;
      private long balance;
      private String currency = "EUR";
    }

    Bank(int count) {
      for (int n = 0; n < count; n++) {
        accounts.computeIfAbsent("account-" + n, key -> new Account()).owner = "Customer " + n;
      }
    }

    public long pay(int account, long amount) {
      payments++;
      return accounts.get("account-" + account).balance += amount;
    }
  }

  /** How its callers see it. */
  public interface BankView {
    Future<Long> pay(int account, long amount);
  }

  /** One voter. It takes the config of its host as JSON. */
  public static final class BankNode {
    public static void main(String[] arguments) {
      Vertx vertx = Vertx.vertx();
      vertx.deployVerticle(bank(ACCOUNTS)).await();
      vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
      System.out.println("READY {}");
    }
  }

  private static SharedVerticle bank(int accounts) {
    return SharedVerticle.durable("bank", Bank.class, () -> new Bank(accounts));
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    long millis = Long.parseLong(arguments[1]);
    Path directory = Path.of(arguments[2]);
    System.out.println("| accounts on one host | calls a second | bytes written for each |");
    for (int accounts : List.of(ACCOUNTS / 100, ACCOUNTS / 10, ACCOUNTS)) {
      alone(accounts, directory.resolve("alone-" + accounts), rounds, millis);
    }
    Vertx vertx = Vertx.vertx();
    List<ClusterOfHosts> clusters = new ArrayList<>();
    try {
      List<BankView> banks = new ArrayList<>();
      for (Build build : Build.all()) {
        Path own = Files.createTempDirectory(directory, build.name());
        clusters.add(new ClusterOfHosts(own));
        banks.add(onVoters(build, clusters.get(clusters.size() - 1), own, vertx));
      }
      double[][] rates = new double[banks.size()][rounds];
      for (int round = -1; round < rounds; round++) { // one to warm up
        for (int i = 0; i < banks.size(); i++) {
          rates[i][Math.max(0, round)] = rate(banks.get(i), ACCOUNTS, CALLERS_OF_CLUSTER, millis);
        }
      }
      String work = String.format(Locale.ROOT, "%,d accounts on three voters, %d callers", ACCOUNTS,
          CALLERS_OF_CLUSTER);
      System.out.println(Build.other().map(other -> Ratios.row(work, other.name(), rates[0], rates[1], TARGET))
          .orElse(String.format(Locale.ROOT, "%s: %,.0f calls a second", work, Ratios.median(rates[0]))));
    } finally {
      vertx.close().await();
      clusters.forEach(ClusterOfHosts::close);
    }
  }

  private static void alone(int accounts, Path data, int rounds, long millis) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(bank(accounts)).await();
      Host host = Host.start(vertx, new HostOptions().setData(data)).await();
      BankView bank = SharedObjects.connect(vertx).await().existing(BankView.class, "bank");
      for (int call = 0; call <= WEIGHED_CALLS; call++) { // the record of the first may have the first state, too
        pay(bank, accounts).await();
      }
      host.stop().await();
      double bytes = bytesOfCall(data);
      host = Host.start(vertx, new HostOptions().setData(data)).await();
      bank = SharedObjects.connect(vertx).await().existing(BankView.class, "bank");
      double[] rates = new double[rounds];
      for (int round = -2; round < rounds; round++) {
        rates[Math.max(0, round)] = rate(bank, accounts, IN_FLIGHT, millis);
      }
      host.stop().await();
      System.out.printf(Locale.ROOT, "| %,d | %,.0f | %,.0f |%n", accounts, Ratios.median(rates), bytes);
    } finally {
      vertx.close().await();
    }
  }

  /** The mean size of the last records, which are those of the calls. */
  private static double bytesOfCall(Path data) throws Exception {
    List<Integer> sizes = new ArrayList<>();
    try (StoppedJournal journal = StoppedJournal.open(data.resolve("journal"))) {
      journal.replay(Map.of(), record -> {
        if (record instanceof StoredRecord.Turn turn && !turn.facts().isEmpty()) {
          sizes.add(RecordCodec.encodeStored(turn).length);
        }
      }, read -> { });
    }
    return sizes.stream().skip(sizes.size() - WEIGHED_CALLS).mapToInt(size -> size).average().orElseThrow();
  }

  private static BankView onVoters(Build build, ClusterOfHosts cluster, Path directory, Vertx vertx) throws Exception {
    Path key = Files.writeString(directory.resolve("key"), TestHost.KEY);
    Path secret = Files.writeString(directory.resolve("voters-secret"), "the secret of three voters on this machine");
    List<ClusterOfHosts.Place> places = cluster.add(3);
    JsonArray join = new JsonArray(places.stream().map(ClusterOfHosts.Place::cluster).toList());
    for (ClusterOfHosts.Place place : places) {
      place.host().withOwnKey().runAs(BankNode.class, JsonObject.of("authkeyFile", key.toString(), "python", "off",
          "bridge", place.bridge(), "http", JsonObject.of("address", "off"), "cluster", JsonObject.of("address",
              place.cluster(), "join", join, "expect", 3, "secretFile", secret.toString())).encode());
      place.host().startedBy(List.of(ProcessHandle.current().info().command().orElseThrow(),
          "-Xmx" + ThreeHosts.HEAP_MB + "m", "-cp", absolute(build.classPath())));
    }
    cluster.startAll();
    TestHost leader = cluster.leaderOfFirstPartition(cluster.connect(vertx, places.get(0).host()));
    return cluster.connect(vertx, leader).existing(BankView.class, "bank");
  }

  private static String absolute(String classPath) {
    return String.join(File.pathSeparator, Stream.of(classPath.split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString()).toList());
  }

  private static Future<Long> pay(BankView bank, int accounts) {
    return bank.pay(ThreadLocalRandom.current().nextInt(accounts), 1 + ThreadLocalRandom.current().nextInt(1_000));
  }

  /** Counts the calls that succeed, until the last one is answered. A full backlog refuses some. */
  private static double rate(BankView bank, int accounts, int inFlight, long millis) throws InterruptedException {
    Semaphore free = new Semaphore(inFlight);
    AtomicLong paid = new AtomicLong();
    long began = System.nanoTime();
    while (System.nanoTime() - began < millis * 1_000_000) {
      free.acquire();
      pay(bank, accounts).onSuccess(balance -> paid.incrementAndGet()).onComplete(answered -> free.release());
    }
    free.acquire(inFlight);
    return paid.get() * 1e9 / (System.nanoTime() - began);
  }
}
