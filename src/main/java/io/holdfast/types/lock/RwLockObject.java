package io.holdfast.types.lock;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.model.Wait;
import io.holdfast.object.Holder;
import io.holdfast.object.Holding;
import io.holdfast.object.WaitLine;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.SharedRwLock;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Any number of holds that read, or one that writes and may also read. All current holds share one token. */
@ApiStatus.Internal
public final class RwLockObject extends HeldObject<RwLockObject.RwLockFact> implements SharedRwLock {
  sealed interface RwLockFact permits Reads, Writes, ReadLeft, WriteLeft, Downgraded, Ended, Renewed, Held, Holds.Lost {
  }

  /** A holder acquired a level of reading. */
  record Reads(long id, String session, String holder, long token, long leaseMs) implements RwLockFact {
  }

  /** A holder acquired a level of writing. A reader that becomes the writer gets a new token. */
  record Writes(long id, String session, String holder, long token, long leaseMs) implements RwLockFact {
  }

  record ReadLeft(long id) implements RwLockFact {
  }

  record WriteLeft(long id) implements RwLockFact {
  }

  record Downgraded(long id) implements RwLockFact {
  }

  /** A holder lost its whole hold. */
  record Ended(long id, HoldEnd how) implements RwLockFact {
  }

  record Renewed(long id, long leaseMs) implements RwLockFact {
  }

  /** In a snapshot. */
  record Held(long id, String session, String holder, long token, long leaseMs, long reads, long writes)
      implements RwLockFact {
  }

  private final WaitLine waiting = openForHolders(() -> true); // each caller has a condition of its own

  RwLockObject() {
    super("a read-write lock", "the lock", true);
  }

  // ---------------------------------------------------------------- acquire

  @Override
  public Future<Boolean> acquireRead(Wait wait) {
    return read(wait, 0, () -> false, grant -> true);
  }

  @Override
  public Future<Optional<Grant>> leaseRead(long leaseMs, Wait wait) {
    return read(wait, leaseMs, Optional::empty, Optional::of);
  }

  @Override
  public Future<Boolean> acquireWrite(Wait wait) {
    return write(wait, 0, () -> false, grant -> true);
  }

  @Override
  public Future<Optional<Grant>> leaseWrite(long leaseMs, Wait wait) {
    return write(wait, leaseMs, Optional::empty, Optional::of);
  }

  private <T> Future<T> read(Wait wait, long leaseMs, Supplier<T> otherwise, Function<Grant, T> acquired) {
    Holds.requireLease(leaseMs);
    long arrivedMs = nowMs();
    Holder holder = requireHolder();
    Supplier<T> reads = () -> {
      Hold before = holds.of(holder);
      if (before == null) {
        holds.requireRoom();
      }
      long id = before == null ? newToken() : before.id();
      commit(new Reads(id, holder.session(), holder.name(), holds.isEmpty() ? id : holds.first().token(), leaseMs));
      return acquired.apply(granted(holds.numbered(id), arrivedMs));
    };
    return holds.of(holder) != null ? Future.succeededFuture(reads.get())
        : waiting.enterOr(wait, () -> !isWriting() || holds.of(holder) != null, otherwise, reads);
  }

  private <T> Future<T> write(Wait wait, long leaseMs, Supplier<T> otherwise, Function<Grant, T> acquired) {
    Holds.requireLease(leaseMs);
    long arrivedMs = nowMs();
    Holder holder = requireHolder();
    Supplier<T> writes = () -> {
      Hold before = holds.of(holder);
      long token = before != null && before.writes() > 0 ? before.token() : newToken();
      long id = before == null ? token : before.id();
      commit(new Writes(id, holder.session(), holder.name(), token, leaseMs));
      return acquired.apply(granted(holds.numbered(id), arrivedMs));
    };
    if (isOnly(holder)) {
      return Future.succeededFuture(writes.get());
    }
    if (holds.of(holder) != null && !wait.isNone()) {
      throw new Failed("RuntimeError", "a reader can become the writer only while nobody else holds the lock, but "
          + (holds.size() - 1) + " others do. The call would wait for itself; release the read first");
    }
    return waiting.enterOr(wait, () -> holds.isEmpty() || isOnly(holder), otherwise, writes);
  }

  private boolean isOnly(Holder holder) {
    return holds.size() == 1 && holds.first().holder().equals(holder);
  }

  private boolean isWriting() {
    return !holds.isEmpty() && holds.first().writes() > 0;
  }

  // ---------------------------------------------------------------- release

  @Override
  public Future<Void> releaseRead() {
    Hold hold = mine();
    if (hold.shares() == 0) {
      throw new NotOwner(Holders.shown(hold.holder()) + " writes but does not read; use release_write");
    }
    commit(new ReadLeft(hold.id()));
    return DONE;
  }

  @Override
  public Future<Void> releaseWrite() {
    commit(new WriteLeft(writer().id()));
    return DONE;
  }

  @Override
  public Future<Void> downgrade() {
    commit(new Downgraded(writer().id()));
    return DONE;
  }

  private Hold writer() {
    Hold hold = mine();
    if (hold.writes() == 0) {
      throw new NotOwner(Holders.shown(hold.holder()) + " reads but does not write; acquire the write first");
    }
    return hold;
  }

  // ---------------------------------------------------------------- what is held

  /** Readers share a token, so the caller tells which hold is meant. */
  @Override
  public Future<Optional<HoldEnd>> lost(long token, Wait wait) {
    Holder holder = requireHolder();
    Hold hold = holds.of(holder);
    return holds.lost(hold == null || hold.token() != token ? null : hold,
        one -> one.token() == token && one.isOf(holder), wait);
  }

  @Override
  public Future<Integer> readers() {
    return Future.succeededFuture(isWriting() ? (holds.first().shares() > 0 ? 1 : 0) : holds.size());
  }

  @Override
  public Future<Boolean> writing() {
    return Future.succeededFuture(isWriting());
  }

  @Override
  Holding holding(Hold hold, Optional<Long> leaseLeftMs) {
    boolean writes = hold.writes() > 0;
    return new Holding(hold.holder(), writes ? "write" : "read", writes ? hold.writes() : hold.shares(), hold.sinceMs(),
        leaseLeftMs, hold.token());
  }

  // ---------------------------------------------------------------- state

  @Override
  RwLockFact ended(long id, HoldEnd how) {
    return new Ended(id, how);
  }

  @Override
  RwLockFact renewed(long id, long leaseMs) {
    return new Renewed(id, leaseMs);
  }

  @Override
  protected void change(RwLockFact fact) {
    if (fact instanceof Reads one) {
      Hold hold = holds.numbered(one.id(), one.session(), one.holder(), one.token(), one.leaseMs());
      holds.put(hold.withShares(hold.shares() + 1), one.leaseMs());
    } else if (fact instanceof Writes one) {
      Hold hold = holds.numbered(one.id(), one.session(), one.holder(), one.token(), one.leaseMs());
      holds.put(hold.withWrites(hold.writes() + 1).withToken(one.token()), one.leaseMs());
      holds.tellOf(hold); // its token may have changed
    } else if (fact instanceof ReadLeft left) {
      Hold hold = holds.numbered(left.id());
      holds.reduce(hold.withShares(hold.shares() - 1));
    } else if (fact instanceof WriteLeft left) {
      Hold hold = holds.numbered(left.id());
      holds.reduce(hold.withWrites(hold.writes() - 1));
    } else if (fact instanceof Downgraded downgraded) {
      Hold hold = holds.numbered(downgraded.id());
      holds.reduce(hold.withWrites(hold.writes() - 1).withShares(hold.shares() + 1));
    } else if (fact instanceof Ended ended) {
      holds.end(holds.numbered(ended.id()), ended.how());
    } else if (fact instanceof Renewed renewed) {
      holds.put(holds.numbered(renewed.id()), renewed.leaseMs());
    } else if (fact instanceof Held held) {
      holds.put(new Hold(held.id(), new Holder(held.session(), held.holder()), held.token(), held.leaseMs(),
          held.reads(), held.writes(), clockMs()), held.leaseMs());
    } else if (fact instanceof Holds.Lost lost) {
      holds.remember(lost);
    }
  }

  @Override
  protected Stream<RwLockFact> snapshot() {
    return Stream.concat(holds.lost(), holds.inOrder().map(hold -> new Held(hold.id(), hold.holder().session(),
        hold.holder().name(), hold.token(), hold.leaseMs(), hold.shares(), hold.writes())));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("writer", isWriting() ? Holders.described(holds.first().holder()) : Value.none());
    details.accept("readers", Value.of(isWriting() ? 0 : holds.size()));
  }
}
