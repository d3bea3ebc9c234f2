package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.system.PerClass;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Predicate;

/**
 * Passes on what a callback assigns to a field of an earlier copy of an actor, such as a cache that loads in the
 * background. Later operations run in other copies (see {@link Instances}), and would never see the value.
 *
 * <p>It cannot watch all copies. It watches the constructor's instance, the latest copy of each operation, and for each
 * field the copy that changed it last, as an operation does with a flag while it loads something. Thread-safe.
 */
final class LateAssignments {
  /** All actors may share a Future that never completes, and a listener cannot be taken back. */
  private static final int MOST_LISTENERS = 10_000;
  private static final Map<Future<?>, Long> LISTENERS = Collections.synchronizedMap(new WeakHashMap<>());
  private static final ClassValue<ClassShape> SHAPES = new PerClass<>(type -> {
    List<Field> all = InstanceFields.of(type).filter(Field::trySetAccessible).toList();
    return new ClassShape(all.stream().filter(field -> !Modifier.isFinal(field.getModifiers())).toArray(Field[]::new),
        all.stream().filter(field -> field.getType() == Future.class || field.getType() == Promise.class)
            .toArray(Field[]::new));
  });

  private final Field[] assignable;
  private final Field[] futures;
  private final Predicate<Object> isBoundToInstance;
  private final Map<Object, EarlierCopy> watched; // by the reason to watch it, oldest first
  private final Object[] heard; // for each of the futures: the one that this listens to
  private Actor<?> latest;
  private Object latestReason;
  private Object[] inherited; // the values with which the latest copy began

  /** @param values of its assignable fields when they were last read */
  private record EarlierCopy(Actor<?> instance, Object[] values) {
  }

  /** The fields of a class that matter here. */
  private record ClassShape(Field[] assignable, Field[] futures) {
  }

  /** @param isBoundToInstance tells a value that only works in the instance which has it */
  LateAssignments(Actor<?> made, Predicate<Object> isBoundToInstance) {
    ClassShape shape = SHAPES.get(made.getClass());
    assignable = shape.assignable;
    futures = shape.futures;
    this.isBoundToInstance = isBoundToInstance;
    watched = assignable.length == 0 ? Map.of() : new LinkedHashMap<>();
    heard = new Object[futures.length];
    latest = made;
    latestReason = made.getClass();
    inherited = assignable.length == 0 ? null : valuesOf(made);
  }

  /** Call this before the operation runs in a new copy of the latest instance. */
  void continueIn(Actor<?> copy, String operation) {
    if (assignable.length > 0) {
      retireLatest(copy, operation);
      listenToFutures(copy);
    }
  }

  private synchronized void retireLatest(Actor<?> copy, String operation) {
    EarlierCopy retired = new EarlierCopy(latest, valuesOf(copy));
    passOnTo(copy);
    watch(latestReason, retired);
    for (int i = 0; i < assignable.length; i++) {
      if (!isSame(i, inherited[i], retired.values[i])) {
        watch(assignable[i], retired);
      }
    }
    latest = copy;
    latestReason = operation;
    inherited = valuesOf(copy);
  }

  private void watch(Object reason, EarlierCopy copy) {
    watched.remove(reason);
    watched.put(reason, copy);
  }

  /** An operation may wait for such a Future, and then read what an earlier callback of it has assigned. */
  private void listenToFutures(Actor<?> copy) {
    for (int i = 0; i < futures.length; i++) {
      Object held = ClassFields.read(futures[i], copy);
      Future<?> future = held instanceof Promise<?> promise ? promise.future() : (Future<?>) held;
      if (future != null && future != heard[i] && !future.isComplete()) {
        heard[i] = future;
        if (LISTENERS.merge(future, 1L, Long::sum) <= MOST_LISTENERS) {
          WeakReference<LateAssignments> self = new WeakReference<>(this);
          future.onComplete(done -> Optional.ofNullable(self.get()).ifPresent(LateAssignments::passOn));
        }
      }
    }
  }

  private synchronized void passOn() {
    passOnTo(latest);
  }

  private void passOnTo(Actor<?> target) {
    for (EarlierCopy earlier : watched.values()) {
      for (int i = 0; i < assignable.length; i++) {
        Object now = ClassFields.read(assignable[i], earlier.instance);
        if (!isSame(i, earlier.values[i], now) && !isBoundToInstance.test(now)) {
          earlier.values[i] = now;
          set(assignable[i], target, now);
        }
      }
    }
  }

  private boolean isSame(int field, Object one, Object other) {
    return one == other || assignable[field].getType().isPrimitive() && one.equals(other);
  }

  private Object[] valuesOf(Actor<?> instance) {
    Object[] values = new Object[assignable.length];
    Arrays.setAll(values, i -> ClassFields.read(assignable[i], instance));
    return values;
  }

  private static void set(Field field, Actor<?> instance, Object value) {
    try {
      field.set(instance, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible", e);
    }
  }
}
