package io.holdfast.testing;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.StateForm;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.fields.Dependencies;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the fields of an instance hold, by their paths. Two pictures can be compared, also from different JVMs.
 *
 * <p>A collection is seen through its methods, because its arrays depend on hash codes. If it has no order, its items
 * share one path. Those methods may fill caches, so take a picture only of an instance that gets no further call.
 *
 * @param stored the fields that a copy must have
 * @param unstored a summary of each other field, which a class may rebuild or not
 */
record FieldPicture(Map<String, List<String>> stored, Map<String, List<String>> unstored) implements Serializable {
  private static final int LONGEST_PATH = 200;
  private static final ClassValue<Boolean> IS_GIVEN = new PerClass<>(type ->
      type.isHidden() || type.isSynthetic() || Dependencies.include(type));
  private static final ClassValue<List<Field>> FIELDS = new PerClass<>(type ->
      Stream.<Class<?>>iterate(type, each -> !RemoteTypes.isOfJdk(each), Class::getSuperclass)
          .flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(each -> !Modifier.isStatic(each.getModifiers()) && each.trySetAccessible()).toList());
  /** The methods that list the hash tables of Guava and Eclipse Collections which are not maps of the JDK. */
  private static final ClassValue<Optional<Method>> ENTRIES = new PerClass<>(type -> {
    String name = type.getName().equals("com.google.common.collect.LinkedHashMultimap") ? "entries"
        : type.getName().startsWith("org.eclipse.collections.impl.map.") ? "keyValuesView" : null;
    return name == null ? Optional.empty() : Stream.of(type.getMethods())
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == 0 && each.trySetAccessible())
        .findAny();
  });
  /** The text of {@code Object}, which has an identity in it. */
  private static final Pattern IDENTITY = Pattern.compile("(?<=\\w)@[0-9a-f]{1,8}\\b");

  /** The fields that come from the factory, though they are not transient. */
  interface LeftOut {
    boolean includes(Field field, Class<?> owner, String path);
  }

  static FieldPicture of(Object instance, LeftOut leftOut) {
    FieldPicture picture = new FieldPicture(new LinkedHashMap<>(), new LinkedHashMap<>());
    new Walk(picture, leftOut).from(instance instanceof StateForm<?> form ? form.state() : instance);
    Stream.of(picture.stored, picture.unstored).forEach(all -> all.values().forEach(texts -> texts.sort(null)));
    return picture;
  }

  /** The paths that differ, those near the instance first. */
  static List<String> differences(Map<String, List<String>> one, Map<String, List<String>> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream()).distinct()
        .filter(path -> !one.getOrDefault(path, List.of()).equals(other.get(path))).toList();
  }

  /** What this picture has at the path, without what the other one has there too. */
  String at(String path, FieldPicture other) {
    List<String> own = new ArrayList<>(stored.getOrDefault(path, List.of()));
    other.stored.getOrDefault(path, List.of()).forEach(own::remove);
    return HoldfastException.shortened((own.isEmpty() ? stored.getOrDefault(path, List.of("absent")) : own).stream()
        .distinct().collect(Collectors.joining(", ")));
  }

  private record Place(String path, Object object) {
  }

  /** Goes level by level, so that an object which is reachable twice gets the same path whatever the hash codes are. */
  private static final class Walk {
    private final FieldPicture picture;
    private final LeftOut leftOut;
    private final Map<Object, String> paths = new IdentityHashMap<>();
    private List<Place> next = new ArrayList<>();

    Walk(FieldPicture picture, LeftOut leftOut) {
      this.picture = picture;
      this.leftOut = leftOut;
    }

    void from(Object root) {
      next.add(new Place("", root));
      while (!next.isEmpty()) {
        List<Place> level = next;
        next = new ArrayList<>();
        level.sort(Comparator.comparing(Place::path));
        level.forEach(place -> visit(place.path, place.object));
      }
    }

    private void note(String path, String text) {
      picture.stored.computeIfAbsent(path, first -> new ArrayList<>(1)).add(text);
    }

    private void meet(String path, Object object) {
      if (isScalar(object)) {
        note(path, textOf(object));
      } else if (!IS_GIVEN.get(object.getClass())) {
        next.add(new Place(path.length() <= LONGEST_PATH ? path : path.substring(0, LONGEST_PATH / 4) + "…"
            + Integer.toHexString(path.hashCode()) + "…" + path.substring(path.length() - LONGEST_PATH / 4), object));
      }
    }

    private void visit(String path, Object object) {
      Class<?> type = object.getClass();
      String first = type.isArray() && Array.getLength(object) == 0 ? null : paths.putIfAbsent(object, path);
      if (first != null) {
        note(path, "the same object as " + (first.isEmpty() ? "the instance" : first));
      } else if (type.isArray()) {
        note(path, "an array");
        for (int i = 0; i < Array.getLength(object); i++) {
          meet(path + "[" + i + "]", Array.get(object, i));
        }
      } else if (object instanceof Map<?, ?> || object instanceof Collection<?>) {
        note(path, RemoteTypes.isOfJdk(type) ? "a collection" : "a " + type.getName());
        items(path, object);
      } else if (ENTRIES.get(type).isPresent()) {
        note(path, "a " + type.getName());
        entries(path, ENTRIES.get(type).get(), object);
      } else if (object instanceof Map.Entry<?, ?> entry) {
        meet(path + ".getKey()", entry.getKey());
        meet(path + ".getValue()", entry.getValue());
      } else if (object instanceof AtomicReference<?> holder) {
        meet(path + ".get()", holder.get());
      } else if (object instanceof Optional<?> holder) {
        paths.remove(object);
        meet(path + ".get()", holder.orElse(null));
      } else if (RemoteTypes.isOfJdk(type)) {
        note(path, object instanceof Comparator<?> ? "a comparator" : textOf(object));
      } else {
        note(path, "a " + type.getName());
        FIELDS.get(type).forEach(field -> field(path.isEmpty() ? field.getName() : path + "." + field.getName(), field,
            object));
      }
    }

    private void field(String path, Field field, Object owner) {
      Object value = ClassFields.read(field, owner);
      if (IS_GIVEN.get(field.getType())) {
        return;
      } else if (!Modifier.isTransient(field.getModifiers()) && !leftOut.includes(field, owner.getClass(), path)) {
        meet(path, value);
        return;
      }
      picture.unstored.computeIfAbsent(path, first -> new ArrayList<>(1)).add(isScalar(value) ? textOf(value)
          : value instanceof Map<?, ?> map ? "size " + map.size()
          : value instanceof Collection<?> items ? "size " + items.size() : "an object");
    }

    private void items(String path, Object container) {
      boolean isOrdered = container instanceof List || container instanceof Queue || container instanceof SortedSet
          || container instanceof SortedMap || container instanceof LinkedHashSet || container instanceof LinkedHashMap;
      int index = 0;
      try {
        if (container instanceof Map<?, ?> map) {
          for (Map.Entry<?, ?> entry : map.entrySet()) {
            String place = isOrdered ? "[" + index++ + "]" : "[]";
            Object key = entry.getKey();
            meet(path + ".keySet()" + place, key);
            meet(path + (isScalar(key) ? "[" + textOf(key) + "]" : place), entry.getValue());
            noteLookup(path, map.containsKey(key));
          }
        } else {
          for (Object item : (Collection<?>) container) {
            meet(path + (isOrdered ? "[" + index++ + "]" : "[]"), item);
            noteLookup(path, isOrdered && !(container instanceof Set) || ((Collection<?>) container).contains(item));
          }
        }
      } catch (RuntimeException e) {
        note(path, "a collection that throws " + e.getClass().getName());
      }
    }

    private void entries(String path, Method view, Object table) {
      try {
        ((Iterable<?>) view.invoke(table)).forEach(entry -> meet(path + "[]", entry));
      } catch (ReflectiveOperationException e) {
        note(path, "a collection that cannot be listed");
      }
    }

    private void noteLookup(String path, boolean isFound) {
      if (!isFound) {
        note(path, "a collection that does not find its own item");
      }
    }

    /** Whether it is a value whose identity means nothing. */
    private static boolean isScalar(Object object) {
      if (object == null || object instanceof Enum<?> || object instanceof Class<?> || object instanceof Pattern) {
        return true;
      }
      String place = object.getClass().getPackageName();
      return !object.getClass().isArray() && RemoteTypes.isOfJdk(object.getClass()) && !IS_GIVEN.get(object.getClass())
          && (object instanceof Comparable<?> && !(object instanceof Appendable) || place.startsWith("java.time")
              || place.equals("java.math") || place.equals("java.net") || object instanceof Locale);
    }

    private static String textOf(Object object) {
      if (object instanceof String text) {
        return '"' + text + '"';
      } else if (object instanceof Pattern pattern) {
        return pattern + " with the flags " + pattern.flags();
      }
      return object instanceof Enum<?> constant ? constant.name()
          : IDENTITY.matcher(String.valueOf(object)).replaceAll("");
    }
  }
}
