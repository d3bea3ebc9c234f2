package io.holdfast.types.lock;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Who;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.SemaphoreOperations;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Permits, bounded or not. An owner's are one {@link Hold}, whose shares are their number. */
abstract class PermitsObject extends HeldObject<PermitsObject.PermitsFact> implements SemaphoreOperations {
  sealed interface PermitsFact permits Acquired, Released, Ended, Renewed, Became, Holds.Lost {
  }

  /** A holder acquired permits. All permits of a holder have the token of the first. */
  record Acquired(String session, String holder, long token, long leaseMs, long permits) implements PermitsFact {
  }

  /** A holder released permits. */
  record Released(String session, String holder, long permits) implements PermitsFact {
  }

  /** A holder lost all its permits. */
  record Ended(long token, HoldEnd how) implements PermitsFact {
  }

  record Renewed(long token, long leaseMs) implements PermitsFact {
  }

  /** Without owners only the number of free permits is known. */
  record Became(long available) implements PermitsFact {
  }

  private long initial;
  private final boolean bounded;
  private final WaitLine waiting = openForHolders(() -> true); // each caller has a condition of its own
  private long available; // negative if more are held than a lowered value allows

  PermitsObject(long value, boolean owned, boolean bounded) {
    super("a semaphore", "any permit", owned);
    if (value < 0) {
      throw new Failed("ValueError", "semaphore initial value must be >= 0");
    }
    this.initial = value;
    this.bounded = bounded;
    this.available = value;
  }

  @Override
  public Future<Boolean> acquire(long permits, Wait wait) {
    if (owned) {
      return acquire(permits, wait, 0, () -> false, grant -> true);
    }
    requirePositive(permits);
    return waiting.enterOr(wait, () -> available >= permits, () -> false, () -> {
      commit(new Became(available - permits));
      return true;
    });
  }

  @Override
  public Future<Optional<Grant>> lease(long permits, long leaseMs, Wait wait) {
    requireOwned("leases");
    Holds.requireLease(leaseMs);
    return acquire(permits, wait, leaseMs, Optional::empty, Optional::of);
  }

  private <T> Future<T> acquire(long permits, Wait wait, long leaseMs, Supplier<T> otherwise,
      Function<Grant, T> acquired) {
    requirePositive(permits);
    long arrivedMs = nowMs();
    Holder holder = requireHolder();
    requirePossible(permits);
    return waiting.enterOr(wait, () -> available >= permits || permits > initial, otherwise, () -> {
      requirePossible(permits); // the value may have changed
      Hold before = holds.of(holder);
      if (before == null) {
        holds.requireRoom();
      }
      commit(new Acquired(holder.session(), holder.name(), before == null ? newToken() : before.token(), leaseMs,
          permits));
      return acquired.apply(granted(holds.of(holder), arrivedMs));
    });
  }

  @Override
  public Future<Void> release(long permits) {
    requirePositive(permits);
    if (owned) {
      Hold hold = mine();
      Holder holder = hold.holder();
      if (hold.shares() < permits) {
        throw new NotOwner(Holders.shown(holder) + " holds " + hold.shares() + " permits and cannot release "
            + permits);
      }
      commit(new Released(holder.session(), holder.name(), permits));
    } else {
      if (bounded && permits > initial - available) {
        throw new Failed("ValueError", "Semaphore released too many times");
      }
      if (available > Long.MAX_VALUE - permits) {
        throw new Failed("OverflowError", available + " + " + permits + " permits do not fit 64 bits");
      }
      commit(new Became(available + permits));
    }
    return DONE;
  }

  private void requirePossible(long permits) {
    if (permits > initial) {
      throw new BadArguments("the semaphore has " + initial + " permits in all, so nobody can acquire " + permits);
    }
  }

  private static void requirePositive(long permits) {
    if (permits < 1) {
      throw new Failed("ValueError", "n must be one or more");
    }
  }

  @Override
  public Future<Long> available() {
    return Future.succeededFuture(Math.max(0, available));
  }

  @Override
  Holding holding(Hold hold, Optional<Long> leaseLeftMs) {
    return new Holding(hold.holder(), Who.PERMIT, hold.shares(), hold.sinceMs(), leaseLeftMs, hold.token());
  }

  // ---------------------------------------------------------------- state

  @Override
  PermitsFact ended(long id, HoldEnd how) {
    return new Ended(id, how);
  }

  @Override
  PermitsFact renewed(long id, long leaseMs) {
    return new Renewed(id, leaseMs);
  }

  @Override
  protected void change(PermitsFact fact) {
    if (fact instanceof Acquired acquired) {
      become(available - acquired.permits());
      Hold hold = holds.numbered(acquired.token(), acquired.session(), acquired.holder(), acquired.token(),
          acquired.leaseMs());
      holds.put(hold.withShares(hold.shares() + acquired.permits()), acquired.leaseMs());
    } else if (fact instanceof Released released) {
      become(available + released.permits());
      Hold hold = holds.of(new Holder(released.session(), released.holder()));
      holds.reduce(hold.withShares(hold.shares() - released.permits()));
    } else if (fact instanceof Ended ended) {
      become(available + holds.numbered(ended.token()).shares());
      holds.end(holds.numbered(ended.token()), ended.how());
    } else if (fact instanceof Renewed renewed) {
      holds.put(holds.numbered(renewed.token()), renewed.leaseMs());
    } else if (fact instanceof Became became) {
      become(became.available());
    } else if (fact instanceof Holds.Lost lost) {
      holds.remember(lost);
    }
  }

  @Override
  protected void prepareOptionsOf(SharedObject<?> changed) {
    long more = ((PermitsObject) changed).initial - initial;
    if (more > 0 && available > Long.MAX_VALUE - more) {
      throw new BadArguments(available + " + " + more + " permits do not fit 64 bits; choose a lower value");
    }
  }

  /** Holders keep their permits. */
  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    long next = ((PermitsObject) changed).initial;
    available += next - initial;
    initial = next;
  }

  private void become(long permits) {
    long before = available;
    undos.add(() -> available = before);
    available = permits;
  }

  @Override
  protected Stream<PermitsFact> snapshot() {
    if (!owned) {
      return Stream.of(new Became(available));
    }
    return Stream.concat(holds.lost(), holds.inOrder().map(hold -> new Acquired(hold.holder().session(),
        hold.holder().name(), hold.token(), hold.leaseMs(), hold.shares())));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("available", Value.of(Math.max(0, available)));
    if (owned) {
      details.accept("holders", Value.of(holds.size()));
    }
  }
}
