package io.holdfast.client.call;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The calls of one client that wait for a place at the host, in this JVM or behind a bridge. {@link CallLanes} decides
 * whose turn it is. One thread at a time sends the calls that have waited, outside the lock, so they stay in order even
 * if a handler makes further calls. Thread-safe.
 */
@ApiStatus.Internal
public final class WaitingCalls<T extends CallLanes.LaneCall> {
  /** Where the calls go. */
  public interface Outlet<T> {
    boolean canSend();

    /** Sends or fails a call, which keeps its place until it is {@linkplain WaitingCalls#remove removed}. */
    void send(T call, boolean hasWaited);

    /** Has {@link WaitingCalls#sweep} called soon. Returns false if that is not possible. */
    boolean planSweep();
  }

  private final Outlet<T> outlet;
  // guarded by this
  private final CallLanes<T> lanes = new CallLanes<>();
  private boolean isSending;
  private boolean willSweep;

  public WaitingCalls(Outlet<T> outlet) {
    this.outlet = outlet;
  }

  /** Sends the call now or later. */
  public void add(T call) {
    boolean goesNow;
    synchronized (this) {
      goesNow = lanes.add(call, !isSending && outlet.canSend());
    }
    if (goesNow) {
      outlet.send(call, false);
    } else {
      sendWaiting();
    }
  }

  /** Whether a new call would get a place at once. */
  public synchronized boolean hasRoom() {
    return lanes.waiting().isEmpty() && !lanes.isFull();
  }

  /** Counts a call that was sent while there {@linkplain #hasRoom was room}. */
  public synchronized void addSent(T call) {
    lanes.addInFlight(call);
  }

  /** The call is answered, or will never be sent. Returns whether others wait. */
  public synchronized boolean remove(T call) {
    lanes.remove(call);
    return !lanes.waiting().isEmpty();
  }

  /** Sets the limits, and queues these calls again, in their order. */
  public synchronized void restart(long usualPlaces, long sparePlaces, List<T> calls) {
    lanes.setPlaces(usualPlaces, sparePlaces);
    calls.forEach(lanes::remove);
    calls.forEach(again -> lanes.add(again, false));
  }

  /** Sends as many as the outlet and the host take. */
  public void sendWaiting() {
    for (T next = next(true); next != null; next = next(false)) {
      try {
        outlet.send(next, true);
      } catch (RuntimeException | Error e) {
        synchronized (this) {
          isSending = false; // or no call would ever leave again
        }
        throw e;
      }
    }
  }

  private synchronized T next(boolean begins) {
    T next = null;
    if (!begins || !isSending) {
      next = outlet.canSend() ? lanes.next() : null;
      isSending = next != null;
    }
    willSweep = willSweep || !lanes.waiting().isEmpty() && outlet.planSweep();
    return next;
  }

  /** Gives up the waiting calls that are over, and lets the others go on. */
  public void sweep(long nowMs, Predicate<T> isOver, Consumer<T> giveUp) {
    List<T> over;
    synchronized (this) {
      willSweep = false;
      if (lanes.waiting().isEmpty()) {
        return;
      }
      over = lanes.waiting().stream().filter(isOver).toList();
      over.forEach(lanes::remove);
      lanes.renewWindows(nowMs);
    }
    over.forEach(giveUp);
    sendWaiting();
  }

  /** How many calls of the same object are unanswered. */
  public synchronized int callsLike(T call) {
    return lanes.callsLike(call);
  }

  public synchronized int inFlight() {
    return lanes.inFlight();
  }

  /** Whether the usual places are taken. */
  public synchronized boolean isFull() {
    return lanes.isFull();
  }
}
