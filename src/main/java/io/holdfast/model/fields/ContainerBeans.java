package io.holdfast.model.fields;

import static io.holdfast.model.fields.StateKeys.DATA;
import static io.holdfast.model.fields.StateKeys.GIVEN;
import static io.holdfast.model.fields.StateKeys.SAME;
import static io.holdfast.model.fields.StateKeys.STATIC;
import static io.holdfast.model.fields.StateKeys.VALUE;

import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The objects that a container such as Spring shares in the application. They are dependencies by their identity,
 * whatever their class. But a bean whose data is already in the stored state stays a part of it.
 */
final class ContainerBeans {
  /** No field has such a path. */
  private static final String BY_NAME = "bean:";

  /** Spring itself counts as a bean, also where nobody has named the beans. Its event publisher is the context. */
  private static final Set<String> OF_SPRING = Set.of("org.springframework.context.support.AbstractApplicationContext",
      "org.springframework.beans.factory.support.AbstractBeanFactory",
      "org.springframework.beans.factory.support.DefaultListableBeanFactory$DependencyObjectProvider",
      "org.springframework.core.env.AbstractEnvironment");

  private final Map<String, Object> byName;
  private final Map<Object, String> names;
  private final Object root; // which is no dependency, even if it is a bean
  private final DictValue state; // null unless the factory has supplied a bean, and a state is being restored
  private final Set<String> storedPaths = new HashSet<>(); // by which the state refers to what the factory supplies

  ContainerBeans(Map<String, Object> byName, Object root, DictValue state) {
    this.byName = byName;
    this.state = state;
    this.root = root;
    names = byName.isEmpty() ? Map.of() : (byName instanceof BeanIndex known ? known : new BeanIndex(byName)).names;
    collectPaths(state);
  }

  private void collectPaths(Value stored) {
    if (stored instanceof ListValue list) {
      list.items().forEach(this::collectPaths);
    } else if (stored instanceof DictValue dict && dict.get(GIVEN) instanceof StringValue path) {
      storedPaths.add(path.value());
    } else if (stored instanceof DictValue dict && dict.get(DATA) == null) {
      dict.entries().values().forEach(this::collectPaths);
    }
  }

  boolean include(Object object) {
    Object bean = object instanceof Optional<?> optional ? optional.orElse(null) : object;
    return bean != null && (bean != root && names.containsKey(bean) || isOfSpring(bean.getClass()));
  }

  static boolean isOfSpring(Class<?> type) {
    return type != null && (OF_SPRING.contains(type.getName()) || isOfSpring(type.getSuperclass()));
  }

  /** Whether it is a collection, map or array of nothing but beans, as a container injects them. */
  boolean fill(Object collection) {
    if (names.isEmpty() || collection == null || !RemoteTypes.isOfJdk(collection.getClass())
        && !collection.getClass().isArray()) {
      return false;
    }
    return !UnstoredFields.itemsOf(collection).isEmpty()
        && UnstoredFields.itemsOf(collection).stream().allMatch(this::include);
  }

  /** For a bean that a call has looked up. Null for other objects, and for the JDK's, which may be its constants. */
  String pathOf(Object object) {
    String name = names.isEmpty() || object == root ? null : names.get(object);
    return name == null || RemoteTypes.isOfJdk(object.getClass()) ? null : BY_NAME + name;
  }

  Object at(String path) {
    return path.startsWith(BY_NAME) ? byName.get(path.substring(BY_NAME.length())) : null;
  }

  // ---------------------------------------------------------------- states that were written without the container

  /** The stored data of the object that the factory has put into this place; null for none. */
  Value storedIn(Home parent, String name) {
    Value stored = null;
    if (parent.layout == null) {
      stored = state;
    } else if (parent.stored instanceof DictValue dict) {
      stored = !(parent.layout instanceof ObjectLayout layout) ? dict.get(VALUE)
          : layout.slots.stream().filter(slot -> slot.name.equals(name)).findFirst()
              .map(slot -> FieldReader.storedField(dict, slot, new HashSet<>())).orElse(null);
    }
    boolean isElsewhere = stored instanceof DictValue reference
        && (reference.get(GIVEN) != null || reference.get(STATIC) != null || reference.get(SAME) != null);
    return stored == Value.none() || isElsewhere || !FieldReader.isOfMaker(stored) ? null : stored;
  }

  /** Whether the state refers to something inside the object at this path. */
  boolean isReferredInto(String path) {
    return storedPaths.stream().anyMatch(each -> each.startsWith(path + ".") || each.startsWith(path + "["));
  }
}
