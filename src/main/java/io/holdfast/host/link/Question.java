package io.holdfast.host.link;

import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** A {@link Message} as a call of the host at another node. */
@ApiStatus.Internal
public final class Question<A> extends PromisedCall {
  private final Message<A> message;

  /** @param partition that which it is about; 0 if it is about the whole node */
  public Question(int partition, Message<A> message) {
    super(CallTarget.of(""), MessageCodec.topic(message.getClass(), partition),
        Arguments.positional(MessageCodec.components(message).toArray(Value[]::new)), Caller.anonymous());
    this.message = message;
  }

  /** The answer, as the type that the message declares. */
  public Future<A> reply() {
    return answer().map(value -> MessageCodec.readAnswer(message, value));
  }
}
