package io.holdfast.client.call;

import io.holdfast.client.future.CallFuture;
import io.holdfast.client.future.CallFutures;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.types.Grant;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps others from entering a reentrant lock through the proxy that holds it. The host cannot, because it knows only
 * the proxy. A <em>strand</em> is the context of a handler, or else a thread. Thread-safe.
 */
@ApiStatus.Internal
public final class Reentry {
  private static final Set<String> TYPES = Set.of("rlock", "condition", "rwlock");

  private final HoldWatch hold;
  private final LostHolds lostHolds;
  private final List<LockLevel> levels = new ArrayList<>(0);
  private Set<Object> refused; // null for none. Their cleanup must not release the hold of another strand

  /** One acquisition that has not been released. */
  private static final class LockLevel {
    private final Object caller = strand();
    private boolean isRead;
    private Object heir; // where a chain goes on that began outside any context
    private Future<?> pending; // the acquisition, or a later wait for a condition
    private String session; // null until it is granted
    private long token;
  }

  Reentry(HoldWatch hold, LostHolds lostHolds) {
    this.hold = hold;
    this.lostHolds = lostHolds;
  }

  public static boolean appliesTo(String type) {
    return TYPES.contains(type);
  }

  private static Object strand() {
    Context context = Vertx.currentContext();
    // A worker's handlers run one at a time, but on any thread of the pool. Blocking code of an event loop does not.
    return context != null && (Context.isOnEventLoopThread() || context.threadingModel() == ThreadingModel.WORKER
        || context.threadingModel() == ThreadingModel.VIRTUAL_THREAD) ? context : Thread.currentThread();
  }

  /** Makes a call of the lock, unless it would let a second strand in. */
  public Future<?> call(String lock, String operation, Supplier<Future<?>> call) {
    boolean isRead = operation.endsWith("_read");
    if (operation.startsWith("acquire") || operation.startsWith("lease")) {
      LockLevel level = enter(isRead);
      return level == null ? refusal(lock, operation) : granting(level, call.get());
    } else if (operation.startsWith("release") && !leave(isRead)) {
      return refusal(lock, operation);
    } else if (operation.equals("downgrade")) {
      downgrade();
    }
    return operation.equals("await") ? waiting(call.get()) : call.get();
  }

  /** A batch may release the lock. */
  public synchronized void forget() {
    levels.clear();
  }

  private static Future<?> refusal(String lock, String operation) {
    return Future.failedFuture(new NotOwner(lock + "." + operation + " was not sent: another thread or Vert.x context "
        + "holds this reentrant lock through the same proxy, so both would be inside. Get a proxy for each task, or "
        + "share objects.blocking().lock(name) between threads"));
  }

  private synchronized LockLevel enter(boolean isRead) {
    LockLevel next = new LockLevel();
    next.isRead = isRead;
    levels.removeIf(this::isLost);
    if (levels.stream().anyMatch(level -> !(isRead && level.isRead) && !isOf(level, next.caller) && counts(level))) {
      refused = refused != null ? refused : Collections.newSetFromMap(new WeakHashMap<>());
      refused.add(next.caller);
      return null;
    } else if (refused != null) {
      refused.remove(next.caller);
    }
    levels.add(next);
    return next;
  }

  private static boolean isOf(LockLevel level, Object strand) {
    return level.caller == strand || level.heir == strand;
  }

  private boolean isLost(LockLevel level) {
    return level.session != null
        && (lostHolds.mayHaveEnded(level.session) || level.token != 0 && hold.loss(level.token) != null);
  }

  /** A call that the program has given up takes nothing. */
  private static boolean counts(LockLevel level) {
    return !(level.pending instanceof CallFuture<?> call && call.interest != null && !call.interest.isWanted());
  }

  private Future<?> granting(LockLevel level, Future<?> call) {
    boolean hasContext = Vertx.currentContext() != null;
    synchronized (this) {
      level.pending = call;
    }
    return CallFutures.observed(call.onFailure(why -> end(List.of(level))),
        result -> granted(level, result, hasContext));
  }

  private synchronized void granted(LockLevel level, Object result, boolean hasContext) {
    if (result instanceof Optional<?> grant ? grant.isEmpty() : !Boolean.TRUE.equals(result)) {
      levels.remove(level);
      return;
    }
    level.pending = null;
    level.heir = hasContext ? null : strand();
    level.session = lostHolds.session();
    level.token = result instanceof Optional<?> some && some.get() instanceof Grant grant ? grant.token() : 0;
  }

  /** A wait that fails ends without the lock. One that succeeds has another token. */
  private Future<?> waiting(Future<?> call) {
    List<LockLevel> laidDown;
    synchronized (this) {
      laidDown = levels.stream().filter(level -> level.session != null).toList();
      for (LockLevel level : laidDown) {
        level.pending = call;
        level.token = 0;
      }
    }
    return call.onFailure(why -> end(laidDown));
  }

  private synchronized void end(List<LockLevel> ended) {
    levels.removeAll(ended);
  }

  /** Any strand may release, because a chain may go on elsewhere. Returns false for one that was just refused. */
  private synchronized boolean leave(boolean isRead) {
    Object strand = strand();
    List<LockLevel> ofKind = levels.stream().filter(level -> level.isRead == isRead).toList();
    List<LockLevel> own = ofKind.stream().filter(level -> isOf(level, strand)).toList();
    if (refused != null && refused.remove(strand) && own.isEmpty()) {
      return false;
    }
    (own.isEmpty() ? ofKind : own).stream().reduce((one, later) -> counts(later) || !counts(one) ? later : one)
        .ifPresent(levels::remove);
    return true;
  }

  private synchronized void downgrade() {
    levels.forEach(level -> level.isRead |= level.session != null);
  }
}
