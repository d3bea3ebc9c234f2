package io.holdfast.host.link;

import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** What one node asks another for its own sake, and not for a client. */
@ApiStatus.Internal
public final class Question extends PromisedCall {
  /** @param topic one that the other node answers, see {@link NodeLink#answer} */
  public Question(String topic, Value... arguments) {
    super(CallTarget.of(""), topic, Arguments.positional(arguments), Caller.anonymous());
  }
}
