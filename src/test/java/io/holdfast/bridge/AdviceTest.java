package io.holdfast.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Advice.Verdict;
import io.holdfast.wire.AuthProof;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** What a host answers a client that asks whether it should move there. */
class AdviceTest extends BridgeHost {
  private static final byte[] NONCE = new byte[AuthProof.CHALLENGE_BYTES];

  private boolean reachesLeader;
  private boolean hearsTheirHost;

  private Advice asked(boolean theirsMissesLeader, boolean reaches, boolean hears) {
    reachesLeader = reaches;
    hearsTheirHost = hears;
    return new Advice(() -> reachesLeader, () -> hearsTheirHost, theirsMissesLeader, 0);
  }

  @Test
  void aClientMovesAsSoonAsThereIsALeaderHereAndItsHostIsNotHeard() {
    Advice advice = asked(false, false, false);
    assertThat(advice.at(500)).isEqualTo(Verdict.NOT_YET);
    reachesLeader = true;
    assertThat(advice.at(600)).isEqualTo(Verdict.MOVE);
  }

  @Test
  void aClientStaysAtAHostThatIsOnlyBusy() {
    Advice advice = asked(false, true, true);
    assertThat(advice.at(Advice.LONGEST_MS - 1)).isEqualTo(Verdict.NOT_YET);
    assertThat(advice.at(Advice.LONGEST_MS)).isEqualTo(Verdict.STAY);
  }

  @Test
  void aClientStaysIfThereIsNoLeaderHereEither() {
    assertThat(asked(true, false, false).at(Advice.LONGEST_MS)).isEqualTo(Verdict.STAY);
  }

  @Test
  void afterAnElectionAHostThatIsHeardHasTimeToFindTheLeader() {
    Advice advice = asked(true, false, true);
    assertThat(advice.at(700)).isEqualTo(Verdict.NOT_YET);
    reachesLeader = true;
    assertThat(advice.at(700 + Advice.SETTLED_MS - 1)).isEqualTo(Verdict.NOT_YET);
    assertThat(advice.at(700 + Advice.SETTLED_MS)).isEqualTo(Verdict.MOVE);
  }

  private static JsonObject advise(RawClient client, byte[] challenge, byte[] key, Object node) {
    return client.ask("holdfast.auth", new JsonObject().put("op", "advise").put("node", node)
        .put("nonce", Base64.getEncoder().encodeToString(NONCE))
        .put("proof", Base64.getEncoder().encodeToString(AuthProof.client(key, challenge, NONCE))));
  }

  @Test
  void aHostWithoutAClusterProvesTheKeyAndSaysNoAndOpensNoSession() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    int sessions = host().sessions().size();

    JsonObject answer = advise(client, challenge, RawClient.KEY, "another").getJsonObject("body");

    assertThat(answer).isEqualTo(new JsonObject().put("move", false)
        .put("proof", Base64.getEncoder().encodeToString(AuthProof.server(RawClient.KEY, challenge, NONCE))));
    client.expectClosed();
    assertThat(host().sessions().size()).isEqualTo(sessions);
  }

  @Test
  void aClientWithAnotherKeyGetsNoAdvice() {
    RawClient client = stranger();
    assertThat(advise(client, client.challenge(), new byte[] {1}, "another").getString("message")).startsWith("Denied");
    client.expectClosed();
  }

  @Test
  void theQuestionNamesTheHostOfTheClient() {
    RawClient client = stranger();
    assertThat(advise(client, client.challenge(), RawClient.KEY, 7).getString("message"))
        .isEqualTo("BadArguments: \"node\" must be text");
  }
}
