package io.holdfast.client.blocking;

import io.holdfast.client.BlockingClient;
import io.holdfast.client.blocking.ThreadHolds.ThreadHold;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Wait;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldOperations;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/**
 * What all locks of threads have in common. Levels are counted here, so the host sees only the first lock and the last
 * unlock. Each attempt is a holder of its own: releasing one that was given up cannot release a later one.
 *
 * @param <P> the interface of the lock's proxy
 */
abstract class LockView<P extends HoldOperations> implements FencedLock {
  /** The lease that lasts as long as the session. */
  static final long SESSION = 0;

  private final BlockingClient client;
  private final String name;
  private final P proxy;
  private final ThreadHolds holds;

  LockView(BlockingClient client, String name, P proxy, ThreadHolds holds) {
    this.client = client;
    this.name = name;
    this.proxy = proxy;
    this.holds = holds;
  }

  abstract Future<Optional<Grant>> acquire(P holder, Wait wait);

  abstract Future<Void> release(P holder);

  /** The holder through which the current thread has the object already, in another mode; null for none. */
  P presentHolder() {
    return null;
  }

  /** Whether the current thread would wait for itself. */
  boolean wouldDeadlock() {
    return false;
  }

  /** The holder of the current thread; null if it does not hold the lock. */
  @SuppressWarnings("unchecked") // only views of this kind write to these holds
  final P holder() {
    ThreadHold hold = holds.get(name);
    return hold == null ? null : (P) hold.holder();
  }

  @Override
  public void lock() {
    Answer.requireBlockingThread();
    requireNoDeadlock();
    if (!reenter()) {
      new Attempt(Wait.forever()).finish();
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    Answer.requireUninterrupted();
    requireNoDeadlock();
    if (!reenter()) {
      new Attempt(Wait.forever()).finishOrGiveUp();
    }
  }

  @Override
  public boolean tryLock() {
    Answer.requireBlockingThread();
    return reenter() || !wouldDeadlock() && new Attempt(Wait.none()).finish();
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    Answer.requireUninterrupted();
    Wait wait = Answer.waitOf(time, unit);
    return reenter() || !wouldDeadlock() && new Attempt(wait).finishOrGiveUp();
  }

  private boolean reenter() {
    ThreadHold hold = holds.get(name);
    if (hold != null) {
      holds.set(name, hold.plus(1));
    }
    return hold != null;
  }

  private void requireNoDeadlock() {
    if (wouldDeadlock()) {
      throw new IllegalMonitorStateException("this thread reads under the lock '" + name + "', so it would wait for "
          + "itself to write; unlock the read lock first");
    }
  }

  @Override
  public void unlock() {
    Answer.requireBlockingThread();
    ThreadHold hold = requireHold();
    P holder = holder();
    holds.set(name, hold.plus(-1)); // also if the release fails: it goes on until the host has it
    if (hold.levels() == 1) {
      try {
        Answer.of(() -> release(holder));
      } catch (NotOwner lost) {
        throw (IllegalMonitorStateException) new IllegalMonitorStateException("the lock '" + name + "' was lost while "
            + "this thread held it, so others may have had it; check what it protects").initCause(lost);
      }
    }
  }

  @Override
  public long token() {
    return requireHold().token();
  }

  @Override
  public boolean isHeldByCurrentThread() {
    return holds.get(name) != null;
  }

  private ThreadHold requireHold() {
    ThreadHold hold = holds.get(name);
    if (hold == null) {
      throw new IllegalMonitorStateException("this thread does not hold the lock '" + name + "'; lock it first, in "
          + "the same thread");
    }
    return hold;
  }

  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("no other process could signal a condition without a name; use the named "
        + "conditions of objects.rlock(name), or a queue or an event");
  }

  @Override
  public String toString() {
    return "lock '" + name + "'";
  }

  /** One call that acquires the lock for the current thread. */
  private final class Attempt {
    private final P holder = presentHolder() != null ? presentHolder() : client.newHolder(proxy);
    private final Promise<Void> cancel = Promise.promise();
    private final Wait wait;
    private final Future<Optional<Grant>> call;
    private final Answer<Optional<Grant>> answer;

    Attempt(Wait wait) {
      this.wait = wait;
      call = acquire(client.objects().cancelledBy(holder, cancel.future()), wait);
      answer = new Answer<>(call);
    }

    boolean finish() {
      if (answer.failure() instanceof Unknown) {
        giveUp();
      }
      Optional<Grant> grant = answer.result();
      grant.ifPresent(given -> holds.set(name, new ThreadHold(holder, given.token(), 1)));
      return grant.isPresent();
    }

    boolean finishOrGiveUp() throws InterruptedException {
      if (holder == presentHolder()) { // it gets the lock at once, and a late release could meet its next attempt
        return finish();
      }
      try {
        if (answer.arrivesAfter(wait)) {
          return finish();
        }
      } catch (InterruptedException e) {
        new Answer<>(giveUp()).linger();
        throw e;
      }
      giveUp();
      return false;
    }

    /** Completes when the holder has nothing. */
    private Future<Void> giveUp() {
      cancel.tryComplete();
      return call.transform(done -> (done.succeeded() ? done.result().isPresent() : done.cause() instanceof Unknown)
          ? release(holder) : Future.succeededFuture());
    }
  }
}
