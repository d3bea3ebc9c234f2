package io.holdfast.object;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.object.quota.HeapEstimate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.function.Supplier;

/**
 * What an object in memory does when it changes its node. It is frozen while its state travels, so that its calls wait.
 * Then it ends here and gives its calls to the new node, or it is thawed. On the object's context.
 */
record ObjectMove(LiveObject live, TurnQueue turns, Expiry expiry, Supplier<Captured> state) {
  private static final long POLL_MS = 10;
  /** A call that is running, such as a task at a worker, gets so long to finish. */
  private static final long LONGEST_WIND_DOWN_MS = 5_000;
  private static final int STEPS_IN_A_TURN = 1_000;

  /** About how many bytes would travel. */
  long weigh() {
    return HeapEstimate.ofState(live);
  }

  /** Gives the state in which it is frozen. Fails if it has ended, or if its running call does not finish. */
  Future<Captured> freeze() {
    Promise<Captured> frozen = Promise.promise();
    freeze(frozen, live.host.clock().nowMs() + LONGEST_WIND_DOWN_MS);
    return frozen.future().onFailure(stays -> thaw());
  }

  private void freeze(Promise<Captured> frozen, long untilMs) {
    long leftMs = untilMs - live.host.clock().nowMs();
    if (!live.object.windsDown(true) && leftMs > 0) {
      live.host.clock().after(POLL_MS, () -> freeze(frozen, untilMs));
      return;
    }
    turns.runNext(() -> {
      if (!frozen.future().isComplete()) {
        Future.succeededFuture().map(now -> freezeNow()).onComplete(frozen);
      }
    });
    if (!frozen.future().isComplete()) {
      live.host.clock().after(leftMs, () -> frozen.tryFail(new Unavailable("one of its calls has not finished")));
    }
  }

  private Captured freezeNow() {
    long wallMs = live.host.clock().wallMs();
    live.requireAlive();
    live.object.keptTimes.forEach(times -> times.dateEach(wallMs));
    expiry.date();
    turns.freeze();
    return state.get();
  }

  void thaw() {
    live.object.windsDown(false);
    turns.thaw();
  }

  /** Runs the steps in turns of their own, and lets other work onto the event loop in between. */
  static Future<Void> inTurns(Iterator<Runnable> steps, ObjectRuntime object) {
    return Future.future(done -> nextTurn(steps, object, done));
  }

  private static void nextTurn(Iterator<Runnable> steps, ObjectRuntime object, Promise<Void> done) {
    object.inKeptTurn(() -> {
      for (int left = STEPS_IN_A_TURN; left > 0 && steps.hasNext(); left--) {
        steps.next().run();
      }
    }).onComplete(ran -> {
      if (object.hasEnded()) {
        done.fail(object.whyEnded());
      } else if (steps.hasNext()) {
        object.host().run(() -> nextTurn(steps, object, done));
      } else {
        done.complete();
      }
    });
  }
}
