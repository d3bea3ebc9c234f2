package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster loses two hosts for good, and an operator follows the rescue of docs/running.md. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 3_000)
@Tag("lane:rescues") @Tag("journal")
class RescueIT {
  private static final String HEADING = "The quorum is lost for good";
  private static final String DIVIDED = "--partitions 12 --hosts 4";
  private static final int COUNTERS = 12;

  @TempDir
  Path directory;
  @Closing
  private final List<TestHost> started = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();

  private static String page() throws Exception {
    String all = Files.readString(Path.of("docs/running.md"));
    int from = all.indexOf("### " + HEADING);
    return all.substring(from, all.indexOf("\n#", from));
  }

  private Ended run(String line) throws Exception {
    return succeeded(CommandRun.run(directory, TestHost.WITH_KEY, line.substring("holdfast ".length()).split(" ")));
  }

  /** With the usual options. */
  private List<TestHost> start(String parent, int count, int partitions) throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    while (addresses.size() < count) {
      addresses.add(ClusterOfHosts.freeAddress());
    }
    List<TestHost> hosts = new ArrayList<>();
    for (int host = 0; host < count; host++) {
      hosts.add(ServedShop.host(directory, "--data", parent + "/host-" + (host + 1), "--cluster", addresses.get(host),
          "--join", String.join(",", addresses), "--expect", "3", "--partitions", "" + partitions,
          "--cluster-secret-file", "secret").asProcess().start());
      started.add(hosts.get(host));
    }
    for (TestHost host : hosts) {
      host.at("bridge");
    }
    return hosts;
  }

  private static String counter(int number) {
    return "{" + number + "}hits";
  }

  /** A lone copy has only what has reached it, so this waits until all copies have everything. */
  private void fill(TestHost host, int partitions) throws Exception {
    for (int number = 0; number < COUNTERS; number++) {
      host.call("--create", "counter", counter(number), "add", "" + number);
    }
    for (int partition : IntStream.range(0, partitions).toArray()) {
      until("the copies are equal", () -> {
        Set<TermIndex> ends = new HashSet<>();
        for (File data : directory.resolve("first").toFile().listFiles()) {
          ends.add(new LogFiles(PartitionFiles.of(data.toPath().resolve("journal"), partition)).last());
        }
        ends.remove(null);
        return ends.size() == 1;
      });
    }
  }

  /** Whatever the operator tries leads to the page. */
  private void assertAdvice(TestHost survivor, int lost) throws Exception {
    until("the status names the rescue", () -> survivor.run("cluster status").text().contains(HEADING));
    assertThat(survivor.run("cluster status").text()).doesNotContain("or remove");
    until("top names it, after an election timeout", () -> survivor.run("top", "--once").text().contains(HEADING));
    for (Ended tried : List.of(survivor.run("cluster remove", addresses.get(lost)),
        survivor.run("journal export", "backup.jsonl"))) {
      assertThat(tried.code()).isNotZero();
      assertThat(tried.text()).containsAnyOf(HEADING, "cluster status");
    }
  }

  /** @param commands those of the page */
  private void rescue(List<String> commands, int count, int partitions) throws Exception {
    assertThat(run(commands.get(0)).text()).contains("may lack the latest acknowledged changes");
    run(commands.get(1));
    List<TestHost> hosts = start("new", count, partitions);
    for (int number = 0; number < COUNTERS; number++) {
      assertThat(hosts.get(number % count).call(counter(number), "add", "100")).isEqualTo("" + (number + 100));
    }
    until("it survives a loss", () -> hosts.get(0).run("cluster status").text().contains("loss of any one host"));
    hosts.get(0).kill();
    for (int number = 0; number < COUNTERS; number++) {
      assertThat(hosts.get(1).call(counter(number), "get")).isEqualTo("" + (number + 100));
    }
  }

  private static List<String> commands() throws Exception {
    List<String> commands = page().lines().map(String::strip).filter(line -> line.startsWith("holdfast ")).toList();
    assertThat(commands).hasSize(2);
    return commands;
  }

  /** Stops a survivor, and gives its directory the name that the page uses. @param number from 1 */
  private void keep(List<TestHost> hosts, int number) throws Exception {
    hosts.get(number - 1).stop();
    Files.move(directory.resolve("first/host-" + number), directory.resolve("old-" + number));
  }

  @Test
  void twoOfFourHostsWithPartitions() throws Exception {
    Files.writeString(directory.resolve("backup"), PartitionedJournalTest.EXPORT);
    run("holdfast journal import --data first --partitions 4 --hosts 4 backup"); // quicker than to wait for moves
    List<TestHost> hosts = start("first", 4, 4);
    fill(hosts.get(0), 4);
    hosts.get(2).kill();
    hosts.get(3).kill();
    assertAdvice(hosts.get(0), 3);
    keep(hosts, 2);
    until("partition 0 stops, too", () -> hosts.get(0).run("cluster status").text().contains("no session can begin"));
    assertAdvice(hosts.get(0), 3);
    keep(hosts, 1);
    rescue(commands(), 4, 12);
  }

  @Test
  void twoOfThreeHostsWithoutPartitions() throws Exception {
    List<TestHost> hosts = start("first", 3, 1);
    fill(hosts.get(0), 1);
    hosts.get(1).kill();
    hosts.get(2).kill();
    assertAdvice(hosts.get(0), 2);
    keep(hosts, 1);
    assertThat(page()).contains("write `--hosts 3` in place of", "`" + DIVIDED + "`");
    rescue(commands().stream().map(line -> line.replace(" --data old-2", "").replace(DIVIDED, "--hosts 3")).toList(), 3,
        1);
  }
}
