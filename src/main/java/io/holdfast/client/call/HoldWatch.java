package io.holdfast.client.call;

import io.holdfast.client.future.CallFuture;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the holder behind a proxy knows about its hold without asking the host: how long the hold surely lasts, counted
 * from when the call was sent that acquired or renewed it. Thread-safe.
 */
@ApiStatus.Internal
public final class HoldWatch {
  public final Reentry reentry;
  private final LostHolds lostHolds;
  private final List<TakingCall> waits = new ArrayList<>(); // for a condition
  private int acquiring; // calls under way. A release that is sent behind one takes its level in advance
  private long releasedHolds;
  // the latest hold
  private long token;
  private String session;
  private long untilMs = LostHolds.NEVER;
  private long learntMs; // when this client first heard of it
  private int levels; // of a lock; too many if the hold was lost and never released
  private long leaseMs;
  // the latest that was lost, as the host or this process's clock said
  private long lostToken;
  private HoldEnd lostHow;

  public HoldWatch(LostHolds lostHolds) {
    this.lostHolds = lostHolds;
    reentry = new Reentry(this, lostHolds);
  }

  /**
   * Makes a call of {@code lost}.
   *
   * @param promise completed with its result, on the caller's context
   */
  public Future<Object> lost(long held, Supplier<Future<Object>> call, Promise<Object> promise) {
    return lostHolds.add(lostHolds.session(), learntMs(held), before -> untilMs(held, before), promise, call)
        .onSuccess(end -> {
          if (end instanceof Optional<?> how && how.isPresent() && how.get() != HoldEnd.RELEASED) {
            wasLost(held, (HoldEnd) how.get());
          }
        });
  }

  /** A hold that this proxy does not know was granted through another, perhaps just now. */
  private synchronized long learntMs(long held) {
    return held == token ? learntMs : lostHolds.nowMs();
  }

  private synchronized void wasLost(long held, HoldEnd how) {
    lostToken = held;
    lostHow = how;
  }

  /** Makes a call of {@code token}: who acquires without a lease learns the token in this way. */
  public Future<Object> token(Supplier<Future<Object>> call) {
    String asked = lostHolds.session();
    return call.get().onSuccess(answer -> {
      if (answer instanceof Optional<?> held && held.isPresent()) {
        holds((Long) held.get(), asked);
      }
    });
  }

  private synchronized void holds(long held, String inSession) {
    if (held != token) {
      token = held;
      untilMs = LostHolds.NEVER;
      learntMs = lostHolds.nowMs();
    }
    session = inSession;
  }

  /** How the hold with that token was lost; null as far as this client knows that it was not. */
  synchronized HoldEnd loss(long held) {
    if (held == lostToken) {
      return lostHow;
    } else if (held != token) {
      return null;
    } else if (lostHolds.nowMs() >= untilMs) {
      return HoldEnd.EXPIRED;
    }
    return lostHolds.mayHaveEnded(session) ? HoldEnd.SESSION_ENDED : null;
  }

  /** Makes a call of {@code acquire} or {@code lease}. */
  public Future<Object> acquire(Supplier<Future<Object>> call) {
    synchronized (this) {
      acquiring++;
    }
    return call(call, true).onComplete(ended -> acquireEnded());
  }

  private synchronized void acquireEnded() {
    acquiring--;
    levels = Math.max(levels, -acquiring);
  }

  /** Makes a call of {@code release}. If the holder has nothing to release, this ends its overdue waits. */
  public Future<Object> release(Supplier<Future<Object>> call) {
    List<TakingCall> pending = leave();
    if (pending.isEmpty()) {
      return call.get();
    }
    List<TakingCall> withdrawn = pending.stream().filter(TakingCall::withdrawIfOverdue).toList();
    Future<Object> released = call.get(); // before a handler of the failure can acquire the lock again
    withdrawn.forEach(wait -> wait.fail(endedByRelease()));
    return released;
  }

  /** Counts a release. Returns the waits that have laid down the hold for which it was meant. */
  private synchronized List<TakingCall> leave() {
    if (levels + acquiring <= 0) {
      releasedHolds++;
      return List.copyOf(waits);
    } else if (--levels <= 0) {
      releasedHolds++;
      leaseMs = 0;
    }
    return List.of();
  }

  /** Makes an attempt of a wait for a condition. */
  public Future<Object> await(TakingCall wait, Supplier<Future<Object>> attempt) {
    synchronized (this) {
      waits.add(wait);
    }
    return attempt.get().onComplete(ended -> forget(wait));
  }

  private synchronized void forget(TakingCall wait) {
    waits.remove(wait);
  }

  /** Calls the predicate of a {@code waitFor}, which must not continue in a later hold once it is overdue. */
  public Future<?> predicate(Supplier<Future<?>> predicate) {
    long before = releasedHolds();
    return CallFuture.checkedIfOverdue(predicate.get(), () -> {
      if (releasedHolds() != before) {
        throw endedByRelease();
      }
    });
  }

  private synchronized long releasedHolds() {
    return releasedHolds;
  }

  private static Cancelled endedByRelease() {
    return new Cancelled("the wait for the condition has ended without the lock, because the program gave it up and "
        + "called release(); to keep the lock, limit the wait with its Wait argument");
  }

  public synchronized long leaseMs() {
    return leaseMs;
  }

  /** The lock is released completely. Returns how often it was held. */
  public synchronized int layDown() {
    int held = levels;
    levels = 0;
    leaseMs = 0;
    return held;
  }

  /** A wait for a condition has the lock again. */
  public synchronized void resumed(int held, long itsLeaseMs) {
    levels += held;
    leaseMs = itsLeaseMs;
  }

  private synchronized void entered() {
    levels++;
  }

  /** Makes any other call, or a batch, and learns from what it grants. */
  public <T> Future<T> call(Supplier<Future<T>> call) {
    return call(call, false);
  }

  private <T> Future<T> call(Supplier<Future<T>> call, boolean acquires) {
    long sentMs = lostHolds.nowMs();
    String sentIn = lostHolds.session();
    return call.get().map(result -> {
      learn(result, sentMs, sentIn);
      if (acquires && (result instanceof Optional<?> grant ? grant.isPresent() : Boolean.TRUE.equals(result))) {
        entered();
      }
      return result;
    });
  }

  private void learn(Object result, long sentMs, String sentIn) {
    if (result instanceof Grant grant) {
      granted(grant, sentMs, sentIn);
    } else if (result instanceof Optional<?> perhaps) {
      perhaps.ifPresent(present -> learn(present, sentMs, sentIn));
    } else if (result instanceof List<?> ofBatch) {
      ofBatch.forEach(each -> learn(each, sentMs, sentIn));
    }
  }

  private synchronized void granted(Grant grant, long sentMs, String sentIn) {
    long until = grant.leaseMs() == 0 ? LostHolds.NEVER
        : sentMs + SessionLife.surely(grant.waitedMs() + grant.leaseMs());
    untilMs = grant.token() == token ? Math.max(untilMs, until) : until;
    learntMs = grant.token() == token ? learntMs : lostHolds.nowMs();
    token = grant.token();
    leaseMs = grant.leaseMs();
    session = sentIn;
  }

  /**
   * Until when the hold with that token surely lasts as far as its lease goes.
   *
   * @param otherwise what to return if it is not the latest hold
   */
  private synchronized long untilMs(long held, long otherwise) {
    return held == token ? untilMs : otherwise;
  }
}
