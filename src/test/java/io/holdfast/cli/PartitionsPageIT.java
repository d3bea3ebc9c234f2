package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.Quota;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.DictValue;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Two real hosts are divided, and one is lost: the commands, the metrics and the dashboard. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 3_000)
@Tag("lane:guides") @Tag("http")
class PartitionsPageIT {
  private static final String KEY = "the shared key of this test";
  private static final byte[] KEY_BYTES = KEY.getBytes(StandardCharsets.UTF_8);

  @TempDir
  private Path directory;
  private Host first;
  private int bridge;

  private String run(int code, String... command) {
    Ended ended = CommandRun.run(directory, Map.of("HOLDFAST_AUTHKEY", KEY),
        Stream.concat(Stream.of(command), Stream.of("--at", "127.0.0.1:" + bridge)).toArray(String[]::new));
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return ended.text() + "\n";
  }

  private static String page(Host host) {
    return "http://127.0.0.1:" + await(HttpEntrance.start(host, new HttpOptions(KEY_BYTES)
        .setAddress("127.0.0.1", 0)), "HTTP").port() + "/";
  }

  private static List<String> metrics(String page) throws IOException {
    try (InputStream text = URI.create(page + "metrics").toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  @Test
  void partitionsAreShownEverywhere() throws IOException {
    try (LocalCluster cluster = new LocalCluster()) {
      first = cluster.host(new HostOptions().setQuotas(List.of(Quota.ofNames("{*"))));
      Host second = cluster.voter(new HostOptions().setQuotas(List.of(Quota.ofNames("{*"))));
      bridge = await(Bridge.start(first, new BridgeOptions(KEY_BYTES).setAddress("127.0.0.1", 0)), "a bridge").port();
      await(first.create("counter", "{old}hits", DictValue.of()), "a counter");
      until("the log can be divided", () -> first.clusterSize().get("voters").equals(2L));

      assertThat(run(0, "cluster", "partitions", "3")).contains("has 3 partitions", "stay in partition 0: {old}.");
      assertThat(new JsonObject(run(0, "cluster", "partitions", "3", "--json")).getJsonArray("kept_tags"))
          .containsExactly("old");
      assertThat(run(1, "cluster", "partitions", "4")).contains("never changes");
      until("the leads are even", () -> first.clusterStatus().filter(now -> now.available() && now.partitioning()
          .orElseThrow().partitions().stream().map(one -> one.leader()).distinct().count() == 2).isPresent());
      assertThat(run(0, "cluster", "status")).contains("LEADS", "at risk", "WOULD STOP", "0-2", "--join");

      String page = page(first);
      assertMetrics(Stream.concat(metrics(page).stream(), metrics(page(second)).stream()).toList());
      assertThat(run(0, "cluster", "move")).contains("leads partition 0");

      await(second.stop(), "the end of a host");
      until("no quorum", () -> first.clusterStatus().orElseThrow().summary().contains("0-2 have no quorum"));
      assertDashboard(page);
    }
  }

  private static void assertMetrics(List<String> ofBoth) throws IOException {
    assertThat(ofBoth).contains("holdfast_cluster_partitions{state=\"running\"} 3.0",
        "holdfast_cluster_spare_hosts 0.0", "holdfast_partition_copies{partition=\"2\",state=\"working\"} 2.0");
    assertThat(ofBoth).filteredOn(line -> line.matches("holdfast_partition_leader.* 1.0")).hasSize(3);
    assertThat(ofBoth).filteredOn(line -> line.startsWith("holdfast_partition_bytes")).hasSize(3);
    assertThat(ofBoth).anyMatch(line -> line.startsWith("holdfast_partition_lag_entries{"));
    assertThat(ofBoth).filteredOn(line -> line.matches("holdfast_quota_used.*\"objects\".*")).singleElement().asString()
        .endsWith(" 1.0");
    assertThat(ofBoth).filteredOn(line -> line.startsWith("holdfast_journal_write_seconds_count")).hasSize(2);
    assertThat(Files.readString(Path.of("docs/reference/metrics.md"))).contains(ofBoth.stream()
        .filter(line -> line.matches("holdfast_(partition|cluster).*")).map(line -> "`" + line.split("[{ ]")[0] + "`")
        .toList());
  }

  private void assertDashboard(String page) throws IOException {
    Browser.assumeInstalled();
    try (Browser browser = Browser.start(directory)) {
      browser.resize(1400, 900);
      browser.open(page);
      browser.find("input[name=key]").sendKeys(KEY, Keys.ENTER);
      browser.await(".partitions .alarm", "no quorum");
      assertThat(browser.texts(".partitions tbody tr")).hasSize(3).allMatch(row -> row.contains("1 of 2"));
      browser.assertAccessible("the partitions");
    }
  }
}
