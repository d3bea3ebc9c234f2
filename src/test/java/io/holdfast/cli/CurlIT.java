package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real curl and real nginx, with a token, in front of hosts that the launcher has started. */
@ReleaseTest
@Tag("lane:commands") @Tag("bridge") @Tag("http")
class CurlIT {
  private static final String KEY = "a key of all clients";
  private static final String PROXY_PASS = "proxy_pass http://127.0.0.1:7872;";
  private static final int PAYMENTS = 120;
  private static final int STREAMS = 10_000;

  @TempDir
  Path directory;
  private final List<CommandRun> processes = new ArrayList<>();
  private final List<Socket> streams = new ArrayList<>();
  private String token;

  @BeforeEach
  void installAndMakeAToken() throws Exception {
    Files.copy(Path.of("holdfast"), directory.resolve("holdfast"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.createSymbolicLink(directory.resolve("holdfast-run.jar"), Path.of(System.getProperty("holdfast.jar")));
    holdfast("users", "add", "shop", "--allow", "till/*");
    token = holdfast("users", "token", "shop", "--name", "web").strip();
  }

  @AfterEach
  void stop() throws Exception {
    for (Socket stream : streams) {
      stream.close();
    }
    for (CommandRun process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.kill().ended();
    }
  }

  @Test
  void aPaymentThatIsRepeatedAcrossKillsIsMadeOnce() throws Exception {
    String at = ClusterOfHosts.freeAddress();
    String till = nginx(at, "/") + "/api/actors/till/eu/42/";
    CommandRun host = serveBehindProxy(at);
    host.awaitLine("READY ");
    assertThat(pay(till, "evt_1")).isEqualTo(receipt(1));

    // Each payment is sent twice, and again after each failure, as the sender of a webhook does.
    CommandRun sender = start(List.of("bash", "-c", """
        for n in $(seq 1 %d); do
          for again in 1 2; do
            curl -q --noproxy '*' --silent --fail --retry 100 --retry-all-errors --retry-delay 1 \
              -H "Authorization: Bearer $TOKEN" -H "Idempotency-Key: evt_$n" -d '{"amount":5}' %spay || exit
            echo
          done
        done
        """.formatted(PAYMENTS, till)));
    List<String> logs = new ArrayList<>();
    for (int payment = 1; payment <= PAYMENTS; payment++) {
      assertThat(sender.awaitLine("")).isEqualTo(receipt(payment));
      if (payment % 40 == 20) {
        logs.add(host.kill().ended().toString());
        host = serveBehindProxy(at);
      }
      assertThat(sender.awaitLine("")).as("the repeat").isEqualTo(receipt(payment));
    }

    assertThat(pay(till, "evt_1")).isEqualTo(receipt(1));
    assertThat(state(till + "state").getJsonObject("state").getMap())
        .isEqualTo(Map.of("receipts", PAYMENTS, "total", 5 * PAYMENTS));
    assertThat(directory.resolve("access.log")).as("nginx has missed the host").content().contains("\" 502 ");
    assertThat(logs).noneMatch(log -> log.contains(token) || log.contains("ERROR"));
  }

  @Test
  void everyKeyReachesItsActorWithAndWithoutAUriInProxyPass() throws Exception {
    String at = ClusterOfHosts.freeAddress();
    serveBehindProxy(at).awaitLine("READY ");
    Map<String, String> keys = Map.of("a%2Fb/X", "a/b", "a/b/c/X", "a/b/c", "100%25/X", "100%", "x%252Fy/X", "x%2Fy",
        "a*b%2A/X", "a*b*", "v1.2/.../X", "v1.2/...", "Zo%C3%AB%3F%23%20+;/X", "Zoë?# +;",
        "-/X?key=https%3A%2F%2Fa", "https://a", "-/X?key=..", "..");
    for (String proxy : List.of(nginx(at, ""), nginx(at, "/"))) {
      for (Map.Entry<String, String> key : keys.entrySet()) {
        String path = "/api/actors/till/" + key.getKey();
        int receipt = new JsonObject(curl("-d", "[1]", proxy + path.replace("X", "pay"))).getInteger("result");
        JsonObject state = state(proxy + path.replace("X", "state"));
        assertThat(state.getString("key")).isEqualTo(key.getValue());
        assertThat(state.getJsonObject("state").getInteger("receipts")).isEqualTo(receipt);
      }
      CommandRun live = start(curlCommand("--no-buffer", proxy + "/api/actors/till/a/b/live"));
      assertThat(live.awaitLine("data: ")).contains("\"key\":\"a/b\"");
      String receipt = curl("-d", "[1]", proxy + "/api/objects/till%2Fa%2Fb/pay").replaceAll("\\D", "");
      assertThat(live.awaitLine("data: ")).contains("\"receipts\":" + receipt);
    }
  }

  @Test
  @StartsCluster
  void aTokenIsValidOnASecondHostUntilItIsRevoked() throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that only hosts have");
    List<String> members = List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress());
    List<CommandRun> hosts = new ArrayList<>();
    List<JsonObject> ready = new ArrayList<>();
    for (String member : members) {
      hosts.add(serve("127.0.0.1:0", "--cluster", member, "--join", String.join(",", members), "--expect", "1",
          "--cluster-secret-file", "secret", "--data", "host" + hosts.size()));
      ready.add(hosts.get(ready.size()).awaitReady());
    }
    List<String> tills = ready.stream().map(its -> "http://" + its.getString("http") + "/api/actors/till/1/").toList();
    assertThat(pay(tills.get(0), "evt_1")).isEqualTo(receipt(1));
    assertThat(pay(tills.get(1), "evt_1")).isEqualTo(receipt(1));
    assertThat(pay(tills.get(1), "evt_2")).isEqualTo(receipt(2));
    assertThat(holdfast("history", "till/1", "--at", ready.get(0).getString("bridge")).lines())
        .filteredOn(line -> line.contains("pay  by token web (user shop)")).hasSize(2);
    curl("-d", "", tills.get(1).replace("/1/", "/2/") + "drop");
    assertThat(hosts.get(1).awaitError("called drop")).contains("user 'shop'", "'token web' at 127.0.0.1");

    List<CommandRun> followers = new ArrayList<>();
    for (String till : tills) {
      followers.add(start(curlCommand("--no-buffer", till + "live")));
      followers.get(followers.size() - 1).awaitLine("data: ");
    }
    holdfast("users", "revoke", "shop", "web");
    for (CommandRun follower : followers) {
      assertThat(follower.ended().toString()).contains("event: problem", "revoked");
    }
    for (String till : tills) {
      assertThat(start(curlCommand(till + "state")).ended().toString()).contains("401");
    }
  }

  @Test
  void aHostWithItsDefaultsServesAllStreamsThatItPromisesAndCallsBesideThem() throws Exception {
    assumeMachine(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() > STREAMS + 1_000, "a process may not open so many files");
    URI till = URI.create("http://" + serve("127.0.0.1:0").awaitReady().getString("http") + "/api/actors/till/1/");
    curl("-d", "[5]", till + "pay");
    for (int i = 0; i < STREAMS; i++) {
      readUntil(follow(till), "\"receipts\":1");
    }
    readUntil(follow(till), STREAMS + " clients, its limit");
    assertThat(curl("-d", "[5]", till + "pay")).isEqualTo(receipt(2));
    for (Socket stream : streams.subList(0, STREAMS)) {
      readUntil(stream, "\"receipts\":2");
    }
  }

  private Socket follow(URI till) throws IOException {
    Socket stream = new Socket(till.getHost(), till.getPort());
    streams.add(stream);
    stream.setSoTimeout(60_000);
    stream.getOutputStream().write(("GET " + till.getPath() + "live HTTP/1.0\r\nHost: localhost\r\n"
        + "Authorization: Bearer " + token + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    return stream;
  }

  private static void readUntil(Socket stream, String expected) throws IOException {
    InputStream in = stream.getInputStream();
    StringBuilder text = new StringBuilder();
    byte[] bytes = new byte[2_000];
    long deadline = System.nanoTime() + 60_000_000_000L; // The comments of a quiet stream keep each read short.
    while (text.indexOf(expected) < 0) {
      int count = in.read(bytes);
      assertThat(count > 0 && System.nanoTime() - deadline < 0).as("%s after %s", expected, text).isTrue();
      text.append(new String(bytes, 0, count, StandardCharsets.UTF_8));
    }
  }

  // ---------------------------------------------------------------- curl

  private static String receipt(int number) {
    return "{\"result\":" + number + "}";
  }

  private String pay(String till, String idempotencyKey) throws Exception {
    return curl("-H", "Idempotency-Key: " + idempotencyKey, "-d", "{\"amount\":5}", till + "pay");
  }

  private JsonObject state(String address) throws Exception {
    return new JsonObject(curl(address));
  }

  private String curl(String... arguments) throws Exception {
    return output(start(curlCommand(arguments)));
  }

  private List<String> curlCommand(String... arguments) {
    return Stream.concat(Stream.of(installed("curl"), "-q", "--noproxy", "*", "--silent", "--show-error",
        "--fail-with-body", "-H", "Authorization: Bearer " + token), Stream.of(arguments)).toList();
  }

  // ---------------------------------------------------------------- processes

  /**
   * Starts nginx with the guide's configuration, and returns its URL.
   *
   * @param uri with one, nginx decodes and normalizes each path
   */
  private String nginx(String host, String uri) throws Exception {
    String location = ReadmeIT.blocks("nginx", Files.readString(Path.of("docs/http.md"))).get(0);
    assertThat(location).contains(PROXY_PASS);
    String at = ClusterOfHosts.freeAddress();
    Path settings = Files.writeString(directory.resolve("nginx" + processes.size() + ".conf"), """
        daemon off;
        master_process off;
        pid nginx%d.pid;
        error_log stderr;
        events {}
        http {
          access_log access.log;
          client_body_temp_path temp; proxy_temp_path temp;
          fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
          server {
            listen %s;
            %s
          }
        }
        """.formatted(processes.size(), at, location.replace(PROXY_PASS, "proxy_pass http://" + host + uri + ";")));
    start(List.of(installed("nginx"), "-e", "stderr", "-p", directory.toString(), "-c", settings.toString()));
    Path pid = Path.of(settings.toString().replaceFirst("conf$", "pid")); // nginx writes it when it listens
    until("nginx", () -> Files.exists(pid));
    return "http://" + at;
  }

  private static String installed(String program) {
    List<Path> found = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
        .map(place -> Path.of(place, program)).filter(Files::isExecutable).toList();
    assumeTrue(!found.isEmpty(), program + " is not installed");
    return found.get(0).toString();
  }

  private CommandRun serveBehindProxy(String at) throws IOException {
    Files.writeString(directory.resolve("proxied.json"), "{\"http\": {\"behindProxy\": \"http://localhost\"}}");
    return serve(at, "--config", "proxied.json");
  }

  private CommandRun serve(String http, String... more) throws IOException {
    return start(Stream.concat(Stream.of("./holdfast", "serve", "--users", "conf/users.json", "--http", http,
        "--bridge", "127.0.0.1:0", "--python", "off", "--actors", TillActor.class.getName(),
        "--classpath", Path.of("target/test-classes").toAbsolutePath().toString()), Stream.of(more)).toList());
  }

  private String holdfast(String... arguments) throws Exception {
    return output(start(Stream.concat(Stream.of("./holdfast"), Stream.of(arguments)).toList()));
  }

  private static String output(CommandRun process) throws Exception {
    return String.join("\n", succeeded(process.ended()).out());
  }

  /** The launcher makes no class archive, because the directory for it does not exist. */
  private CommandRun start(List<String> command) throws IOException {
    CommandRun process = CommandRun.program(directory, Map.of("HOLDFAST_AUTHKEY", KEY,
        "TOKEN", String.valueOf(token), "JAVA_HOME", System.getProperty("java.home"),
        "XDG_CACHE_HOME", directory.resolve("no-cache").toString()), command);
    processes.add(process);
    return process;
  }
}
