package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.server.settings.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts of a cluster, started by the commands of docs/cluster.md, as an operator and Kubernetes see them. */
@ReleaseTest
@StartsCluster
@Tag("lane:guides") @Tag("host/cluster")
class ClusterGuideIT {
  private static final Pattern SECTION = Pattern.compile("(?s)\n## Three hosts on one machine\n.*?(?=\n## )");
  /** The guide's ports are 78, a digit for the listener, and one for the host. */
  private static final Pattern PORT = Pattern.compile("(?<=:|\", )78([6-9])");
  private static final int PYTHON = 0;
  private static final int HTTP = 10;
  private static final int CLUSTER = 20;
  private static final int BRIDGE = 30;
  private static final Duration DEADLINE = Duration.ofSeconds(120);
  private static final long POLL_MS = 50;
  private static final String PYTHON_CLIENT = """
      import os, sys
      from multiprocessing.managers import SyncManager
      host, port = sys.argv[1].split(":")
      manager = SyncManager((host, int(port)), os.environ["HOLDFAST_AUTHKEY"].encode())
      manager.connect()
      print(manager.list([1, 2]).pop())
      """;

  @TempDir
  Path directory;
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int ports = freePorts();

  @Test
  void threeHostsAnswerAtEveryListenerAndSurviveTheLossOfOne() throws Exception {
    PythonScript.assumeNewest();
    Matcher section = SECTION.matcher(Files.readString(Path.of("docs/cluster.md")));
    assertThat(section.find()).isTrue();
    List<String> blocks = ReadmeIT.blocks("bash", atFreePorts(ports, section.group()));
    assertThat(blocks).hasSize(2);
    Map<String, String> key = Map.of("HOLDFAST_AUTHKEY", blocks.get(0).replaceAll("(?s).*AUTHKEY=(\\S+).*", "$1"));
    writeLauncher();
    try (CommandRun shell = CommandRun.program(directory, Map.of(), List.of("bash"))) {
      try {
        shell.type("mkfifo third");
        shell.type(blocks.get(0));
        for (int host = 1; host <= 2; host++) {
          assertWaits(address(HTTP, host));
        }
        shell.type("echo > third");
        awaitReadyLines(shell);
        for (int host = 1; host <= 3; host++) {
          assertServes(host, key);
        }
        assertOnlyTheLeaderReportsLag();
        run(shell, blocks.get(1));
        for (int host = 2; host <= 3; host++) {
          await(address(HTTP, host), "/metrics", page -> page.body().contains("voters{state=\"missing\"} 1.0"));
          await(address(HTTP, host), KubernetesManifest.path("readinessProbe"), page -> page.statusCode() == 200);
        }
      } finally {
        List<ProcessHandle> hosts = shell.descendants();
        hosts.forEach(ProcessHandle::destroyForcibly);
        hosts.forEach(host -> host.onExit().join()); // they write to the directory until then
      }
    }
  }

  @Test
  void aHostWithTheSettingsOfTheKubernetesExampleAnswersProbesAndPrometheusWhileItWaits() throws Exception {
    Files.writeString(directory.resolve("holdfast.json"), KubernetesManifest.settingsWithoutSecrets());
    try (CommandRun host = oneOfThree("--config", "holdfast.json", "--http", address(HTTP, 1))) {
      assertWaits(address(HTTP, 1));
      assertThat(host.kill().ended().out()).isEmpty();
    }
  }

  @Test
  void aHostThatCannotOpenItsHttpPortDoesNotStart() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        CommandRun host = oneOfThree("--http", "127.0.0.1:" + taken.getLocalPort())) {
      Ended ended = host.ended();
      assertThat(ended.code()).as("%s", ended).isEqualTo(ExitCode.FAILED);
      assertThat(ended.out()).isEmpty();
      assertThat(ended.onlyError()).contains("--http", "127.0.0.1:" + taken.getLocalPort(), "a free port");
    }
  }

  // ---------------------------------------------------------------- starts

  /** The guide's {@code ./holdfast}. It holds the third host back until the test has seen the others wait. */
  private void writeLauncher() throws IOException {
    Path launcher = Files.writeString(directory.resolve("holdfast"), """
        #!/bin/sh
        case "$*" in *./host3*) read go < third ;; esac
        exec '%s' "$@"
        """.formatted(String.join("' '", HostJvm.command())));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  private CommandRun oneOfThree(String... more) throws IOException {
    Files.writeString(directory.resolve("secret"), "a secret that only hosts have");
    List<String> arguments = new ArrayList<>(List.of("serve", "--cluster", ClusterOfHosts.freeAddress(), "--expect",
        "3", "--cluster-secret-file", "secret", "--bridge", "127.0.0.1:0"));
    arguments.addAll(List.of(more));
    return CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", "a key of all clients"),
        arguments.toArray(String[]::new));
  }

  /** Types the commands, and expects what stands behind them. */
  private static void run(CommandRun shell, String commands) throws Exception {
    for (String line : commands.split("\n")) {
      shell.type(line);
      if (line.contains("  # ")) {
        assertThat(shell.awaitLine("")).as(line).isEqualTo(line.replaceAll(".*  # ", ""));
      }
    }
  }

  // ---------------------------------------------------------------- what the hosts say

  private void assertWaits(String at) throws Exception {
    await(at, KubernetesManifest.path("startupProbe"), page -> page.statusCode() == 200);
    assertThat(get(at, KubernetesManifest.path("livenessProbe")).statusCode()).isEqualTo(200);
    HttpResponse<String> ready = get(at, KubernetesManifest.path("readinessProbe"));
    assertThat(ready.statusCode()).isEqualTo(503);
    assertThat(new JsonObject(ready.body()).getString("why")).contains("waits for more hosts");
    assertThat(get(at, "/metrics").body()).contains("holdfast_cluster_leader 0.0");
  }

  /** A host that says that it is ready must take clients at once, because Kubernetes sends them there. */
  private void awaitReadyLines(CommandRun shell) throws Exception {
    await(address(HTTP, 1), KubernetesManifest.path("readinessProbe"), page -> page.statusCode() == 200);
    new Socket(InetAddress.getLoopbackAddress(), ports + PYTHON + 1).close();
    List<JsonObject> lines = new ArrayList<>();
    while (lines.size() < 3) {
      lines.add(shell.awaitReady());
    }
    lines.sort(Comparator.comparing(line -> line.getString("data")));
    for (int host = 1; host <= 3; host++) {
      assertThat(lines.get(host - 1).getMap()).containsAllEntriesOf(Map.of("bridge", address(BRIDGE, host),
          "python", address(PYTHON, host), "http", address(HTTP, host)));
    }
  }

  private void assertServes(int host, Map<String, String> key) throws Exception {
    String at = address(HTTP, host);
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      await(at, KubernetesManifest.path(probe), page -> page.statusCode() == 200);
    }
    assertThat(get(at, "/").body()).containsIgnoringCase("<title>Holdfast");
    String metrics = get(at, "/metrics").body();
    assertThat(value(metrics, "holdfast_journal_disk_free_bytes")).isPositive();
    assertThat(value(metrics, "holdfast_heap_limit_bytes")).isPositive();
    assertThat(value(metrics, "holdfast_cluster_voters{state=\"present\"}")).isEqualTo(3);
    assertThat(value(metrics, "holdfast_cluster_voters{state=\"missing\"}")).isZero();

    Ended added = CommandRun.run(directory, key, "call", "--at", address(BRIDGE, host), "--create", "counter", "visits",
        "add", "1");
    assertThat(added.out()).as("%s", added).containsExactly(String.valueOf(host));
    Ended status = CommandRun.run(directory, key, "cluster", "status", "--at", address(BRIDGE, host));
    assertThat(String.join("\n", status.out())).contains(address(CLUSTER, 1), address(CLUSTER, 2), address(CLUSTER, 3));

    Ended popped = CommandRun.program(directory, key, List.of(
        PythonScript.newest().orElseThrow().program().toString(), "-c", PYTHON_CLIENT, address(PYTHON, host))).ended();
    assertThat(popped.out()).as("%s", popped).containsExactly("2");
  }

  /** Also checks the names in the alerts: a misspelt metric gives no error, only an alert that never fires. */
  private void assertOnlyTheLeaderReportsLag() throws Exception {
    List<String> pages = new ArrayList<>();
    for (int host = 1; host <= 3; host++) {
      pages.add(get(address(HTTP, host), "/metrics").body());
    }
    assertThat(pages).filteredOn(page -> value(page, "holdfast_cluster_leader") == 0)
        .noneMatch(page -> page.contains("holdfast_cluster_lag_entries{"));
    List<String> alerted = Pattern.compile("\\b(holdfast|jvm)_\\w+")
        .matcher(Files.readString(Path.of("examples/prometheus/holdfast-alerts.yml"))).results().map(MatchResult::group)
        .filter(name -> !name.equals("holdfast_failures_total")).toList(); // it appears with the first failure
    assertThat(pages).filteredOn(page -> value(page, "holdfast_cluster_leader") == 1).isNotEmpty().allSatisfy(page -> {
      assertThat(page.lines().map(line -> line.split("[{ ]")[0])).containsAll(alerted);
      assertThat(page).contains(IntStream.rangeClosed(1, 3)
          .mapToObj(host -> "holdfast_cluster_lag_entries{voter=\"" + address(CLUSTER, host) + "\"}").toList());
    });
  }

  private static double value(String metrics, String series) {
    return metrics.lines().filter(line -> line.startsWith(series + " "))
        .map(line -> Double.valueOf(line.substring(series.length()))).findFirst()
        .orElseThrow(() -> new AssertionError("there is no " + series + " in\n" + metrics));
  }

  private HttpResponse<String> get(String at, String path) throws IOException, InterruptedException {
    return http.send(HttpRequest.newBuilder(URI.create("http://" + at + path)).timeout(DEADLINE).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Asks on a timer, as a probe does. */
  private void await(String at, String path, Predicate<HttpResponse<String>> expected) throws Exception {
    AtomicReference<String> latest = new AtomicReference<>();
    CountDownLatch answered = new CountDownLatch(1);
    ScheduledExecutorService probe = Executors.newSingleThreadScheduledExecutor();
    probe.scheduleWithFixedDelay(() -> {
      try {
        HttpResponse<String> page = get(at, path);
        latest.set(page.statusCode() + " " + page.body());
        if (expected.test(page)) {
          answered.countDown();
        }
      } catch (IOException | InterruptedException e) {
        latest.set(e.toString());
      }
    }, 0, POLL_MS, TimeUnit.MILLISECONDS);
    boolean came = answered.await(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    probe.shutdown();
    assertThat(came).as("the expected answer of %s%s; the latest was %s", at, path, latest).isTrue();
  }

  // ---------------------------------------------------------------- ports

  private String address(int listener, int host) {
    return "127.0.0.1:" + (ports + listener + host);
  }

  static String atFreePorts(int ports, String commands) {
    return PORT.matcher(commands).replaceAll(port -> String.valueOf(ports / 10 + Integer.parseInt(port.group(1)) - 6));
  }

  /** A multiple of ten; the ports that take the place of those in the guide are free. */
  static int freePorts() {
    return IntStream.iterate(20_000, first -> first + 40).limit(300) // below the ports that the system gives to others
        .filter(first -> IntStream.range(first, first + 40).allMatch(ClusterGuideIT::isFree)).findFirst().orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket listening = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return listening.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
