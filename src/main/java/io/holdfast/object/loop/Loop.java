package io.holdfast.object.loop;

import io.holdfast.journal.ReplyContext;
import io.holdfast.object.Clock;
import io.netty.channel.EventLoop;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** An event loop that many objects share, with its clock. Test kits have one that runs when they say so. */
@ApiStatus.Internal
public interface Loop extends Clock {
  /** Runs the task later, never inside this call. Tasks of one thread run in their order. Callable from any thread. */
  void run(Runnable task);

  /** As {@link #run}, for a task that an operation is waiting for. It may overtake the tasks of {@code run}. */
  default void resume(Runnable task) {
    run(task);
  }

  /** Where a journal answers. */
  ReplyContext replies();

  /** Null in a test kit. */
  ContextInternal context();

  /** The message of a failed assertion. A future would swallow its error, so the thread throws one, too. */
  default String defect(String what) {
    AssertionError error = new AssertionError(what);
    run(() -> {
      throw error;
    });
    return what;
  }

  /**
   * One for each event loop of a Vert.x instance. But by default Vert.x has two for each processor, and then this takes
   * only one of them: the more loops there are, the more steps of a transaction have to wake another thread.
   */
  static List<Loop> forActors(Vertx vertx, Time time) {
    VertxInternal internal = (VertxInternal) vertx;
    List<Loop> loops = new ArrayList<>();
    internal.nettyEventLoopGroup().forEach(loop -> loops.add(ContextLoop.on(internal, (EventLoop) loop, time)));
    return loops.size() != VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE ? loops
        : loops.subList(0, Math.max(2, loops.size() / 2));
  }
}
