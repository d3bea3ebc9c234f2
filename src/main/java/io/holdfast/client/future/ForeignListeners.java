package io.holdfast.client.future;

import io.holdfast.error.HoldfastException.Cancelled;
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
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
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
  private static final long LEAST_WAIT_MS = 20;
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
    REFUSED_AGAIN,
    /** It is not known yet whether a thread still awaits it. */
    UNDECIDED
  }

  private record Await(Future<?> future, CountDownLatch latch) {
  }

  private final List<Future<?>> steps = new ArrayList<>(0);
  private final List<Future<?>> timedOut = new ArrayList<>(0);
  private final List<Await> awaits = new ArrayList<>(0);
  private final Runnable warn;
  private int stepsLeft;
  private boolean isPart; // of a CompositeFuture

  private ForeignListeners(boolean hasWaited, Runnable warn) {
    this.warn = warn;
    stepsLeft = hasWaited ? MOST_STEPS : MOST_STEPS_IF_BUSY;
  }

  /**
   * Must be called before the Future completes.
   *
   * @param beganMs when the program made the call
   * @param warn runs if a result that is delivered turns out to have no receiver
   * @param executor runs {@code checkAgain}, once for each time that this returns {@link Fate#UNDECIDED}
   */
  public static Fate check(Future<?> call, long beganMs, long nowMs, Runnable warn, Executor executor,
      Runnable checkAgain) {
    ForeignListeners walk = new ForeignListeners(nowMs - beganMs >= LEAST_WAIT_MS, warn);
    boolean isReceived = LISTENER == null || walk.hasReceiver(call, false);
    for (int i = walk.awaits.size() - 1; i >= 0 && !isReceived; i--) { // in a loop, the latest one has the thread
      Await await = walk.awaits.get(i);
      LatchWaiters waiters = LatchWaiters.of(await.latch, i == walk.awaits.size() - 1, executor);
      if (waiters.defers(checkAgain)) {
        return Fate.UNDECIDED;
      }
      isReceived = waiters.exist();
      walk.timedOut.add(await.future);
      if (isReceived && walk.isPart && waiters.isFirstPart()) { // a listener for each would use up the walk's steps
        walk.warnIfOtherPartIsLate(await.future, Cancelled.class);
      }
    }
    if (!isReceived && !walk.timedOut.isEmpty()) {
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
    } else if (listener instanceof CountDownLatch latch) {
      awaits.add(new Await(source, latch));
      return !isForeign;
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
    if (isPart && next instanceof Promise) {
      warnIfOtherPartIsLate(next, TimeoutException.class);
    }
    isPart |= next instanceof CompositeFuture;
    return next.getClass().getSimpleName().equals("Eventually") || hasReceiver(next, isForeign);
  }

  private void warnIfOtherPartIsLate(Future<?> whole, Class<? extends Throwable> sign) {
    whole.onFailure(why -> {
      if (sign.isInstance(why)) {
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
