package io.holdfast.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.Pickled;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SharedKeys;
import io.holdfast.value.Value;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.FrameOutput;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Clients written in Python may send arguments, and get results, as pickles. */
class PickledCallsTest extends BridgeHost {
  private static final PickledValues TRUSTED = PickledValues.ofTrusted(SharedKeys.of(RawClient.KEY));
  /** {@code (os.getcwd(),)}, as a pickle that calls it. */
  private static final String CALLS_A_FUNCTION = base64("\u0080\u0004cos\ngetcwd\n)R\u0085."
      .getBytes(StandardCharsets.ISO_8859_1));

  private static String base64(byte[] pickle) {
    return Base64.getEncoder().encodeToString(pickle);
  }

  private static String pickle(Value value) {
    return base64(PickleWriter.pickle(value, ProxyTable.NONE, PickleLimits.DEFAULT));
  }

  private static Value opened(String base64) {
    byte[] pickle = Base64.getDecoder().decode(base64);
    return Pickled.read(pickle, 0, pickle.length, ProxyTable.NONE, PickleLimits.DEFAULT).value();
  }

  private static JsonObject call(String operation, Object arguments) {
    return new JsonObject().put("op", operation).put("args", arguments);
  }

  private RawClient pickling() {
    RawClient client = stranger();
    client.authenticate(new JsonObject().put("pickles", true));
    return client;
  }

  @Test
  void argumentsArePickledByPositionOrByName() {
    RawClient client = pickling();
    client.create("dict", "pickled");
    Value key = Value.tuple(Value.of(1), Value.of(2.5));
    client.call("pickled", call("set", pickle(Value.tuple(key, Value.of("a")))));
    client.call("pickled", call("set", pickle(DictValue.of("value", "b", "key", "k"))));
    Map<Value, Value> mixed = new LinkedHashMap<>(Map.of(Value.of(0), Value.of("k")));
    mixed.put(Value.of("value"), Value.of("c"));
    client.call("pickled", call("set", pickle(new DictValue(mixed))));
    JsonObject body = client.ask("holdfast.object.pickled", call("items", pickle(Value.tuple())))
        .getJsonObject("body");
    assertThat(opened(body.getString("pickle"))).isEqualTo(Value.list(Value.tuple(key, Value.of("a")),
        Value.tuple(Value.of("k"), Value.of("c"))));
  }

  @Test
  void plainResultsStayJson() {
    RawClient client = pickling();
    client.create("counter", "plain");
    assertThat(client.call("plain", call("add", pickle(Value.tuple(Value.of(7)))))).isEqualTo(7);
  }

  @Test
  void aClientThatDidNotAskForPicklesGetsAndSendsNone() {
    RawClient client = client();
    client.create("list", "json");
    assertThat(client.ask("holdfast.object.json", call("append", pickle(Value.tuple(Value.of(1)))))
        .getString("message")).startsWith("BadArguments:").contains("\"pickles\": true");
    assertThat(client.call("json", call("copy", new JsonObject())).toString()).isEqualTo("[]");
  }

  @Test
  void whatIsNoPickleOfArgumentsIsRefusedAndTheConnectionStays() {
    RawClient client = pickling();
    client.create("list", "strict");
    for (String wrong : new String[] {"", "no base64!", "gASV", pickle(Value.of(1)),
        pickle(new DictValue(Map.of(Value.of(1), Value.of(2))))}) {
      assertThat(client.ask("holdfast.object.strict", call("append", wrong)).getString("message")).as(wrong)
          .startsWith("BadArguments:").contains("pickle");
    }
    assertThat(client.call("strict", call("length", new JsonObject()))).isEqualTo(0);
  }

  @Test
  void whatAUserSendsNamesNoFunctionForOthers() {
    assertThat(asATrustedClientGetsIt(PickledValues.ofUsers())).isInstanceOf(DictValue.class); // which describes it
    assertThat(asATrustedClientGetsIt(TRUSTED)).isInstanceOf(ForeignValue.class);
  }

  private static Value asATrustedClientGetsIt(PickledValues sender) {
    return opened(written(firstArgument(sender, CALLS_A_FUNCTION)));
  }

  private static Value firstArgument(PickledValues reader, String base64) {
    return reader.arguments(ByteBuffer.wrap(base64.getBytes(StandardCharsets.US_ASCII)), null).value(0);
  }

  private static String written(Value value) {
    FrameOutput out = new FrameOutput(1 << 20);
    TRUSTED.write(value, out);
    return new String(out.toBytes(), StandardCharsets.US_ASCII);
  }

  @Test
  void longPicklesAreConvertedInSteps() {
    Random random = new Random(Seeds.of(1));
    for (int length : new int[] {12_278, 12_279, 12_280, 40_000, 40_001, 40_002}) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      Value sent = Value.tuple(Value.list(Value.of(bytes), Value.of(bytes.clone())));
      assertThat(written(sent)).isEqualTo(pickle(sent)).hasSize((int) TRUSTED.textLength(sent, 1 << 20));
      assertThat(Value.tuple(firstArgument(TRUSTED, pickle(sent)))).isEqualTo(sent);
    }
  }

  @Test
  void aReferenceIsAProxy() {
    Value reference = new RefValue("jobs", "queue", 7);
    assertThat(firstArgument(TRUSTED, written(Value.tuple(reference)))).isEqualTo(reference);
  }

  @Test
  void theWishForPicklesIsABool() {
    RawClient client = stranger();
    byte[] challenge = client.challenge();
    byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
    assertThat(client.prove(new JsonObject().put("pickles", "yes"), challenge, nonce,
        AuthProof.client(RawClient.KEY, challenge, nonce)).getString("message"))
        .isEqualTo("BadArguments: \"pickles\" must be true or false");
  }
}
