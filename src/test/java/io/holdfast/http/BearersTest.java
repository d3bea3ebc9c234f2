package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UserToken;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.access.UsersReload;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Sale;
import io.holdfast.http.Program.Answer;
import io.holdfast.kit.LogLines;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bearer tokens over HTTP. */
class BearersTest extends HttpHost {
  private static final String ANAS_KEY = "anas-key-0123456789";
  private static final String OLD = UserToken.generate(new Random(1));
  private static final String NEW = UserToken.generate(new Random(2));
  private static final String WRONG = UserToken.generate(new Random(3));
  private static final UserEntry ANA = UserEntry.of("ana", new UserKey(ANAS_KEY), Optional.empty())
      .withPermissions(List.of(may("sale/*"), may("jobs*"), may("")))
      .withTokens(List.of(token("old", OLD, null), token("new", NEW, null)));

  private final Users users = new Users(UsersFile.EMPTY);

  @Override
  HttpOptions options() {
    return super.options().setUsers(users);
  }

  @BeforeAll
  void deploy() {
    await(vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
    make("queue", "jobs");
  }

  @BeforeEach
  void addAna() {
    is(ANA);
  }

  private void is(UserEntry user) {
    users.replace(UsersFile.EMPTY.with(user));
  }

  private static Permission may(String objects) {
    return new Permission(List.of(new NamePattern(objects)), List.of(), List.of(Permission.ALL));
  }

  private static UserToken token(String name, String text, Instant expires) {
    return new UserToken(name, UserToken.hash(text), Optional.empty(), Optional.ofNullable(expires));
  }

  private Program with(String token) {
    return with(token, http());
  }

  private Program with(String token, HttpEntrance entrance) {
    return stranger(entrance).with("Authorization", "Bearer " + token);
  }

  /** Returns when the first event has come. The result has all events, when the stream has ended. */
  private static Future<String> stream(Program program, String path) {
    Promise<String> all = Promise.promise();
    Buffer events = Buffer.buffer();
    await(program.request(HttpMethod.GET, path).compose(request -> request.send().compose(response ->
        Future.future(first -> response.endHandler(end -> all.complete(events.toString())).handler(data -> {
          events.appendBuffer(data);
          first.tryComplete();
        })))));
    assertThat(all.future().isComplete()).as("%s", events).isFalse();
    return all.future();
  }

  private Future<Integer> waitingCall(Program program) {
    Future<Integer> status = program.request(HttpMethod.POST, "/api/objects/jobs/get")
        .compose(request -> request.send().map(HttpClientResponse::statusCode));
    Program operator = program();
    until("the call waiting", () -> operator.get("/metrics").toString()
        .contains("holdfast_parked{operation=\"get\",type=\"queue\"} 1"));
    return status;
  }

  @Test
  void aTokenHasThePermissionsOfItsUser() {
    Program ana = stranger().with("Authorization", "bearer  " + OLD);
    Answer answer = ana.post("/api/actors/sale/1/place", "{\"count\":2}");
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
    assertThat(answer.headers()).doesNotContainKey("set-cookie");
    assertThat(ana.get("/api/session").json().getString("user")).isEqualTo("ana");
    assertThat(ana.post("/api/objects/other/get", "").status()).isEqualTo(403);
    is(ANA.withPermissions(List.of()));
    assertThat(ana.post("/api/actors/sale/1/place", "[1]").status()).isEqualTo(403);
  }

  @Test
  void itIsAcceptedOnlyWhereACookieIs() {
    assertThat(with(OLD).calling("other.example").get("/api/session").status()).isEqualTo(403);
    assertThat(with(OLD).with("Origin", "http://other.example").get("/api/session").status()).isEqualTo(403);
    assertThat(stranger().get("/api/session?access_token=" + OLD).status()).isEqualTo(401);
    assertThat(stranger().prove(OLD, new JsonObject().put("user", "ana")).status()).isEqualTo(403);
  }

  @Test
  void theUsersCertificateIsNeededToo() {
    is(UserEntry.of("ana", ANA.key(), Optional.of("CN=ana")).withTokens(ANA.tokens()));
    assertThat(with(OLD).get("/api/session").status()).isEqualTo(401);
  }

  @Test
  void metricsBehindAProxyNeedATokenThatMayCallStats() {
    HttpEntrance proxied = entrance(options().setBehindProxy("https://holdfast.example.com"));
    assertThat(stranger(proxied).get("/metrics").headers()).containsEntry("www-authenticate",
        "Bearer realm=\"holdfast\"");
    assertThat(with(OLD, proxied).get("/metrics").toString()).startsWith("200").contains("holdfast_sessions");
    is(ANA.withPermissions(List.of(may("*"))));
    assertThat(with(OLD, proxied).get("/metrics").status()).isEqualTo(403);
  }

  @Test
  void aCookieStillWorksBesideTheTokenOfAProxy() {
    assertThat(program().with("Authorization", "Bearer of.the.proxy").get("/api/session").status()).isEqualTo(200);
    assertThat(program().with("Authorization", "Basic YTpi").get("/api/session").status()).isEqualTo(200);
    assertThat(program().with("Authorization", "Bearer " + OLD).get("/api/session").json().getString("user"))
        .isEqualTo("ana");
  }

  // ---------------------------------------------------------------- the end of a token

  @Test
  void revokingEndsItsStreamsAndCallsButNotThoseOfOtherTokens() {
    Future<String> state = stream(with(OLD), "/api/actors/sale/2/live");
    Future<String> other = stream(with(NEW), "/api/actors/sale/2/live");
    Future<Integer> call = waitingCall(with(OLD));
    is(ANA.withTokens(List.of(token("new", NEW, null))));
    assertThat(await(call)).isEqualTo(403);
    assertThat(await(state)).contains("event: problem", "Denied");
    assertThat(with(OLD).get("/api/session").status()).isEqualTo(401);
    assertThat(with(NEW).get("/api/session").status()).isEqualTo(200);
    assertThat(other.isComplete()).isFalse();
  }

  @Test
  void removingAUserAlsoEndsTheWaitingCallsOfCookies() {
    Program browser = stranger();
    browser.prove(ANAS_KEY, new JsonObject().put("user", "ana"));
    Future<Integer> call = waitingCall(browser);
    users.replace(UsersFile.EMPTY);
    assertThat(await(call)).isEqualTo(403);
    assertThat(with(NEW).get("/api/session").status()).isEqualTo(401);
  }

  @Test
  void streamsEndWithTheirPermissionOrTheirTokensTime() {
    Future<String> overview = stream(with(OLD), "/api/live");
    Instant soon = Instant.ofEpochMilli(host().clock().nowMs() + 900);
    is(ANA.withPermissions(List.of(may("sale/*"))).withTokens(List.of(token("old", OLD, null),
        token("new", NEW, soon))));
    // On a slow machine, the token may be refused at once.
    assertThat(with(NEW).get("/api/actors/sale/3/live").toString()).contains("expired");
    assertThat(with(NEW).get("/api/session").toString()).startsWith("401").contains("expired at " + soon);
    assertThat(await(overview)).startsWith("event: message");
  }

  @Test
  void aNewTokenWorksBeforeTheHostsNextLookAtTheFile(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("users.json");
    UsersFile.EMPTY.write(file);
    UsersReload reload = new UsersReload(file, "users.json");
    reload.start(vertx(), 3_600_000);
    HttpEntrance entrance = entrance(options().setUsers(reload.users()));
    UsersFile.EMPTY.with(ANA).write(file);
    assertThat(with(NEW, entrance).call("/api/actors/sale/4/add", "[\"tea\"]").toString()).contains("tea");
    reload.stop();
  }

  // ---------------------------------------------------------------- wrong tokens, and limits

  @Test
  void wrongTokensAreAnsweredLaterAndNeverQuoted() {
    HttpEntrance entrance = entrance(options());
    LogLines lines = new LogLines(HttpEntrance.class);
    long began = System.nanoTime();
    for (String wrong : List.of(WRONG, ANAS_KEY, UserToken.hash(OLD))) {
      Answer answer = with(wrong, entrance).post("/api/actors/sale/1/place", "[1]");
      assertThat(answer.toString()).startsWith("401").contains("holdfast users token").doesNotContain(wrong);
      assertThat(answer.headers().get("www-authenticate")).endsWith("error=\"invalid_token\"");
    }
    lines.close();
    assertThat((System.nanoTime() - began) / 1_000_000).isGreaterThanOrEqualTo(50 + 100 + 200);
    assertThat(lines.messages()).containsOnly("127.0.0.1: showed a wrong token");
  }

  @Test
  void wrongTokensKeepNoRightOneOut() {
    HttpOptions options = options();
    options.wrongKeys = 0;
    options.strangers = 1;
    HttpEntrance entrance = entrance(options);
    assertThat(with(WRONG, entrance).get("/api/session").status()).isEqualTo(503);
    until("the connection closing", () -> entrance.connections() == 0);
    for (int i = 0; i < 3; i++) { // Their connections stay open, but are no strangers.
      assertThat(with(OLD, entrance).get("/api/session").status()).isEqualTo(200);
    }
  }

  @Test
  void requestsWithOneTokenAreFewClientsAndSignNobodyOut() {
    HttpOptions options = options().setBehindProxy("https://holdfast.example.com");
    options.signedIn = 2;
    HttpEntrance entrance = entrance(options);
    is(ANA.withTokens(List.of(token("busy", OLD, null))));
    Program browser = stranger(entrance).signedIn();
    Program ana = with(OLD, entrance);
    for (int i = 0; i < 20; i++) {
      assertThat(ana.with("X-Forwarded-For", "192.0.2." + i / 2).get("/api/session").status()).isEqualTo(200);
    }
    Stream<JsonObject> clients = browser.get("/api/clients?prefix=token%20busy").json().getJsonArray("clients").stream()
        .map(JsonObject.class::cast);
    assertThat(clients.map(client -> client.getString("user") + " at " + client.getString("address")))
        .containsExactlyInAnyOrder("ana at 192.0.2.0", "ana at 192.0.2.1", "ana at several addresses");
  }

  @Test
  void anIdleTokenHasNoSession() {
    HttpOptions options = options();
    options.listedMs = 0;
    is(ANA.withTokens(List.of(token("idle", OLD, null))));
    Program ana = with(OLD, entrance(options));
    assertThat(ana.get("/api/clients?prefix=token%20idle").json().getJsonArray("clients")).hasSize(1);
    until("the end of the session", () -> host().sessions().all()
        .noneMatch(session -> session.client().name().equals("token idle")));
    assertThat(ana.get("/api/session").status()).isEqualTo(200);
  }

  @Test
  void theDefaultConnectionsLeaveRoomForCallsBesideAllStreams() {
    HttpOptions defaults = options();
    assertThat(defaults.connections)
        .isGreaterThan(defaults.stateStreams + defaults.viewers + defaults.strangers + defaults.signedIn);
  }
}
