package io.holdfast.http;

import static io.holdfast.http.Program.KEY;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.http.Program.Answer;
import io.holdfast.kit.FakeClock;
import io.holdfast.server.settings.InstalledPrograms;
import io.holdfast.server.settings.Terminal;
import io.holdfast.wire.AuthProof;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets in over HTTP, and what they may do then. */
class SignInTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";
  private static final JsonObject ANA = new JsonObject().put("user", "ana");

  private final Users users = new Users(UsersFile.EMPTY);

  @Override
  HttpOptions options() {
    return super.options().setUsers(users);
  }

  private void anaMay(String objects, String... operations) {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(new Permission(List.of(new NamePattern(objects)), List.of(), List.of(operations))), List.of(),
        List.of())));
  }

  // ---------------------------------------------------------------- the key

  @Test
  void aBrowserProvesTheKeyWithoutSendingIt() {
    Program browser = stranger();
    assertThat(browser.get("/api/session").status()).isEqualTo(401);
    String challenge = browser.challenge();
    JsonObject proof = Program.proof(KEY, challenge);
    Answer answer = browser.post("/api/session", proof);
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
    assertThat(answer.json().getString("user")).isEmpty();
    assertThat(answer.json().getJsonArray("may")).contains("overview", "end_session", "cluster_remove");
    assertThat(answer.json().getString("proof")).as("the host has the key, too").isEqualTo(Base64.getEncoder()
        .encodeToString(AuthProof.server(KEY.getBytes(), Base64.getDecoder().decode(challenge),
            Base64.getDecoder().decode(proof.getString("nonce")))));
    assertThat(answer.headers().get("set-cookie")).contains("HTTPOnly").contains("SameSite=Strict").contains("Path=/");
    assertThat(browser.get("/api/session").status()).isEqualTo(200);
  }

  @Test
  void theProgramOfTheGuideSignsIn(@TempDir Path directory) throws Exception {
    assumeTrue(InstalledPrograms.find(Terminal.PYTHON).isPresent(), "Python is not installed");
    Matcher program = Pattern.compile("```python\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(Path.of("docs/http.md")));
    assertThat(program.find()).isTrue();
    Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("authkey"), KEY + "\n");
    Files.writeString(directory.resolve("guide.py"), program.group(1).replace(":7872", ":" + http().port()));
    Process python = new ProcessBuilder(Terminal.PYTHON, "guide.py").directory(directory.toFile())
        .redirectErrorStream(true).start();
    assertThat(python.inputReader().lines()).containsExactly("1");
  }

  @Test
  void whoHasBeenSilentForAWhileIsNoClientButStaysSignedIn() {
    HttpOptions options = options();
    options.listedMs = 0;
    HttpEntrance entrance = entrance(options);
    Program browser = stranger(entrance);
    browser.prove(KEY, new JsonObject().put("name", "closed"));
    Program other = program();
    until("the closed browser to leave the clients", () ->
        other.get("/api/clients?prefix=closed").json().getJsonArray("clients").isEmpty());
    assertThat(browser.get("/api/clients?prefix=closed").json().getJsonArray("clients")).as("it is back").hasSize(1);
  }

  @Test
  void aWrongKeyIsRefused() {
    Answer answer = stranger().prove("a wrong key", new JsonObject());
    assertThat(answer.status()).isEqualTo(403);
    assertThat(answer.message()).contains("wrong key");
    assertThat(answer.headers()).doesNotContainKey("set-cookie");
  }

  @Test
  void aRecordedProofSignsInOnce() {
    JsonObject proof = Program.proof(KEY, stranger().challenge());
    assertThat(stranger().post("/api/session", proof).status()).isEqualTo(200);
    assertThat(stranger().post("/api/session", proof).message()).contains("used before");
  }

  @Test
  void aChallengeOfTheClientsOwnIsRefused() {
    String own = Base64.getEncoder().encodeToString(new byte[AuthProof.CHALLENGE_BYTES]);
    assertThat(stranger().post("/api/session", Program.proof(KEY, own)).message()).contains("too old");
  }

  @Test
  void aChallengeIsGoodForAMinute() {
    FakeClock clock = new FakeClock();
    Challenges challenges = new Challenges(clock);
    byte[] challenge = challenges.next();
    clock.jump(Challenges.VALID_MS);
    assertThat(challenges.isValid(challenge)).isTrue();
    clock.jump(1);
    assertThat(challenges.isValid(challenge)).isFalse();
    assertThat(challenges.isValid(new byte[5])).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "{}", "{\"op\":7}", "{\"op\":\"guess\"}", "{\"op\":\"prove\"}", "{\"op\":\"once\"}",
      "{\"op\":\"prove\",\"challenge\":\"!\"}", "{\"op\":\"hello\""})
  void aMalformedStepIsRefused(String body) {
    assertThat(stranger().post("/api/session", body).error()).isEqualTo("BadArguments");
  }

  // ---------------------------------------------------------------- links

  @Test
  void aLinkSignsInOnce() {
    JsonObject step = new JsonObject().put("op", "once").put("token", http().newLink());
    Program browser = stranger();
    assertThat(browser.post("/api/session", step).status()).isEqualTo(200);
    assertThat(browser.get("/api/session").status()).isEqualTo(200);
    Answer reused = stranger().post("/api/session", step);
    assertThat(reused.status()).isEqualTo(403);
    assertThat(reused.message()).contains("has been used");
  }

  @Test
  void aNewLinkMakesTheOneBeforeVoid() {
    String before = http().newLink();
    http().newLink();
    assertThat(stranger().post("/api/session", new JsonObject().put("op", "once").put("token", before)).status())
        .isEqualTo(403);
  }

  // ---------------------------------------------------------------- requests that others make a browser send

  @ParameterizedTest
  @ValueSource(strings = {"/", "/api/session", "/api/overview", "/metrics"})
  void aForeignNameOfThisMachineIsRefused(String path) {
    Answer answer = program().calling("evil.example").get(path);
    assertThat(answer.status()).isEqualTo(403);
    assertThat(answer.message()).contains("evil.example").contains("localhost");
    assertThat(stranger().calling("localhost").get("/api/session").status()).isEqualTo(401);
  }

  @Test
  void anotherPageCannotActForTheUser() {
    make("counter", "clicks");
    Program browser = program();
    for (String origin : List.of("http://evil.example", "http://127.0.0.1:1", "null", "%")) {
      Answer answer = browser.with("Origin", origin).post("/api/objects/clicks/add", "[1]");
      assertThat(answer.status()).as(origin).isEqualTo(403);
    }
    browser.with("Origin", "http://127.0.0.1:" + http().port());
    assertThat(browser.call("/api/objects/clicks/add", "[1]")).isEqualTo(1);
  }

  // ---------------------------------------------------------------- permissions

  @ParameterizedTest
  @ValueSource(strings = {"/api/overview", "/api/live", "/api/clients", "/api/objects", "/api/objects/x",
      "/api/openapi.json", "/api/whatever"})
  void withoutSigningInThereIsNothing(String path) {
    assertThat(stranger().get(path).status()).isEqualTo(401);
    assertThat(stranger().with("Cookie", "holdfast-" + http().port() + "=guess").get(path).status()).isEqualTo(401);
    assertThat(stranger().post("/api/objects/x/get", "").status()).isEqualTo(401);
    assertThat(stranger().post("/api/host/end_session", "").status()).isEqualTo(401);
  }

  @Test
  void aUserMayDoWhatItsPermissionsSay() {
    make("counter", "anas");
    anaMay("anas", "get", "find");
    Program browser = stranger();
    Answer signedIn = browser.prove(ANAS_KEY, ANA);
    assertThat(signedIn.json().getString("user")).isEqualTo("ana");
    assertThat(signedIn.json().getJsonArray("may")).isEmpty();
    assertThat(browser.call("/api/objects/anas/get", "")).isEqualTo(0);
    assertThat(browser.post("/api/objects/anas/add", "[1]").status()).isEqualTo(403);
    Answer refused = browser.post("/api/host/end_session", "{\"client\":\"abc\"}");
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.message()).contains("ana").contains("end_session");
    assertThat(browser.get("/api/overview").status()).isEqualTo(403);
    assertThat(browser.get("/api/live").status()).isEqualTo(403);
    JsonArray operations = browser.get("/api/objects/anas").json().getJsonArray("operations");
    assertThat(operations.stream().map(JsonObject.class::cast).filter(one -> one.getBoolean("may"))
        .map(one -> one.getString("name"))).containsExactlyInAnyOrder("get");
  }

  @Test
  void aUserWhoIsRemovedIsSignedOut() {
    anaMay("*", "*");
    Program browser = stranger();
    browser.prove(ANAS_KEY, ANA);
    assertThat(browser.get("/api/objects").status()).isEqualTo(200);
    users.replace(UsersFile.EMPTY);
    assertThat(browser.get("/api/objects").status()).isEqualTo(401);
    assertThat(browser.prove(ANAS_KEY, ANA).status()).isEqualTo(403);
  }

  // ---------------------------------------------------------------- the end

  @Test
  void signingOutReleasesWhatTheSessionHolds() {
    make("lock", "door");
    Program program = stranger();
    Answer signedIn = program.prove(KEY, new JsonObject().put("lease", 60_000).put("name", "porter"));
    assertThat(program.post("/api/objects/door/acquire", "").message()).contains("needs a session");
    program.with(Calls.SESSION, signedIn.json().getString("session"));
    assertThat(program.call("/api/objects/door/acquire", "")).isEqualTo(true);
    Program other = program();
    JsonObject holder = ((JsonObject) other.call("/api/objects/door/who", "")).getJsonArray("holders").getJsonObject(0);
    assertThat(holder.getString("name")).isEqualTo("porter");
    assertThat(other.with(Calls.SESSION, signedIn.json().getString("session")).post("/api/objects/door/release", "")
        .status()).as("the session of another").isEqualTo(403);
    assertThat(program.delete("/api/session").status()).isEqualTo(204);
    assertThat(program.get("/api/session").status()).isEqualTo(401);
    other.without(Calls.SESSION);
    until("the lock being free", () -> other.call("/api/objects/door/locked", "").equals(false));
  }

  @Test
  void aCallThatIsSentAgainWithItsNumberRunsOnce() {
    make("counter", "repeats");
    Program program = stranger();
    String session = program.prove(KEY, new JsonObject().put("lease", 60_000)).json().getString("session");
    program.with(Calls.NUMBER, "1");
    assertThat(program.post("/api/objects/repeats/add", "").message()).contains("belongs to a session");
    program.with(Calls.SESSION, session);
    assertThat(program.call("/api/objects/repeats/add", "")).isEqualTo(1);
    assertThat(program.call("/api/objects/repeats/add", "")).as("the first answer").isEqualTo(1);
    program.with(Calls.NUMBER, "2").with(Calls.FLOOR, "2");
    assertThat(program.call("/api/objects/repeats/add", "")).isEqualTo(2);
    program.with(Calls.NUMBER, "two");
    assertThat(program.post("/api/objects/repeats/add", "").status()).isEqualTo(400);
  }

  @Test
  void aSessionEndsWhenItsLeaseIsOver() {
    make("lock", "gate");
    Program program = stranger();
    program.with(Calls.SESSION, program.prove(KEY, new JsonObject().put("lease", 1)).json().getString("session"));
    until("the end of the session", () -> program.get("/api/session").status() == 401);
  }

  @Test
  void whoSomebodyEndsIsSignedOut() {
    Program browser = stranger();
    browser.prove(KEY, new JsonObject().put("name", "forgotten tab"));
    String client = program().get("/api/clients?prefix=forgotten").json().getJsonArray("clients").getJsonObject(0)
        .getString("client");
    program().call("/api/host/end_session", new JsonObject().put("client", client).encode());
    assertThat(browser.get("/api/session").status()).isEqualTo(401);
  }
}
