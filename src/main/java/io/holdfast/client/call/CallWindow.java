package io.holdfast.client.call;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.model.CallTarget;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lets a program in a cluster make many calls at once: it sends some, and the others when those are answered. An
 * object keeps an answer until a later call confirms it, and keeps a limited number.
 *
 * <p>Calls that may wait in their object take no place, because they may wait for ever. Thread-safe.
 */
@ApiStatus.Internal
public final class CallWindow {
  /** How many calls are under way at a time; fewer than the answers that an object keeps by default. */
  public static final int WIDTH = 4_096;
  private static final int SPARE = 512;
  /** How often the waiting calls are checked for deadlines and cancellations. */
  private static final long SWEEP_MS = 100;

  /** A call that gets its number when it leaves. */
  static final class WindowCall extends CallLanes.LaneCall {
    final CallTarget target;
    final CallRequest request;
    final long deadlineMs;

    WindowCall(CallTarget target, CallRequest request, long deadlineMs) {
      super(target, !request.waits(), request);
      this.target = target;
      this.request = request;
      this.deadlineMs = deadlineMs;
    }

    private boolean isCancelled() {
      return request.terms().cancel() != null && request.terms().cancel().isGiven();
    }
  }

  private final CallMaker calls;
  // guarded by this
  private final CallLanes<WindowCall> lanes = new CallLanes<>();
  private boolean sending; // some thread sends those that have waited
  private boolean willSweep;

  /** Sends nothing until {@code opened} is complete. */
  CallWindow(CallMaker calls, Future<?> opened) {
    this.calls = calls;
    lanes.setPlaces(WIDTH, SPARE);
    sending = !opened.isComplete();
    if (sending) {
      opened.onComplete(over -> sendWaiting());
    }
  }

  /** Sends the call now or later, on any thread. */
  void enter(WindowCall call) {
    boolean goesNow;
    synchronized (this) {
      goesNow = lanes.add(call, !sending);
      if (!goesNow && !beginSending()) {
        planSweep();
        return;
      }
    }
    if (goesNow) {
      calls.send(calls.callOf(call));
    } else {
      sendWaiting();
    }
  }

  /** The call was answered. */
  void left(WindowCall call) {
    synchronized (this) {
      lanes.remove(call);
      if (lanes.waiting().isEmpty() || !beginSending()) {
        return;
      }
    }
    sendWaiting();
  }

  private boolean beginSending() {
    boolean isFirst = !sending;
    sending = true;
    return isFirst;
  }

  private void sendWaiting() {
    for (WindowCall next = next(); next != null; next = next()) {
      if (next.isOverdue(calls.nowMs())) {
        giveUp(next);
      } else {
        calls.send(calls.callOf(next));
      }
    }
  }

  private synchronized WindowCall next() {
    WindowCall next = lanes.next();
    sending = next != null;
    planSweep();
    return next;
  }

  private void planSweep() {
    willSweep = willSweep || !lanes.waiting().isEmpty() && calls.schedule(SWEEP_MS, this::sweep);
  }

  private void sweep() {
    long nowMs = calls.nowMs();
    List<WindowCall> over;
    boolean sends;
    synchronized (this) {
      over = lanes.waiting().stream()
          .filter(each -> !each.request.persists() && (each.deadlineMs < nowMs || each.isCancelled())).toList();
      over.forEach(lanes::remove);
      lanes.renewWindows(nowMs);
      sends = beginSending();
      willSweep = false;
      planSweep();
    }
    if (sends) {
      sendWaiting();
    }
    over.forEach(this::giveUp);
  }

  private void giveUp(WindowCall unsent) {
    ClientCall call = calls.callOf(unsent);
    call.fail(unsent.isCancelled() ? new Cancelled(call + " was cancelled before it was sent")
        : new Timeout("the deadline of " + call + " passed before it ran, behind earlier calls of this client"));
  }
}
