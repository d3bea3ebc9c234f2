package io.holdfast.server.settings;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Turns SIGTERM and Ctrl-C into events. A shutdown hook would not do: the exit code would be 143, and the hooks of
 * libraries would run at the same time and break calls that are still being answered.
 */
final class StopSignal implements Signals {
  /** The documentation promises a stop within 10 s, unless it is given more time. */
  private static final long LONGEST_STOP_MS = 9_000;

  @Override
  public void onStop(Runnable action, LongSupplier extraMs) {
    onEachStop(() -> {
      runAfter(0, () -> LONGEST_STOP_MS + extraMs.getAsLong(), () -> Runtime.getRuntime().halt(ExitCode.OK));
      action.run();
    });
  }

  /** Runs the action after a delay that may grow meanwhile. */
  static void runAfter(long waitedMs, LongSupplier delayMs, Runnable action) {
    long dueMs = delayMs.getAsLong();
    if (dueMs <= waitedMs) {
      action.run();
    } else {
      CompletableFuture.delayedExecutor(dueMs - waitedMs, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> runAfter(dueMs, delayMs, action));
    }
  }

  @Override
  public void onEachStop(Runnable action) {
    onEach(action, "TERM", "INT");
  }

  @Override
  public void onHangUp(Runnable action) {
    if (!System.getProperty("os.name").startsWith("Windows")) {
      onEach(action, "HUP");
    }
  }

  private static void onEach(Runnable action, String... names) {
    try {
      // by reflection: the compiler warns about this class, and there is no replacement for it
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
      Object handler = Proxy.newProxyInstance(StopSignal.class.getClassLoader(), new Class<?>[] {handlerType},
          (proxy, method, arguments) -> {
            if (method.getName().equals("handle")) {
              action.run();
              return null;
            }
            return method.getName().equals("hashCode") ? (Object) System.identityHashCode(proxy)
                : method.getName().equals("equals") ? (Object) (proxy == arguments[0]) : "stop";
          });
      Constructor<?> named = signal.getConstructor(String.class);
      Method handle = signal.getMethod("handle", signal, handlerType);
      for (String name : names) {
        handle.invoke(null, named.newInstance(name), handler);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Java has no sun.misc.Signal; use an OpenJDK of 25 or later", e);
    }
  }
}
