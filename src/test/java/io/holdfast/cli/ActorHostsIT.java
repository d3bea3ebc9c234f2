package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actors that are called at another host than their first: one that was restored, or one that does not lead. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor")
class ActorHostsIT {
  @TempDir
  Path directory;

  /** None of these commands has the classes. */
  private List<String> journal(String... arguments) throws Exception {
    return succeeded(CommandRun.run(directory, Map.of(), ("journal " + String.join(" ", arguments)).split(" "))).out();
  }

  @Test
  void anImportedJournalDeliversEachMessageOnceAndOldProxiesGoOn() throws Exception {
    try (TestHost first = ServedShop.host(directory, "--declare", "full=queue,maxsize=1").start();
        CommandRun stock = ServedShop.python(first, "stock_actors.py", "python", "later")) {
      stock.awaitLine("HAS {}");
      first.call("full", "put", "first");
      first.call("cart/waits", "tell", "full", "put", "second", "1");
      first.call("cart/failed", "tell", "full", "no_such_operation", "1", "1");
      until("a failure", () -> first.call("cart/failed", "describe").contains("\"failed\":1"));
      first.call("cart/removed", "add", "tea", "2");
      until("the sender has stored the delivery",
          () -> first.call("cart/removed", "facts", "0").matches("(?!.*message_sent).*state_set.*"));
      first.stop();
      forgetDelivery("cart/removed");
      journal("check");
      journal("export", "--without-sessions", "backup.jsonl");
      List<String> exported = Files.readAllLines(directory.resolve("backup.jsonl"));
      assertThat(exported).filteredOn(line -> line.contains("[\"message_sent\",")).hasSize(2);
      assertThat(exported).anyMatch(line -> line.contains("{\"reserved\":2}"));
      journal("import", "--data", "restored", "--keep-numbers", "backup.jsonl");
      journal("check", "--data", "restored");
      assertThat(journal("export", "--data", "restored", "--without-sessions", "-").stream().skip(1))
          .containsExactlyElementsOf(exported.subList(1, exported.size()));

      try (TestHost second = ServedShop.host(directory, "--data", "restored", "--python", first.at("python")).start()) {
        assertThat(second.call("", "failed_messages", "cart/failed")).contains("no operation 'no_such_operation'");
        assertThat(second.call("full", "get")).contains("first");
        assertThat(second.call("full", "get")).contains("second");
        second.call("cart/removed", "add", "tea", "100"); // its message arrives after the old one
        until("the stock has it", () -> Integer.parseInt(second.call("stock/tea", "reserved")) >= 100);
        assertThat(second.call("stock/tea", "reserved")).isEqualTo("102");
        assertThat(second.call("full", "size")).isEqualTo("0");
        stock.type("go on");
        assertThat(stock.awaitLine("HAS")).isEqualTo("HAS {'tea': 102}");
      }
    }
  }

  /** Cuts the log as a crash does after a target has taken a message, and before its sender has stored that. */
  private void forgetDelivery(String sender) throws Exception {
    List<String> records = journal("inspect", "--object", sender, "--json");
    assertThat(records.get(0)).contains("$actor");
    long delivered = records.stream().filter(line -> line.contains("message_delivered")).map(JsonObject::new)
        .findFirst().orElseThrow().getLong("entry");
    journal("recover", "--to", String.valueOf(delivered - 1));
  }

  @StartsCluster
  @Test
  void clientsCallThemAtAHostThatDoesNotLeadAndHasNoClasses() throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    String address = ClusterOfHosts.freeAddress();
    try (TestHost leader = ServedShop.host(directory, "--data", "leader", "--cluster", address, "--expect", "1",
        "--cluster-secret-file", "secret", "--http", "127.0.0.1:0").start()) {
      assertThat(leader.at("http")).isNotNull();
      try (TestHost other = new TestHost(directory, List.of("--in-memory", "--data", "other",
          "--cluster", ClusterOfHosts.freeAddress(), "--join", address, "--cluster-secret-file", "secret")).start();
          CommandRun stock = ServedShop.python(other, "stock_actors.py", "python", "calls");
          CommandRun python = ServedShop.python(other, "actors.py", "bridge", "calls");
          CommandRun node = ServedShop.node(other, "calls")) {
        for (CommandRun program : List.of(stock, python, node)) {
          succeeded(program.ended());
        }
        assertThat(leader.call("cart/200", "items")).isEqualTo("{\"tea\":23}");
      }
    }
  }
}
