package io.holdfast.object.loop;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects this thread's tasks for other event loops. Between {@link #begin} and {@link #end} each loop gets all of its
 * tasks together, because waking a loop costs more than most calls do, and a loop that is woken for the first of many
 * tasks runs that one and sleeps again.
 *
 * <p>Tasks for one loop run in the order in which they were given. While a loop runs the tasks that it was given, it
 * collects those that they make for others, such as answers.
 */
@ApiStatus.Internal
public final class HandoffBatch {
  private static final Logger LOG = LoggerFactory.getLogger("io.holdfast.object.HandoffBatch");
  /** Handed over at once when they are so many, so that the other loop need not wait for the end of a long burst. */
  private static final int MOST_COLLECTED = 64;

  private static final FastThreadLocal<HandoffBatch> OF_THREAD = new FastThreadLocal<>() {
    @Override
    protected HandoffBatch initialValue() {
      return new HandoffBatch();
    }
  };

  private final Map<EventExecutor, List<Runnable>> tasks = new HashMap<>(); // of the loops met so far
  private boolean collecting;

  private HandoffBatch() {
  }

  /** From here on tasks are collected. @return what to pass to {@link #end} */
  public static boolean begin() {
    HandoffBatch own = OF_THREAD.get();
    boolean outer = !own.collecting;
    own.collecting = true;
    return outer;
  }

  /** What has been collected is handed over, when this ends the outermost collecting. */
  public static void end(boolean outer) {
    if (outer) {
      HandoffBatch own = OF_THREAD.get();
      own.collecting = false;
      own.flush();
    }
  }

  /** Hands over now: for who is about to tell a loop something by another way. */
  public static void handOver() {
    OF_THREAD.get().flush();
  }

  /** Runs the task on that loop: soon, or after {@link #end}. */
  public static void to(EventExecutor loop, Runnable task) {
    HandoffBatch own = OF_THREAD.get();
    if (own.collecting) {
      own.collect(loop, task);
    } else {
      loop.execute(task);
    }
  }

  private void collect(EventExecutor loop, Runnable task) {
    List<Runnable> collected = tasks.computeIfAbsent(loop, first -> new ArrayList<>());
    collected.add(task);
    if (collected.size() == MOST_COLLECTED) {
      handOver(loop, collected);
    }
  }

  private void flush() {
    tasks.forEach(HandoffBatch::handOver);
  }

  private static void handOver(EventExecutor loop, List<Runnable> collected) {
    if (!collected.isEmpty()) {
      List<Runnable> all = List.copyOf(collected);
      collected.clear();
      loop.execute(all.size() == 1 ? all.get(0) : () -> runAll(all));
    }
  }

  private static void runAll(List<Runnable> tasks) {
    boolean outer = begin();
    for (Runnable task : tasks) {
      try {
        task.run();
      } catch (RuntimeException | Error bug) { // the others are not to blame
        LOG.error("a task for an event loop failed; please report this", bug);
      }
    }
    end(outer);
  }
}
