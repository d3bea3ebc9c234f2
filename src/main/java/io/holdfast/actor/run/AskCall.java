package io.holdfast.actor.run;

import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.transaction.InnerCall;

/** The question of one actor to another. It may change nothing. */
final class AskCall extends PromisedCall {
  AskCall(CallData data) {
    super(data);
  }

  static boolean isOne(Call call) {
    return InnerCall.asMade(call) instanceof AskCall;
  }
}
