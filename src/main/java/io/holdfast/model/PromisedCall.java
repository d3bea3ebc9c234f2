package io.holdfast.model;

import io.holdfast.error.HoldfastException;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.jetbrains.annotations.ApiStatus;

/** A call whose answer completes a future, on the thread that answers the call. */
@ApiStatus.Internal
public class PromisedCall extends Call {
  private final Promise<Value> answer = Promise.promise();

  public PromisedCall(CallData data) {
    super(data);
  }

  /** A call without a deadline. */
  public PromisedCall(CallTarget target, String operation, Arguments arguments, Caller caller) {
    super(target, operation, arguments, caller, NO_DEADLINE);
  }

  /** A call that runs in place of the original: cancelling the original cancels it. Its answer must be passed on. */
  public static PromisedCall inPlaceOf(Call original, CallData data) {
    PromisedCall call = new PromisedCall(data) {
      @Override
      public HoldfastException refusalOf(Value result) {
        return original.refusalOf(result);
      }

      @Override
      public boolean isBinary() {
        return original.isBinary();
      }

      @Override
      public boolean mayHaveCopies() {
        return super.mayHaveCopies() || original.mayHaveCopies();
      }

      @Override
      public boolean confirms() {
        return original.confirms();
      }

      @Override
      public void toConfirm() {
        super.toConfirm();
        original.toConfirm();
      }

      @Override
      public void markReplay() {
        super.markReplay();
        original.markReplay();
      }
    };
    call.madeBy(original.author());
    call.passesWith(original.rights());
    original.onCancel(call::cancel);
    return call;
  }

  /** The answer; fails with a {@link HoldfastException}. */
  public final Future<Value> answer() {
    return answer.future();
  }

  @Override
  protected final void answered(Value result, HoldfastException failure) {
    if (failure == null) {
      answer.complete(result);
    } else {
      answer.fail(failure);
    }
  }
}
