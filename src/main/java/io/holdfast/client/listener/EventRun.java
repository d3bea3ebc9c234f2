package io.holdfast.client.listener;

import io.holdfast.client.ListenerNotice;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/** Gives the listeners of one context their events and notices, one at a time. */
final class EventRun {
  private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task, "holdfast-listener");
    thread.setDaemon(true);
    return thread;
  });
  /** So that a long batch does not hold up an event loop. */
  private static final int IN_A_ROW = 1_024;

  private final ListenerFeeds feeds;
  private final String object;
  private final ContextInternal context;
  private final Deque<Step> steps = new ArrayDeque<>();
  private final Promise<Void> done = Promise.promise();
  private volatile boolean isUndeployed; // asking the promise would take a lock for each listener
  private final Closeable atUndeployment = closed -> { // a Future of its listener may never complete then
    isUndeployed = true;
    done.tryComplete();
    closed.succeed();
  };
  private int position; // among the listeners of the first step

  /** One event or notice for several listeners. */
  private record Step(List<LocalListener> listeners, Function<LocalListener, Future<?>> action) {
  }

  /** @param context null for a thread that may block */
  EventRun(ListenerFeeds feeds, String object, ContextInternal context) {
    this.feeds = feeds;
    this.object = object;
    this.context = context;
  }

  void addEvent(List<LocalListener> listeners, ArrivedEvent event) {
    steps.add(new Step(listeners, listener -> {
      try {
        return listener.hear(object, event);
      } catch (RuntimeException | LinkageError | StackOverflowError unfit) {
        return tell(listener, ListenerNotice.Kind.MISSED, "an event does not fit its interface: " + unfit.getMessage());
      }
    }));
  }

  void addNotice(List<LocalListener> listeners, ListenerNotice.Kind kind, String reason) {
    steps.add(new Step(listeners, listener -> tell(listener, kind, reason)));
  }

  private Future<?> tell(LocalListener listener, ListenerNotice.Kind kind, String reason) {
    feeds.tell(new ListenerNotice(listener.key.listener(), object, kind, reason));
    return null;
  }

  /** Completes on any thread when all are handled, or their verticle is undeployed. */
  Future<Void> start() {
    if (context != null) {
      if (!context.closeFuture().add(atUndeployment)) {
        return Future.succeededFuture();
      }
      done.future().onComplete(over -> context.closeFuture().remove(atUndeployment));
    }
    resume();
    return done.future();
  }

  private void resume() {
    try {
      if (context == null) {
        THREADS.execute(this::run);
      } else {
        context.runOnContext(there -> run());
      }
    } catch (RejectedExecutionException closed) {
      done.tryComplete();
    }
  }

  private void run() {
    for (int left = IN_A_ROW; !steps.isEmpty() && !isUndeployed && !feeds.isClosed();) {
      Future<?> later = serveNext();
      if (later != null && !later.isComplete()) {
        later.onComplete(handled -> resume());
        return;
      } else if (--left == 0) {
        resume();
        return;
      }
    }
    done.tryComplete();
  }

  private Future<?> serveNext() {
    Step step = steps.element();
    LocalListener listener = step.listeners.get(position++);
    if (position == step.listeners.size()) {
      steps.remove();
      position = 0;
    }
    return step.action.apply(listener);
  }
}
