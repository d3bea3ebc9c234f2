package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Entries;
import io.holdfast.actor.EntryRange;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.model.SharedType;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives each operation of one loaded actor an instance of its own. A callback that outlives its operation has nothing
 * but its {@code this} by which it could be told from the operation that runs by then.
 *
 * <p>The instance is a shallow copy of the one before: that is cheap, and fields such as caches stay. But an object in
 * a field may refer back to the earlier instance, as a lambda does. Then the factory makes the next one.
 */
final class Instances {
  /** The fields in which objects of a class may have other objects. Null if they cannot be read. */
  private static final ClassValue<Field[]> REFERENCES = new PerClass<>(type -> {
    Field[] fields = fieldsOf(type).toArray(Field[]::new);
    return Arrays.stream(fields).allMatch(Field::trySetAccessible) ? fields : null;
  });
  /** The fields in which objects of a class may have an actor, or its entries. */
  private static final ClassValue<Field[]> FOR_ACTORS = new PerClass<>(type -> fieldsOf(type)
      .filter(field -> (Actor.class.isAssignableFrom(field.getType())
          || EntryRange.class.isAssignableFrom(field.getType())
          || field.getType().isAnnotationPresent(SharedType.class)) && field.trySetAccessible()).toArray(Field[]::new));
  /** Of a collection only so many items are looked at, so that a large cache slows no call. */
  private static final int ITEMS = 8;

  private volatile Actor<?> made; // by the factory; what its constructor has set up may refer to it in any way
  private volatile Actor<?> latest; // null before the first operation, and after a failure
  private volatile boolean hasHiddenReference; // to the one that the factory has made: a copy has called that
  private InstanceFields fields;
  private LateAssignments late;

  private static Stream<Field> fieldsOf(Class<?> type) {
    return InstanceFields.of(type).filter(field -> !field.getType().isPrimitive());
  }

  /** The instance for the next operation. Throws what the factory throws. */
  Actor<?> next(JavaActorClass code, ActorScope owner, String operation) {
    if (latest != null && canCopy(latest)) {
      return continueInCopy(operation);
    }
    forget();
    Actor<?> fresh = code.newInstance();
    ActorAccess.belongTo(fresh, owner);
    fields = new InstanceFields(fresh, code::newInstance);
    made = fresh;
    latest = fresh;
    late = new LateAssignments(fresh, Instances::isBoundToInstance);
    return canCopy(fresh) ? continueInCopy(operation) : fresh;
  }

  private Actor<?> continueInCopy(String operation) {
    latest = ActorAccess.copy(latest, REFERENCES);
    late.continueIn(latest, operation);
    return latest;
  }

  private static boolean isBoundToInstance(Object held) {
    try {
      return held instanceof Actor<?> || refersToActor(held) || hasItemThatRefersToActor(held);
    } catch (IllegalAccessException | LinkageError unknown) {
      return true;
    }
  }

  /** Of the latest instance. */
  InstanceFields fields() {
    return fields;
  }

  private boolean canCopy(Actor<?> instance) {
    Field[] all = hasHiddenReference ? null : REFERENCES.get(instance.getClass());
    try {
      for (int i = 0; all != null && i < all.length; i++) {
        Object held = all[i].get(instance);
        if (held == instance || !(held instanceof Entries) && (refersToActor(held) || hasItemThatRefersToActor(held))) {
          return false;
        }
      }
      return all != null;
    } catch (IllegalAccessException | LinkageError unknown) { // a library's field may be of a class that is not there
      return false;
    }
  }

  /** A proxy in such a field is no actor. */
  private static boolean refersToActor(Object held) throws IllegalAccessException {
    if (held != null) {
      for (Field field : FOR_ACTORS.get(held.getClass())) {
        if (field.get(held) instanceof Actor<?> || field.get(held) instanceof EntryRange<?, ?>) {
          return true;
        }
      }
    }
    return false;
  }

  /** Such as a handler in a map. */
  private static boolean hasItemThatRefersToActor(Object held) throws IllegalAccessException {
    if (held == null || held.getClass().getClassLoader() != null) { // a library's class may ask another machine
      return false;
    }
    try {
      if ((held instanceof Map<?, ?> map ? map.values() : held) instanceof Collection<?> all) {
        Iterator<?> items = all.iterator();
        for (int i = 0; i < ITEMS && items.hasNext(); i++) {
          if (refersToActor(items.next())) {
            return true;
          }
        }
      }
      return false;
    } catch (RuntimeException changedMeanwhile) { // by another thread that shares it
      return false;
    }
  }

  /** Whether code of this instance belongs to the latest operation. Callable from any thread. */
  boolean isCurrent(Object instance) {
    if (instance == latest || instance != made) {
      return instance == latest;
    }
    hasHiddenReference = true;
    return true;
  }

  /** An operation has failed, and may have left the fields half changed. */
  void forget() {
    made = null;
    latest = null;
  }
}
