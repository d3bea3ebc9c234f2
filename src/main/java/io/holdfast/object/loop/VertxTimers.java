package io.holdfast.object.loop;

import io.holdfast.model.fields.CalledMethods;
import io.holdfast.system.PerClass;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.vertx.core.Closeable;
import io.vertx.core.Handler;
import io.vertx.core.Timer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks into the timers of Vert.x, which has no API for that. With an unknown version, it finds nothing. */
final class VertxTimers {
  private static final Pattern FUTURE_TIMER = Pattern.compile("io\\.vertx\\.[\\w.]*Vertx\\.timer");
  private static final ClassValue<Boolean> USES_FUTURES = new PerClass<>(VertxTimers::callsTimer);
  private static final ClassValue<Map<String, Field>> FIELDS = new PerClass<>(type ->
      Stream.of(type.getDeclaredFields()).filter(Field::trySetAccessible)
          .collect(Collectors.toMap(Field::getName, field -> field)));

  private VertxTimers() {
  }

  /** The user's handler, if this close hook is a timer; otherwise null. */
  static Object handlerOf(Closeable hook) {
    return hook.getClass().getName().endsWith("$InternalTimerHandler") ? read(hook.getClass(), "handler", hook) : null;
  }

  /** Lets that executor decide when the timer's handler goes to its context. Call it before the timer is scheduled. */
  static void fireThrough(Closeable timer, Executor ticks) {
    if (read(timer.getClass(), "context", timer) instanceof ContextInternal context) {
      try {
        FIELDS.get(timer.getClass()).get("context").set(timer, emittingThrough(context, ticks));
      } catch (IllegalAccessException forbidden) {
        throw new IllegalStateException("Holdfast may not set the final field of a timer, which keeps a replaced "
            + "instance from acting. Start Java with --enable-final-field-mutation=ALL-UNNAMED", forbidden);
      }
    }
  }

  /** A timer that is cancelled while it waits in the executor notices that when it is emitted. */
  @SuppressWarnings("unchecked")
  private static ContextInternal emittingThrough(ContextInternal context, Executor ticks) {
    return (ContextInternal) Proxy.newProxyInstance(ContextInternal.class.getClassLoader(),
        new Class<?>[] {ContextInternal.class}, (proxy, method, arguments) -> switch (method.getName()) {
          case "duplicate" -> emittingThrough(context.duplicate(), ticks);
          case "emit" -> {
            ticks.execute(() -> context.emit((Handler<Void>) arguments[0]));
            yield null;
          }
          default -> method.invoke(context, arguments);
        });
  }

  /** Rounded down; the largest number unless the hook is a timer of that kind. */
  static long dueInMs(Closeable hook, boolean periodic) {
    return handlerOf(hook) != null && Boolean.valueOf(periodic).equals(read(hook.getClass(), "periodic", hook))
        && read(hook.getClass(), "future", hook) instanceof Delayed planned
        ? Math.max(0, planned.getDelay(TimeUnit.MILLISECONDS)) : Long.MAX_VALUE;
  }

  /** Whether the class, or one inside it, calls {@code vertx.timer}. Only then is {@link #hasFuture} worth its cost. */
  static boolean mayUseFutures(Class<?> type) {
    return USES_FUTURES.get(type);
  }

  private static boolean callsTimer(Class<?> type) {
    try {
      return CalledMethods.of(type).anyMatch(FUTURE_TIMER.asMatchPredicate())
          || Stream.of(type.getDeclaredClasses()).flatMap(CalledMethods::of).anyMatch(FUTURE_TIMER.asMatchPredicate());
    } catch (LinkageError missingLibrary) {
      return false;
    }
  }

  /**
   * Whether a {@code vertx.timer} is pending on a context that the filter accepts. It has no close hook, so only its
   * event loop knows of it. A worker waits for that loop.
   */
  static boolean hasFuture(ContextInternal near, Predicate<ContextInternal> filter) {
    EventLoop loop = near.nettyEventLoop();
    return loop.inEventLoop() ? futures(loop, filter).findAny().isPresent()
        : CompletableFuture.supplyAsync(() -> hasFuture(near, filter), loop).join();
  }

  /** Cancels those timers, at once if this is their event loop. */
  static void cancelFutures(EventLoop loop, Predicate<ContextInternal> filter) {
    if (loop.inEventLoop()) {
      futures(loop, filter).toList().forEach(Timer::cancel);
    } else if (!loop.isShuttingDown()) {
      loop.execute(() -> cancelFutures(loop, filter));
    }
  }

  private static Stream<Timer> futures(EventLoop loop, Predicate<ContextInternal> filter) {
    return loop instanceof AbstractScheduledEventExecutor
        && read(AbstractScheduledEventExecutor.class, "scheduledTaskQueue", loop) instanceof Collection<?> planned
        ? planned.stream().map(task -> read(DefaultPromise.class, "listener", task))
            .filter(each -> each instanceof Timer && each instanceof FutureInternal<?> timer && !timer.isComplete()
                && filter.test(timer.context())).map(Timer.class::cast) : Stream.empty();
  }

  private static Object read(Class<?> declaring, String name, Object owner) {
    try {
      Field field = FIELDS.get(declaring).get(name);
      return field == null ? null : field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
