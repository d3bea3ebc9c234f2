package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/** The router, as the parts see it that it uses itself. Thread-safe. */
@ApiStatus.Internal
public interface Routes {
  /** Sends a call of trusted code to the place where it runs, at any node. */
  void call(Call call);

  /** Runs a call of another node. Returns false if its object is not here; the call is not answered then. */
  boolean callHere(Call call);

  /** Runs a call that an actor makes with {@code ask}, if its operation only reads. */
  Future<Value> read(CallData question);

  /** The error for a question that does not only read. */
  static BadArguments refusalOfRead(CallData question) {
    return new BadArguments("ask is for operations that only read, and " + question.target().name() + "."
        + question.operation() + " does not, so it had no effect. Use send: that happens once, and only if the "
        + "sending operation succeeds");
  }

  /** Whether the host has begun to take calls. */
  boolean isOpen();

  /** Whether it has stopped to. */
  boolean isClosed();
}
