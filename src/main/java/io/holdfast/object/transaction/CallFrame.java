package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.model.Origin;
import io.holdfast.object.Failures;
import io.holdfast.object.Participant;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One call of a transaction. It is over when its code has ended, and so have the calls that this code has made. The
 * fields are guarded by the transaction.
 */
@ApiStatus.Internal
public final class CallFrame implements Origin.Scope {
  /** How far its method is. Once it is {@code DECIDED}, nothing can change the outcome of its code. */
  enum Progress { RUNNING, RETURNED, DECIDED }

  public final Transaction transaction;
  /** The call that its object runs. */
  public final Call call;
  final CallFrame parent; // null for the outermost

  volatile Participant object; // null until it runs
  volatile Origin origin; // null unless a user's code runs
  boolean onlyReads;
  int firstSavepoint;
  int number; // in the order in which the calls begin

  ArrayDeque<InnerCall> queued; // null before its first call
  InnerCall active; // null for none
  int expected; // calls that its code has made, and that have neither their answer nor gone outside
  volatile int made; // all calls of its code

  private volatile Future<?> returned; // null until its method has
  volatile boolean wasDecidedAtReturn;
  private HoldfastException uncaught; // of one of its calls; null for none
  /** The failures that its code could catch, in their order, as in {@link #watch}. */
  private Map<Throwable, Supplier<Throwable>> failedCalls = Map.of();
  volatile boolean hasCodeEnded;
  Value result;
  HoldfastException failure;
  boolean keepsChanges; // in spite of its failure
  boolean isOver;

  CallFrame(Transaction transaction, CallFrame parent, Call call) {
    this.transaction = transaction;
    this.parent = parent;
    this.call = call;
    onlyReads = parent != null && parent.onlyReads;
  }

  /** The frame whose code has made the call; null if that code begins no transactions, or the call came by wire. */
  public static CallFrame thatMade(Call call) {
    Origin.Scope scope = call.origin() == null || call.isOutsideTransaction() ? null : call.origin().scope();
    return scope instanceof ExpectedCall expected ? expected.frame : (CallFrame) scope;
  }

  public boolean isOutermost() {
    return parent == null;
  }

  /** A user's code is about to run. Returns the origin of its calls. */
  public Origin begin(Origin operation, boolean reads) {
    onlyReads |= reads;
    Origin inFrame = operation.in(this);
    origin = inFrame;
    return inFrame;
  }

  @Override
  public Origin.Expected expect(Promise<Object> answer, ContextInternal context) {
    return transaction.expect(this) ? new ExpectedCall(this, answer, context) : null;
  }

  @Override
  public void watch(Throwable why, Supplier<Throwable> overlooked) {
    synchronized (transaction) {
      Supplier<Throwable> others = failedCalls.get(why); // null if the call has stayed outside
      if (others != null) {
        failedCalls.put(why, () -> others.get() instanceof Throwable first ? first : overlooked.get());
      }
    }
  }

  @Override
  public int steps() {
    return made + (progress() == Progress.DECIDED ? 1 : 0);
  }

  @Override
  public void returned(Object outcome) {
    Future<?> its = outcome instanceof Future<?> later ? later : Future.succeededFuture();
    wasDecidedAtReturn = its.isComplete();
    returned = its;
  }

  /** @param isTooLate whether the outcome of its code was decided before, so that nothing can catch the failure */
  void callFailed(Throwable why, boolean isTooLate) {
    if (isTooLate) {
      failWith(why);
    } else {
      failedCalls = failedCalls.isEmpty() ? new LinkedHashMap<>() : failedCalls;
      failedCalls.putIfAbsent(why, () -> null); // a blocking call throws it, and has no Future to watch
    }
  }

  /** Its code and its calls have ended. It fails with the first failure that the code has not received. */
  void failIfOverlooked() {
    for (Supplier<Throwable> each : failedCalls.values()) {
      if (each.get() instanceof Throwable overlooked) {
        failWith(overlooked);
      }
    }
  }

  private void failWith(Throwable why) {
    if (uncaught == null) {
      uncaught = Failures.of(why);
      if (hasCodeEnded) {
        end(result, failure, keepsChanges);
      }
    }
  }

  boolean hasFailedCalls() {
    return uncaught != null || !failedCalls.isEmpty();
  }

  Progress progress() {
    Future<?> its = returned;
    return hasCodeEnded || its != null && its.isComplete() ? Progress.DECIDED
        : its != null ? Progress.RETURNED : Progress.RUNNING;
  }

  /** Its code has ended. A failure that nobody could catch becomes its own. */
  void end(Value value, HoldfastException why, boolean keeps) {
    boolean inherits = uncaught != null && (why == null || keeps);
    hasCodeEnded = true;
    result = value;
    failure = inherits ? uncaught : why;
    keepsChanges = keeps && !inherits;
  }

  /**
   * Takes a call that its code has made. Callable from any thread.
   *
   * @param routes gets an {@link InnerCall} to run at this host, or the call itself if it stays outside
   */
  public void take(Call made, Consumer<Call> routes) {
    transaction.submit(new InnerCall(this, made, routes, InnerCall.Role.OF_CODE));
  }

  /** The transaction does not wait for this call of its code. Callable from any thread. */
  public static void keepOutside(Call made) {
    made.stayOutsideTransaction();
    if (made.origin() != null && made.origin().scope() instanceof ExpectedCall expected) {
      expected.close();
    }
  }

  /**
   * Whether a failure may yet take back the later of two calls of one object, and not the earlier: some call that is
   * still open has begun between them.
   *
   * @param running the call of that object that runs now
   */
  public static boolean mayGoBackBetween(Call earlier, Call later, Call running) {
    CallFrame open = running instanceof InnerCall inner ? inner.frame : null;
    while (open != null && open.number > numberOf(later)) {
      open = open.parent;
    }
    return open != null && open.number > numberOf(earlier);
  }

  private static int numberOf(Call call) {
    return call instanceof InnerCall inner ? inner.frame.number : 0;
  }

  boolean hasFailed() {
    return failure != null && !keepsChanges;
  }

  /** Whether its changes are gone because of its own failure, or that of a call that led to it. */
  boolean isTakenBack() {
    CallFrame each = this;
    while (each != null && !each.hasFailed()) {
      each = each.parent;
    }
    return each != null;
  }
}
