package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.call.CallSpan;
import io.holdfast.value.Value;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs in place of a call inside a transaction. It has no request id and never leaves this host, because only the
 * outermost call is repeated, with all of its inner calls.
 */
@ApiStatus.Internal
public final class InnerCall extends Call {
  /** Who has made an inner call, and who gets its result. */
  public enum Role {
    OF_CODE,
    /** A later call of its batch, or the method that has made the batch, gets the result. */
    OF_BATCH,
    /** The client of its batch gets the result, so what it removes goes back unless the client confirms. */
    FOR_CLIENT
  }

  public final Call original;
  public final CallFrame frame;
  public final Role role;
  /** How many calls of its batch have run. */
  int index;
  final Consumer<Call> routes;

  InnerCall(CallFrame caller, Call original, Consumer<Call> routes, Role role) {
    super(original.data().withCaller(new Caller(original.caller().session(), original.caller().holder(),
        NOT_REPEATED, 0)));
    this.original = original;
    this.routes = routes;
    this.role = role;
    frame = new CallFrame(caller.transaction, caller, this);
    madeBy(caller.transaction.call.author());
    passesWith(original.rights());
    reachOthersBy(routes);
  }

  /** The call as its maker has made it. */
  public static Call asMade(Call call) {
    return call instanceof InnerCall inner ? inner.original : call;
  }

  public boolean isOfBatch() {
    return role != Role.OF_CODE;
  }

  /** The object that its batch was sent to. */
  public String batchName() {
    return frame.parent.call.target().name();
  }

  int index() {
    return index;
  }

  /**
   * The call cannot be part of a transaction. It then runs by itself, unless a batch has made it. Callable from any
   * thread.
   *
   * @param why as in "it takes no batch, because …"
   */
  public void stayOutside(String why) {
    if (isOfBatch()) {
      fail(new BadArguments("'" + target().name() + "' cannot run this call in a batch, because " + why));
    } else {
      frame.transaction.root.resume(() -> frame.transaction.letOut(this));
    }
  }

  void runOutside() {
    CallFrame.keepOutside(original);
    routes.accept(original);
  }

  /** The transaction answers only the original, so that has to end the span. */
  @Override
  public void tracedBy(CallSpan begun) {
    super.tracedBy(begun);
    original.tracedBy(begun);
  }

  /** The answer of an object that has joined goes to the transaction directly. So this one had no effect. */
  @Override
  protected void answered(Value result, HoldfastException failure) {
    frame.transaction.root.resume(() -> frame.transaction.answeredAside(this, result, failure));
  }
}
