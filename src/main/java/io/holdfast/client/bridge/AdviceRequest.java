package io.holdfast.client.bridge;

import io.holdfast.client.BridgeAddress;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameOutput;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;

/** Asks one host whether this client should move there, on a connection of its own. It has no effect at the host. */
final class AdviceRequest implements FrameDecoder.Sink {
  private static final int FRAME_LIMIT = 4_096;
  /** The host takes up to 3 s to decide. */
  private static final long LONGEST_MS = 5_000;

  private final BridgeAddress address;
  private final byte[] key;
  private final byte[] nonce = CallFrames.nonce();
  private final String node;
  private final boolean missesLeader;
  private final Promise<Boolean> advice = Promise.promise();
  private final FrameDecoder decoder = new FrameDecoder(FRAME_LIMIT, this);
  private HostSocket socket;
  private byte[] challenge;

  /** @param node the client's host @param missesLeader whether that says so; otherwise it is silent */
  AdviceRequest(BridgeAddress address, byte[] key, String node, boolean missesLeader) {
    this.address = address;
    this.key = key;
    this.node = node;
    this.missesLeader = missesLeader;
  }

  /** @return true only if the host has the key and says so; never fails */
  Future<Boolean> send(ContextInternal context, BridgeDialer dialer) {
    long deadline = context.setTimer(LONGEST_MS, late -> cancel());
    dialer.connect(address).onFailure(unreachable -> cancel()).onSuccess(connected -> {
      socket = connected;
      socket.open(this::received, this::cancel);
      write(DictValue.of("op", "hello"));
      advice.future().onComplete(done -> connected.close());
    });
    return advice.future().onComplete(done -> context.owner().cancelTimer(deadline));
  }

  void cancel() {
    advice.tryComplete(false);
  }

  private void write(DictValue body) {
    FrameOutput out = new FrameOutput(FRAME_LIMIT);
    CallFrames.auth(out, 1, body);
    socket.write(out.take(), () -> { });
  }

  private void received(Buffer buffer) {
    try {
      decoder.feed(buffer.getBytes(), 0, buffer.length());
    } catch (BadLength | MalformedValue | IllegalArgumentException | FrameOutput.FrameTooLong noBridge) {
      cancel();
    }
  }

  @Override
  public boolean frame(byte[] bytes, int offset, int length) {
    if (!(ValueJson.fromBytes(bytes, offset, length) instanceof DictValue frame
        && frame.get("body") instanceof DictValue body)) {
      cancel();
    } else if (challenge == null) {
      challenge = Welcome.bytes(body, "challenge");
      write(DictValue.of("op", "advise", "nonce", AuthProof.base64(nonce),
          "proof", AuthProof.base64(AuthProof.client(key, challenge, nonce)), "user", address.user().orElse(null),
          "node", node, "leader", missesLeader ? false : null));
    } else {
      advice.tryComplete(Value.of(true).equals(body.get("move"))
          && AuthProof.matches(AuthProof.server(key, challenge, nonce), Welcome.bytes(body, "proof")));
    }
    return true;
  }
}
