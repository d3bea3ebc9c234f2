package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.actor.Passbook;
import io.holdfast.actor.Shop;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** History and revert with two hosts and three partitions, for actors in Java and in Python. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 3_000)
@Timeout(400)
class HistoryInClusterIT {
  private static final int ACTORS = 9;

  @TempDir
  private Path directory;

  private ServedShop host(String data, String address, String other) throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    return ServedShop.start(directory, "--data", data, "--cluster", address, "--cluster-secret-file", "secret",
        "--join", other, "--expect", "2", "--partitions", "3", "--actors", Passbook.PassbookActor.class.getName(),
        "--python", "127.0.0.1:0", "--http", "off");
  }

  private HoldfastProcess worker(ServedShop host) throws Exception {
    Files.writeString(directory.resolve("diaries.py"), """
        import holdfast


        class Diary(holdfast.Actor, type="diary"):
            days: int = 0
            pages: holdfast.Entries[int, str]

            def write(self, text: str) -> None:
                self.pages[self.days] = text
                self.days += 1

            def burn(self) -> None:
                self.delete()

            def read(self, day: int) -> str:
                return self.pages[day]
        """);
    Path clients = Path.of("clients/python").toAbsolutePath();
    HoldfastProcess worker = HoldfastProcess.startCommand(directory, Map.of(AuthKey.VARIABLE, ServedShop.KEY,
        "PYTHONPATH", clients.toString()), List.of(PythonScript.newest().orElseThrow().program().toString(),
        clients.resolve("holdfast/worker.py").toString(), "diaries", "--at", host.at("python"), "--processes", "1"));
    worker.awaitLine("READY");
    return worker;
  }

  private static String said(ServedShop host, String command) throws Exception {
    return String.join("\n", ServedShop.succeeded(host.run(command)).out()).replaceAll("  +", "  ");
  }

  @Test
  void callersAreKnownAtEveryLeaderAndARevertReachesAllPartitions() throws Exception {
    assumeTrue(PythonScript.newest().filter(python -> python.isAtLeast(9)).isPresent(), "no Python 3.9 or later");
    String address = ClusterOfHosts.freeAddress();
    String other = ClusterOfHosts.freeAddress();
    Vertx vertx = Vertx.vertx();
    try (ServedShop first = host("first", address, other); ServedShop second = host("second", other, address)) {
      SharedObjects objects = SharedObjects.connect(vertx, BridgeAddress.of(first.at("bridge"), ServedShop.KEY)
          .withName("web-3")).await();
      List<PartitionStatus> all = List.of();
      while (all.size() < 3 || all.stream().map(PartitionStatus::leader).distinct().count() < 2
          || !all.stream().allMatch(PartitionStatus::runs)) {
        all = vertx.timer(200).compose(later -> objects.host().partitions()).await();
      }
      try (HoldfastProcess worker = worker(second)) {
        objects.queue("account-changes", Object.class).size().await();
        String beginning = HistoryCommandTest.now();
        for (int key = 0; key < ACTORS; key++) {
          objects.actor(Passbook.class, "" + key).deposit(100).await();
          String diary = "diary/" + key;
          ServedShop.until("its leader knows the worker's class",
              () -> objects.host().actorState(diary, Optional.empty(), Wait.none()).map(true).otherwise(false).await());
          objects.call(diary, "write", "rain").await();
          objects.actor(Shop.Cart.class, "" + key).add("tea", 1).await();
        }
        ServedShop.until("the stock has all",
            () -> objects.actor(Shop.Stock.class, "tea").reserved().await() == ACTORS);
        String time = HistoryCommandTest.now();
        for (int key = 0; key < ACTORS; key++) {
          (key % 2 == 0 ? objects.call("account/" + key, "charge_fee") : objects.call("diary/" + key, "burn")).await();
        }
        said(first, "backup run backups --once");

        for (String source : List.of("", " --archive backups")) {
          assertThat(said(second, "history account/ diary/" + source).lines().filter(line -> line.contains("by web-3")))
              .hasSize(3 * ACTORS);
          String ofStock = said(second, "history stock/tea" + source);
          IntStream.range(0, ACTORS).forEach(key -> assertThat(ofStock).contains("by actor cart/" + key));
        }
        assertThat(said(second, "revert account/ --yes --archive backups --time " + time)).contains("Reverted 5 of 5");
        assertThat(said(second, "revert diary/ --yes --time " + time)).contains("Reverted 4 of 4");
        for (int key = 0; key < ACTORS; key++) {
          assertThat(objects.actor(Passbook.class, "" + key).balance().await()).isEqualTo(100);
          assertThat(objects.call("diary/" + key, "read", 0).await()).isEqualTo(Value.of("rain"));
        }
        assertThat(said(first, "revert cart/ --yes --time " + beginning)).contains("Reverted 9 of 9");
        worker.terminate();
      }
      assertThat(second.kill().err()).filteredOn(line -> line.contains("called revert_actor on")).hasSize(ACTORS);
    } finally {
      vertx.close().await();
    }
  }
}
