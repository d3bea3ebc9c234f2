package io.holdfast.client;

import io.holdfast.client.bridge.CallFrames;
import io.holdfast.client.bridge.SocketLoan;
import io.holdfast.client.bridge.Welcome;
import io.holdfast.client.call.CallLanes;
import io.holdfast.client.call.ClientCall;
import io.holdfast.client.call.WaitingCalls;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.object.BusCall;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.wire.FrameOutput;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The calls of a {@link BridgePath} that have no answer yet, in the order in which they were made. A call waits
 * for a connection and for a place at the host, for the patience of the address at most. One that was sent is repeated
 * on the next connection of its session; its number lets the host run it at most once.
 *
 * <p>A call that ends here fails with {@code Unknown} if it was ever sent. Any other error says that it did not run.
 *
 * <p>Any thread may {@link #add} a call, and writes it itself if there is a {@link SocketLoan}. All else happens on the
 * context of the path.
 */
final class PendingCalls implements WaitingCalls.Outlet<PendingCalls.PendingCall> {
  private static final int MOST_CALLS = 100_000;
  private static final int RESERVED_CALLS = 10_000; // beyond those, for the objects that do not have most of them
  private static final long MOST_UNSENT_BYTES = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);
  private static final int ARRIVALS_AT_ONCE = 4_096;
  private static final long GRACE_MS = 2_000;
  private static final long REPEAT_MS = 100; // until a repeated call that was refused is sent again

  static final class PendingCall extends CallLanes.LaneCall {
    private final Call call;
    private final long number; // its reply address, unique even for calls without a callId
    private final long madeMs;
    private boolean sent; // so that it may have reached the host
    private long sentMs; // the last time
    private long repeatedMs; // the first time; 0 if it never was
    private boolean cancelled;

    private PendingCall(Call call, long number, long madeMs) {
      super(call.target(), true, call instanceof ClientCall made ? made.request() : null);
      this.call = call;
      this.number = number;
      this.madeMs = madeMs;
    }
  }

  private final ContextInternal context;
  private final BridgePath path;
  private final ConcurrentLinkedQueue<Runnable> arriving = new ConcurrentLinkedQueue<>(); // calls and cancellations
  private final AtomicBoolean arrivalWaits = new AtomicBoolean();
  private final Map<Long, PendingCall> pending = new LinkedHashMap<>();
  private long firstDeadlineMs = Call.NO_DEADLINE; // no pending call has an earlier one
  final WaitingCalls<PendingCall> places = new WaitingCalls<>(this); // the same calls
  private volatile SocketLoan loan; // null while there is none
  private volatile boolean isLeaving;
  private int sentSinceAnswer;
  private long nextNumber = BridgeLink.FIRST_CALL;
  private boolean isMakingAgain;
  private boolean holds; // whether the session may hold a lock or something else
  private boolean heldBefore; // whether the session before it did: calls that were meant for it may rely on a lost lock

  PendingCalls(ContextInternal context, BridgePath path) {
    this.context = context;
    this.path = path;
  }

  /** A reply address that no call has. */
  long nextNumber() {
    return nextNumber++;
  }

  /** Whether an answer may have given the session a lock or something else. */
  boolean holds() {
    return holds;
  }

  /** Whether a message of the event bus was sent and is not answered. */
  boolean awaitsMessages() {
    endLoan();
    return pending.values().stream().anyMatch(waiting -> waiting.sent && waiting.call instanceof BusCall);
  }

  void add(Call call) {
    SocketLoan offered = loan; // read before the queue: the loop ends a loan before it takes anything from there
    boolean isNext = arriving.isEmpty(); // else it would overtake earlier calls
    if (context.inThread() && (isNext || isMakingAgain)) {
      accept(call);
    } else if (isNext && offered != null && !isLeaving && offered.send(call, path.nowMs())) {
      cancelWhenAsked(call, offered.number());
    } else {
      onLoop(() -> accept(call));
    }
  }

  private void cancelWhenAsked(Call call, long number) {
    call.onCancel(() -> onLoop(() -> cancel(call, number)));
  }

  private void onLoop(Runnable task) {
    arriving.add(task);
    if (arrivalWaits.compareAndSet(false, true)) {
      context.nettyEventLoop().execute(this::arrive);
    }
  }

  private void arrive() {
    arrivalWaits.set(false);
    for (int left = ARRIVALS_AT_ONCE; left > 0 && !arriving.isEmpty(); left--) {
      endLoan();
      arriving.remove().run();
    }
    if (!arriving.isEmpty() && arrivalWaits.compareAndSet(false, true)) { // pings and answers need the loop, too
      context.nettyEventLoop().execute(this::arrive);
    }
  }

  private void accept(Call call) {
    endLoan();
    if (path.welcome != null && !isOfThisSession(call) && mayMove(call)) {
      makeAgain((ClientCall) call);
      return;
    }
    PendingCall waiting = new PendingCall(call, nextNumber++, path.nowMs());
    HoldfastException refusal = refusal(waiting);
    if (refusal != null) {
      call.fail(refusal);
      return;
    }
    remember(waiting);
    places.add(waiting);
    cancelWhenAsked(call, waiting.number);
  }

  private void remember(PendingCall waiting) {
    pending.put(waiting.number, waiting);
    firstDeadlineMs = Math.min(firstDeadlineMs, waiting.call.deadlineMs());
  }

  /** Such a call is older than those that are arriving. */
  private void makeAgain(ClientCall call) {
    boolean before = isMakingAgain;
    isMakingAgain = true;
    try {
      call.makeAgain();
    } finally {
      isMakingAgain = before;
    }
  }

  /** Why the call is refused; null if it is accepted. */
  private HoldfastException refusal(PendingCall waiting) {
    Call call = waiting.call;
    if (path.closing != null) {
      return new Unavailable("this client is closed");
    }
    if (path.welcome == null && !mayMove(call)) {
      return notConnected(call);
    }
    if (!isOfThisSession(call)) {
      return new Unavailable(call + " did not run: its session was lost before it was sent");
    }
    if (pending.size() >= MOST_CALLS
        && (places.callsLike(waiting) >= RESERVED_CALLS / 2 || pending.size() >= MOST_CALLS + RESERVED_CALLS)) {
      return new Unavailable(call + " did not run: " + MOST_CALLS + " calls of this client wait already");
    }
    return null;
  }

  private Unavailable notConnected(Call call) {
    return new Unavailable(call + " did not run: there is no connection to " + path.address + " ("
        + path.trouble.getMessage() + "); this client is trying again");
  }

  /** Whether a call that was not sent can go on in the next session: it does not rely on what the last one held. */
  private boolean mayMove(Call call) {
    return call instanceof ClientCall ofProgram && (!heldBefore || ofProgram.knowsOfLoss());
  }

  private boolean isOfThisSession(Call call) {
    return call instanceof BusCall || call.caller().session() == null
        || call.caller().session().equals(path.session());
  }

  // ---------------------------------------------------------------- sending

  @Override
  public boolean canSend() {
    return path.link != null && !path.isMoving() && path.link.unsentBytes() <= MOST_UNSENT_BYTES;
  }

  @Override
  public void send(PendingCall next, boolean hasWaited) {
    if (!hasWaited) {
      write(next, next.call.data());
    } else if (!next.sent && next.isOverdue(path.nowMs())) {
      refuse(next, unsentInTime(next));
    } else {
      sendLate(next);
    }
  }

  @Override
  public boolean planSweep() {
    return true; // each tick sweeps
  }

  /** Sends a call that has waited, or was sent before. */
  private void sendLate(PendingCall waiting) {
    write(waiting, waiting.call instanceof ClientCall ofProgram ? ofProgram.presentData() : waiting.call.data());
  }

  /** Fails the call if it cannot be written. */
  private void write(PendingCall waiting, CallData data) {
    BridgeLink link = path.link;
    long now = path.nowMs();
    try {
      CallFrames.call(link.out(), waiting.call, data, waiting.number, now, link.welcome());
    } catch (FrameOutput.FrameTooLong e) {
      refuse(waiting, new TooLarge(waiting.call + " did not run: it is " + e.getMessage()
          + ", the limit of a frame"));
      return;
    } catch (MalformedValue | IllegalArgumentException e) {
      link.out().abandon();
      refuse(waiting, new BadArguments(waiting.call + ": " + e.getMessage()));
      return;
    }
    if (waiting.sent) {
      repeats(waiting, now);
    }
    sent(waiting, now);
    if (waiting.cancelled) {
      CallFrames.cancel(link.out(), waiting.number);
    }
  }

  private void sent(PendingCall call, long nowMs) {
    call.sent = true;
    call.sentMs = nowMs;
    sentSinceAnswer++;
  }

  private void repeats(PendingCall waiting, long now) {
    waiting.repeatedMs = waiting.repeatedMs == 0 ? now : waiting.repeatedMs;
    if (path.link.welcome().isInCluster()) {
      waiting.call.doubt();
    }
    if (waiting.call instanceof ClientCall call) {
      call.repeated();
    }
  }

  private void cancel(Call call, long number) {
    PendingCall waiting = pending.get(number);
    if (waiting == null || waiting.call != call || waiting.cancelled) { // the calls of a loan share their number
      return;
    }
    waiting.cancelled = true;
    if (!waiting.sent) {
      refuse(waiting, new Cancelled(waiting.call + " was cancelled before it was sent"));
    } else if (path.link != null) {
      CallFrames.cancel(path.link.out(), waiting.number);
    }
  }

  // ---------------------------------------------------------------- lending the socket

  /**
   * Lends the socket if the next call would be sent at once.
   *
   * @param afterAnswer whether an answer has just been read
   */
  private void lend(boolean afterAnswer) {
    endLoan();
    if (path.link != null && path.welcome != null && path.closing == null && !path.isMoving() && places.hasRoom()) {
      loan = path.link.lend(nextNumber++, afterAnswer ? path.whileCurrent() : null, !pending.isEmpty());
    }
  }

  /** Comes before all that looks at the calls or writes a frame. */
  void endLoan() {
    SocketLoan ending = loan;
    if (ending == null) {
      return;
    }
    loan = null;
    SocketLoan.LentCall lent = ending.end();
    if (lent != null) {
      PendingCall written = new PendingCall(lent.call, ending.number(), lent.sentMs);
      remember(written);
      places.addSent(written);
      sent(written, lent.sentMs);
    }
  }

  /** The program closes the client, so its later calls must not be sent ahead of that. On any thread. */
  void leaving() {
    isLeaving = true;
  }

  // ---------------------------------------------------------------- answers

  /**
   * A call was answered: a result, or a failure if that is not null.
   *
   * @param confirm whether the host keeps what the call removed until it hears that the program has it
   */
  void answered(long number, Value result, HoldfastException failure, boolean confirm) {
    endLoan();
    PendingCall answered = pending.get(number);
    if (answered == null || failure instanceof Unavailable && isSentAgain(answered)) {
      return;
    }
    boolean othersWait = forget(answered);
    path.proved(answered.sentMs);
    if (sentSinceAnswer == 1) { // calls that come together are cheaper in one write of the loop
      lend(true); // before the caller wakes
    }
    sentSinceAnswer = 0;
    Call call = answered.call;
    if (failure != null) {
      call.fail(failure);
    } else if (confirm && path.closing != null) {
      call.fail(new Unavailable(call + " had no effect: this client was closed, so its result goes back"));
    } else {
      holds = holds || result.truth() && call.mayTakeHold();
      if (confirm && call instanceof ClientCall ofProgram) {
        ofProgram.confirmWith(give -> path.received(call.caller().callId(), give));
      } else if (confirm) {
        path.received(call.caller().callId(), () -> { });
      }
      call.succeed(result);
    }
    if (othersWait) {
      places.sendWaiting();
    }
  }

  /** After a change of the owner, hosts may refuse a call for a moment that has run before: it is sent again later. */
  private boolean isSentAgain(PendingCall refused) {
    if (refused.repeatedMs == 0 || !path.link.welcome().isInCluster()
        || path.nowMs() - refused.repeatedMs >= path.address.patienceMs()) {
      return false;
    }
    context.setTimer(REPEAT_MS, later -> {
      if (pending.containsKey(refused.number) && path.link != null) {
        sendLate(refused);
      }
    });
    return true;
  }

  // ---------------------------------------------------------------- what happens to the path

  /** Sends the calls on a new connection. If that has a new session, the calls that have waited for it move there. */
  void connected(Welcome welcome) {
    List<PendingCall> all = List.copyOf(pending.values());
    places.restart(Math.min(MOST_CALLS, welcome.mostCalls() - 1), Math.min(MOST_CALLS, welcome.spareCalls()), all);
    if (welcome.isResumed()) {
      places.sendWaiting();
    } else {
      holds = false;
      all.forEach(this::forget);
      all.forEach(moving -> makeAgain((ClientCall) moving.call));
    }
  }

  /** The question of a watch does no harm twice. In its old place, it reaches a new leader before the next change. */
  void broken() {
    failWhere(waiting -> waiting.sent && !waiting.call.caller().repeatable()
        && !waiting.call.operation().equals(Watch.OPERATION), waiting -> new Unknown(
        waiting.call + " was sent before the connection to " + path.address
            + " broke; it may have run, and cannot be repeated because it has no number"));
  }

  /** The host does not repeat answers of a session that has ended, so the fate of sent calls stays unknown. */
  void sessionLost() {
    heldBefore = holds;
    failWhere(waiting -> waiting.sent || !mayMove(waiting.call), waiting -> waiting.sent
        ? new Unknown(waiting.call + " was sent before its session was lost (" + path.trouble.getMessage()
            + "); it may have run")
        : new Unavailable(waiting.call + " did not run: its session was lost before it was sent"));
  }

  void closed() {
    failWhere(waiting -> true, waiting -> waiting.sent
        ? new Unknown(waiting.call + " was sent before this client was closed; it may have run")
        : new Unavailable("this client is closed"));
  }

  /** Fails the calls that have waited for too long. */
  void tick(long now) {
    boolean isConnected = path.link != null;
    endLoan();
    if (now >= firstDeadlineMs) { // otherwise each tick would read a whole burst
      failOverdue(now, isConnected);
    }
    boolean isStuck = !canSend() || places.isFull(); // otherwise they only wait for the windows of their objects
    BridgeAddress address = path.address;
    places.sweep(now, waiting -> isStuck && !waiting.sent && now - waiting.madeMs >= address.patienceMs(),
        waiting -> refuse(waiting, !isConnected ? notConnected(waiting.call) : new Unavailable(waiting.call
            + " did not run: it has waited for " + address.patienceMs() + " ms, because " + address + " has "
            + places.inFlight() + " unanswered calls, its limit")));
    lend(false);
  }

  private void failOverdue(long now, boolean isConnected) {
    failWhere(waiting -> waiting.call.deadlineMs() != Call.NO_DEADLINE
        && now >= waiting.call.deadlineMs() + (isConnected && waiting.sent ? GRACE_MS : 0)
        && !(waiting.call instanceof ClientCall call && call.outlivesItsDeadline(waiting.sent)), waiting -> waiting.sent
            ? new Unknown(waiting.call + " was not answered before its deadline; it may have run")
            : unsentInTime(waiting));
    firstDeadlineMs = pending.values().stream().mapToLong(waiting -> waiting.call.deadlineMs()).min()
        .orElse(Call.NO_DEADLINE);
  }

  private Timeout unsentInTime(PendingCall waiting) {
    return new Timeout("the deadline of " + waiting.call + " passed before it could be sent to " + path.address);
  }

  private void failWhere(Predicate<PendingCall> which, Function<PendingCall, HoldfastException> why) {
    endLoan();
    for (PendingCall waiting : new ArrayList<>(pending.values())) {
      if (pending.containsKey(waiting.number) && which.test(waiting)) { // a handler may have ended it meanwhile
        refuse(waiting, why.apply(waiting));
      }
    }
  }

  private void refuse(PendingCall waiting, HoldfastException failure) {
    forget(waiting);
    waiting.call.fail(failure);
  }

  /** Returns whether other calls wait for a place. */
  private boolean forget(PendingCall waiting) {
    pending.remove(waiting.number);
    return places.remove(waiting);
  }
}
