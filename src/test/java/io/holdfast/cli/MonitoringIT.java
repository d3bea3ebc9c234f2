package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus reads the metrics, and its own tool checks them. */
@ReleaseTest
@Tag("lane:commands") @Tag("http") @Tag("archive")
class MonitoringIT {
  private static final Path EXAMPLES = Path.of("examples/prometheus").toAbsolutePath();
  private static final int CALLS = 20_000;
  private static final int BURST = 100;
  private static final long DEADLINE_NS = 60_000_000_000L;

  @TempDir
  Path directory;
  private final HttpClient http = HttpClient.newHttpClient();

  private static void assumeInstalled(String program) {
    assumeTrue(Stream.of(System.getenv("PATH").split(":")).anyMatch(path -> Files.isExecutable(Path.of(path, program))),
        program + " is not installed: Debian's package is called prometheus");
  }

  private String get(String address) throws Exception {
    return http.send(HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  /** @param input what the program reads */
  private Ended promtool(String input, String... arguments) throws Exception {
    Path file = Files.writeString(directory.resolve("input"), input);
    List<String> command = new ArrayList<>(List.of("sh", "-c", "exec promtool \"$@\" <'" + file + "'", "promtool"));
    command.addAll(List.of(arguments));
    return CommandRun.program(directory, Map.of(), command).ended();
  }

  @Test
  void theAlertRulesFire() throws Exception {
    assumeInstalled("promtool");
    assertThat(promtool("", "check", "config", EXAMPLES.resolve("prometheus.yml").toString()).code()).isZero();
    Ended tested = promtool("", "test", "rules", EXAMPLES.resolve("holdfast-alerts-test.yml").toString());
    assertThat(tested.code()).as("%s", tested).isZero();
  }

  @Test
  void prometheusCountsTheSameCallsAsTheHost() throws Exception {
    assumeInstalled("prometheus");
    Files.writeString(directory.resolve("h.json"), "{\"quotas\": [{\"names\": \"jobs\", \"items\": 10}]}");
    try (TestHost host = TestHost.serve(directory, "--http", "127.0.0.1:0", "--declare", "hits=counter",
        "--declare", "jobs=queue", "--config", "h.json")) {
      JsonObject ready = host.awaitReady();
      Files.writeString(directory.resolve("prometheus.yml"), Files.readString(EXAMPLES.resolve("prometheus.yml"))
          .replace("15s", "100ms").replace("127.0.0.1:7872", ready.getString("http"))
          .replace("holdfast-alerts.yml", EXAMPLES.resolve("holdfast-alerts.yml").toString()));
      try (CommandRun prometheus = CommandRun.program(directory, Map.of(), List.of("sh", "-c",
          "exec prometheus --config.file=prometheus.yml --storage.tsdb.path=series --web.listen-address=127.0.0.1:0 "
              + "2>&1"))) {
        String listening;
        do {
          listening = prometheus.awaitLine("");
        } while (!listening.matches(".*msg=\"Listening on\" address=.*"));
        String at = "http://" + listening.replaceAll(".* address=", "");
        awaitValue(at, "up", "1\"]");
        keepBusy(ready.getString("bridge"));
        JsonObject stats = new JsonObject(String.join("", CommandRun.run(directory, Map.of(), "stats", "--json",
            "--at", ready.getString("bridge")).out()));
        long calls = stats.getJsonArray("operations").stream().mapToLong(row -> ((JsonObject) row).getLong("calls"))
            .sum();
        assertThat(calls).isGreaterThan(CALLS);
        awaitValue(at, "sum(holdfast_calls_total)", calls + "\"]");
        awaitValue(at, "sum(holdfast_failures_total{code=\"Empty\"})", "1\"]");

        for (String query : boardQueries()) {
          assertThat(get(at + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))).as(query)
              .contains("\"status\":\"success\"");
        }

        String metrics = get("http://" + ready.getString("http") + "/metrics");
        assertThat(metrics.lines().map(line -> line.split("[{ ]")[0])).as("a misspelt metric gives no error, only an "
            + "empty panel").containsAll(boardMetrics());

        Ended checked = promtool(metrics, "check", "metrics");
        assertThat(checked.code()).as("%s", checked).isZero();
        assertThat(checked.err()).filteredOn(line -> line.contains("holdfast_")).isEmpty();
      }
    }
  }

  /** The queries of the Grafana board, with values for its variables. */
  private static List<String> boardQueries() throws Exception {
    JsonObject board = new JsonObject(Files.readString(EXAMPLES.resolve("grafana-board.json")));
    List<String> queries = board.getJsonArray("panels").stream()
        .flatMap(panel -> ((JsonObject) panel).getJsonArray("targets").stream())
        .map(target -> ((JsonObject) target).getString("expr").replace("$host", ".*").replace("$__rate_interval", "1m"))
        .toList();
    assertThat(queries).hasSizeGreaterThan(10).noneMatch(query -> query.contains("$"));
    return queries;
  }

  /** The names of the board's metrics: each has a selector, or gives the values of a variable. */
  private static List<String> boardMetrics() throws Exception {
    List<String> names = Pattern.compile("\\w+(?=\\{instance)|(?<=label_values\\()\\w+|\\bholdfast_\\w+")
        .matcher(Files.readString(EXAMPLES.resolve("grafana-board.json"))).results().map(MatchResult::group).toList();
    assertThat(names).contains("holdfast_quota_used", "jvm_memory_used_bytes");
    return names;
  }

  /** Makes calls while Prometheus reads, and one that fails. */
  private void keepBusy(String bridge) throws Exception {
    Vertx vertx = Vertx.vertx();
    BridgePath path = await(BridgePath.connect(vertx, BridgeAddress.of("127.0.0.1",
        Integer.parseInt(bridge.replaceAll(".*:", "")), Files.readString(directory.resolve("data/authkey")).strip()
            .getBytes(StandardCharsets.UTF_8))));
    SharedObjects objects = SharedObjects.over(vertx, path);
    for (int i = 0; i < CALLS; i += BURST) {
      await(Future.all(Stream.generate(() -> objects.counter("hits").add(1)).limit(BURST).toList()));
    }
    await(objects.queue("jobs").getNowait().otherwiseEmpty());
    await(objects.close());
    await(vertx.close());
  }

  /** @param expected how the value begins */
  private void awaitValue(String prometheus, String query, String expected) throws Exception {
    String answer;
    long began = System.nanoTime();
    do {
      answer = get(prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    } while (!answer.contains(",\"" + expected) && System.nanoTime() - began < DEADLINE_NS);
    assertThat(answer).as(query).contains("\"status\":\"success\"").contains(",\"" + expected);
  }
}
