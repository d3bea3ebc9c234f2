package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.TestHost.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast top} explains why real programs hang. */
@ReleaseTest
@Tag("lane:commands") @Tag("http")
class StuckIT {

  @TempDir
  Path directory;

  private List<String> top(String bridge, Predicate<String> expected) throws Exception {
    List<String> shown;
    do {
      shown = CommandRun.run(directory, Map.of(AuthKey.VARIABLE, KEY), "top", "--once", "--at", bridge).out();
    } while (!expected.test(String.join("\n", shown)));
    return shown;
  }

  @Test
  @Timeout(60)
  void aHolderThatIsStoppedIsNamedWithThoseWhoWait() throws Exception {
    Files.writeString(directory.resolve("host.json"), "{\"stuck\": {\"silentMs\": 1000}}");
    Vertx vertx = Vertx.vertx();
    List<SharedObjects> clients = new ArrayList<>();
    List<String> command = HostJvm.command();
    command.set(command.size() - 1, LockHolder.class.getName());
    try (TestHost host = new TestHost(directory, List.of("--in-memory", "--config", "host.json")).start()) {
      String bridge = host.at("bridge");
      command.addAll(List.of(bridge, KEY, "stock"));
      try (CommandRun holder = CommandRun.program(directory, Map.of(), command)) {
        String pid = holder.awaitLine("HELD by ").substring("HELD by ".length());
        List<Future<Boolean>> waiting = new ArrayList<>();
        for (String name : List.of("first", "second", "third")) {
          SharedObjects client = await(SharedObjects.connect(vertx, BridgeAddress.of(bridge, KEY).withName(name)));
          clients.add(client);
          waiting.add(client.object(SharedLock.class, "stock", DictValue.of()).acquire());
          top(bridge, shown -> shown.contains(name));
        }
        holder.signal("STOP");
        List<String> stuck = top(bridge, shown -> shown.contains("SILENT HOLDER"));
        String name = "LockHolder " + pid;
        assertThat(stuck.get(2)).matches("SILENT HOLDER for \\d+ s: stock: " + name + " holds it without a lease, and "
            + "made no call for \\d+ s\\.");
        assertThat(stuck.get(5)).matches("stock +lock +stuck +" + name + " at 127\\.0\\.0\\.1:\\d+ +\\d+ s +first, "
            + "second, third");
        try (CommandRun top = CommandRun.fork(directory, Map.of(AuthKey.VARIABLE, KEY), "top", "--at",
            bridge)) { // it is drawn again and again
          top.awaitLine("SILENT HOLDER");
          top.awaitLine("SILENT HOLDER");
        }
        holder.signal("CONT");
        holder.type("release it");
        assertThat(await(waiting.get(0))).isTrue();
        for (SharedObjects client : clients) { // each gives the lock to the next one
          await(client.close());
        }
        assertThat(top(bridge, shown -> !shown.contains("stock"))).contains("Nothing is stuck.");
      }
    } finally {
      await(vertx.close());
    }
  }
}
