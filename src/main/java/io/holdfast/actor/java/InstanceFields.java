package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.object.Failures;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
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
  private static final ClassValue<List<Field>> OF_CLASS =
      new PerClass<>(type -> of(type).filter(InstanceFields::isWatched).toList());

  private final Supplier<Actor<?>> factory;
  private Actor<?> actor; // of the operation that runs
  private List<Field> watched;
  private List<Seen> before = List.of();

  private record Seen(Field field, Object value, int sample) {
    boolean isLike(Seen other) {
      return sample == other.sample && (value == null) == (other.value == null);
    }
  }

  InstanceFields(Actor<?> made, Supplier<Actor<?>> factory) {
    this.factory = factory;
    watched = OF_CLASS.get(made.getClass());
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

  /** Call this before an operation runs in this instance. */
  void remember(Actor<?> instance) {
    actor = instance;
    before = watched.isEmpty() ? List.of() : watched.stream().map(field -> see(field, actor)).toList();
  }

  /**
   * Call this when the operation has succeeded.
   *
   * @throws Failed if the operation has made a change that unloading would lose
   */
  void checkUnchanged() {
    for (Seen was : before) {
      Field field = was.field();
      Seen is = see(field, actor);
      if (is.isLike(was)) {
        continue;
      }
      Seen fresh = see(field, nextInstance());
      if (fresh.value() != is.value() && !fresh.isLike(is)) {
        throw new Failed("TypeError", "the operation has changed the field " + field.getDeclaringClass().getName()
            + "." + field.getName() + ", which is lost when the actor is unloaded, so it had no effect; keep that in "
            + "the state, or mark a cache transient");
      }
      watched = watched.stream().filter(other -> other != field).toList(); // the factory gives it to every instance
    }
  }

  private Actor<?> nextInstance() {
    try {
      return factory.get();
    } catch (RuntimeException | Error e) {
      throw Failures.of(e);
    }
  }

  private static Seen see(Field field, Actor<?> owner) {
    Object value = null;
    try {
      value = field.get(owner);
      if ((value instanceof Map || value instanceof Collection) && value.getClass().getClassLoader() != null) {
        return new Seen(field, value, 0); // a library's class may ask another machine for its items
      }
      return new Seen(field, value, ObjectContents.sample(value, ITEMS));
    } catch (IllegalAccessException | RuntimeException changedMeanwhile) { // by another thread that shares it
      return new Seen(field, value, 0);
    }
  }
}
