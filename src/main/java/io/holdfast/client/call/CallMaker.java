package io.holdfast.client.call;

import io.holdfast.client.CallPath;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.Watch;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.client.future.CallFutures;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.HostOperations;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.Wait;
import io.holdfast.model.call.CallSpan;
import io.holdfast.model.call.TraceContext;
import io.holdfast.model.call.WaitingBytes;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.SpareWorkers;
import io.holdfast.types.HoldEnd;
import io.holdfast.value.BoolValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.holdfast.wire.Replacements;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/**
 * Makes the calls of one client. A request of the program becomes a numbered call, or several: when its object is gone,
 * it may go on at the next one of the name, and what must be done is tried until the host has done it. Thread-safe.
 */
@ApiStatus.Internal
public final class CallMaker {
  private static final long PERSISTENCE_MS = 250; // between attempts to do what must be done
  private static final long SMALL_CALL_BYTES = 1_024;
  private static final long LAST_CALLS_MS = 2_000;

  /** The open watches, which end with the client. */
  public final Set<Watch> watches = ConcurrentHashMap.newKeySet();
  public final NamedExceptions exceptions;
  public final LostHolds lostHolds;
  final GivenUpCalls givenUp = new GivenUpCalls();
  public final Replacements replacements = new Replacements(LoggerFactory.getLogger(SharedObjects.class),
      "To get ObjectGone instead, use objects.pinned(proxy). ");
  final LateResults lateResults = new LateResults();
  final CallNumbers numbers = new CallNumbers();
  volatile boolean wasClosed; // by the program

  private final Vertx vertx;
  private final CallPath path;
  private final CallMemory.ClientsMemory clientsMemory;
  private final LocalOutlet outlet; // null if nothing keeps answers, or if the path has its own
  private final Set<Future<?>> heldBack = ConcurrentHashMap.newKeySet(); // each completes when a call is sent
  private final OpenBatches batches = new OpenBatches();
  private volatile boolean sendsLastCalls;

  public CallMaker(Vertx vertx, CallPath path) {
    this.vertx = vertx;
    this.path = path;
    exceptions = new NamedExceptions(vertx);
    clientsMemory = CallMemory.ClientsMemory.of(vertx);
    outlet = path.needsOutlet() ? new LocalOutlet(this, path.opened()) : null;
    lostHolds = new LostHolds(path, this::timerOfClient);
    path.onDoubt(lostHolds::tellEnded);
    path.onGoodbye(numbers::firstOpen);
  }

  /** Whether no call can succeed any more, because the client or its Vert.x instance was closed. */
  public boolean isClosed() {
    // The host of this JVM serves the last calls of verticles while Vert.x closes.
    return path.isClosed() || !path.isLocal() && isVertxClosing();
  }

  public boolean isVertxClosing() {
    return ((VertxInternal) vertx).closeFuture().isClosed();
  }

  /**
   * @param type that declares the operation, for its span
   * @param converter to what the caller takes, for {@link CallRequest}
   * @param persists as in {@link CallRequest}
   * @return a value, or what the converter made of it
   */
  public Future<Object> call(Reference reference, String type, String operation, Arguments arguments, Caller holder,
      CallTerms terms, Wait wait, boolean persists, Function<Value, ?> converter) {
    return call(reference, type, operation, arguments, null, holder, terms, wait, persists, converter);
  }

  /** @param passed the references among the arguments; null for none */
  public Future<Object> call(Reference reference, String type, String operation, Arguments arguments,
      PassedReferences passed, Caller holder, CallTerms terms, Wait wait, boolean persists,
      Function<Value, ?> converter) {
    Promise<Object> answer = promise(terms);
    Origin origin = origin(reference.name(), operation, terms, answer);
    call(reference, type, operation, arguments, passed, holder, terms, wait, persists, converter, origin,
        promiseIn(origin, answer));
    return answer.future();
  }

  /** Sends a batch over several objects that {@link #together} has begun. */
  public Future<Object> sendBatch(Reference host, Value calls, PassedReferences passed, Caller holder, CallTerms terms,
      Function<Value, ?> converter, Origin origin) {
    Promise<Object> answer = promise(terms);
    call(host, "host", "batch", Arguments.positional(calls), passed, holder, terms, Wait.none(), false, converter,
        origin, answer);
    return answer.future();
  }

  private void call(Reference reference, String type, String operation, Arguments arguments, PassedReferences passed,
      Caller holder, CallTerms terms, Wait wait, boolean persists, Function<Value, ?> converter, Origin origin,
      Promise<Object> promise) {
    long deadline = deadline(terms, wait);
    TraceContext trace = trace(type, operation, promise);
    Unavailable starving = persists ? null : SpareWorkers.beforeCall(reference.name(), promise.future());
    if (starving != null) {
      promise.fail(starving);
    }
    CallMemory memory = starving != null ? null
        : persists ? CallMemory.UNCOUNTED : admit(reference.name(), operation, arguments, promise);
    inOrder(keyOf(reference), reference.held(), arguments, passed, deadline, promise, memory,
        complete -> begin(new CallRequest(reference, reference.begin(), operation, complete, !wait.isNone(), persists,
            holder, terms, deadline, converter, origin, trace, promise, memory)));
  }

  /** The origin of a call that is being made; null for none. If the call may join a transaction, that awaits it. */
  public Origin origin(String object, String operation, CallTerms terms, Promise<Object> answer) {
    Origin origin = Origin.current();
    if (origin == null || origin.scope() == null) {
      return origin;
    }
    ContextInternal context = callersContext();
    if (context == null || !path.isLocal() || object.isEmpty() && !operation.equals("batch")) {
      return origin.in(null);
    }
    Origin.Expected expected = origin.scope().expect(answer, terms.onContext() ? context : null);
    return expected == null ? origin : origin.in(expected);
  }

  /** The promise that such a call completes, so that the answer is completed. */
  public static Promise<Object> promiseIn(Origin origin, Promise<Object> answer) {
    if (origin == null || !(origin.scope() instanceof Origin.Expected expected)) {
      return answer;
    }
    Promise<Object> own = Promise.promise();
    own.future().onComplete(expected::answered);
    return own;
  }

  private static Object keyOf(Reference reference) {
    return reference.name().isEmpty() ? reference : reference.name();
  }

  /**
   * Runs a batch over these objects. No later call of one of them overtakes it.
   *
   * @param batch sends it on the given terms. It may run on another thread, so it gets the origin, too
   */
  public Future<Object> together(List<Reference> objects, CallTerms terms,
      BiFunction<CallTerms, Origin, Future<Object>> batch) {
    Set<Object> keys = new HashSet<>();
    for (Reference object : objects) {
      keys.add(keyOf(object));
      if (object.found().succeeded()) {
        keys.add(object.found().result().name());
      }
    }
    keys.removeIf(key -> key instanceof Reference host && host.found().succeeded()
        && host.found().result().name().isEmpty() || key.equals("")); // the batch itself is a call of the host
    Promise<Object> answer = promise(terms);
    Origin origin = origin("", "batch", terms, answer);
    boolean waits = keys.stream().anyMatch(key -> batches.lineOf(key) != null);
    long deadline = deadline(terms, Wait.none());
    batches.run(keys, () -> {
      long sentMs = nowMs();
      return !waits || deadline == Call.NO_DEADLINE ? batch.apply(terms.offContext(), origin)
          : sentMs < deadline ? batch.apply(terms.offContext().withTimeout(deadline - sentMs), origin)
          : Future.failedFuture(new Timeout("the deadline of the batch passed before it was sent: the host has not "
              + "answered an earlier batch of one of its objects"));
    }).onComplete(promiseIn(origin, answer));
    return answer.future();
  }

  /**
   * Counts the heap of a new call, or fails it if there is no room. A single host in this JVM has its own limit, which
   * comes too late only for large calls from other threads.
   */
  public CallMemory admit(String object, String operation, Arguments arguments, Promise<?> answer) {
    if (sendsLastCalls) {
      answer.fail(new Unavailable("this client is closed; connect again"));
      return null;
    }
    long bytes = WaitingBytes.of(arguments);
    if (path.isLocal() && !path.repeats() && (bytes < SMALL_CALL_BYTES || Context.isOnEventLoopThread())) {
      return CallMemory.UNCOUNTED;
    }
    CallMemory taken = clientsMemory.take(object, WaitingBytes.Load.of(arguments, bytes));
    if (taken == null) {
      answer.fail(clientsMemory.refusal(object.isEmpty() ? operation : object + "." + operation));
    }
    return taken;
  }

  /**
   * Sends a call when its references are ready, and the calls before it are sent.
   *
   * @param object its key among the {@link OpenBatches}
   * @param memory null if the call was not {@linkplain #admit admitted}
   */
  public void inOrder(Object object, HeldCalls earlier, Arguments arguments, PassedReferences passed, long deadline,
      Promise<?> answer, CallMemory memory, Consumer<Arguments> send) {
    HeldCalls behindBatch = batches.lineOf(object);
    if (behindBatch == null) {
      inOrder(earlier, arguments, passed, deadline, answer, memory, send);
    } else {
      inOrder(behindBatch, arguments, passed, deadline, answer, memory,
          complete -> inOrder(earlier, complete, null, deadline, answer, memory, send));
    }
  }

  private void inOrder(HeldCalls earlier, Arguments arguments, PassedReferences passed, long deadline,
      Promise<?> answer, CallMemory memory, Consumer<Arguments> send) {
    boolean passes = passed != null && !passed.isEmpty();
    if (memory == null) {
      if (passes) {
        passed.settle();
      }
      return;
    } else if (!passes && earlier.isEmpty()) {
      send.accept(arguments);
      return;
    }
    Future<?> ready = passes ? passed.ready() : Future.succeededFuture();
    AtomicBoolean isHeld = new AtomicBoolean(true);
    Clock.Timer late = deadline == Call.NO_DEADLINE || !path.opened().isComplete()
        || ready.isComplete() && earlier.isEmpty() ? null : timerOfClient(deadline - nowMs(), () -> {
          if (isHeld.getAndSet(false)) {
            answer.tryFail(new Timeout("the deadline of the call passed before it was sent: the host has not answered "
                + "an earlier batch, or about a proxy or listener that this or an earlier call passes"));
          }
        });
    Promise<Void> sent = Promise.promise();
    heldBack.add(sent.future());
    earlier.add(ready, () -> {
      if (late != null) {
        late.stop();
      }
      if (ready.failed()) {
        memory.free();
        answer.tryFail(HoldfastException.ofCallNotMade(ready.cause()));
      } else if (isHeld.getAndSet(false)) {
        send.accept(passes ? passed.in(arguments) : arguments);
      } else {
        memory.free();
      }
      heldBack.remove(sent.future());
      sent.complete();
    });
    if (passes) {
      answer.future().onComplete(done -> passed.settle());
    }
  }

  private void begin(CallRequest request) {
    Reference reference = request.at();
    CallTarget target = reference.target();
    if (target != null) {
      send(target, request);
    } else {
      try {
        reference.await(request.order(), found -> sendTo(found, request));
      } finally {
        request.callEnded();
      }
    }
  }

  /** Makes a call without a request id, which may wait at its object. Completes on any thread. */
  public Future<Object> poll(String object, String operation, Arguments arguments, long timeoutMs) {
    Promise<Object> answer = Promise.promise();
    path.opened().onComplete(open -> send(newCall(CallTarget.of(object), operation, arguments,
        path.deadlineToSend(nowMs() + timeoutMs), answer)));
    return answer.future();
  }

  /** Equal for two clients whose names surely mean the same objects. */
  public Object namespace() {
    return path.isLocal() ? vertx : path.hosts();
  }

  public boolean isLocal() {
    return path.isLocal();
  }

  /** Null unless the calling code runs in a trace. @param type null if it is not known */
  public TraceContext trace(String type, String operation, Promise<?> answer) {
    return CallSpan.ofClient(vertx, type, operation, answer.future());
  }

  private void sendTo(Future<RefValue> found, CallRequest request) {
    if (found.succeeded()) {
      request.callBegins();
      send(Reference.target(found.result()), request);
    } else {
      request.fail(HoldfastException.ofCallNotMade(found.cause()));
    }
  }

  public <T> Promise<T> promise(CallTerms terms) {
    return terms.onContext() ? promise() : Promise.promise();
  }

  /** Completes on the caller's context, or, if the caller has none, on the thread that brings the answer. */
  public <T> Promise<T> promise() {
    ContextInternal context = callersContext();
    return context != null ? context.promise() : Promise.promise();
  }

  /** Null if the calling code runs on no context of this client's Vert.x. */
  public ContextInternal callersContext() {
    ContextInternal context = (ContextInternal) Vertx.currentContext();
    return context != null && context.owner() == vertx ? context : null;
  }

  public ContextInternal streamContext() {
    return (ContextInternal) vertx.getOrCreateContext();
  }

  /**
   * Whether the call has to be a {@link TakingCall}: it takes something, and may wait for that or for the network. The
   * blocking views, whose calls are off the context, give up by themselves.
   */
  public boolean canBeGivenUp(OperationModel operation, Object[] arguments, CallTerms terms) {
    int wait = operation.waitParameter();
    boolean mayWait = wait < 0 ? Takings.of(operation) == null
        : !((Wait) arguments[wait]).isNone() || operation.name().equals("await"); // which waits for its lock, too
    return withdraws() && terms.onContext() && (mayWait || path.repeats());
  }

  /** False if this Vert.x does not let a client notice that the program has given a call up. */
  public boolean withdraws() {
    return CallFutures.EXTENSIBLE;
  }

  /** Asks the host what this operation takes at the object. The question waits for no other call of the program. */
  public Future<Takings> takingsAt(String object, String operation) {
    Promise<Object> found = Promise.promise();
    send(CallTarget.of(""), CallRequest.plain("find", Arguments.positional(Value.of(object)), false,
        new Caller(path.session(), "", Call.NOT_REPEATED, 0), Call.NO_DEADLINE, null, null, found), Call.NO_DEADLINE);
    return found.future().map(answer -> JavaValues.toJava((Value) answer, HostOperations.Created.class))
        .map(its -> Takings.of(new RefValue(its.name(), its.type(), its.incarnation()), operation, false));
  }

  public void send(CallTarget target, CallRequest request) {
    if (givenUp.mayDelay(request)) {
      givenUp.sendInTurn(request, () -> send(target, request, request.deadlineMs()));
    } else {
      send(target, request, request.deadlineMs());
    }
  }

  private void send(CallTarget target, CallRequest request, long deadline) {
    CallTerms terms = request.terms();
    HoldEnd loss = terms.guardHold() == null ? null : terms.guardHold().loss(terms.guard().token());
    if (loss != null) {
      request.callEnded();
      request.fail(new NotOwner(target.name() + "." + request.operation() + " was not sent: the lock '"
          + terms.guard().lock() + "', which guards it, was lost: " + loss.name().toLowerCase(Locale.ROOT)));
      return;
    }
    if (outlet == null) {
      send(callOf(target, request, deadline));
    } else {
      outlet.waiting.add(new LocalOutlet.LocalCall(target, request, deadline));
    }
  }

  /** Numbers a call that has got its place. It must then be sent or failed. */
  ClientCall callOf(LocalOutlet.LocalCall leaving) {
    ClientCall call = callOf(leaving.target, leaving.request, path.deadlineToSend(leaving.deadlineMs));
    call.place = leaving;
    return call;
  }

  private ClientCall callOf(CallTarget target, CallRequest request, long deadline) {
    CallTerms terms = request.terms();
    Caller caller = path.repeats() // its session may be another by now
        ? numbers.next(path.session(), request.holder().holder()) : request.holder();
    ClientCall call = new ClientCall(new CallData(target, request.operation(), request.arguments(), caller, deadline,
        terms.guard(), request.origin(), request.trace(), terms.key()), this, request,
        path.mayHaveEnded(caller.session()));
    if (terms.cancel() != null) {
      terms.cancel().add(call);
    }
    if (terms.taker() != null) {
      terms.taker().sends(call);
    }
    lostHolds.tellOverdue();
    expectEnd(target.name(), request.operation());
    return call;
  }

  /** Before the call is sent, because the object's other callers may hear of its end first. */
  private void expectEnd(String name, String operation) {
    switch (operation) {
      case "drop" -> replacements.ends(name);
      case "expire_after" -> replacements.expires(name);
      case "never_expire" -> replacements.neverExpires(name);
      default -> { }
    }
  }

  /** Makes a call in the present session that was never sent in its own. */
  void makeAgain(ClientCall unsent) {
    if (unsent.caller().repeatable()) {
      answered(unsent);
    }
    if (unsent.request().terms().cancel() != null) {
      unsent.request().terms().cancel().remove(unsent);
    }
    send(unsent.target(), unsent.request(), unsent.request().deadlineMs());
  }

  /**
   * Whether a request goes on although this call of it failed without an effect: at the next object of the name, or
   * later because it must be done.
   */
  boolean goesOn(ClientCall call, HoldfastException failure) {
    CallRequest request = call.request();
    Reference at = request.at();
    if (failure instanceof ObjectGone gone && gone.expired()) {
      replacements.ends(call.target().name());
    }
    if (failure instanceof ObjectGone gone && at != null && at.isByName()
        && (!request.waits() || gone.late())) {
      at.renew(call.target());
      at.await(request.order(), found -> {
        if (found.succeeded() && Reference.target(found.result()).equals(call.target())) {
          request.fail(gone); // it has ended, and the host still finds it
        } else {
          sendTo(found, request);
        }
      });
      return true;
    }
    boolean refused = failure instanceof Unavailable || failure instanceof Timeout;
    if (refused && request.persists() && isSessionOf(call)) {
      if (failure instanceof Timeout || path.nowMs() >= request.deadlineMs()) {
        call.outlivesItsDeadline(true);
      }
      after(PERSISTENCE_MS, () -> {
        if (isSessionOf(call)) {
          request.callBegins();
          send(call.target(), request, Call.NO_DEADLINE);
        } else {
          request.fail(failure);
        }
      });
      return true;
    }
    return false;
  }

  public boolean isSessionOf(ClientCall call) {
    String session = call.caller().session();
    return !isClosed() && session.equals(path.session()) && !path.mayHaveEnded(session);
  }

  public long nowMs() {
    return path.nowMs();
  }

  /** Ends the session. */
  public Future<Void> close() {
    List<Future<?>> unsent = batches.unsent();
    if (unsent.isEmpty()) {
      return closeAfterLastCalls();
    }
    Promise<Void> sent = promise();
    Future.all(unsent).timeout(LAST_CALLS_MS, TimeUnit.MILLISECONDS).onComplete(over -> sent.complete());
    return sent.future().compose(over -> closeAfterLastCalls());
  }

  private Future<Void> closeAfterLastCalls() {
    wasClosed = true;
    if (heldBack.isEmpty()) {
      return givenUp.settleBefore(path::close, promise());
    }
    // The program has made these calls. They wait only because the client asks the host about their arguments.
    sendsLastCalls = true;
    Promise<Void> sent = promise();
    Future.all(List.copyOf(heldBack)).timeout(LAST_CALLS_MS, TimeUnit.MILLISECONDS).onComplete(over -> sent.complete());
    return sent.future().compose(over -> {
      sendsLastCalls = false;
      return givenUp.settleBefore(path::close, promise());
    });
  }

  /** A numbered call has its answer: no object has to keep it any longer. */
  void answered(ClientCall call) {
    numbers.answered(call.caller().callId());
    if (call.place != null && outlet.waiting.remove(call.place)) {
      outlet.waiting.sendWaiting();
    }
  }

  /** Tells the object that the result of a call cannot be used. @return whether it has back what the call removed */
  Future<Boolean> putBack(ClientCall unused) {
    Arguments number = Arguments.positional(Value.of(unused.caller().callId()));
    if (unused.removals() == null) {
      return followUp(unused, "put_back", number).map(BoolValue.TRUE::equals);
    }
    Promise<Object> promise = Promise.promise();
    ClientCall call = newCall(unused.target(), "put_back", number, promise);
    call.carry(unused.removals());
    send(call);
    return promise.future().map(BoolValue.TRUE::equals);
  }

  /** Calls the same object as the same holder, until the host has the call or the session has ended. */
  public Future<Object> followUp(ClientCall earlier, String operation, Arguments arguments) {
    Promise<Object> promise = Promise.promise();
    send(earlier.target(), CallRequest.plain(operation, arguments, true, earlier.caller(), Call.NO_DEADLINE, null, null,
        promise));
    return promise.future();
  }

  private long deadline(CallTerms terms, Wait wait) {
    if (terms.timeoutMs() != CallTerms.DEFAULT_TIMEOUT) {
      return Call.deadlineAfter(path.nowMs(), terms.timeoutMs());
    }
    return wait.isForever() ? Call.NO_DEADLINE
        : Call.deadlineAfter(Call.deadlineAfter(path.nowMs(), SharedObjects.DEFAULT_TIMEOUT_MS), wait.millis());
  }

  private Clock.Timer after(long delayMs, Runnable action) {
    long timer = vertx.setTimer(Math.max(1, delayMs), fired -> action.run());
    return () -> vertx.cancelTimer(timer);
  }

  /** Sets a timer that does not end with the calling verticle. Returns false if Vert.x is closed. */
  public boolean schedule(long delayMs, Runnable action) {
    return timerOfClient(delayMs, action) != null;
  }

  /** As above, but returns the timer, or null. */
  private Clock.Timer timerOfClient(long delayMs, Runnable action) {
    try {
      ScheduledFuture<?> timer = ((VertxInternal) vertx).nettyEventLoopGroup()
          .schedule(action, delayMs, TimeUnit.MILLISECONDS);
      return () -> timer.cancel(false);
    } catch (RejectedExecutionException closed) {
      return null;
    }
  }

  /** A call that is not numbered: when it is lost with its connection its maker makes another. */
  public ClientCall newCall(CallTarget target, String operation, Arguments arguments, Promise<Object> promise) {
    return newCall(target, operation, arguments, Call.NO_DEADLINE, promise);
  }

  private ClientCall newCall(CallTarget target, String operation, Arguments arguments, long deadline,
      Promise<Object> promise) {
    Caller caller = new Caller(path.session(), "", Call.NOT_REPEATED, 0);
    return new ClientCall(new CallData(target, operation, arguments, caller, deadline, null, null), this,
        CallRequest.plain(operation, arguments, false, caller, deadline, null, null, promise), true);
  }

  public void send(Call call) {
    path.call(call);
  }

  /** Whether a call has failed for a reason that may pass. */
  public static boolean isOutage(Throwable failure) {
    return failure instanceof Unavailable || failure instanceof Unknown || failure instanceof Timeout;
  }

  /** Whether a host that cannot be reached now may be reached later. */
  public boolean mayReconnect() {
    return path.repeats() && !path.isClosed();
  }
}
