package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.transaction.Drafts;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Who;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A shared object whose operations run the code of a user's class: a plain class, or an actor. That code may call other
 * objects, and may answer later. Its calls carry an {@link Origin}, so that a cycle is refused.
 *
 * @param <F> the type of its facts
 */
@ApiStatus.Internal
public abstract class UserObject<F> extends SharedObject<F> {
  private Origin origin; // the latest operation; null before the first, and if it is forgotten
  private OperationContext context; // likewise
  private long operations; // so far

  /** A call that waits for its turn. @param sinceMs on the host's clock */
  public record Queued(Call call, long sinceMs) {
  }

  /** The answer of an earlier call: a failure, or the result if that is null. */
  public record Replay(Value result, HoldfastException failure) {
  }

  /**
   * Looks for the answer of the first call with this call's idempotency key. No turn runs meanwhile. If it finds none,
   * the operation runs next, and the object keeps its answer. A failure refuses the call. Completes on any thread.
   */
  protected Future<Optional<Replay>> replayOf(Call call, OperationModel operation) {
    throw IdempotencyKey.refusalOf(call);
  }

  /** As {@link #replayOf}, for an object whose transactions keep its answers elsewhere. */
  protected final Future<Optional<Replay>> replayOfTransaction(Call call, OperationModel operation) {
    return turn().participant().replayOf(call, operation);
  }

  /** Comes before a call is matched with an operation. It may refuse the call, or {@linkplain #holdUntil hold} it. */
  protected void prepare(Call call) {
  }

  /** Takes over a call that needs no turn, and returns whether it has. */
  protected boolean answersBesideTurns(Call call) {
    return false;
  }

  @Override
  protected Value valueOf(Call call, OperationModel operation, Object result) {
    return result == PlainMethod.ITSELF ? ownReference() : operation.resultValue(result);
  }

  public final RefValue ownReference() {
    LiveObject live = turn().live();
    return new RefValue(live.name, live.type.name(), live.incarnation);
  }

  /** Whether it was made as a singleton or a durable object, and not taken over from a registered class. */
  protected final boolean isMarkedStanding() {
    return turn().live().options.atCreation.entries().containsKey(HostNotes.STANDING);
  }

  protected final TypeModel ownModel() {
    return turn().live().type.model();
  }

  /** Whether the Future of an operation is awaited. */
  protected final boolean awaitsOperation() {
    return turn().turns().pending() != null;
  }

  /** Throw the result from {@link #prepare}: no turn runs until the future is complete, and then that call again. */
  protected final RuntimeException holdUntil(Future<?> over) {
    return new PageFault(over);
  }

  /**
   * Gives the object the operations of a class, and the context for its code.
   *
   * @param model null to have none again
   */
  protected final void become(TypeModel model, ContextInternal code) {
    LiveObject live = turn().live();
    live.type = model == null ? ObjectType.ofStanding(live.type.name()) : live.type.withModel(model.named(
        live.type.name()));
    live.host.runCodeOn(code);
  }

  /** Runs the body as a turn of its own, or queues it. */
  protected final void nextTurn(Runnable body) {
    turn().next(body);
  }

  /** What the body commits is part of this turn, but not a change of the running call. */
  protected final void besideCall(Runnable body) {
    turn().inNameOf(null, body);
  }

  /** For an object that passes its calls on: the journal gets the true answer of the running call. */
  protected final void keepAnswer() {
    if (turn().passed() != null) {
      turn().passed().changesState();
    }
  }

  /** Runs the user's code. @return its result, which may be a Future */
  protected abstract Object perform(OperationModel operation, Arguments arguments) throws Throwable;

  @Override
  protected abstract HoldfastException ran(OperationModel operation);

  /** Whether its changes can wait for the end of a transaction, and be taken back. */
  protected boolean joinsTransactions() {
    return false;
  }

  /** It has become a member of a transaction. From now on {@link #ran} adds to these, and commits nothing. */
  protected Drafts drafts() {
    throw new IllegalStateException("'" + objectName() + "' joins no transactions");
  }

  /** Whether the calls of this operation join it in a transaction. */
  protected boolean beginsTransaction(OperationModel operation) {
    return joinsTransactions();
  }

  /** The error for a batch: what such code does cannot be undone. */
  protected abstract BadArguments takesNoBatch(String name);

  /** Returns a fact of its snapshot with all its parts, for a watcher. Returns null if some are only on disk. */
  protected Object whole(Object fact) {
    return fact;
  }

  @Override
  protected final Origin origin() {
    return origin;
  }

  @Override
  protected boolean keepsDeadlines() {
    return false;
  }

  /**
   * Who waits while the Future of an operation is awaited.
   *
   * @return null if none is, or if such an operation changes the object as it goes, so that nobody may look meanwhile
   */
  protected Who whoAwaits(int most) {
    return null;
  }

  /** The Future that the call's operation has returned is awaited from now on. */
  protected void awaits(Call call) {
  }

  /** That Future has completed, and the call is about to be answered. */
  protected void hasAwaited(Call call) {
  }

  /** The calls whose Futures are awaited, if it keeps track of them. */
  protected Collection<? extends RunningCall> runningCalls() {
    return List.of();
  }

  /** The object has ended or is broken, so no Future is awaited any more. */
  protected void stopsAwaiting() {
  }

  /** What the operator should know of it, while it {@linkplain #isInUse is in use}. */
  protected Optional<Stuck> finding() {
    return Optional.empty();
  }

  /** The operation that is awaited, for people; null if there is none. */
  protected String awaitedLabel() {
    return null;
  }

  /** The operation of a call that the user's class does not have, such as one of the host; null if there is none. */
  protected OperationModel ofHost(Call call) {
    return null;
  }

  /** The calls that wait for their turn, the next one first. */
  public final Stream<Queued> queued() {
    return Stream.concat(turn().participant().waiting(), turn().turns().calls());
  }

  /** The call whose operation begins or ends now. */
  protected final Call running() {
    return turn().current();
  }

  /** Gives the record of the present turn this stamp, which may be null. */
  protected final void stamp(TurnStamp stamp) {
    turn().stamp(stamp);
  }

  /** Of how many locks the object remembers a fencing token. */
  protected final int guards() {
    return turn().live().common.guards();
  }

  /** @throws Unavailable if {@link #commit} would refuse the fact, because other hosts could not read it */
  protected final void requireReadable(F fact) {
    turn().live().requireReadable(fact);
  }

  public final ObjectEnvironment host() {
    return turn().live().host;
  }

  public final String objectName() {
    return turn().live().name;
  }

  /** The name of an anonymous object is a capability, so a log gets only its type. */
  public final String loggedName() {
    return Names.isAnonymous(objectName()) ? "~" + ownReference().type() : objectName();
  }

  /** Why no call can run any more; null while they can. */
  protected final HoldfastException whyEnded() {
    return turn().live().whyEnded();
  }

  protected final void requireAlive() {
    turn().live().requireAlive();
  }

  /** See {@link LiveObject#breakBecause(String, Throwable)}. */
  protected final HoldfastException breakBecause(String what, Throwable defect) {
    return turn().live().breakBecause(what, defect);
  }

  /** Completes when the facts of all turns before are durable. */
  protected final Future<Void> lastKept() {
    return turn().lastKept();
  }

  protected final MethodThreads newThreads(Object instance) {
    return new MethodThreads(objectName(), instance, host(), turn().turns());
  }

  @Override
  protected MethodThreads threads() {
    return null;
  }

  @Override
  protected boolean isReentrant() {
    return false;
  }

  /** Lets other calls run while the Future of this one is pending. Callable from any thread. */
  protected final void stepAside(Call call) {
    host().run(() -> turn().turns().stepAside(call));
  }

  /** The call whose Future is awaited, and which holds the turn; null if there is none. */
  public final Call awaitedCall() {
    return turn().turns().pending();
  }

  /** Callbacks of the user's code may have had the event loop for so long. */
  protected final void chargeLoop(long ms) {
    turn().turns().charge(ms);
  }

  /** Of the latest operation. */
  protected final OperationContext operationContext() {
    return context;
  }

  /** The origin has the call, whose arguments must not stay in the heap with an idle object. */
  final void forgetOperation() {
    origin = null;
    context = null;
  }

  /** Pass each Future that the user's code returns through this, before the state is read. */
  protected final <T> Future<T> afterCallbacks(Future<T> returned) {
    return CallbackOrder.afterCallbacks(returned, turn().live().host::run);
  }

  /** Lets this thread run the user's code as another operation. @return ends that */
  protected final Runnable enter(String operation) {
    return enter(operation, null);
  }

  /** @param joined the same operation, if its calls join it; else null */
  private Runnable enter(String operation, OperationModel joined) {
    LiveObject live = turn().live();
    Call call = running();
    origin = Origin.of(live.name, live.incarnation, ++operations, call == null ? null : call.origin());
    origin = joined == null ? origin : turn().participant().begin(call, joined, origin);
    context = new OperationContext(live.host.codeContext(), origin, operation, call);
    return context.enter();
  }

  @Override
  protected Arguments input(OperationModel operation, Arguments arguments, Caller caller) {
    return super.input(operation, arguments, caller);
  }

  @Override
  protected Object run(OperationModel operation, Arguments arguments) throws Throwable {
    Runnable leave = enter(operation.name(), beginsTransaction(operation) ? operation : null);
    try {
      return perform(operation, arguments);
    } finally {
      leave.run();
    }
  }
}
