package io.holdfast.bench.peers;

import io.holdfast.wire.AuthProof;
import io.holdfast.wire.FrameDecoder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** {@code add} of Holdfast's counters, over the bridge. The reply address of a request is its slot. */
final class BridgeTalk implements Talk {
  private static final int LONGEST = 1 << 20;
  private static final byte[] SUCCESS = "{\"type\":\"message\",\"address\":\"".getBytes(StandardCharsets.US_ASCII);

  private final FrameDecoder decoder = new FrameDecoder(LONGEST, this::read);
  private final byte[] key;
  private final byte[][] requests;
  private Promise<JsonObject> greeting;
  private Sink sink;

  BridgeTalk(byte[] key, List<String> counters) {
    this.key = key;
    requests = new byte[counters.size()][];
    Arrays.setAll(requests, slot -> frame("holdfast.object." + counters.get(slot), Integer.toString(slot),
        JsonObject.of("op", "add", "args", JsonArray.of(1))).getBytes());
  }

  private static Buffer frame(String address, String replyAddress, JsonObject body) {
    Buffer json = JsonObject.of("type", "send", "address", address, "replyAddress", replyAddress, "body", body)
        .toBuffer();
    return Buffer.buffer().appendInt(json.length()).appendBuffer(json);
  }

  @Override
  public Future<Void> greet(NetSocket socket) {
    byte[] nonce = new byte[AuthProof.CHALLENGE_BYTES];
    return ask(socket, new JsonObject().put("op", "hello")).compose(challenge -> {
      byte[] proof = AuthProof.client(key, Base64.getDecoder().decode(challenge.getString("challenge")), nonce);
      return ask(socket, new JsonObject().put("op", "prove").put("nonce", Base64.getEncoder().encodeToString(nonce))
          .put("proof", Base64.getEncoder().encodeToString(proof)));
    }).mapEmpty();
  }

  private Future<JsonObject> ask(NetSocket socket, JsonObject body) {
    greeting = Promise.promise();
    socket.write(frame("holdfast.auth", "greeting", body));
    return greeting.future();
  }

  @Override
  public byte[] request(int slot) {
    return requests[slot];
  }

  @Override
  public void received(byte[] bytes, Sink answers) {
    sink = answers;
    decoder.feed(bytes, 0, bytes.length);
  }

  private boolean read(byte[] bytes, int offset, int length) {
    if (!Arrays.equals(bytes, offset, offset + Math.min(length, SUCCESS.length), SUCCESS, 0, SUCCESS.length)) {
      throw new IllegalStateException("refused: " + new String(bytes, offset, length, StandardCharsets.UTF_8));
    } else if (greeting == null) {
      sink.answered(slot(bytes, offset + SUCCESS.length));
    } else {
      Promise<JsonObject> asked = greeting;
      greeting = null;
      asked.complete(new JsonObject(new String(bytes, offset, length, StandardCharsets.UTF_8)).getJsonObject("body"));
    }
    return true;
  }

  private static int slot(byte[] bytes, int from) {
    int slot = 0;
    for (int at = from; bytes[at] != '"'; at++) {
      slot = slot * 10 + bytes[at] - '0';
    }
    return slot;
  }
}
