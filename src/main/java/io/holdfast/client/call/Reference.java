package io.holdfast.client.call;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.CallTarget;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The object that a proxy means. Calls wait here until it is found, and a later call never overtakes a waiting one.
 * When it cannot be found, the waiting calls fail and the next call searches again. Thread-safe.
 *
 * <p>A reference by name means the name: when its object is gone, {@link #renew} finds or makes the next one. Any other
 * means one object for ever. No call goes to the next object while one may still come back from the earlier object, so
 * each call is counted from {@link #begin} to {@link #end}.
 */
@ApiStatus.Internal
public final class Reference {
  /** The order of what has none from {@link #begin}: behind all calls that were made before. */
  public static final long LAST = Long.MAX_VALUE;

  private record WaitingCall(long order, Consumer<Future<RefValue>> send) {
  }

  private final String name;
  private final Supplier<Future<RefValue>> search;
  private final CallsUnderWay underWay; // null unless it is by name
  private final JavaType receivedAs; // null unless it has come in a value
  private final HeldCalls held = new HeldCalls();
  private volatile Future<RefValue> found;
  private volatile CallTarget target;
  private volatile boolean draining; // the next object is found, and calls to the earlier one are under way

  // guarded by this
  private List<WaitingCall> waiting = new ArrayList<>(0);
  private boolean searching = true;
  private CallTarget used; // where calls went last; null before the first

  private Reference(String name, Supplier<Future<RefValue>> search, boolean byName, JavaType receivedAs) {
    this.receivedAs = receivedAs;
    this.name = name;
    this.search = search;
    underWay = byName ? new CallsUnderWay() : null;
    search();
  }

  /** @param search finds the object that has the name now, or makes it */
  public static Reference byName(String name, Supplier<Future<RefValue>> search) {
    return new Reference(name, search, true, null);
  }

  /** @param search finds the object; runs again if it fails, and never after it has succeeded */
  public static Reference toOneObject(String name, Supplier<Future<RefValue>> search) {
    return new Reference(name, search, false, null);
  }

  /** A reference that has come in a value, where this interface was declared. */
  public static Reference received(RefValue object, JavaType type) {
    return new Reference(object.name(), () -> Future.succeededFuture(object), false, type);
  }

  public JavaType receivedAs() {
    return receivedAs;
  }

  HeldCalls held() {
    return held;
  }

  /**
   * The object to pass on. A name is looked up again, because its object may have been replaced since the last call. If
   * it has none now, the receiver may still have to forget the last one.
   */
  public Future<RefValue> present() {
    Future<RefValue> last = found;
    return last.failed() ? search.get() : !isByName() || !last.isComplete() ? last
        : search.get().recover(none -> none instanceof NoSuchObject ? last : Future.failedFuture(none));
  }

  /** A reference to the object that this one means now, or finds next. */
  public Reference pinned() {
    return toOneObject(name, this::next);
  }

  /** The object to which a call would go that is made now. */
  public Future<RefValue> next() {
    Promise<RefValue> present = Promise.promise();
    await(LAST, result -> result.onComplete(present));
    return present.future();
  }

  private void search() {
    Future<RefValue> result = search.get();
    found = result;
    result.onComplete(done -> searched(result));
  }

  /** Empty for an anonymous object that this reference creates. */
  public String name() {
    return name;
  }

  /** The latest search. */
  public Future<RefValue> found() {
    return found;
  }

  /** Null until the object is found; calls must go through {@link #await} then. */
  CallTarget target() {
    return target;
  }

  /** Whether another object can take the place of one that is gone. */
  public boolean isByName() {
    return underWay != null;
  }

  /**
   * A call is about to be sent. It must not read {@link #target} before.
   *
   * @return its order, for {@link #await}
   */
  long begin() {
    return underWay == null ? LAST : underWay.begin();
  }

  /** A call that has begun is answered, or waits here. */
  void end() {
    if (underWay != null) {
      underWay.end();
      if (draining) {
        settleIfDrained();
      }
    }
  }

  /** That object is gone: has the next one found before the next call is sent, unless that has happened. */
  public synchronized void renew(CallTarget gone) {
    if (gone.equals(target)) {
      target = null;
    }
  }

  /**
   * Runs the call when the object has been found, or cannot be.
   *
   * @param order from the first {@link #begin} of the call, so that it keeps its place; or {@link #LAST}
   */
  public void await(long order, Consumer<Future<RefValue>> call) {
    Future<RefValue> present;
    synchronized (this) {
      present = target == null ? null : found;
      if (present == null) {
        enqueue(new WaitingCall(order == LAST && isByName() ? underWay.nextNumber() : order, call));
        if (searching) {
          return;
        }
        searching = true;
      }
    }
    if (present != null) {
      call.accept(present);
    } else {
      search();
    }
  }

  private void enqueue(WaitingCall call) {
    int place = waiting.size();
    while (place > 0 && waiting.get(place - 1).order > call.order) {
      place--;
    }
    waiting.add(place, call);
  }

  /**
   * Waits for calls under way only if another object has the name. The earlier one has ended then, and answers them
   * all. In an object that lives, a call may be parked until a later one comes.
   */
  private void searched(Future<RefValue> result) {
    boolean isAnother = false;
    if (result.succeeded()) {
      CallTarget next = target(result.result());
      synchronized (this) {
        isAnother = used != null && !used.equals(next);
        used = next;
        draining = isAnother;
      }
    }
    if (isAnother) {
      settleIfDrained();
    } else {
      settle(result);
    }
  }

  private void settleIfDrained() {
    synchronized (this) {
      if (!draining || !underWay.isEmpty()) {
        return;
      }
      draining = false;
    }
    settle(found);
  }

  private void settle(Future<RefValue> result) {
    List<WaitingCall> next;
    do {
      synchronized (this) {
        next = waiting;
        waiting = new ArrayList<>(0);
        if (result.failed() || next.isEmpty()) {
          target = result.succeeded() ? target(result.result()) : null;
          searching = false;
        }
      }
      next.forEach(call -> call.send.accept(result));
    } while (result.succeeded() && !next.isEmpty());
  }

  public static CallTarget target(RefValue reference) {
    return new CallTarget(reference.name(), reference.incarnation());
  }
}
