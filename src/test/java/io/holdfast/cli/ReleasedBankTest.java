package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.KeptHost;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build takes over a service that a release has operated. See {@code src/test/released/add-bank}. */
@Tag("lane:tools") @Tag("journal") @Tag("archive")
class ReleasedBankTest {
  private static final Path RELEASED = Path.of("src/test/released").toAbsolutePath();
  private static final byte[] KEY = TestHost.KEY.getBytes(UTF_8);
  private static final List<String> ACCOUNTS = List.of("account/a", "account/b", "account/c", "account/d");
  private static final String OPENED = "10 after 10";
  private static final List<String> WITHOUT_FINGERPRINTS = List.of("124251ae", "7164afd0");

  @TempDir
  Path directory;
  private URLClassLoader classes;
  private KeptHost host;
  private String at;

  static Stream<String> released() {
    return Stream.of(RELEASED.toFile().list()).filter(name -> Files.exists(RELEASED.resolve(name + "/bank.tar.gz")));
  }

  private void unpack(String version) throws Exception {
    succeeded(CommandRun.program(directory, Map.of(),
        List.of("tar", "-xzf", RELEASED.resolve(version + "/bank.tar.gz").toString())).ended());
    classes = new URLClassLoader(new URL[] {directory.resolve("classes").toUri().toURL()}, getClass().getClassLoader());
  }

  private List<String> recorded(String file) throws IOException {
    return Files.readAllLines(directory.resolve(file));
  }

  /** The host's clock stands at the time of the recording, because kept answers expire. */
  @SuppressWarnings("unchecked") // the deployment checks the classes
  private void start(String data, String... actors) throws Exception {
    stop();
    host = new KeptHost(directory.resolve(data), Long.parseLong(recorded("time.txt").get(0)));
    for (String name : actors) {
      await(host.host().vertx().deployVerticle(Actors.of((Class<? extends Actor<?>>) classes.loadClass(name))), name);
    }
    at = " --at 127.0.0.1:"
        + await(Bridge.start(host.host(), new BridgeOptions(KEY).setAddress("127.0.0.1", 0)), "a bridge").port();
  }

  @AfterEach
  void stop() {
    if (host != null) {
      host.close();
    }
  }

  private List<String> run(String command) throws Exception {
    return succeeded(CommandRun.run(directory, TestHost.WITH_KEY, command.split(" "))).out();
  }

  private List<String> statements() {
    return ACCOUNTS.stream().map(name -> ((StringValue) host.call(name, "statement")).value()).toList();
  }

  private List<Long> storedVersions() {
    return ACCOUNTS.stream().map(name -> (DictValue) host.call("", "actor_state", name))
        .map(state -> ((IntValue) state.get("version")).value()).toList();
  }

  private void repeatTheCallsOfTheToken() throws Exception {
    Users users = new Users(UsersFile.read(directory.resolve("conf/users.json"), "users.json"));
    int port = await(HttpEntrance.start(host.host(), new HttpOptions(KEY).setAddress("127.0.0.1", 0).setUsers(users)),
        "an HTTP listener").port();
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    assertThat(recorded("answers.txt")).hasSize(2);
    for (String line : recorded("answers.txt")) {
      String[] call = line.split(" ", 4); // the account, the euros, the idempotency key, and the answer
      HttpResponse<String> answer = client.send(HttpRequest
          .newBuilder(URI.create("http://127.0.0.1:" + port + "/api/actors/account/" + call[0] + "/deposit"))
          .header("Authorization", "Bearer " + recorded("token").get(0)).header("Idempotency-Key", call[2])
          .POST(HttpRequest.BodyPublishers.ofString("{\"euros\":" + call[1] + "}")).build(),
          HttpResponse.BodyHandlers.ofString());
      assertThat(answer.body().strip() + " " + answer.statusCode()).isEqualTo(call[3]);
    }
  }

  /** Starts a host on what the release had at its end, and finds all of that. */
  private void takeOver(String version, String data) throws Exception {
    start(data, "Bank2$Accounts", "Bank1$Customers");
    repeatTheCallsOfTheToken();
    assertThat(run("call" + at + " --idempotency-key opening account/d deposit 10")).containsExactly("10");
    assertThat(statements()).containsExactly("15 after 5", OPENED, OPENED, OPENED);
    assertThat(host.call("customer/ann", "town")).as("read with a remembered schema").isEqualTo(Value.of("Oslo"));
    assertThat(storedVersions()).containsExactly(1L, 2L, 2L, 1L);
    host.call("account/b", "deposit", 1);
    assertThat(storedVersions()).as("the rollback goes on if the release has stored the fingerprint of its code")
        .containsExactly(1L, WITHOUT_FINGERPRINTS.contains(version) ? 2L : 1L, 2L, 1L);
  }

  @LongTest
  @ParameterizedTest
  @MethodSource("released")
  void answersTokensAndSchemasStayTheRollbackIsFinishedAndTheArchiveGoesOn(String version) throws Exception {
    unpack(version);
    assertThat(run("backup list archive")).isEqualTo(recorded("backups.txt"));
    assertThat(run("history account/ --archive archive")).isEqualTo(recorded("history.txt"));
    takeOver(version, "data");
    run("migrate account/ --to 1" + at);
    assertThat(run("backup run --once archive" + at)).singleElement().asString().contains("backup 3 added")
        .doesNotContain("gap", "the first");
    run("backup check archive");
    assertThat(run("history account/b --archive archive")).anyMatch(line -> line.contains("created"))
        .anyMatch(line -> line.contains("euros added 11"));

    run("backup restore archive --data restored");
    start("restored", "Bank1$Accounts");
    assertThat(statements()).containsExactly("15 after 5", "11 after 1", OPENED, OPENED);
  }

  @ReleaseTest
  @ParameterizedTest
  @MethodSource("released")
  void eachBackupIsRestoredWithoutItsSessions(String version) throws Exception {
    unpack(version);
    run("backup check archive");
    start("data");
    assertThat(host.call("vault", "locked")).isEqualTo(Value.of(true));

    run("backup restore archive --data first --time " + recorded("backups.txt").get(1).split(" ")[0]);
    start("first", "Bank1$Accounts");
    assertThat(statements()).containsOnly(OPENED);
    assertThat(host.call("vault", "locked")).isEqualTo(Value.of(false));

    run("backup restore archive --data last");
    takeOver(version, "last");
    assertThat(host.call("vault", "locked")).isEqualTo(Value.of(false));
    run("migrate account/" + at);
    assertThat(storedVersions()).containsOnly(2L);
    assertThat(statements()).containsExactly("15 after 5", "11 after 1", OPENED, OPENED);
  }
}
