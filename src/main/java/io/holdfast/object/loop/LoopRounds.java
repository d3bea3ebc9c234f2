package io.holdfast.object.loop;

import io.holdfast.object.ObjectEnvironment;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lets the busy objects of one event loop take turns with each other, with its other tasks, and with its sockets.
 *
 * <p>Netty reads no socket for up to a second while it has tasks, so an object cannot give way by queueing a task. But
 * a timer runs only after the sockets were read. So a round begins with a timer when the loop has no other task, or
 * without one when the other tasks have had their share. It may last as long as they have run.
 */
@ApiStatus.Internal
public final class LoopRounds {
  /** For so long an object runs calls before it gives way. */
  static final long SLICE_MS = 4;
  private static final long SHARE_OF_OTHERS_MS = 2 * SLICE_MS;
  private static final long LONGEST_ROUND_MS = 100;
  private static final FastThreadLocal<LoopRounds> OF_THREAD = new FastThreadLocal<>();

  private final SingleThreadEventExecutor loop;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean isPlanned;
  private long plannedMs;

  private LoopRounds(SingleThreadEventExecutor loop) {
    this.loop = loop;
  }

  /** Runs the task on the object's context, after others have had the loop. Call it on that context. */
  public static void giveWay(ObjectEnvironment host, Runnable task) {
    if (host.codeContext() == null || !(host.codeContext().nettyEventLoop() instanceof SingleThreadEventExecutor loop)
        || !loop.inEventLoop()) {
      host.run(task);
      return;
    } else if (!OF_THREAD.isSet()) {
      OF_THREAD.set(new LoopRounds(loop));
    }
    LoopRounds rounds = OF_THREAD.get();
    rounds.waiting.add(() -> host.replyContext().execute(task));
    if (!rounds.isPlanned) {
      rounds.plan();
    }
  }

  private void plan() {
    isPlanned = !waiting.isEmpty();
    if (isPlanned) {
      plannedMs = Time.MACHINE.nowMs();
      awaitOthers();
    }
  }

  private void awaitOthers() {
    loop.execute(() -> {
      if (loop.pendingTasks() == 0 && !loop.isShuttingDown()) {
        loop.schedule(this::runRound, 0, TimeUnit.MILLISECONDS);
      } else if (Time.MACHINE.nowMs() - plannedMs >= SHARE_OF_OTHERS_MS) {
        runRound();
      } else {
        awaitOthers();
      }
    });
  }

  private void runRound() {
    long nowMs = Time.MACHINE.nowMs();
    long untilMs = nowMs + Math.max(SLICE_MS, Math.min(nowMs - plannedMs, LONGEST_ROUND_MS));
    try {
      do {
        waiting.remove().run();
      } while (!waiting.isEmpty() && Time.MACHINE.nowMs() < untilMs);
    } finally {
      plan();
    }
  }
}
