package io.holdfast.actor.code;

import io.holdfast.actor.rate.LocalPacer;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectType;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.Loss;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** What actors need of their host. The defaults suit a host without a cluster or limits. Callable from any thread. */
@ApiStatus.Internal
public interface ActorHost {
  Journal journal();

  default SessionLedger sessions() {
    return SessionLedger.NONE;
  }

  ObjectLimits limits();

  default CallMeter meter(ObjectType type) {
    return CallMeter.NONE;
  }

  /** A key has dropped events, which the operator has to know. */
  default void lost(long nowMs, Loss loss) {
  }

  /** Why no actor may grow now, whatever its quotas; null if they may. */
  default String refusalOfGrowth() {
    return null;
  }

  /** Why the host takes no further object; null if it does. */
  default String refusalOfObject() {
    return null;
  }

  /** The quotas, and which names each covers. */
  default Map<QuotaAccount, Predicate<String>> quotas() {
    return Map.of();
  }

  /** Whether an object that is no actor has this name. */
  boolean hasObject(String name);

  /** Whether an actor can call only those whose classes are deployed. In a test kit the others are stubs. */
  default boolean needsClassOfTarget() {
    return true;
  }

  /** How long calls wait for a class that is not deployed. */
  default long classWaitMs() {
    return 0;
  }

  /** How long the ends of delivered messages may gather before their senders store them; 0 for not at all. */
  default long settlementMs() {
    return 0;
  }

  /** The number of the partition that these actors are in. */
  default int partition() {
    return 0;
  }

  /** Which names are in which partition. */
  default PartitionLayout layout() {
    return PartitionLayout.UNDIVIDED;
  }

  /** What operators have paused. The host tells its tables when this changes. */
  default Pauses pauses() {
    return Pauses.NONE;
  }

  /** Whether no worker can be reached, because partition 0 has their pool, and has no leader. */
  default boolean missesPool() {
    return false;
  }

  /** Returns what decides when tasks with a rate begin. A table asks once. */
  default Pacer pacer(Clock clock) {
    return new LocalPacer(clock);
  }

  /** Returns the incarnation of an actor that is added to the table. */
  default long newIncarnation(String name) {
    return journal().newNumber();
  }

  /** False in a test kit that compares instances that stay with instances that are restored. */
  default boolean unloadsIdleActors() {
    return true;
  }

  /** Whether a new actor may have this name here. Not while the cluster decides which partition gets it. */
  default boolean mayAdd(String name) {
    return true;
  }

  /**
   * Sends a message to its target, which may be an actor.
   *
   * @param onlyHere whether it fails with {@code Unavailable} rather than go to another node
   */
  void deliver(Call message, boolean onlyHere);

  /** Calls an object that is no actor. Fails with {@code Routes.refusalOfRead} unless the operation only reads. */
  Future<Value> read(CallData question);
}
