package io.holdfast.http;

import static io.holdfast.http.Program.KEY;
import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.value.SharedKeys;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart signs nobody out, and nobody in. A second entrance on the same file is a start after a kill. */
class StoredSignInsTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";

  private Path file;
  private Users users;
  private HttpEntrance first;

  @BeforeEach
  void startFirst(@TempDir Path directory) {
    file = directory.resolve("sign-ins");
    users = new Users(ana(ANAS_KEY));
    first = entrance(stored());
  }

  private static UsersFile ana(String key) {
    return UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(key), Optional.empty(),
        List.of(new Permission(List.of(new NamePattern("")), List.of(), List.of("list"))), List.of(), List.of()));
  }

  private HttpOptions stored() {
    return options().setUsers(users).setSignInFile(file);
  }

  private String signIn(String key, Object... fields) {
    Program browser = stranger(first);
    JsonObject more = new JsonObject();
    for (int i = 0; i < fields.length; i += 2) {
      more.put((String) fields[i], fields[i + 1]);
    }
    assertThat(browser.prove(key, more).status()).isEqualTo(200);
    return secretOf(browser);
  }

  private static String secretOf(Program browser) {
    return browser.cookie().substring(browser.cookie().indexOf('=') + 1);
  }

  private Program at(HttpEntrance entrance, String secret) {
    return stranger(entrance).with("Cookie", "holdfast-" + entrance.port() + "=" + secret);
  }

  private int statusAfterRestart(String secret) {
    return at(entrance(stored()), secret).get("/api/session").status();
  }

  @Test
  void theSharedKeyALinkAndAUserStaySignedInWithTheirPermissions() throws IOException {
    Program linked = stranger(first);
    linked.post("/api/session", JsonObject.of("op", "once", "token", first.newLink()));
    List<String> secrets = List.of(signIn(KEY), secretOf(linked), signIn(ANAS_KEY, "user", "ana"));
    await(first.stop());
    HttpEntrance second = entrance(stored());
    assertThat(secrets.stream().map(secret -> at(second, secret).get("/api/overview").status()))
        .containsExactly(200, 200, 403);
    assertThat(at(second, secrets.getLast()).get("/api/session").json().getString("user")).isEqualTo("ana");
    assertThat(Files.readString(file)).doesNotContain(secrets).doesNotContain(KEY, ANAS_KEY);
    assertThat(at(second, "guess").get("/api/session").status()).isEqualTo(401);
  }

  @Test
  void whoHasSignedOutStaysOutAlsoIfThatWasItsFirstRequestAfterARestart() {
    String early = signIn(KEY);
    String late = signIn(KEY);
    assertThat(at(first, early).delete("/api/session").status()).isEqualTo(204);
    assertThat(at(entrance(stored()), late).delete("/api/session").status()).isEqualTo(204);
    assertThat(List.of(statusAfterRestart(early), statusAfterRestart(late))).containsOnly(401);
  }

  @Test
  void whoAnOperatorHasEndedStaysOut() {
    String secret = signIn(KEY, "name", "stolen tab");
    String client = program().get("/api/clients?prefix=stolen").json().getJsonArray("clients").getJsonObject(0)
        .getString("client");
    program().call("/api/host/end_session", JsonObject.of("client", client).encode());
    assertThat(at(first, secret).get("/api/session").status()).isEqualTo(401);
    await(first.stop());
    assertThat(statusAfterRestart(secret)).isEqualTo(401);
  }

  @Test
  void aSignInEndsWithItsKeyOrItsUser() {
    String shared = signIn(KEY);
    String ofAna = signIn(ANAS_KEY, "user", "ana");
    String removed = signIn(ANAS_KEY, "user", "ana");
    await(first.stop());
    HttpOptions changed = stored().setUsers(new Users(ana("another-key-0123456789")));
    changed.keys = SharedKeys.of("another shared key".getBytes());
    HttpEntrance second = entrance(changed);
    assertThat(List.of(shared, ofAna).stream().map(secret -> at(second, secret).get("/api/session").status()))
        .containsOnly(401);
    users = new Users(UsersFile.EMPTY);
    assertThat(statusAfterRestart(removed)).isEqualTo(401);
    await(second.stop());
  }

  @Test
  void aProgramWithALeaseNoticesThatItsSessionIsGone() {
    assertThat(statusAfterRestart(signIn(KEY, "lease", 60_000))).isEqualTo(401);
  }

  @Test
  void aSignInExpiresAfterItsIdleTimeAndTheFileHasALimit() {
    AtomicLong wallMs = new AtomicLong();
    HttpOptions options = stored();
    options.signedIn = 2;
    StoredSignIns before = new StoredSignIns(vertx(), options, wallMs::get);
    for (String cookie : List.of("oldest", "idle", "busy")) {
      await(before.add(cookie, KEY.getBytes(), "", "", ""));
      wallMs.incrementAndGet();
    }
    assertThat(before.find("oldest")).isEmpty();
    wallMs.addAndGet(options.signedInMs / 2);
    before.renew("busy", 0);
    await(before.whenWritten());
    wallMs.addAndGet(options.signedInMs / 2);
    StoredSignIns after = new StoredSignIns(vertx(), options, wallMs::get);
    await(after.read());
    assertThat(after.find("idle")).isEmpty();
    assertThat(after.find("busy")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "garbage", "[1]", "{\"a\": null}", "{\"a\": {\"untilMs\": \"x\"}}"})
  void aDamagedFileOnlySignsEverybodyOut(String content) throws IOException {
    String secret = signIn(KEY);
    Files.writeString(file, content);
    assertThat(statusAfterRestart(secret)).isEqualTo(401);
    first = entrance(stored());
    assertThat(statusAfterRestart(signIn(KEY))).isEqualTo(200);
  }

  @Test
  void aFileThatCannotBeWrittenKeepsNobodyOut() {
    file = file.resolve("no directory");
    first = entrance(stored());
    assertThat(at(first, signIn(KEY)).get("/api/session").status()).isEqualTo(200);
  }
}
