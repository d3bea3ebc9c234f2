package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each call of a class that is deployed with {@code perKey} takes effect once, though hosts with 256 MB of heap are
 * killed. The system property {@code holdfast.keys} gives the number of keys in the cluster.
 */
@LongTest
@Tag("lane:heaps") @Tag("actor")
class ManyKeysIT {
  private static final int KEYS = Integer.getInteger("holdfast.keys", 1_000_000);
  private static final int PARTITIONS = 6;
  private static final int IN_FLIGHT = 256;
  /** One key in so many gets a second payment, and then one that throws. */
  private static final int AGAIN_EVERY = 20;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<TestHost> nodes = new ArrayList<>();
  private final List<String> bridges = new ArrayList<>();
  private SharedObjects objects;

  public static final class Account {
    private final List<Integer> payments = new ArrayList<>();

    public int pay(int amount) {
      payments.add(amount);
      if (amount < 0) {
        throw new IllegalArgumentException("a negative amount");
      }
      return payments.size();
    }

    public List<Integer> payments() {
      return payments;
    }
  }

  public interface AccountView {
    Future<Integer> pay(int amount);

    Future<List<Integer>> payments();
  }

  /** Its only argument is the config of its host. */
  public static final class Node {
    public static void main(String[] arguments) {
      Vertx vertx = Vertx.vertx();
      vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account()).reading("payments"))
          .await();
      vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
      System.out.println("READY {}");
    }
  }

  @Test
  void oneHostIsKilledDuringCalls() throws Exception {
    int keys = 600;
    TestHost host = addNode(new JsonObject());
    connect();

    payEach(keys, Map.of(keys * 3 / 4, () -> {
      host.kill();
      return host.start();
    }));
    payAgain(keys);
    host.kill();
    host.start().awaitReady();
    assertEachPaymentIsThereOnce(keys);
  }

  @Test
  @ReleaseTest
  @StartsCluster(electionTimeoutMs = 3_000)
  void aLeaderOfADividedClusterIsKilledDuringCalls() throws Exception {
    Path secret = Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    List<String> addresses = List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(),
        ClusterOfHosts.freeAddress());
    for (String address : addresses) {
      addNode(JsonObject.of("cluster", JsonObject.of("address", address, "expect", 3, "join", addresses,
          "partitions", PARTITIONS, "secretFile", secret.toString())));
    }
    connect();

    List<TestHost> killed = new ArrayList<>();
    payEach(KEYS, Map.of(KEYS * 7 / 10, () -> {
      killed.add(nodes.get(addresses.indexOf(await(objects.host().clusterStatus()).hosts().stream()
          .filter(host -> host.owner()).findAny().orElseThrow().address())));
      return killed.get(0).kill();
    }, KEYS * 8 / 10, () -> killed.get(0).start()));
    killed.get(0).awaitReady();
    payAgain(KEYS);

    nodes.forEach(TestHost::kill); // so the reads find only what is on the disks
    TestHost.startAll(nodes);
    assertEachPaymentIsThereOnce(KEYS);
  }

  private TestHost addNode(JsonObject config) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), TestHost.KEY);
    String bridge = ClusterOfHosts.freeAddress();
    TestHost node = new TestHost(directory.resolve("node" + nodes.size()), List.of()).withOwnKey();
    node.runAs(Node.class, config.put("authkeyFile", key.toString()).put("bridge", bridge).put("python", "off")
        .put("http", JsonObject.of("address", "off")).encode());
    nodes.add(node);
    bridges.add(bridge);
    return node;
  }

  private void connect() throws IOException {
    TestHost.startAll(nodes);
    objects = await(SharedObjects.connect(vertx, String.join(",", bridges), TestHost.KEY));
  }

  private AccountView account(int key) {
    return objects.existing(AccountView.class, "account/" + key);
  }

  /** @param faults by the key before whose call each strikes, while the calls of earlier keys are under way */
  private void payEach(int keys, Map<Integer, Callable<?>> faults) throws Exception {
    NumberedJobs.call(keys, IN_FLIGHT, key -> {
      try {
        faults.getOrDefault(key, () -> null).call();
      } catch (Exception e) {
        return Future.failedFuture(e);
      }
      return account(key).pay(key).map(count -> assertThat(count).as("the payments of %d", key).isOne());
    });
  }

  private void payAgain(int keys) throws Exception {
    NumberedJobs.call(keys / AGAIN_EVERY, IN_FLIGHT, each -> {
      AccountView account = account(each * AGAIN_EVERY);
      return account.pay(0).compose(paid -> account.pay(-1).transform(refused -> Future.succeededFuture(
          assertThat(refused.cause()).hasMessageContaining("a negative amount"))));
    });
  }

  private void assertEachPaymentIsThereOnce(int keys) throws Exception {
    NumberedJobs.call(keys, IN_FLIGHT, key -> account(key).payments().map(payments -> assertThat(payments)
        .isEqualTo(key % AGAIN_EVERY == 0 && key / AGAIN_EVERY < keys / AGAIN_EVERY ? List.of(key, 0) : List.of(key))));
    nodes.forEach(node -> assertThat(node.log()).doesNotContain("OutOfMemory"));
  }
}
