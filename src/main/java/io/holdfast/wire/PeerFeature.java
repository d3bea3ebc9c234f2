package io.holdfast.wire;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.vertx.core.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an older host of the cluster may be unable to do, and which error its callers then get. Released clients wait
 * after {@link Unavailable} and fall back after {@link NoSuchOperation}, so a feature never changes its error.
 *
 * <p>Use {@link #isIn} if an older host would ignore the feature. If it would refuse the request, send it with
 * {@link #required} or {@link #orElse}: the leader may change after any check, and 0.5 and 0.6 share a protocol.
 */
@ApiStatus.Internal
public enum PeerFeature {
  ERASURE(5, "erase its files", Unavailable::new),
  HISTORY(5, "keep a history", Unavailable::new),
  MIGRATIONS(5, "migrate", Unavailable::new),
  STORED_CALLS(5, "list stored calls", NoSuchOperation::new),
  STATES(6, "read or edit actors in this way", Unavailable::new),
  CODE_ADMISSION(6, "check new code against a rollback", Unavailable::new),
  WATERMARKS(6, "say which answers it still needs", Unavailable::new),
  PAUSES(6, "pause work", Unavailable::new),
  TASK_RATES(6, "limit the rate of tasks", Unavailable::new),
  FIRST_MARK(6, "mark where an erasure begins", Unavailable::new),
  FREE_KEYS(6, "free idempotency keys", Unavailable::new),
  MIGRATION_TRIALS(6, "try a migration", NoSuchOperation::new),
  READER_VERSIONS(6, "convert states for a reader", Unavailable::new),
  SORTED_SEARCH(6, "sort or count actors", NoSuchOperation::new),
  TURNS(6, "show all turns of an actor", Unavailable::new),
  UNDO(6, "revert parts of an actor", NoSuchOperation::new);

  private final int protocol;
  private final String ability;
  private final Function<String, HoldfastException> error;

  /** @param protocol the first in which every host has the feature */
  PeerFeature(int protocol, String ability, Function<String, HoldfastException> error) {
    this.protocol = protocol;
    this.ability = ability;
    this.error = error;
  }

  /** Whether every host that reads this protocol has the feature. */
  public boolean isIn(int peerProtocol) {
    return peerProtocol >= protocol;
  }

  /** Whether a request for the feature has failed because its receiver is too old. */
  public boolean isLacking(Throwable failure) {
    return failure instanceof NoSuchOperation;
  }

  public HoldfastException tooOld() {
    return error.apply("a leader is too old to " + ability + "; upgrade it");
  }

  /** Returns the answer, or fails with {@link #tooOld} if the peer lacks the feature. */
  public <T> Future<T> required(Future<T> answer) {
    return orElse(answer, () -> Future.failedFuture(tooOld()));
  }

  /** Returns the answer, or that of the fallback if the peer lacks the feature. */
  public <T> Future<T> orElse(Future<T> answer, Supplier<Future<T>> fallback) {
    return answer.recover(failure -> isLacking(failure) ? fallback.get() : Future.failedFuture(failure));
  }
}
