package io.holdfast.cli;

import static io.holdfast.cli.ServedShop.succeeded;
import static io.holdfast.cli.ServedShop.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Shop;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with partitions is exported while it works, and imported with another number of them. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
class PartitionedBackupIT {
  private static final int CARTS = 8;
  private static final int LOOK_MS = 200;
  private static final int MOST_LOOKS = 1_500;

  @TempDir
  Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger rounds = new AtomicInteger();
  private volatile boolean isStopped;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(120, TimeUnit.SECONDS);
  }

  private ServedShop host(String data, String address, String... more) throws Exception {
    Files.writeString(directory.resolve("secret-" + data), "a secret that all hosts have");
    return ServedShop.start(directory, Stream.concat(Stream.of("--data", data, "--cluster", address,
        "--cluster-secret-file", "secret-" + data), Stream.of(more)).toArray(String[]::new));
  }

  private SharedObjects connect(ServedShop host) throws Exception {
    return await(SharedObjects.connect(vertx, BridgeAddress.of(host.at("bridge"), ServedShop.KEY)));
  }

  private void journal(String... arguments) throws Exception {
    succeeded(CommandRun.run(directory, ServedShop.WITH_KEY,
        Stream.concat(Stream.of("journal"), Stream.of(arguments)).toArray(String[]::new)));
  }

  /** Until both hosts have all partitions, and lead some. On a busy machine, each move takes seconds. */
  private void awaitSpread(SharedObjects objects, int count) throws Exception {
    List<PartitionStatus> all = List.of();
    for (int looks = 0; all.size() != count || all.stream().map(PartitionStatus::leader).distinct().count() != 2
        || !all.stream().allMatch(one -> one.runs() && one.copies().stream().filter(PartitionCopy::works).count() == 2);
        looks++) {
      assertThat(looks).as("looks at %s", all).isLessThan(MOST_LOOKS);
      all = await(vertx.timer(LOOK_MS).compose(later -> objects.host().partitions()));
    }
  }

  private static String queue(int cart) {
    return "{" + cart + "}orders";
  }

  /** Adds to the cart, which tells the stock, and then puts into a queue; again and again. */
  private Future<?> shop(SharedObjects objects, int cart) {
    return isStopped ? Future.succeededFuture() : objects.actor(Shop.Cart.class, "" + cart).add("tea", 1)
        .compose(has -> objects.queue(queue(cart)).put(Value.of(has))).compose(put -> {
          rounds.incrementAndGet();
          return shop(objects, cart);
        });
  }

  @Test
  void aBackupUnderLoadHasOneMomentInAnotherNumberOfPartitions() throws Exception {
    String address = ClusterOfHosts.freeAddress();
    String other = ClusterOfHosts.freeAddress();
    int acknowledged;
    try (ServedShop first = host("first", address, "--join", other, "--expect", "2", "--partitions", "3");
        ServedShop second = host("second", other, "--join", address, "--expect", "2", "--partitions", "3")) {
      SharedObjects objects = connect(first);
      awaitSpread(objects, 3);
      List<? extends Future<?>> load = IntStream.range(0, CARTS).mapToObj(cart -> shop(objects, cart)).toList();
      until("the carts fill", () -> rounds.get() > 20 * CARTS);
      acknowledged = rounds.get();
      journal("export", "--at", second.at("bridge"), "backup.jsonl");
      isStopped = true;
      await(Future.all(load));
      await(objects.close());
    }

    journal("import", "--data", "restored", "--partitions", "4", "backup.jsonl");
    address = ClusterOfHosts.freeAddress();
    try (ServedShop restored = host("restored", address)) {
      restored.at("bridge");
      try (ServedShop joined = host("joined", ClusterOfHosts.freeAddress(), "--join", address)) {
        SharedObjects objects = connect(joined);
        awaitSpread(objects, 4);
        int inCarts = 0;
        for (int cart = 0; cart < CARTS; cart++) {
          Shop.Cart its = objects.actor(Shop.Cart.class, "" + cart);
          int has = await(its.items()).getOrDefault("tea", 0);
          assertThat(has - await(objects.queue(queue(cart)).size())).isBetween(0, 1);
          inCarts += has;
          await(its.add("tea", 10_000)); // its message arrives after the old ones
        }
        assertThat(inCarts).isGreaterThanOrEqualTo(acknowledged);
        Shop.Stock stock = objects.actor(Shop.Stock.class, "tea");
        until("the stock has all messages", () -> await(stock.reserved()) >= CARTS * 10_000);
        assertThat(await(stock.reserved())).isEqualTo(inCarts + CARTS * 10_000);
        assertThat(await(objects.host().partitions())).filteredOn(one -> one.objects() > 0).hasSize(4);
      }
    }
  }

  /** Under load it is left to chance whether a target has taken a message that is still in an outbox. */
  @Test
  void messagesThatWereTakenDoNotRunAgain() throws Exception {
    Files.writeString(directory.resolve("backup.jsonl"), PartitionedJournalTest.EXPORT);
    journal("import", "--data", "restored", "--partitions", "4", "backup.jsonl");
    try (ServedShop host = host("restored", ClusterOfHosts.freeAddress())) {
      host.at("bridge");
      for (String cart : List.of("cart/{a}near", "cart/{b}far")) {
        until(cart + " has sent all", () -> !host.call(cart, "facts", "0").contains("message_sent"));
      }
      assertThat(host.call("{a}hits", "get")).isEqualTo("111");
    }
  }
}
