package io.holdfast.types.lock;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ClientId;
import io.holdfast.model.Wait;
import io.holdfast.object.Holding;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.HoldOperations;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.types.state.Lifetimes;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.stream.Stream;

/** An object that can be held: a lock, permits. Each hold ends with its lease or its session. */
abstract class HeldObject<F> extends BuiltInObject<F> implements HoldOperations {
  private final String kind;
  private final String what;
  final boolean owned;
  private final Lifetimes<Long> leases = leases(ids -> ids.forEach(id -> commit(ended(id, HoldEnd.EXPIRED))));
  final Holds holds = new Holds(undos, leases, this::clockMs, this::openOnLook);

  /**
   * @param kind for messages: {@code a lock}
   * @param what for messages, what a holder has: {@code the lock}
   * @param owned false if it does not belong to its holders: then there are neither leases nor tokens
   */
  HeldObject(String kind, String what, boolean owned) {
    this.kind = kind;
    this.what = what;
    this.owned = owned;
    tellsUse();
  }

  /** What {@code who} says that this is. */
  abstract Holding holding(Hold hold, Optional<Long> leaseLeftMs);

  /** The fact that this hold was lost. */
  abstract F ended(long id, HoldEnd how);

  /** The fact that this hold was renewed. */
  abstract F renewed(long id, long leaseMs);

  /** The caller's hold. @throws io.holdfast.error.HoldfastException.NotOwner if there is none */
  Hold mine() {
    return holds.require(requireHolder(), what);
  }

  /**
   * What to answer the holder who acquired or renewed this hold.
   *
   * @param arrivedMs when the call arrived
   */
  final Grant granted(Hold hold, long arrivedMs) {
    return new Grant(hold.token(), leases.grantedMs(hold.id()), nowMs() - arrivedMs);
  }

  final void requireOwned(String feature) {
    if (!owned) {
      throw new BadArguments(kind + " with owned=false has no " + feature + "; make one with owned=true");
    }
  }

  @Override
  public final Future<Grant> renew(long leaseMs) {
    requireOwned("leases");
    Holds.requireLease(leaseMs);
    long id = mine().id();
    commit(renewed(id, leaseMs));
    return Future.succeededFuture(granted(holds.numbered(id), nowMs()));
  }

  @Override
  public final Future<Optional<Long>> token() {
    requireOwned("tokens");
    return Future.succeededFuture(Optional.ofNullable(holds.of(requireHolder())).map(Hold::token));
  }

  @Override
  public Future<Optional<HoldEnd>> lost(long token, Wait wait) {
    requireOwned("tokens");
    return holds.lost(holds.numbered(token), one -> one.token() == token, wait);
  }

  @Override
  protected boolean isInUse() {
    return !holds.isEmpty();
  }

  @Override
  protected Stream<Holding> holdings() {
    return holds.inOrder().map(hold -> holding(hold, leases.leftMs(hold.id())));
  }

  /** Holds outlive their session if owned=false, as those of Python's own locks do. */
  @Override
  protected void release(String client) {
    holds.inOrder().filter(hold -> ClientId.of(hold.holder().session()).equals(client)).toList()
        .forEach(hold -> commit(ended(hold.id(), HoldEnd.SESSION_ENDED)));
  }

  @Override
  protected void sessionEnded(String session) {
    holds.ofSession(session).forEach(hold -> commit(ended(hold.id(), HoldEnd.SESSION_ENDED)));
  }
}
