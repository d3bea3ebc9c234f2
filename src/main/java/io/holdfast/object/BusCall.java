package io.holdfast.object;

import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Caller;
import io.holdfast.model.call.TraceContext;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.value.Weight;
import io.holdfast.wire.BusJson;
import io.holdfast.wire.CallFields;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call that came as a JSON message over the event bus: the public contract of the object addresses.
 *
 * <p>The message is the JSON object that {@link CallFields} describes. The reply is {@code {"result": …}}; a failure is
 * a {@code ReplyException} whose code is the error's number and whose message is {@code "Label: what went wrong"}, for
 * the object's own exceptions {@code "Failed: Type: message"}.
 */
@ApiStatus.Internal
public final class BusCall extends Call {
  /** An answer is copied several times on its way to a {@code JsonObject}. */
  private static final long HEAVIEST_ANSWER = Runtime.getRuntime().maxMemory() / 4;

  private final Message<?> message;
  private final boolean isAtItsAddress;

  private BusCall(Message<?> message, CallData data, boolean isAtItsAddress) {
    super(data);
    this.isAtItsAddress = isAtItsAddress;
    this.message = message;
  }

  /**
   * Reads a message and hands the call on, or refuses the message with what is wrong with it.
   *
   * @param sent its body; a message that has not been sent yet does not tell it itself
   */
  public static void receive(Message<?> message, Object sent, String object, long nowMs, Consumer<Call> next) {
    receive(message, sent, object, nowMs, false, next);
  }

  /** As above, for the object's own address. If there is no such object, that fails as any address without handlers. */
  public static void receiveAtItsAddress(Message<?> message, Object sent, String object, long nowMs,
      Consumer<Call> next) {
    receive(message, sent, object, nowMs, true, next);
  }

  private static void receive(Message<?> message, Object sent, String object, long nowMs, boolean isAtItsAddress,
      Consumer<Call> next) {
    BusCall call;
    try {
      if (!(sent instanceof JsonObject body)) {
        throw new BadArguments("a call is a JSON object {\"op\": …, \"args\": …}");
      }
      call = new BusCall(message, read(body, message, object, nowMs), isAtItsAddress);
    } catch (BadArguments | IllegalArgumentException | MalformedValue | EncodeException e) {
      refuse(message, new BadArguments("a call of '" + object + "' is malformed: " + e.getMessage()));
      return;
    } catch (HoldfastException e) {
      refuse(message, e);
      return;
    }
    next.accept(call);
  }

  private static CallData read(JsonObject body, Message<?> message, String object, long nowMs) {
    MultiMap headers = message.headers();
    CallFields fields = new CallFields();
    fields.traceParent = headers.get(TraceContext.PARENT); // where the tracer of Vert.x puts them
    fields.traceState = headers.get(TraceContext.STATE);
    fields.baggage = headers.get(TraceContext.BAGGAGE);
    try (JsonParser in = BusJson.tokens(body)) {
      in.nextToken();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        in.nextToken();
        fields.read(name, in);
      }
    } catch (IOException e) {
      throw ValueJson.malformed(e);
    }
    if (message.replyAddress() != null && (fields.timeoutMs == Call.NO_DEADLINE || BusSender.isKnown(message))) {
      fields.timeoutMs = Math.min(fields.timeoutMs, BusSender.patienceMs(message));
    }
    Caller caller = fields.session == null ? Caller.anonymous()
        : new Caller(fields.session, fields.holder, fields.callId, fields.floor, fields.open);
    return fields.call(object, caller, nowMs);
  }

  @Override
  public Source source() {
    return new Source("event bus", caller().session());
  }

  /** A sender also stops waiting when its verticle is undeployed. */
  @Override
  public HoldfastException refusalOf(Value result) {
    return message.replyAddress() != null && !caller().repeatable() && BusSender.patienceMs(message) == 0
        ? new Timeout(this + " had no effect: its sender no longer waits for the reply") : super.refusalOf(result);
  }

  @Override
  protected void answered(Value result, HoldfastException failure) {
    if (failure == null && Weight.of(result, HEAVIEST_ANSWER) >= HEAVIEST_ANSWER) {
      refuse(message, new TooLarge(this + " has run, but its answer would take too much of the host's heap; request it "
          + "in parts"));
    } else if (failure == null) {
      message.reply(new JsonObject().put("result", BusJson.tree(result)));
    } else if (isAtItsAddress && failure instanceof HoldfastException.NoSuchObject
        && target().name().equals(failure.about())) { // not another
      message.reply(new ReplyException(ReplyFailure.NO_HANDLERS, failure.toString()));
    } else if (failure instanceof Timeout) {
      refuse(message, failure.reworded(failure.getMessage() + ". A request ends just before its send timeout. To wait "
          + "longer, raise that; on a node without Holdfast, also give the call a \"timeout\""));
    } else {
      refuse(message, failure);
    }
  }

  /** Answers a message with a failure. */
  public static void refuse(Message<?> message, HoldfastException failure) {
    message.fail(failure.code().number(), failure.toString());
  }
}
