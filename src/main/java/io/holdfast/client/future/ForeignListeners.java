package io.holdfast.client.future;

import io.holdfast.system.PerClass;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.future.FutureBase;
import io.vertx.core.impl.future.FutureImpl;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.annotations.ApiStatus;

/**
 * Follows a result through Futures that Vert.x has made, to see whether every wait for it has timed out.
 *
 * <p>Then the result goes back. The program may have kept such a Future, and nothing shows when it polls it, so the
 * call fails instead of waiting for its return. A listener that is not recognised here counts as a receiver.
 */
@ApiStatus.Internal
public final class ForeignListeners {
  /** A busy program, whose calls do not wait, must not pay for its long chains. */
  private static final int MOST_STEPS_IF_BUSY = 16;
  private static final int MOST_STEPS = 256;
  private static final long LEAST_WAIT_MS = 20; // a thread that awaits an older call is parked by now
  private static final Field LISTENER = listenerField(); // null if Vert.x does not show it
  /** What a lambda of the Futures themselves has captured. The last field is where it passes the result. */
  private static final ClassValue<Field[]> CAPTURED = new PerClass<>(type -> {
    Class<?> host = type.getNestHost();
    boolean isKnown = type.isHidden() && (host == Future.class || FutureBase.class.isAssignableFrom(host));
    return !isKnown ? new Field[0]
        : Arrays.stream(type.getDeclaredFields()).filter(Field::trySetAccessible).toArray(Field[]::new);
  });

  private static final Set<String> STEPS = Set.of("Composition", "Transformation", "Mapping");
  /** The steps of chains that have taken something. Stopping before one of them would strand that. */
  private static final Map<Future<?>, Boolean> TO_FINISH = Collections.synchronizedMap(new WeakHashMap<>());
  /** The Futures that had timed out, with the time at which a result first went back because of them. */
  private static final Map<Future<?>, Long> TIMED_OUT = Collections.synchronizedMap(new WeakHashMap<>());

  /** What becomes of a result. */
  public enum Fate {
    DELIVERED,
    /** It goes back, and the call fails. */
    REFUSED,
    /** It goes back, and the call stays open: the chain retries after a failure, and would do so for ever. */
    REFUSED_AGAIN
  }

  private final List<Future<?>> steps = new ArrayList<>(0);
  private final List<Future<?>> timedOut = new ArrayList<>(0);
  private final boolean hasWaited;
  private final Runnable warn;
  private int stepsLeft;
  private boolean isPart; // of a CompositeFuture
  private Future<?> awaited;

  private ForeignListeners(boolean hasWaited, Runnable warn) {
    this.hasWaited = hasWaited;
    this.warn = warn;
    stepsLeft = hasWaited ? MOST_STEPS : MOST_STEPS_IF_BUSY;
  }

  /**
   * Must be called before the Future completes.
   *
   * @param beganMs when the program made the call
   * @param warn runs if a result that is delivered turns out to have no receiver
   */
  public static Fate check(Future<?> call, long beganMs, long nowMs, Runnable warn) {
    ForeignListeners walk = new ForeignListeners(nowMs - beganMs >= LEAST_WAIT_MS, warn);
    boolean isReceived = LISTENER == null || walk.hasReceiver(call, false);
    if (!isReceived && walk.awaited != null) {
      walk.warnUnlessAThreadWakes();
    } else if (!isReceived && !walk.timedOut.isEmpty()) {
      Long firstMs = TIMED_OUT.putIfAbsent(walk.timedOut.get(0), nowMs);
      return firstMs != null && beganMs >= firstMs ? Fate.REFUSED_AGAIN : Fate.REFUSED;
    }
    walk.steps.forEach(step -> TO_FINISH.put(step, true));
    return Fate.DELIVERED;
  }

  private boolean hasReceiver(Future<?> future, boolean isForeign) {
    Object listener;
    synchronized (future) {
      listener = read(LISTENER, future);
      if (listener instanceof List<?> several) {
        listener = List.copyOf(several);
      }
    }
    for (Object each : listener instanceof List<?> several ? several : Collections.singletonList(listener)) {
      if (hasToRun(each) || receives(each, future, isForeign)) {
        return true;
      }
    }
    return false;
  }

  /** Notes a step that is yet to run. Returns true if its chain has taken something before. */
  private boolean hasToRun(Object listener) {
    if (!(listener instanceof FutureImpl<?> step && STEPS.contains(step.getClass().getSimpleName()))) {
      return false;
    }
    steps.add(step);
    return TO_FINISH.containsKey(step);
  }

  private boolean receives(Object listener, Future<?> source, boolean isForeign) {
    if (listener == null || --stepsLeft < 0) {
      return true;
    } else if (listener instanceof FutureImpl<?> next) {
      return passesOn(next, isForeign || !(next instanceof CallFuture));
    } else if (listener instanceof CountDownLatch) {
      awaited = source;
      return !(isForeign && hasWaited);
    } else if (listener instanceof CompletableFuture<?> stage) {
      timedOut.add(source);
      return stage instanceof CallStage || !stage.isDone();
    } else if (listener instanceof CallFuture.PromiseWatch || listener instanceof CallFuture.FailureWatch) {
      return false;
    }
    Field[] captured = CAPTURED.get(listener.getClass());
    return captured.length == 0 || read(captured[0], listener) != null // null is the success handler of onFailure
        && receives(read(captured[captured.length - 1], listener), source, isForeign);
  }

  private boolean passesOn(FutureImpl<?> next, boolean isForeign) {
    if (next instanceof CallFuture<?> own ? own.isSettled() : next.isComplete()) {
      if (isForeign) {
        timedOut.add(next);
      }
      return false;
    } else if (next instanceof CallFuture<?> own && own.interest != null && own.interest.isFinishing()) {
      return true;
    }
    if (isPart && next instanceof Promise) { // the other parts may come too late
      next.onFailure(why -> {
        if (why instanceof TimeoutException) {
          warn.run();
        }
      });
    }
    isPart |= next instanceof CompositeFuture;
    return next.getClass().getSimpleName().equals("Eventually") || hasReceiver(next, isForeign);
  }

  /** An {@code await} leaves its latch behind, which does not tell whether a thread still waits at it. */
  private void warnUnlessAThreadWakes() {
    ThreadGroup all = Thread.currentThread().getThreadGroup();
    while (all.getParent() != null) {
      all = all.getParent();
    }
    Thread[] threads = new Thread[2 * all.activeCount()];
    List<Object> latches = Arrays.stream(threads, 0, all.enumerate(threads)).map(LockSupport::getBlocker)
        .filter(Objects::nonNull).filter(each -> each.getClass().getNestHost() == CountDownLatch.class).toList();
    awaited.onSuccess(delivered -> {
      if (latches.stream().noneMatch(each -> each.toString().contains("State = 0"))) {
        warn.run();
      }
    });
  }

  private static Field listenerField() {
    try {
      Field field = FutureImpl.class.getDeclaredField("listener");
      return field.trySetAccessible() ? field : null;
    } catch (NoSuchFieldException renamed) {
      return null;
    }
  }

  private static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("the field was made accessible: " + field, impossible);
    }
  }
}
