package io.holdfast.actor.run;

import io.holdfast.model.CallData;
import io.holdfast.model.PromisedCall;
import org.jetbrains.annotations.ApiStatus;

/** The question of one actor to another. It may change nothing. */
@ApiStatus.Internal
public final class AskCall extends PromisedCall {
  AskCall(CallData data) {
    super(data);
  }
}
