package io.holdfast.client.bridge;

import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.object.BusCall;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.DictValue;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.CallFields;
import io.holdfast.wire.FrameOutput;
import io.holdfast.wire.Json;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/** What a client writes to a bridge. */
@ApiStatus.Internal
public final class CallFrames {
  static final String AUTH = "holdfast.auth";
  private static final String OBJECT = "holdfast.object.";
  private static final String OBJECTS = "holdfast.objects";
  private static final String CANCEL = "holdfast.cancel";
  private static final byte[] PING = Json.ascii("{\"type\":\"ping\"}");
  private static final byte[] SEND = Json.ascii("{\"type\":\"send\",\"address\":");
  private static final byte[] REPLY = Json.ascii(",\"replyAddress\":\"");
  private static final byte[] BODY = Json.ascii("\",\"body\":");
  private static final byte[] CANCEL_BODY = Json.ascii(",\"body\":{\"replyAddress\":\"");
  private static final byte[] RECEIVED =
      Json.ascii("{\"type\":\"send\",\"address\":\"holdfast.received\",\"body\":{\"call\":");
  private static final byte[] CANCEL_END = Json.ascii("\"}}");

  private CallFrames() {
  }

  /**
   * @param of the call. If it is a message of the event bus, it keeps its own session, or has none
   * @throws FrameOutput.FrameTooLong when it does not fit a frame
   * @throws io.holdfast.value.MalformedValue when an argument is nested too deep; nothing is left of it then
   */
  public static void call(FrameOutput out, Call of, CallData call, long number, long nowMs, Welcome host) {
    String name = call.target().name();
    out.frame(host.isBinary(), json -> {
      json.raw(SEND).text(name.isEmpty() ? OBJECTS : OBJECT + name).raw(REPLY).number(number).raw(BODY);
      CallFields.write(json, call, nowMs, of instanceof BusCall ? Objects.toString(of.caller().session(), "") : null);
      json.raw('}');
    });
  }

  public static void cancel(FrameOutput out, long number) {
    out.begin().raw(SEND).text(CANCEL).raw(CANCEL_BODY).number(number).raw(CANCEL_END).end();
  }

  /** The program has the result of that call. Nobody answers. */
  public static void received(FrameOutput out, long callId) {
    out.begin().raw(RECEIVED).number(callId).raw('}').raw('}').end();
  }

  public static void ping(FrameOutput out) {
    out.frame(PING, 0, PING.length);
  }

  /** A message of the handshake or the goodbye. */
  public static void auth(FrameOutput out, long number, DictValue body) {
    out.begin().raw(SEND).text(AUTH).raw(REPLY).number(number).raw(BODY).value(body).raw('}').end();
  }

  public static byte[] nonce() {
    return RandomBytes.of(AuthProof.CHALLENGE_BYTES);
  }
}
