package io.holdfast.object.instance;

import io.holdfast.object.instance.DescribedInstance.StateBecame;
import java.util.function.Consumer;

/** A state that no call has made, while the journal lacks it. Use it on the object's context. */
final class UnstoredState {
  /** A journal that is only busy takes a change sooner. */
  private static final long REFUSED_MS = 1_000;
  private static final long RETRY_MS = 250;
  private static final long NEVER = Long.MAX_VALUE;

  private final DescribedInstance object;
  private final Consumer<Runnable> nextTurn;
  private final Consumer<String> report;
  private final Runnable afterStore;
  private StateBecame state; // null for none
  private boolean willStore;
  private boolean willRetry;
  private long refusedSinceMs = NEVER;

  /**
   * @param report tells the operator why it is not stored
   * @param afterStore runs when the journal has got it, or if there was nothing to store
   */
  UnstoredState(DescribedInstance object, Consumer<Runnable> nextTurn, Consumer<String> report, Runnable afterStore) {
    this.object = object;
    this.nextTurn = nextTurn;
    this.report = report;
    this.afterStore = afterStore;
  }

  /** The state that a new instance takes; null for a new object. */
  StateBecame latest() {
    return state != null ? state : object.kept.whole();
  }

  /** Null for none. */
  StateBecame get() {
    return state;
  }

  /** @param next null when a fact has replaced it */
  void set(StateBecame next) {
    state = next;
    refusedSinceMs = next == null ? NEVER : refusedSinceMs;
  }

  /** Null unless there is such a state, and the journal does not take it. */
  String refusal() {
    return state == null ? null : object.host().journal().refusal(false);
  }

  void storeSoon() {
    if (state == null) {
      afterStore.run();
    } else if (!willStore) {
      willStore = true;
      nextTurn.accept(() -> {
        willStore = false;
        tryToStore();
      });
    }
  }

  /** In a turn that the journal has admitted. */
  void store() {
    if (state != null) {
      object.store(state);
      afterStore.run();
    }
  }

  /** In any turn. */
  void tryToStore() {
    String refusal = refusal();
    if (refusal == null) {
      store();
      return;
    }
    long nowMs = object.host().clock().nowMs();
    refusedSinceMs = Math.min(refusedSinceMs, nowMs);
    if (nowMs - refusedSinceMs >= REFUSED_MS) {
      refusedSinceMs = NEVER;
      report.accept("the journal refuses it: " + refusal);
    }
    if (!willRetry) {
      willRetry = true;
      object.host().clock().after(RETRY_MS, () -> {
        willRetry = false;
        storeSoon();
      });
    }
  }
}
