package io.holdfast.types.lock;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.WaitLine;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.HoldOperations;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.types.state.UndoLog;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The holds on one object, and how the latest lost ones ended. Facts change them. The callers that wait for
 * {@code lost} are not state.
 */
final class Holds {
  /** A hold that ended although its holder did not release it. Also the fact that a snapshot has of it. */
  record Lost(long token, String session, String holder, HoldEnd how)
      implements MutexFact, PermitsObject.PermitsFact, RwLockObject.RwLockFact {
    boolean isOf(Holder one) {
      return session.equals(one.session()) && holder.equals(one.name());
    }
  }

  /** How the Java and Node clients begin the name of a holder. Only the wording of an error depends on it. */
  private static final String PROXY = "proxy-";
  private static final Comparator<Holder> BY_SESSION =
      Comparator.comparing(Holder::session).thenComparing(Holder::name);

  private final UndoLog undos;
  private final Lifetimes<Long> leases; // by the hold's id
  private final LongSupplier clock;
  private final Supplier<WaitLine> newLine;
  private final TreeMap<Holder, Hold> byHolder = new TreeMap<>(BY_SESSION);
  private final TreeMap<Long, Hold> byId = new TreeMap<>();
  private final Deque<Lost> lost = new ArrayDeque<>(1);
  private Map<Long, WaitLine> watched; // by id: callers that wait for its end; null while there are none

  /**
   * @param clock says when holds begin
   * @param newLine opens a wait line that is rechecked only on request
   */
  Holds(UndoLog undos, Lifetimes<Long> leases, LongSupplier clock, Supplier<WaitLine> newLine) {
    this.undos = undos;
    this.leases = leases;
    this.clock = clock;
    this.newLine = newLine;
  }

  // ---------------------------------------------------------------- state

  boolean isEmpty() {
    return byId.isEmpty();
  }

  int size() {
    return byId.size();
  }

  /** Returns null if it has ended. */
  Hold numbered(long id) {
    return byId.get(id);
  }

  /** The hold with this id, or a new one that has nothing yet. */
  Hold numbered(long id, String session, String holder, long token, long leaseMs) {
    Hold hold = byId.get(id);
    return hold == null ? new Hold(id, new Holder(session, holder), token, leaseMs, 0, 0, clock.getAsLong()) : hold;
  }

  /** The hold of this holder; null if there is none. */
  Hold of(Holder holder) {
    return byHolder.get(holder);
  }

  /** The oldest. */
  Hold first() {
    return byId.isEmpty() ? null : byId.firstEntry().getValue();
  }

  /** The oldest first. */
  Stream<Hold> inOrder() {
    return byId.values().stream();
  }

  /** The holds of a session, oldest first. */
  List<Hold> ofSession(String session) {
    return byHolder.tailMap(new Holder(session, "")).values().stream()
        .takeWhile(hold -> hold.holder().session().equals(session)).sorted(Comparator.comparingLong(Hold::id)).toList();
  }

  /** The latest lost holds, oldest first. */
  Stream<Lost> lost() {
    return lost.stream();
  }

  /** Replaces a hold whose holder released some of it. Ends it if nothing is left. */
  void reduce(Hold hold) {
    if (hold.shares() == 0 && hold.writes() == 0) {
      end(hold, HoldEnd.RELEASED);
    } else {
      put(hold);
    }
  }

  private void put(Hold hold) {
    undos.put(byHolder, hold.holder(), hold);
    undos.put(byId, hold.id(), hold);
  }

  /**
   * Adds or replaces a hold that was acquired, acquired again or renewed, and starts its lease. If it has a lease that
   * ends later, that one stays.
   *
   * @param leaseMs 0 for as long as the session lives
   */
  void put(Hold hold, long leaseMs) {
    Hold leased = hold.withLease(leaseMs);
    put(leased);
    if (leased.leaseMs() == 0) {
      leases.remove(hold.id());
    } else {
      leases.extend(hold.id(), leaseMs);
    }
  }

  void end(Hold hold, HoldEnd how) {
    undos.remove(byHolder, hold.holder());
    undos.remove(byId, hold.id());
    leases.remove(hold.id());
    if (how != HoldEnd.RELEASED) {
      remember(new Lost(hold.token(), hold.holder().session(), hold.holder().name(), how));
    }
    tellOf(hold);
    forgetUnwatched(hold.id());
  }

  void remember(Lost one) {
    if (lost.size() == HoldOperations.LOST_REMEMBERED) {
      Lost oldest = lost.removeFirst();
      undos.add(() -> lost.addFirst(oldest));
    }
    lost.addLast(one);
    undos.add(lost::removeLast);
  }

  /** @throws TooLarge if the object cannot have another holder */
  void requireRoom() {
    if (byId.size() >= HoldOperations.MOST_HOLDERS) {
      throw new TooLarge(byId.size() + " holders have it now, the limit; try again when some have released it");
    }
  }

  static void requireLease(long leaseMs) {
    if (leaseMs < 0 || leaseMs > HoldOperations.LONGEST_LEASE_MS) {
      throw new BadArguments("'lease_ms' is 1 to " + HoldOperations.LONGEST_LEASE_MS
          + " milliseconds, or 0 for as long as the session lives, not " + leaseMs);
    }
  }

  // ---------------------------------------------------------------- holders

  /**
   * The hold of this holder.
   *
   * @param what for the message: {@code the lock}
   * @throws NotOwner if there is none; the message says how it was lost, if that is known
   */
  Hold require(Holder holder, String what) {
    Hold hold = of(holder);
    if (hold == null) {
      throw notOwner(holder, what);
    }
    return hold;
  }

  NotOwner notOwner(Holder holder, String what) {
    return new NotOwner(Holders.shown(holder) + " does not hold " + what + latest(one -> one.isOf(holder))
        .map(last -> ": it lost the hold with token " + last.token() + " ("
            + last.how().name().toLowerCase(Locale.ROOT).replace('_', ' ') + "); acquire it again")
        .or(() -> adviceOnProxies(holder)).orElse("; acquire it first"));
  }

  /** The end of a refusal, if the caller is a proxy and another proxy of its client has a hold. */
  Optional<String> adviceOnProxies(Holder caller) {
    return ofSession(caller.session()).stream().map(Hold::holder)
        .filter(other -> isProxy(caller) && isProxy(other) && !other.equals(caller)).findFirst()
        .map(other -> "; each proxy is a separate holder, so use the same proxy that acquired it");
  }

  private static boolean isProxy(Holder holder) {
    return holder.name().startsWith(PROXY);
  }

  private Optional<Lost> latest(Predicate<Lost> meant) {
    return lost.stream().filter(meant).reduce((earlier, later) -> later);
  }

  /**
   * Waits for the end of a hold.
   *
   * @param held the hold; null if it has ended
   * @param meant finds the hold among the lost ones
   */
  Future<Optional<HoldEnd>> lost(Hold held, Predicate<Lost> meant, Wait wait) {
    if (held == null) {
      return Future.succeededFuture(Optional.of(howItEnded(meant)));
    }
    if (watched == null) {
      watched = new HashMap<>(4);
    }
    WaitLine line = watched.computeIfAbsent(held.id(), id -> newLine.get());
    return line.enterOr(wait, () -> isOver(held), () -> {
      forgetUnwatched(held.id());
      return Optional.empty();
    }, () -> {
      forgetUnwatched(held.id());
      return Optional.of(howItEnded(meant));
    });
  }

  private boolean isOver(Hold held) {
    Hold now = byId.get(held.id());
    return now == null || now.token() != held.token();
  }

  private HoldEnd howItEnded(Predicate<Lost> meant) {
    return latest(meant).map(Lost::how).orElse(HoldEnd.RELEASED);
  }

  /** Rechecks the callers that wait for the end of this hold. Call it after changing the hold. */
  void tellOf(Hold hold) {
    WaitLine line = watched == null ? null : watched.get(hold.id());
    if (line != null) {
      line.look();
    }
  }

  private void forgetUnwatched(long id) {
    if (watched != null && watched.containsKey(id) && watched.get(id).isEmpty()) {
      watched.remove(id);
      watched = watched.isEmpty() ? null : watched;
    }
  }
}
