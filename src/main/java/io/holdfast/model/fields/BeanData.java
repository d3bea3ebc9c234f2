package io.holdfast.model.fields;

import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.plain.FrameworkProxy;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the data that a bean keeps in memory, itself or in the beans behind it. This is a guess, which only ever asks
 * for a declaration. It reads the application's classes, and takes those of libraries for clients.
 */
final class BeanData {
  private static final int MOST_PARTS = 5_000;
  private static final Pattern STORE_OF_LIBRARY = Pattern.compile("InMemory.*|.*(Cache|Multimap|Table)"
      + "|SimpleKeyValueRepository|MapSessionRepository");
  /** The simple names of the annotations by which a container fills a class or a field. */
  private static final Set<String> SETTINGS = Set.of("ConfigurationProperties", "Value");
  private static final Set<String> INJECTED = Set.of("Autowired", "Inject", "Resource", "PersistenceContext");

  /** @param place the nearest field that leads to it, or else its class */
  private record BeanPart(Object object, String place) {
  }

  private final FieldLayouts layouts;
  private final ContainerBeans beans;

  private BeanData(FieldLayouts layouts, ContainerBeans beans) {
    this.layouts = layouts;
    this.beans = beans;
  }

  /** Adds a doubt for each bean with data that has been met since the last check. */
  static void check(FactoryObjects made, FieldLayouts layouts) {
    if (layouts.dataOfBeans.size() > MOST_PARTS) { // keys may each have a proxy of their own
      layouts.dataOfBeans.clear();
    }
    for (FactoryObjects.UsedBean used : made.usedBeans) {
      layouts.dataOfBeans.computeIfAbsent(used.bean(), new BeanData(layouts, made.beans)::find).ifPresent(place ->
          layouts.doubts.add(used.holder(), "holds a bean that keeps data in memory, in " + place + ", which a restart "
              + "or takeover would lose; declare storing(NAME) to store that bean, or without(NAME) if it is a "
              + "dependency. With @Durable, name the bean in state, or the field in without"));
    }
    made.usedBeans.clear();
  }

  private Optional<String> find(Object bean) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<BeanPart> open = new ArrayDeque<>(List.of(new BeanPart(bean, "a " + bean.getClass().getSimpleName())));
    while (!open.isEmpty() && seen.size() < MOST_PARTS) {
      BeanPart next = open.poll();
      Object object = SpringProxies.targetOf(next.object);
      String place = ObjectParts.isValue(object) || !seen.add(object) ? null
          : placeIn(new BeanPart(object, next.place), open::add);
      if (place != null) {
        return Optional.of(place);
      }
    }
    return Optional.empty();
  }

  /** Returns null unless the part itself has data. */
  private String placeIn(BeanPart part, Consumer<BeanPart> further) {
    Object object = part.object;
    Class<?> type = object.getClass();
    if (SpringProxies.include(object)) { // a lazy one, which will look its target up
      layouts.choice.beans().values().stream().filter(FrameworkProxy.writtenType(type)::isInstance)
          .forEach(each -> further.accept(new BeanPart(each, part.place)));
      return null;
    } else if (ObjectParts.isDependency(object) || object instanceof Random || OperationModel.isOfHoldfast(type)) {
      return null;
    } else if (!type.isArray() && !ObjectParts.isFunction(object) && layouts.parts.isOwn().test(type)) {
      return isMarked(FrameworkProxy.writtenType(type), SETTINGS) ? null : placeInFields(part, further);
    }
    try {
      if (!beans.fill(object) && isStore(object)) {
        return part.place;
      }
      layouts.parts.of(object).forEach(each -> further.accept(new BeanPart(each, part.place)));
      return null;
    } catch (ConcurrentModificationException inUse) {
      return part.place;
    }
  }

  private boolean isStore(Object object) {
    return layouts.parts.isOpen(object) || object.getClass().isArray() ? layouts.parts.canChange(object)
        : (object instanceof Collection || object instanceof Map
            || STORE_OF_LIBRARY.matcher(object.getClass().getSimpleName()).matches())
            && !StaticFields.isUnmodifiable(object.getClass());
  }

  private String placeInFields(BeanPart part, Consumer<BeanPart> further) {
    Class<?> type = FrameworkProxy.writtenType(part.object.getClass());
    for (Field field : ObjectParts.fieldsOf(type)) {
      Object value = ClassFields.read(field, part.object);
      String place = FieldChoice.fullName(field);
      boolean isInjected = isMarked(field, INJECTED);
      if (isMarked(field, SETTINGS) || Dependencies.include(field.getType()) && !beans.include(value)
          || isInjected && UnstoredFields.itemsOf(value).isEmpty() && (value instanceof Collection
              || value instanceof Map) && !beans.include(value)) {
        continue;
      } else if (!isInjected && !Modifier.isFinal(field.getModifiers()) && (ObjectParts.isValue(value)
          || !beans.include(value) && !SpringProxies.include(value) && layouts.parts.isOwn().test(value.getClass()))) {
        return place;
      }
      further.accept(new BeanPart(value, place));
    }
    FieldDoubts ofStatics = new FieldDoubts(layouts.root);
    new StaticFields(layouts.root, layouts.choice, Set.of()).check(type, ofStatics);
    return part.object instanceof Collection || part.object instanceof Map ? "a " + type.getSimpleName()
        : ofStatics.isEmpty() ? null : "a static field that " + type.getSimpleName() + " uses";
  }

  private static boolean isMarked(AnnotatedElement element, Set<String> names) {
    return Stream.of(element.getAnnotations()).map(Annotation::annotationType)
        .anyMatch(each -> names.contains(each.getSimpleName()) && each.getName().matches("(org\\.spring|ja).*"));
  }
}
