package io.holdfast.client.call;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.model.CallTarget;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Sends a client's calls to the host of this JVM, if that is in a cluster. It limits the calls in flight, because an
 * object there keeps only so many unconfirmed answers. Calls that may wait in their object take no place, because they
 * may wait for ever.
 */
@ApiStatus.Internal
public final class LocalOutlet implements WaitingCalls.Outlet<LocalOutlet.LocalCall> {
  /** How many calls are under way at a time; fewer than the answers that an object keeps by default. */
  public static final int PLACES = 4_096;
  private static final int SPARE = 512;
  /** How often the waiting calls are checked for deadlines and cancellations. */
  private static final long SWEEP_MS = 100;

  /** A call that gets its number when it leaves. */
  public static final class LocalCall extends CallLanes.LaneCall {
    final CallTarget target;
    final CallRequest request;
    final long deadlineMs;

    LocalCall(CallTarget target, CallRequest request, long deadlineMs) {
      super(target, !request.waits(), request);
      this.target = target;
      this.request = request;
      this.deadlineMs = deadlineMs;
    }

    private boolean isCancelled() {
      return request.terms().cancel() != null && request.terms().cancel().isGiven();
    }
  }

  final WaitingCalls<LocalCall> waiting = new WaitingCalls<>(this);
  private final CallMaker calls;
  private volatile boolean isOpen;

  /** Sends nothing until {@code opened} is complete. */
  LocalOutlet(CallMaker calls, Future<?> opened) {
    this.calls = calls;
    waiting.restart(PLACES, SPARE, List.of());
    isOpen = opened.isComplete();
    if (!isOpen) {
      opened.onComplete(over -> {
        isOpen = true;
        waiting.sendWaiting();
      });
    }
  }

  @Override
  public boolean canSend() {
    return isOpen;
  }

  @Override
  public void send(LocalCall call, boolean hasWaited) {
    if (hasWaited && call.isOverdue(calls.nowMs())) {
      giveUp(call);
    } else {
      calls.send(calls.callOf(call));
    }
  }

  @Override
  public boolean planSweep() {
    return calls.schedule(SWEEP_MS, () -> {
      long nowMs = calls.nowMs();
      waiting.sweep(nowMs, each -> !each.request.persists() && (each.deadlineMs < nowMs || each.isCancelled()),
          this::giveUp);
    });
  }

  private void giveUp(LocalCall unsent) {
    ClientCall call = calls.callOf(unsent);
    call.fail(unsent.isCancelled() ? new Cancelled(call + " was cancelled before it was sent")
        : new Timeout("the deadline of " + call + " passed before it ran, behind earlier calls of this client"));
  }
}
