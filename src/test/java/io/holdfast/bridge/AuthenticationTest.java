package io.holdfast.bridge;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.Session;
import io.holdfast.model.Caller;
import io.holdfast.wire.AuthProof;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AuthenticationTest extends BridgeHost {
  private static final byte[] NONCE = new byte[AuthProof.CHALLENGE_BYTES];

  private static JsonObject hello() {
    return new JsonObject().put("op", "hello");
  }

  @Test
  void beforeItOnlyPingAndTheHandshakeAreAnswered() {
    RawClient client = stranger();
    client.send(new JsonObject().put("type", "ping"));
    assertThat(client.read()).isEqualTo(new JsonObject().put("type", "pong"));
    assertThat(client.ask("holdfast.objects", new JsonObject().put("op", "status")).getString("message"))
        .isEqualTo("Denied: authenticate first: send {\"op\": \"hello\"} to 'holdfast.auth'");
    for (String type : new String[] {"publish", "register", "unregister"}) {
      client.send(new JsonObject().put("type", type).put("address", "holdfast.auth"));
      assertThat(client.read().getString("message")).startsWith("Denied:");
    }
    assertThat(client.authenticate(new JsonObject()).getString("session")).isNotEmpty();
  }

  @Test
  void theHostProvesTheKeyToo() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    JsonObject answer = client.prove(new JsonObject().put("lease", 5000), challenge, NONCE,
        AuthProof.client(RawClient.KEY, challenge, NONCE)).getJsonObject("body");
    assertThat(Base64.getDecoder().decode(answer.getString("proof"))).isEqualTo(AuthProof.server(RawClient.KEY,
        challenge, NONCE));
    assertThat(answer.getLong("lease")).isEqualTo(5000);
    assertThat(answer.getBoolean("resumed")).isFalse();
  }

  @Test
  void onlyAClientThatReadsPicklesGetsInstancesAndOnlyIfItDoesNotDecline() {
    assertThat(Stream.of("{}", "{\"pickles\":true}", "{\"pickles\":true,\"data_only\":true}")
        .map(wish -> stranger().authenticate(new JsonObject(wish)).getString("session")).map(Caller::takesOnlyData))
        .containsExactly(true, false, true);
  }

  @Test
  void aClientThatIsTooOldIsToldTheVersionThatItNeeds() {
    JsonObject python = JsonObject.of("language", "python", "pickles", true, "confirms", true);
    for (JsonObject old : new JsonObject[] {JsonObject.of("version", "0.8"), python}) {
      RawClient client = stranger();
      byte[] challenge = client.challenge();
      assertThat(client.prove(old, challenge, NONCE, AuthProof.client(RawClient.KEY, challenge, NONCE))
          .getString("message")).startsWith("Denied:").contains("upgrade it to Holdfast 0.9 or later");
      assertThat(client.ask("holdfast.objects", JsonObject.of("op", "status")).getString("message"))
          .contains("authenticate first");
    }
    assertThat(Stream.of(JsonObject.of("version", "0.9"), JsonObject.of("version", "0.10.1"),
        JsonObject.of("language", "python", "pickles", true), python.copy().put("unset_notes", true),
        python.copy().put("version", "0.9")).map(wish -> stranger().authenticate(wish).getString("session")))
        .doesNotContainNull();
  }

  @Test
  void aWrongKeyIsToldAndTheConnectionEnds() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    JsonObject err = client.prove(new JsonObject(), challenge, NONCE, AuthProof.client(new byte[] {1}, challenge,
        NONCE));
    assertThat(err.getString("message")).startsWith("Denied: the client has a wrong key");
    client.expectClosed();
  }

  @Test
  void aProofOfAnotherConnectionIsWorthNothing() {
    RawClient first = stranger();
    byte[] challenge = first.challenge();
    byte[] proof = AuthProof.client(RawClient.KEY, challenge, NONCE);
    assertThat(first.prove(new JsonObject(), challenge, NONCE, proof).getString("type")).isEqualTo("message");
    RawClient replaying = stranger();
    assertThat(replaying.challenge()).isNotEqualTo(challenge);
    assertThat(replaying.prove(new JsonObject(), challenge, NONCE, proof).getString("message")).startsWith("Denied:");
    replaying.expectClosed();
  }

  @Test
  void theHostsOwnProofReflectedIsWorthNothing() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    assertThat(client.prove(new JsonObject(), challenge, NONCE, AuthProof.server(RawClient.KEY, challenge, NONCE))
        .getString("message")).startsWith("Denied:");
    client.expectClosed();
  }

  @Test
  void aChallengeServesOnce() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    assertThat(client.prove(new JsonObject().put("lease", -1), challenge, NONCE,
        AuthProof.client(RawClient.KEY, challenge, NONCE)).getString("message")).startsWith("BadArguments:");
    assertThat(client.prove(new JsonObject(), challenge, NONCE, AuthProof.client(RawClient.KEY, challenge, NONCE))
        .getString("message")).startsWith("BadArguments: a proof needs a new challenge");
    challenge = client.challenge();
    assertThat(client.prove(new JsonObject().put("name", 5), challenge, NONCE,
        AuthProof.client(RawClient.KEY, challenge, NONCE)).getString("message")).contains("\"name\" must be text");
    assertThat(client.authenticate(new JsonObject()).getString("session")).isNotEmpty();
  }

  @Test
  void whatIsMalformedInTheHandshakeIsNamed() {
    RawClient client = stranger();
    assertThat(client.ask("holdfast.auth", new JsonObject()).getString("message")).contains("{\"op\": …}");
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", "dance")).getString("message"))
        .contains("'dance'");
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", 1)).getString("message")).contains("a int");
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", "prove")).getString("message"))
        .contains("needs a new challenge");
    client.ask("holdfast.auth", hello());
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", "prove").put("nonce", "%%%"))
        .getString("message"))
        .contains("\"nonce\" must be base64");
    client.ask("holdfast.auth", hello());
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", "prove").put("nonce", "AAAA")
        .put("proof", "AAAA"))
        .getString("message")).contains("32 random bytes");
    client.send(new JsonObject().put("type", "send").put("address", "holdfast.auth").put("body", hello()));
    assertThat(client.read().getString("message")).contains("needs a \"replyAddress\"");
  }

  @Test
  void aSecondHandshakeIsRefused() {
    assertThat(client().ask("holdfast.auth", hello()).getString("message"))
        .startsWith("BadArguments: this connection is already authenticated");
  }

  @Test
  void aSessionIsResumedByWhoHasItsSecretAndTheOlderConnectionEnds() {
    RawClient older = stranger();
    JsonObject opened = older.authenticate(new JsonObject());
    older.create("counter", "resumed");
    JsonObject add = new JsonObject().put("op", "add").put("call", 1).put("floor", 1);
    assertThat(older.call("resumed", add)).isEqualTo(1);

    RawClient newer = stranger();
    JsonObject resumed = resume(newer, opened.getString("session"), Base64.getDecoder()
        .decode(opened.getString("secret")));
    assertThat(resumed.getBoolean("resumed")).isTrue();
    assertThat(resumed.getString("session")).isEqualTo(opened.getString("session"));
    assertThat(older.read().getString("message")).startsWith("Denied: a newer connection has resumed this session");
    older.expectClosed();
    assertThat(newer.call("resumed", add)).as("the repeated call").isEqualTo(1);
  }

  /** Clients take {@code Denied} in the handshake for a wrong key, and would give their session up. */
  @Test
  void aConnectionThatLosesTheSessionBeforeItsWelcomeIsToldToTryAgain() {
    Promise<Void> displaced = Promise.promise();
    Promise<Void> quiet = Promise.promise();
    Session session = host().sessions().open(60_000, () -> {
      displaced.complete();
      return quiet.future();
    });
    RawClient waiting = stranger();
    waiting.send(proveResuming(waiting, session));
    until("the first resume", displaced.future()::isComplete);

    host().sessions().resume(session.id(), session.secret(), Future::succeededFuture);
    assertThat(waiting.read().getString("message")).startsWith("Unavailable: another connection has resumed");
    waiting.expectClosed();
    quiet.complete();
    assertThat(resume(stranger(), session.id(), session.secret()).getBoolean("resumed")).isTrue();
  }

  @Test
  void aCallRightBehindAResumeWaitsForIt() {
    Session session = host().sessions().open(60_000, Future::succeededFuture);
    RawClient client = stranger();
    client.sendBytes(Buffer.buffer(RawClient.frame(proveResuming(client, session))).appendBytes(RawClient.frame(
        RawClient.send("holdfast.objects", "status", new JsonObject().put("op", "status")))).getBytes());
    assertThat(client.read().getJsonObject("body").getBoolean("resumed")).isTrue();
    assertThat(client.read().getString("type")).isEqualTo("message");
  }

  private static JsonObject proveResuming(RawClient client, Session session) {
    byte[] challenge = client.challenge();
    Base64.Encoder base64 = Base64.getEncoder();
    return RawClient.send("holdfast.auth", "prove", new JsonObject().put("op", "prove")
        .put("nonce", base64.encodeToString(NONCE))
        .put("proof", base64.encodeToString(AuthProof.client(RawClient.KEY, challenge, NONCE)))
        .put("resume", new JsonObject().put("session", session.id())
            .put("proof", base64.encodeToString(AuthProof.resume(session.secret(), challenge, NONCE)))));
  }

  @Test
  void withAWrongSecretOneGetsANewSession() {
    RawClient owner = stranger();
    JsonObject opened = owner.authenticate(new JsonObject());
    JsonObject other = resume(stranger(), opened.getString("session"), new byte[32]);
    assertThat(other.getBoolean("resumed")).isFalse();
    assertThat(other.getString("session")).isNotEqualTo(opened.getString("session"));
    assertThat(owner.ask("holdfast.objects", new JsonObject().put("op", "status")).getString("type"))
        .isEqualTo("message");
  }

  @Test
  void aSessionThatSaidGoodbyeCannotBeResumed() {
    RawClient client = stranger();
    JsonObject opened = client.authenticate(new JsonObject());
    assertThat(client.ask("holdfast.auth", new JsonObject().put("op", "close")).getJsonObject("body"))
        .isEqualTo(new JsonObject());
    client.expectClosed();
    assertThat(host().sessions().find(opened.getString("session"))).isNull();
    assertThat(resume(stranger(), opened.getString("session"), Base64.getDecoder().decode(opened.getString("secret")))
        .getBoolean("resumed")).isFalse();
  }

  @Test
  void noSecretIsEverInALogOrAnError() {
    assertThat(new BridgeOptions(RawClient.KEY).toString()).doesNotContain(new String(RawClient.KEY))
        .doesNotContain(Arrays.toString(RawClient.KEY));
  }

  static JsonObject resume(RawClient client, String session, byte[] secret) {
    byte[] challenge = client.challenge();
    return client.prove(new JsonObject().put("resume", new JsonObject().put("session", session)
        .put("proof", Base64.getEncoder().encodeToString(AuthProof.resume(secret, challenge, NONCE)))), challenge,
        NONCE,
        AuthProof.client(RawClient.KEY, challenge, NONCE)).getJsonObject("body");
  }
}
