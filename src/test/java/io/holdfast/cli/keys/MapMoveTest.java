package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.keys.MapMove.AccountsView;
import io.holdfast.cli.keys.MapMove.Moved;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapMoveTest {
  private static final int ENTRIES = 12;
  /** Nobody calls the others, so only the mover can bring them over. The last one is in no map. */
  private static final List<String> BUSY = List.of("0%", "5%", "11%", "new");

  @TempDir
  Path directory;
  @Closing
  private Vertx vertx;
  @Closing
  private CommandRun node;
  private String bridge;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final AtomicInteger payments = new AtomicInteger();
  private volatile boolean isOver;

  record Balance(long balance) {
  }

  private static String unindented(String code) {
    return code.replaceAll("(?m)^ +", "").replace("public static class", "public class");
  }

  @Test
  void thePageShowsTheCodeThatIsTestedHere() throws IOException {
    String tested = unindented(Files.readString(Path.of("src/test/java/io/holdfast/cli/keys/MapMove.java")));
    String section = Files.readString(Path.of("docs/keys.md")).split("## Move a map to keys")[1];
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(section).results()).hasSize(2)
        .allSatisfy(block -> assertThat(tested).contains(unindented(block.group(1))));
  }

  private void startNode() throws IOException {
    List<String> command = HostJvm.java(HostJvm.SHORT_LIVED.split(" "));
    command.addAll(List.of(MapMove.class.getName(), JsonObject.of("data", directory.resolve("data").toString(),
        "bridge", bridge, "python", "off", "http", JsonObject.of("address", "off"),
        "authkeyFile", Files.writeString(directory.resolve("key"), TestHost.KEY).toString()).encode()));
    node = CommandRun.program(directory, Map.of(), command);
    node.awaitLine("serving");
  }

  private Future<?> payUntilOver(MapMove client, String key) {
    return isOver ? Future.succeededFuture() : client.pay(key, 1).compose(balance -> {
      assertThat(balance).as(key).isEqualTo(acknowledged.merge(key, 1L, Long::sum));
      payments.incrementAndGet();
      return Future.succeededFuture();
    }).compose(paid -> payUntilOver(client, key));
  }

  /** The object as a mover sees it that dies at this call, when that has been sent. */
  private static AccountsView dyingAt(int last, AccountsView old) {
    AtomicInteger calls = new AtomicInteger();
    return new AccountsView() {
      private <T> Future<T> unlessDead(Future<T> sent) {
        return calls.getAndIncrement() < last ? sent : Future.failedFuture(new IllegalStateException("killed"));
      }

      @Override
      public Future<Long> pay(String key, long amount) {
        return old.pay(key, amount);
      }

      @Override
      public Future<List<String>> freeze() {
        return unlessDead(old.freeze());
      }

      @Override
      public Future<Long> entry(String key) {
        return unlessDead(old.entry(key));
      }
    };
  }

  @Test
  @LongTest
  void noEntryIsLostOrDoubledThoughMoversAndTheHostAreKilledWhileClientsPay() throws IOException {
    vertx = Vertx.vertx();
    bridge = ClusterOfHosts.freeAddress();
    startNode();
    SharedObjects objects = await(SharedObjects.connect(vertx, bridge, TestHost.KEY));
    AccountsView old = objects.throwing(Moved.class).existing(AccountsView.class, "accounts");
    MapMove client = new MapMove(objects, old);
    IntStream.range(0, ENTRIES).forEach(i -> acknowledged.put(i + "%", await(client.pay(i + "%", 100 + i))));
    Future<?> paying = Future.all(BUSY.stream().map(key -> payUntilOver(client, key)).toList());

    for (int step = 0; step <= ENTRIES; step++) {
      int before = payments.get();
      until("further payments", () -> payments.get() > before + BUSY.size() || paying.failed());
      assertThatThrownBy(new MapMove(objects, dyingAt(step, old))::moveAll).hasMessage("killed");
      if (step % 6 == 0) { // the first time, the freeze is under way
        node.kill().ended();
        startNode();
      }
    }
    client.moveAll();
    isOver = true;
    await(paying);

    Map<String, Long> moved = new HashMap<>();
    await(objects.states("account/", Balance.class).toList())
        .forEach(each -> moved.put(each.key(), each.state().balance()));
    assertThat(moved).hasSize(ENTRIES + 1).isEqualTo(acknowledged);
    await(objects.close());
  }
}
