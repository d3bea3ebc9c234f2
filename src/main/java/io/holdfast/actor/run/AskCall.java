package io.holdfast.actor.run;

import io.holdfast.model.CallData;
import io.holdfast.model.PromisedCall;

/** The question of one actor to another. It may change nothing. */
final class AskCall extends PromisedCall {
  AskCall(CallData data) {
    super(data);
  }
}
