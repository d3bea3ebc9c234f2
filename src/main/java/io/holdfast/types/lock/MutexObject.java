package io.holdfast.types.lock;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.WaitLine;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.LockOperations;
import io.holdfast.types.lock.ConditionWaits.Stage;
import io.holdfast.types.lock.MutexFact.Acquired;
import io.holdfast.types.lock.MutexFact.Held;
import io.holdfast.types.lock.MutexFact.Left;
import io.holdfast.types.lock.MutexFact.Locked;
import io.holdfast.types.lock.MutexFact.Numbered;
import io.holdfast.types.lock.MutexFact.Reentered;
import io.holdfast.types.lock.MutexFact.Released;
import io.holdfast.types.lock.MutexFact.Renewed;
import io.holdfast.types.lock.MutexFact.Resumed;
import io.holdfast.types.lock.MutexFact.Waited;
import io.holdfast.types.lock.MutexFact.Waits;
import io.holdfast.types.lock.MutexFact.WentAway;
import io.holdfast.types.lock.MutexFact.Woken;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A lock and its conditions. An owned or reentrant lock has a {@link Hold}, whose shares are its levels. A lock that is
 * neither is only locked or not.
 */
abstract class MutexObject extends HeldObject<MutexFact> implements LockOperations {
  private static final String WHAT = "the lock";
  private static final String KIND = "lock";

  private final boolean reentrant;
  private final ConditionWaits waits = new ConditionWaits(undos);
  private final WaitLine waiting = openForHolders(this::isFree);
  private boolean locked; // only for a lock without holds
  private Caller lockedBy; // not state: after a restart nobody knows
  private long lockedMs;

  MutexObject(boolean owned, boolean reentrant) {
    super("a lock", WHAT, owned);
    this.reentrant = reentrant;
  }

  private boolean isFree() {
    return !locked && holds.isEmpty();
  }

  private boolean knowsHolders() {
    return owned || reentrant;
  }

  // ---------------------------------------------------------------- acquire and release

  @Override
  public Future<Boolean> acquire(Wait wait) {
    if (knowsHolders()) {
      return acquire(wait, 0, () -> false, hold -> true);
    }
    return waiting.enterOr(wait, () -> false, () -> {
      commit(new Locked());
      lockedBy = caller();
      return true;
    });
  }

  @Override
  public Future<Optional<Grant>> lease(long leaseMs, Wait wait) {
    requireOwned("leases");
    Holds.requireLease(leaseMs);
    long arrivedMs = nowMs();
    return acquire(wait, leaseMs, Optional::empty, hold -> Optional.of(granted(hold, arrivedMs)));
  }

  private <T> Future<T> acquire(Wait wait, long leaseMs, Supplier<T> otherwise, Function<Hold, T> acquired) {
    Holder holder = requireHolder();
    if (reentrant && holds.of(holder) != null) {
      commit(new Reentered(leaseMs));
      return Future.succeededFuture(acquired.apply(holds.first()));
    }
    return waiting.enterOr(wait, otherwise, () -> {
      commit(new Acquired(holder.session(), holder.name(), owned ? newToken() : 0, leaseMs));
      return acquired.apply(holds.first());
    });
  }

  @Override
  public Future<Void> release() {
    if (owned) {
      mine();
    } else if (reentrant && holds.of(requireHolder()) == null) {
      throw new Failed("RuntimeError", "cannot release un-acquired lock");
    } else if (!reentrant && !locked) {
      throw new Failed("RuntimeError", "release unlocked lock");
    }
    commit(knowsHolders() && holds.first().shares() > 1 ? new Left() : new Released(HoldEnd.RELEASED));
    return DONE;
  }

  @Override
  public Future<Boolean> locked() {
    return Future.succeededFuture(!isFree());
  }

  @Override
  Hold mine() {
    Holder holder = requireHolder();
    Hold hold = holds.first();
    if (hold != null && !hold.holder().equals(holder)) {
      throw new NotOwner("the lock is held by " + Holders.shown(hold.holder()) + ", not by " + Holders.shown(holder)
          + holds.adviceOnProxies(holder)
              .orElse("; only its holder can release it, until its lease or its session ends"));
    }
    return holds.require(holder, WHAT + (hold == null ? ", which is not locked" : ""));
  }

  // ---------------------------------------------------------------- conditions

  @Override
  public Future<Boolean> await(Wait wait, String condition) {
    requireName(condition);
    Caller caller = caller();
    if (knowsHolders()) {
      requireHolder();
    }
    Waits known = waits.of(caller.session(), caller.callId()); // repeated, after its host was replaced
    if (known == null) {
      requireHeld("wait on");
    }
    long id = known == null ? waits.lastId() + 1 : known.id();
    WaitLine line = openForSignal();
    Future<Boolean> notified = line.park(wait.isNone() ? Wait.forever() : wait,
        () -> waits.of(id).stage() != Stage.WAITING, () -> {
          commit(new Woken(id, false));
          return null;
        }, () -> null, () -> goAway(id)).compose(woken ->
            waiting.enterOr(Wait.forever(), this::isFree, () -> false, () -> resume(id), () -> goAway(id)));
    if (known == null) {
      commit(new Waited(id, caller.session() == null ? "" : caller.session(), caller.holder(), caller.callId(),
          condition));
    }
    waits.parkedIn(id, line);
    if (wait.isNone() && waits.of(id).stage() == Stage.WAITING) {
      commit(new Woken(id, false));
    }
    return notified;
  }

  private boolean resume(long id) {
    Waits one = waits.of(id);
    waits.unparked(id);
    commit(new Resumed(id, owned ? newToken() : 0));
    lockedBy = caller();
    return one.stage() == Stage.NOTIFIED;
  }

  private void goAway(long id) {
    Waits one = waits.of(id);
    waits.unparked(id);
    commit(new WentAway(id));
    if (one.stage() == Stage.NOTIFIED) { // pass its signal on
      wake(one.condition(), 1);
    }
  }

  @Override
  public Future<Void> signal(long n, String condition) {
    requireName(condition);
    requireHeld("notify on");
    wake(condition, n);
    return DONE;
  }

  @Override
  public Future<Void> signalAll(String condition) {
    return signal(Long.MAX_VALUE, condition);
  }

  private void wake(String condition, long count) {
    waits.longest(condition, count).forEach(id -> commit(new Woken(id, true)));
  }

  private static void requireName(String condition) {
    if (condition.length() > LONGEST_CONDITION) {
      throw new TooLarge("the name of a condition has at most " + LONGEST_CONDITION + " characters, not "
          + condition.length());
    }
  }

  private void requireHeld(String verb) {
    if (knowsHolders() ? holds.of(requireHolder()) == null : !locked) {
      throw notHeld("cannot " + verb + " un-acquired lock");
    }
  }

  private HoldfastException notHeld(String why) {
    return owned ? new NotOwner(why + ": " + holds.notOwner(requireHolder(), WHAT).getMessage())
        : new Failed("RuntimeError", why);
  }

  // ---------------------------------------------------------------- who

  @Override
  protected boolean isInUse() {
    return !isFree();
  }

  @Override
  protected Stream<Holding> holdings() {
    return locked ? Stream.of(new Holding(new Holder(lockedBy.session(), lockedBy.holder()), KIND, 1, lockedMs,
        Optional.empty(), 0)) : super.holdings();
  }

  @Override
  Holding holding(Hold hold, Optional<Long> leaseLeftMs) {
    return new Holding(hold.holder(), KIND, hold.shares(), hold.sinceMs(), leaseLeftMs, hold.token());
  }

  // ---------------------------------------------------------------- time and sessions

  @Override
  MutexFact ended(long id, HoldEnd how) {
    return new Released(how); // a lock has one hold at a time
  }

  @Override
  MutexFact renewed(long id, long leaseMs) {
    return new Renewed(leaseMs);
  }

  @Override
  protected void release(String client) {
    if (locked && client.equals(ClientId.of(lockedBy.session()))) {
      commit(new Released(HoldEnd.SESSION_ENDED));
    }
    super.release(client);
  }

  @Override
  protected void sessionEnded(String session) {
    if (owned) {
      super.sessionEnded(session);
    }
    waits.ofSession(session).forEach(one -> goAway(one.id()));
  }

  // ---------------------------------------------------------------- state

  @Override
  protected void change(MutexFact fact) {
    if (fact instanceof Acquired by) {
      hold(by.session(), by.holder(), by.token(), by.leaseMs(), 1);
    } else if (fact instanceof Locked) {
      setLocked(true);
    } else if (fact instanceof Reentered again) {
      holds.put(holds.first().withShares(holds.first().shares() + 1), again.leaseMs());
    } else if (fact instanceof Left) {
      holds.reduce(holds.first().withShares(holds.first().shares() - 1));
    } else if (fact instanceof Released released) {
      layDown(released.how());
    } else if (fact instanceof Renewed renewed) {
      holds.put(holds.first(), renewed.leaseMs());
    } else if (fact instanceof Waited one) {
      Hold hold = holds.first();
      layDown(HoldEnd.RELEASED);
      waits.put(new Waits(one.id(), one.session(), one.holder(), one.callId(), one.condition(),
          hold == null ? 1 : hold.shares(), hold == null ? 0 : hold.leaseMs(), Stage.WAITING));
    } else if (fact instanceof Woken woken) {
      waits.put(waits.of(woken.id()).at(woken.notified() ? Stage.NOTIFIED : Stage.OVER));
    } else if (fact instanceof Resumed resumed) {
      Waits one = waits.of(resumed.id());
      waits.remove(one.id());
      if (knowsHolders()) {
        hold(one.session(), one.holder(), resumed.token(), one.leaseMs(), one.levels());
      } else {
        setLocked(true);
      }
    } else if (fact instanceof WentAway gone) {
      waits.remove(gone.id());
    } else if (fact instanceof Held held) {
      hold(held.session(), held.holder(), held.token(), held.leaseMs(), held.levels());
    } else if (fact instanceof Waits one) {
      waits.put(one);
    } else if (fact instanceof Numbered numbered) {
      waits.lastId(numbered.lastWait());
    } else if (fact instanceof Holds.Lost lost) {
      holds.remember(lost);
    }
  }

  private void hold(String session, String holder, long token, long leaseMs, long levels) {
    holds.put(new Hold(token, new Holder(session, holder), token, leaseMs, levels, 0, clockMs()), leaseMs);
  }

  private void layDown(HoldEnd how) {
    setLocked(false);
    if (!holds.isEmpty()) {
      holds.end(holds.first(), how);
    }
  }

  private void setLocked(boolean now) {
    boolean before = locked;
    undos.add(() -> locked = before);
    locked = now;
    lockedBy = Caller.anonymous(); // an operation knows better; the facts do not
    lockedMs = now ? clockMs() : 0;
  }

  @Override
  protected Stream<MutexFact> snapshot() {
    Stream<MutexFact> last = waits.lastId() > 0 ? Stream.of(new Numbered(waits.lastId())) : Stream.empty();
    Stream<MutexFact> holder = locked ? Stream.of(new Locked()) : holds.inOrder().map(hold ->
        new Held(hold.holder().session(), hold.holder().name(), hold.token(), hold.leaseMs(), hold.shares()));
    return Stream.of(holds.lost(), last, holder, waits.inOrder()).flatMap(part -> part);
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("locked", Value.of(!isFree()));
    if (knowsHolders()) {
      Hold hold = holds.first();
      details.accept("owner", hold == null ? Value.none() : Holders.described(hold.holder()));
      if (reentrant) {
        details.accept("levels", Value.of(hold == null ? 0 : hold.shares()));
      }
    }
    if (!waits.isEmpty()) {
      details.accept("condition_waits", Value.of(waits.size()));
    }
  }
}
