package io.holdfast.actor.scope;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.UnreadableResults;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Decides whether a stored call has failed, or waits for another version of its class. */
@ApiStatus.Internal
public final class UnfitCalls {
  private UnfitCalls() {
  }

  /**
   * Returns the error for an operation that has thrown. If it cannot read its arguments, some version of the class has
   * written them, and may be deployed again. But this version may have returned null for a continuation that takes a
   * primitive, which fails as it would in Java.
   */
  public static Throwable errorOf(Throwable failure, ActorSite home, Activation activation,
      Supplier<Arguments> arguments) {
    OperationModel operation = activation.operation();
    Call call = activation.call();
    if (!activation.waitsForCode() || activation.isContinuation() && operation.unboxesNull(call.arguments())) {
      return failure;
    }
    try {
      operation.checkForActor(arguments.get(), null);
      return failure;
    } catch (RuntimeException unfit) {
      if (activation.isContinuation()) {
        return UnreadableResults.declined(home, activation, unfit.getMessage());
      }
      return HoldfastException.about(home.actorClass().name(), false, new Unavailable(call + " waits for a class "
          + "that can read its arguments (" + unfit.getMessage() + "); deploy one, or discard it with "
          + "'holdfast failed'"));
    }
  }
}
