package io.holdfast.object.reference;

import static io.holdfast.model.reference.RemoteTypes.vendorOf;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.fields.Dependencies;
import io.holdfast.model.reference.PropertyChanges;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EventListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.swing.event.EventListenerList;

/**
 * One search that removes ended listeners from the collections of an instance. A client that was killed cannot call
 * {@code removeListener}. Runs in a turn, on the thread of the instance's methods, and changes only the JDK's classes.
 */
final class ListenerSweep {
  private static final int MOST_VISITS = 2_000_000;
  private static final ClassValue<List<Field>> FIELDS = new PerClass<>(type ->
      ListenerUsage.ownClassesOf(type).flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(each -> !Modifier.isStatic(each.getModifiers()) && !each.getType().isPrimitive()
              && each.trySetAccessible()).toList());

  private final Map<Class<?>, Boolean> isOwn = new HashMap<>();
  private final Set<String> ownPackages = new HashSet<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Found> left = new ArrayDeque<>();
  private final Map<String, Integer> remaining = new TreeMap<>();
  private final Map<List<Object>, ListenerUsage.FieldUsage> usages = new HashMap<>(); // by class and field
  private final ListenerUsage code;
  private int visits;
  private boolean isComplete = true;

  /** @param holder has the field that leads to the object; both are null for the instance itself */
  private record Found(Object object, Object holder, Field field) {
  }

  /** @param roots the instance and its children */
  ListenerSweep(List<Object> roots, ListenerUsage code) {
    this.code = code;
    roots.forEach(each -> ownPackages.add(vendorOf(each.getClass().getName())));
    roots.forEach(each -> meet(each, null, null));
    for (Found next = left.poll(); next != null && visits < MOST_VISITS; next = left.poll()) {
      try {
        search(next);
      } catch (RuntimeException changedMeanwhile) {
        // The class has a thread of its own. The next search tries again.
      }
    }
  }

  /** How many ended listeners could not be removed, by their fields. */
  Map<String, Integer> remaining() {
    return remaining;
  }

  /** False if it has met a class that was not read yet. */
  boolean isComplete() {
    return isComplete;
  }

  int visits() {
    return visits;
  }

  private void meet(Object object, Object holder, Field field) {
    visits++;
    if (RemoteListener.hasEnded(object)) {
      remaining.merge(field == null ? "its items" : field.getDeclaringClass().getName() + "." + field.getName(), 1,
          Integer::sum);
    } else if (object != null && !(object instanceof String || object instanceof Number) && seen.add(object)) {
      left.add(new Found(object, holder, field));
    }
  }

  private void search(Found found) {
    Object object = found.object;
    Class<?> type = object.getClass();
    if (object instanceof Object[] array) {
      meetAll(Arrays.asList(array), found);
    } else if (Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .anyMatch(each -> each.getName().equals(PropertyChanges.SUPPORT))) {
      PropertyChanges.removeIf(object, RemoteListener::hasEnded);
    } else if (type.getName().equals("javax.swing.event.EventListenerList")) {
      cleanSwingList(object);
    } else if (!RemoteTypes.isOfJdk(type)) {
      // A library's class may count the items of its collections.
      if (found.holder == null || isOwn.computeIfAbsent(type,
          first -> ownPackages.contains(vendorOf(type.getName())) && !Dependencies.include(type))) {
        FIELDS.get(type).forEach(field -> meet(ClassFields.read(field, object), object, field));
      }
    } else if (object instanceof Map<?, ?> map) {
      clean(map.keySet(), found, () -> allows(found, usage -> usage.allowsMissingEntry("keySet")));
      clean(map.values(), found, () -> allows(found, usage -> usage.allowsMissingEntry("values")));
    } else if (object instanceof Collection<?> items) {
      clean(items, found,
          () -> !(items instanceof List) || allows(found, usage -> usage.allowsShift()) && !hasParallelList(found));
    }
  }

  @SuppressWarnings("unchecked") // the array has each listener after its interface
  private static void cleanSwingList(Object list) {
    Object[] pairs = ((EventListenerList) list).getListenerList();
    for (int i = 0; i < pairs.length; i += 2) {
      if (RemoteListener.hasEnded(pairs[i + 1])) {
        ((EventListenerList) list).remove((Class<EventListener>) pairs[i], (EventListener) pairs[i + 1]);
      }
    }
  }

  private boolean allows(Found found, Predicate<ListenerUsage.FieldUsage> removal) {
    if (found.field == null) {
      return false;
    }
    ListenerUsage.FieldUsage usage = usages.computeIfAbsent(List.of(found.holder.getClass(), found.field),
        first -> code.of(found.holder.getClass(), found.field));
    isComplete &= usage != null;
    return usage != null && removal.test(usage);
  }

  private void clean(Collection<?> items, Found found, BooleanSupplier mayRemove) {
    if (items.stream().limit(MOST_VISITS).anyMatch(RemoteListener::hasEnded) && mayRemove.getAsBoolean()) {
      synchronized (found.holder == null ? found.object : found.holder) { // a class with threads uses one of the two
        synchronized (found.object) {
          removeFrom(items);
        }
      }
    }
    meetAll(items, found);
  }

  private static void removeFrom(Collection<?> items) {
    try {
      items.removeIf(RemoteListener::hasEnded);
    } catch (UnsupportedOperationException immutable) {
      // They count as remaining.
    }
  }

  /** The class may keep the names of its listeners at the same positions of another list. */
  private static boolean hasParallelList(Found found) {
    return found.object instanceof List<?> list && found.holder != null && FIELDS.get(found.holder.getClass()).stream()
        .map(field -> ClassFields.read(field, found.holder)).anyMatch(each -> each instanceof List<?> other
            && RemoteTypes.isOfJdk(other.getClass()) && other.size() == list.size()
            && RemoteListener.behind(other.get(0)) == null);
  }

  private void meetAll(Collection<?> items, Found found) {
    items.stream().limit(MOST_VISITS).forEach(each -> meet(each, found.holder, found.field));
  }
}
