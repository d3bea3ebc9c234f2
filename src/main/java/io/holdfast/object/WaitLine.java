package io.holdfast.object;

import io.holdfast.model.Wait;
import io.vertx.core.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Callers that wait in an object, served in order of arrival. After every turn the object checks its lines again, in
 * the order in which they were opened, until no caller can be served.
 *
 * <p>Only the first caller of a line is checked. A caller that needs more than there is holds back those behind it, so
 * nobody starves. A caller leaves when its wait or its call's deadline is over, when it is cancelled, when its session
 * ends, and when the object is dropped. Lines are in memory and are not journaled.
 *
 * <p>A caller whose client has no connection keeps its place, but the line goes on without it: nothing is given to a
 * client that may be dead, and it holds nobody back. Calls that only read, and those of a line {@link #forAll}, take
 * nothing away from others, so they are served in any case.
 *
 * <p>An object with many lines, few of which change in one turn, opens them with {@link SharedObject#openOnLook}. Such
 * a line is checked only after a turn that called {@link #look}.
 */
public final class WaitLine {
  /** What the callers of a line wait for. */
  enum Purpose {
    /** For the holders of the object to let go. */
    HOLDERS,
    /** For anything else, such as an item or a signal. */
    EVENT,
    /** They only watch the object, so {@code who} does not list them. */
    WATCH
  }

  final Purpose purpose;
  private final SharedObject<?> object;
  private final BooleanSupplier open;
  private Waiter<?> head;
  private Waiter<?> tail;
  private int size;
  private WaitLine original; // of a line of a copy, in which nobody is parked: the line that this one stands for
  private boolean toLookAt;
  private long lastNumber;
  private boolean isForAll;

  WaitLine(Purpose purpose, SharedObject<?> object, BooleanSupplier open) {
    this.purpose = purpose;
    this.object = object;
    this.open = open;
  }

  /** Says that whoever is served takes nothing away from others: then clients without a connection are served, too. */
  public WaitLine forAll() {
    isForAll = true;
    return this;
  }

  boolean isForAll() {
    return isForAll;
  }

  /**
   * Serves the caller at once if the line is open and nobody is waiting in it. Otherwise the caller waits.
   *
   * @param otherwise the failure when the wait is over, for example {@code Empty}
   * @param action decides and commits, when it is this caller's turn; its result is the call's
   */
  public <T> Future<T> enter(Wait wait, Supplier<? extends RuntimeException> otherwise, Supplier<T> action) {
    return enter(wait, open, otherwise, action);
  }

  /** As above, with this caller's own condition in place of the line's. */
  public <T> Future<T> enter(Wait wait, BooleanSupplier ready, Supplier<? extends RuntimeException> otherwise,
      Supplier<T> action) {
    return enterOr(wait, ready, () -> {
      throw otherwise.get();
    }, action);
  }

  /**
   * As above, for operations that return a result when the wait is over: a lock's {@code acquire} returns false.
   */
  public <T> Future<T> enterOr(Wait wait, BooleanSupplier ready, Supplier<T> otherwise, Supplier<T> action) {
    return enterOr(wait, ready, otherwise, action, null);
  }

  /**
   * As above, for callers whose waiting is part of the object's state.
   *
   * @param gone commits that the caller left before it was served and before its wait was over: it was cancelled, its
   *     deadline passed, or its session ended. Runs in the caller's name; not called when the object itself ends
   */
  public <T> Future<T> enterOr(Wait wait, BooleanSupplier ready, Supplier<T> otherwise, Supplier<T> action,
      Runnable gone) {
    if (isEmpty() && ready.getAsBoolean()) {
      return Future.succeededFuture(action.get());
    }
    if (wait.isNone() || object.turn().isInBatch()) {
      return Future.succeededFuture(otherwise.get());
    }
    return park(wait, ready, otherwise, action, gone);
  }

  /** As above, while the line is open. */
  public <T> Future<T> enterOr(Wait wait, Supplier<T> otherwise, Supplier<T> action) {
    return enterOr(wait, open, otherwise, action);
  }

  /**
   * Lets the caller wait in any case, at least until the turn ends. A batch refuses that. The parameters are as above.
   * Who waits for a condition waits like this, and then enters the line of the lock: what is composed with the future
   * runs in the caller's name, in the turn that serves it.
   */
  public <T> Future<T> park(Wait wait, BooleanSupplier ready, Supplier<T> otherwise, Supplier<T> action,
      Runnable gone) {
    Waiter<T> waiter = new Waiter<>(this, object.turn().current(), ready, otherwise, action, gone);
    object.turn().park(waiter, wait);
    append(waiter);
    return waiter.future();
  }

  /**
   * Re-checks this line when the turn ends, if it was opened with {@link SharedObject#openOnLook}. Call it after
   * changing something its first waiter may wait for. Calling it needlessly is harmless.
   */
  public void look() {
    if (head != null && !toLookAt) {
      toLookAt = true;
      object.linesToLookAt().add(this);
    }
  }

  void looked() {
    toLookAt = false;
  }

  /** The number of callers that wait here and have a connection. */
  public int size() {
    return original == null ? size : original.size;
  }

  public boolean isEmpty() {
    return original == null ? head == null : original.head == null;
  }

  /** This line belongs to a copy made for a batch, which must not overtake callers that wait in the live object. */
  void standFor(WaitLine line) {
    original = line;
  }

  Waiter<?> head() {
    return head;
  }

  private void append(Waiter<?> waiter) {
    waiter.number = ++lastNumber;
    if (!waiter.isAside) {
      insertBehind(tail, waiter);
    }
  }

  private void insertBehind(Waiter<?> before, Waiter<?> waiter) {
    Waiter<?> behind = before == null ? head : before.next;
    waiter.previous = before;
    waiter.next = behind;
    if (before == null) {
      head = waiter;
    } else {
      before.next = waiter;
    }
    if (behind == null) {
      tail = waiter;
    } else {
      behind.previous = waiter;
    }
    size++;
  }

  /** The line goes on without the caller, who keeps the place. */
  void setAside(Waiter<?> waiter) {
    remove(waiter);
    waiter.isAside = true;
  }

  /** The caller is in its place again. */
  void takeBack(Waiter<?> waiter) {
    Waiter<?> before = tail;
    while (before != null && before.number > waiter.number) {
      before = before.previous;
    }
    waiter.isAside = false;
    insertBehind(before, waiter);
    look();
  }

  void remove(Waiter<?> waiter) {
    if (waiter.isAside) {
      return;
    }
    if (waiter.previous == null) {
      head = waiter.next;
    } else {
      waiter.previous.next = waiter.next;
    }
    if (waiter.next == null) {
      tail = waiter.previous;
    } else {
      waiter.next.previous = waiter.previous;
    }
    waiter.previous = null;
    waiter.next = null;
    size--;
  }
}
