package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.call.ShownResults;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.holdfast.wire.FrameOutput.FrameTooLong;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** A call that came over HTTP. Its answer completes a future on the event loop of its request. */
final class HttpCall extends Call {
  /** JSON takes at most so many bytes for each unit of {@link Weight}: below that nothing has to be measured. */
  private static final int MOST_PER_WEIGHT = 16;
  private static final int ENVELOPE = 20;

  private final Context context;
  private final int longestAnswer;
  private final Promise<Value> answer = Promise.promise();
  private volatile boolean clientHasGone;
  private volatile boolean revoked;
  private Type plainResult; // null if the answer has tags
  private Type taggedResult; // null unless the answer has only what this type shows

  /** The session of the sign-in, to which most calls do not belong; null for the host's own calls. */
  String session;
  Encoder.Undeclared undeclared = Encoder.Undeclared.HIDDEN;

  /** @param longestAnswer in bytes of JSON */
  HttpCall(CallData data, Context context, int longestAnswer) {
    super(data);
    this.context = context;
    this.longestAnswer = longestAnswer;
  }

  Future<Value> answer() {
    return answer.future();
  }

  /**
   * The client has disconnected: the call is cancelled, and removes nothing any more. If it has a number or an
   * idempotency key, it goes on, and the client can ask for its answer again.
   */
  void clientGone() {
    if (!caller().repeatable() && data().idempotencyKey() == null) {
      clientHasGone = true;
      cancel();
    }
  }

  /** The client's user or token is valid no more. A call that still waits fails with {@link Denied}. */
  void revoke() {
    revoked = true;
    cancel();
  }

  @Override
  public HoldfastException refusalOf(Value result) {
    if (clientHasGone) {
      return new Cancelled(this + " had no effect: its client has disconnected");
    }
    try {
      requireFit(ShownResults.areWanted(this) ? ShownResults.shown(result) : result);
      return null;
    } catch (FrameTooLong | MalformedValue e) {
      return tooLarge("had no effect", e);
    }
  }

  /** The limit applies to the tagged form, so that a call has the same outcome on every route. */
  private void requireFit(Value result) {
    long room = (longestAnswer - ENVELOPE) / MOST_PER_WEIGHT;
    if (Weight.of(result, room) >= room) {
      tagged(result);
    }
  }

  /** From now on, the answer is plain JSON of this type. Call it on the event loop of the request. */
  void answerPlainly(Type result) {
    plainResult = result;
  }

  /** As {@link #answerPlainly}, but the answer keeps its tags. */
  void answerWithin(Type result) {
    taggedResult = result;
  }

  /** The error for an answer that cannot be sent. @param outcome what became of the call itself */
  TooLarge tooLarge(String outcome, RuntimeException why) {
    return new TooLarge(this + " " + outcome + ": its answer is " + why.getMessage() + ", the limit. Ask for less at a "
        + "time, or use the bridge");
  }

  /** The answer as JSON. Throws what {@link HttpAnswers#encoded} does. */
  Buffer encoded(Value result) {
    if (plainResult == null) {
      return tagged(taggedResult == null ? result : ShownResults.narrowed(result, taggedResult, undeclared));
    }
    Value shown = ShownResults.shown(result);
    requireFit(shown);
    if (shown != result) {
      reportDropped(ShownResults.whole(result));
    }
    return new JsonObject().put("result", Encoder.plain(shown, plainResult, undeclared)).toBuffer();
  }

  /** Only the whole form says which fields a worker has left out. */
  private void reportDropped(Value whole) {
    try {
      Encoder.tagged(whole, plainResult, undeclared);
    } catch (MalformedValue tooDeep) {
      // The caller gets the other form, so the call must not fail.
    }
  }

  private Buffer tagged(Value result) {
    return HttpAnswers.encoded(DictValue.of("result", result), longestAnswer);
  }

  @Override
  public Source source() {
    return new Source("http", session);
  }

  @Override
  protected void answered(Value result, HoldfastException failure) {
    context.runOnContext(here -> {
      if (failure == null) {
        answer.complete(result);
      } else if (revoked && failure instanceof Cancelled) {
        answer.fail(new Denied(this + " was cancelled: its token is revoked or has expired, or its user was removed or "
            + "has another key; ask an operator of the host"));
      } else {
        answer.fail(failure);
      }
    });
  }
}
