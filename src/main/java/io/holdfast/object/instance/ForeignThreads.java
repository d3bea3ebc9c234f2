package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.OperationModel;
import io.holdfast.model.fields.CalledMethods;
import io.holdfast.model.fields.SpringProxies;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.instance.InstanceState.Look;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one instance shows of threads other than its context's, and how its state is read although they run: under the
 * instance's monitor, and if it seems to have such threads, also under each lock in its fields.
 */
final class ForeignThreads {
  private static final String CONCURRENT = "java\\.util\\.concurrent\\.";
  private static final Pattern STARTS_THREAD = Pattern.compile("java\\.lang\\.Thread\\.start\\w*|"
      + "java\\.util\\.Timer\\..*|" + CONCURRENT + "(Complet\\w+\\.\\w+Async|Executors\\.new\\w+|ForkJoinPool\\..*)");
  private static final Pattern OWN_SCHEDULER = Pattern.compile("java\\.util\\.Timer\\.schedule\\w*|" + CONCURRENT
      + "(CompletableFuture\\.delayedExecutor|Executors\\.new\\w*Scheduled\\w+|ScheduledThreadPoolExecutor\\..*)");
  private static final Pattern SCHEDULES = Pattern.compile(CONCURRENT + "ScheduledExecutorService\\.schedule\\w*");
  private static final ClassValue<List<String>> CALLS = new PerClass<>(type -> CalledMethods.of(type).filter(
      STARTS_THREAD.asMatchPredicate().or(OWN_SCHEDULER.asMatchPredicate()).or(SCHEDULES.asMatchPredicate())
          .or(method -> method.endsWith(".executeBlocking"))).toList());
  private static final int MOST_PASSES = 5;
  private static final long LOCK_SECONDS = 3;

  private final boolean areLikely;
  private final List<Object> locks = new ArrayList<>(1);
  private DictValue unsettled; // was read, but not under each lock; the state does not report it a second time

  ForeignThreads(Object made, ContextInternal context) {
    Object instance = SpringProxies.targetOf(made);
    List<Object> values = valuesOf(instance);
    List<String> calls = CALLS.get(instance.getClass());
    areLikely = values.stream().anyMatch(ForeignThreads::isForeign)
        || calls.stream().anyMatch(STARTS_THREAD.asMatchPredicate());
    boolean runsBeside = areLikely || calls.stream().anyMatch(method -> method.endsWith(".executeBlocking"));
    // A virtual thread may hold the monitor while it waits for its context, which a reading would occupy.
    if (areLikely || context.threadingModel() != ThreadingModel.VIRTUAL_THREAD) {
      locks.add(instance);
      values.stream().filter(value -> runsBeside && (value.getClass() == Object.class || value instanceof ReentrantLock
          || value instanceof ReentrantReadWriteLock)).forEach(locks::add);
    }
  }

  boolean areLikely() {
    return areLikely;
  }

  /** Holdfast cannot see such a timer when a call sets it. Returns null if the class seems to have none. */
  static String refusalOfTimers(Object instance) {
    boolean holdsScheduler = valuesOf(instance).stream()
        .anyMatch(value -> value instanceof ScheduledExecutorService && isForeign(value));
    return CALLS.get(instance.getClass()).stream()
        .filter(method -> OWN_SCHEDULER.matcher(method).matches()
            || holdsScheduler && SCHEDULES.matcher(method).matches()).findFirst()
        .map(method -> instance.getClass().getName() + " calls " + method.replaceFirst("^.*\\.(\\w+\\.[^.]+)$", "$1")
            + ", and a restart or takeover would lose such a timer. Keep what is pending in fields, and start it again "
            + "in afterRestore(). If it changes fields, schedule it on ObjectExecutor.current()").orElse(null);
  }

  private static boolean isForeign(Object value) {
    return (value instanceof Executor || value instanceof Thread || value instanceof Timer)
        && !OperationModel.isOfHoldfast(value.getClass());
  }

  private static List<Object> valuesOf(Object instance) {
    try {
      return Stream.<Class<?>>iterate(instance.getClass(), type -> !RemoteTypes.isOfJdk(type), Class::getSuperclass)
          .flatMap(type -> Stream.of(type.getDeclaredFields()))
          .filter(field -> !field.getType().isPrimitive() && field.trySetAccessible())
          .map(field -> valueOf(field, instance)).filter(Objects::nonNull).toList();
    } catch (LinkageError missingLibrary) {
      return List.of();
    }
  }

  private static Object valueOf(Field field, Object instance) {
    try {
      return field.get(Modifier.isStatic(field.getModifiers()) ? null : instance);
    } catch (IllegalAccessException impossible) {
      throw new AssertionError(impossible);
    }
  }

  // ---------------------------------------------------------------- reading the state, where the methods run

  /** As {@link InstanceState#compare}. */
  DictValue compare(InstanceState state) {
    return read(state::compare);
  }

  /** As {@link InstanceState#look}. */
  Look look(InstanceState state) {
    Look[] last = new Look[1];
    try {
      return new Look(read(() -> {
        last[0] = state.look();
        if (last[0].refused() != null) {
          throw last[0].refused();
        }
        return last[0].changed();
      }), null, null);
    } catch (HoldfastException refused) {
      return unsettled == null && last[0] != null && last[0].refused() != null ? last[0]
          : new Look(null, refused, refused);
    }
  }

  /** A state that is the same under each lock in turn is whole. Holding them all at once could deadlock. */
  private DictValue read(Supplier<DictValue> reading) {
    if (locks.isEmpty()) {
      return reading.get();
    }
    for (int agreed = 0, i = 0; agreed < locks.size(); i++) {
      if (i == MOST_PASSES * locks.size()) {
        throw new Failed("TypeError", InstanceRules.FOREIGN_CHANGE);
      }
      DictValue changed = under(locks.get(i % locks.size()), reading);
      agreed = changed == null ? agreed + 1 : 1;
      unsettled = changed == null ? unsettled : changed;
    }
    DictValue whole = unsettled;
    unsettled = null;
    return whole;
  }

  private static DictValue under(Object guard, Supplier<DictValue> reading) {
    if (!(guard instanceof ReentrantLock || guard instanceof ReentrantReadWriteLock)) {
      synchronized (guard) {
        return reading.get();
      }
    }
    var lock = guard instanceof ReentrantReadWriteLock both ? both.readLock() : (ReentrantLock) guard;
    try {
      if (!lock.tryLock() && !lock.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
        throw lockIsTaken();
      }
    } catch (InterruptedException aborted) {
      Thread.currentThread().interrupt();
      throw lockIsTaken();
    }
    try {
      return reading.get();
    } finally {
      lock.unlock();
    }
  }

  private static Failed lockIsTaken() {
    return new Failed("TypeError", "another thread holds a lock of the object, so its fields may be half changed. "
        + "Do that work in a task of ObjectExecutor.current(), which needs no lock");
  }
}
