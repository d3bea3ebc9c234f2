package io.holdfast.actor.run;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.CallData;
import io.holdfast.model.PromisedCall;
import org.jetbrains.annotations.ApiStatus;

/** The question of one actor to another. It may change nothing. */
@ApiStatus.Internal
public final class AskCall extends PromisedCall {
  AskCall(CallData data) {
    super(data);
  }

  /** The error for a question that does not only read. */
  public static BadArguments changes(CallData question) {
    return new BadArguments("ask is for operations that only read, and " + question.target().name() + "."
        + question.operation() + " does not, so it had no effect. Use send: that happens once, and only if the "
        + "sending operation succeeds");
  }
}
