package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.object.Failures;
import io.holdfast.schema.Warnings;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds a change that an operation has left in a field of its {@link Actor}, where unloading would lose it. It watches
 * fields that hold data and are not transient. Most classes have none, and then it costs nothing.
 */
final class InstanceFields {
  /** Of a larger collection only the size and this many items are compared, so that a table slows no call. */
  private static final int ITEMS = 16;
  private static final ClassValue<OfClass> OF_CLASS = new PerClass<>(type -> new OfClass(
      of(type).filter(InstanceFields::isWatched).toList(), of(type).filter(InstanceFields::mayBeLazy).toList()));

  private final Supplier<Actor<?>> factory;
  private final Warnings warnings;
  private Actor<?> actor; // of the operation that runs
  private List<Field> watched;
  private List<Seen> before = List.of();
  private int unsetBefore;

  private record OfClass(List<Field> fields, List<Field> lazy) {
  }

  private record Seen(Field field, Object value, int size, int sample) {
    boolean isLike(Seen other) {
      return sample == other.sample && (value == null) == (other.value == null);
    }
  }

  InstanceFields(Actor<?> made, Supplier<Actor<?>> factory, Warnings warnings) {
    this.warnings = warnings;
    this.factory = factory;
    watched = OF_CLASS.get(made.getClass()).fields();
  }

  /** The fields of an object of this class, without those of {@link Actor}. */
  static Stream<Field> of(Class<?> type) {
    return Stream.<Class<?>>iterate(type, each -> each != null && each != Actor.class, Class::getSuperclass)
        .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()));
  }

  private static boolean isWatched(Field field) {
    Class<?> type = field.getType();
    int modifiers = field.getModifiers();
    boolean isReplaced = !Modifier.isFinal(modifiers)
        && (ObjectContents.isScalar(type) || type.isRecord() || type == Optional.class);
    boolean changesInPlace = type.isArray() || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type) || type.getPackageName().equals("java.util.concurrent.atomic");
    return (isReplaced || changesInPlace) && !Modifier.isTransient(modifiers)
        && !field.isSynthetic() && field.trySetAccessible();
  }

  /** Whether it may hold a client or a cache that is made on first use. */
  private static boolean mayBeLazy(Field field) {
    return !Modifier.isFinal(field.getModifiers()) && !field.getType().isPrimitive()
        && !isWatched(field) && field.trySetAccessible();
  }

  private int countUnset() {
    int unset = 0;
    for (Field field : OF_CLASS.get(actor.getClass()).lazy()) {
      unset += ClassFields.read(field, actor) == null ? 1 : 0;
    }
    return unset;
  }

  /** Call this before an operation runs in this instance. */
  void remember(Actor<?> instance) {
    actor = instance;
    before = watched.isEmpty() ? List.of() : watched.stream().map(field -> see(field, actor)).toList();
    unsetBefore = watched.isEmpty() ? 0 : countUnset();
  }

  /**
   * Call this when the operation has succeeded.
   *
   * @param reads whether it is marked so
   * @throws Failed if all that the operation did was a change that unloading would lose
   */
  void checkUnchanged(boolean reads, boolean hasFacts, Object result) {
    if (before.isEmpty()) {
      return;
    }
    List<Field> changed = new ArrayList<>(0);
    Field purpose = null;
    Actor<?> next = null;
    for (Seen was : before) {
      Seen is = see(was.field(), actor);
      if (is.isLike(was)) {
        continue;
      }
      next = next == null ? nextInstance() : next;
      Seen fresh = see(was.field(), next);
      if (fresh.value() == is.value() || fresh.isLike(is)) {
        forget(was.field()); // the factory gives it to every instance
      } else {
        changed.add(was.field());
        purpose = purpose == null && isPurpose(was, is, result) ? was.field() : purpose;
      }
    }
    // What changes while a client is made on first use belongs to that, as a flag or the time of its next refresh does.
    if (purpose != null && !reads && !hasFacts && countUnset() >= unsetBefore) {
      throw new Failed("TypeError", "the operation has changed the field " + name(purpose) + ", which is lost "
          + "when the actor is unloaded, so it had no effect; keep that in the state, or mark a cache transient");
    }
    changed.forEach(this::takeForCache);
  }

  /** Whether the result is none, or only reports the change: the new count, or that an item was added. */
  private static boolean isPurpose(Seen was, Seen is, Object result) {
    if (result == null) {
      return is.size() >= was.size(); // a cache may be told to forget an entry
    } else if (result instanceof Integer || result instanceof Long) {
      long told = ((Number) result).longValue();
      return is.value() instanceof Collection ? told == is.size()
          : was.value() != null && is.value() instanceof Number count && told == count.longValue();
    }
    return result instanceof Boolean && is.value() instanceof Collection && is.size() > was.size();
  }

  private Actor<?> nextInstance() {
    try {
      return factory.get();
    } catch (RuntimeException | Error e) {
      throw Failures.of(e);
    }
  }

  /** A program with a cache is right, and nothing tells a cache from a slip for sure. So this only warns. */
  private void takeForCache(Field field) {
    forget(field);
    warnings.add("An operation has changed the field " + name(field) + ", which is lost when the actor is unloaded. "
        + "Keep that in the state, or mark the field transient if it is a cache.");
  }

  private void forget(Field field) {
    watched = watched.stream().filter(other -> other != field).toList();
  }

  private static String name(Field field) {
    return field.getDeclaringClass().getName() + "." + field.getName();
  }

  private static Seen see(Field field, Actor<?> owner) {
    Object value = null;
    try {
      value = field.get(owner);
      if ((value instanceof Map || value instanceof Collection) && value.getClass().getClassLoader() != null) {
        return new Seen(field, value, 0, 0); // a library's class may ask another machine for its items
      }
      return new Seen(field, value, value instanceof Map<?, ?> map ? map.size()
          : value instanceof Collection<?> items ? items.size() : 0, ObjectContents.sample(value, ITEMS));
    } catch (IllegalAccessException | RuntimeException changedMeanwhile) { // by another thread that shares it
      return new Seen(field, value, 0, 0);
    }
  }
}
