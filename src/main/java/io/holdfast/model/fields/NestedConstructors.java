package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.BareConstructors;
import io.holdfast.system.PerClass;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the objects that calls have created. Most need no constructor. One runs only to supply what the state lacks: a
 * new field, a transient one, a lock or a comparator. It gets the object's own immutable fields as arguments, and never
 * anything that it could change.
 */
final class NestedConstructors {
  private static final ClassValue<Constructor<?>> BARE = new PerClass<>(type -> {
    try {
      return BareConstructors.of(type, Object.class.getConstructor());
    } catch (ReflectiveOperationException e) {
      throw new UnfitField("needs the module jdk.unsupported to be restored; add it to the Java runtime");
    }
  });

  private final FieldLayouts layouts;
  private final Map<Class<?>, Optional<Object>> samples = new HashMap<>();
  private final Set<Object> standIns = Collections.newSetFromMap(new IdentityHashMap<>(2));
  private final Map<ObjectLayout, Boolean> mayConfuse = new HashMap<>();
  private final Map<ObjectLayout, Boolean> repeating = new HashMap<>();
  private final Map<ObjectLayout, List<Class<?>>> madeUp = new HashMap<>();

  NestedConstructors(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  /** Returns an object whose fields are all null or zero. */
  static Object bare(Class<?> type) {
    try {
      return BARE.get(type).newInstance();
    } catch (ReflectiveOperationException | InstantiationError e) {
      throw new UnfitField("has stored an object without its class, and " + type.getName() + " is abstract");
    }
  }

  /**
   * Runs the constructor with the fewest parameters that accepts its arguments.
   *
   * @param stored gives the value of a field that {@link #isImmutable}
   * @return null if each one throws
   */
  Object construct(ObjectLayout layout, Function<Slot, Object> stored) {
    return construct(layout, stored, standIn -> { });
  }

  private Object construct(ObjectLayout layout, Function<Slot, Object> stored, Consumer<Object> onStandIn) {
    for (Constructor<?> constructor : constructorsOf(layout)) {
      List<Slot> unused = immutableSlots(layout);
      Object[] arguments = Stream.of(constructor.getParameters()).map(parameter -> {
        Slot slot = slotFor(parameter, unused);
        Object own = slot == null ? null : stored.apply(slot);
        if (own == null) {
          own = empty(parameter.getType());
          onStandIn.accept(own);
        }
        return own;
      }).toArray();
      try {
        return constructor.newInstance(arguments);
      } catch (ReflectiveOperationException | IllegalArgumentException refused) {
        // The next one may take them.
      }
    }
    return null;
  }

  private static List<Constructor<?>> constructorsOf(ObjectLayout layout) {
    return Stream.of(layout.type.getDeclaredConstructors())
        .filter(each -> !each.isSynthetic() && each.trySetAccessible())
        .sorted(Comparator.<Constructor<?>>comparingInt(Constructor::getParameterCount)
            .thenComparing(Constructor::toString)).toList();
  }

  private List<Slot> immutableSlots(ObjectLayout layout) {
    return new ArrayList<>(layout.slots.stream().filter(slot -> slot.isStored && isImmutable(slot.field.getType()))
        .toList());
  }

  /** Whether the first constructor that a restore tries gets something made up in place of data. Runs none. */
  boolean lacksArguments(ObjectLayout layout) {
    return madeUp(layout).stream().anyMatch(type -> !Dependencies.include(type))
        || mayConfuse.computeIfAbsent(layout, NestedConstructors::hasNamelessTwins);
  }

  /** Whether it has only one constructor, and a restore gives that the arguments which it had. Runs none. */
  boolean repeats(ObjectLayout layout) {
    return repeating.computeIfAbsent(layout, first -> constructorsOf(layout).size() == 1 && !lacksArguments(layout)
        && Stream.of(constructorsOf(layout).get(0).getParameters()).allMatch(parameter -> !parameter.isNamePresent()
            || Dependencies.include(parameter.getType())
            || layout.slots.stream().anyMatch(slot -> slot.isStored && slot.name.equals(parameter.getName()))));
  }

  /** Whether a constructor may compute a field from data that a restore does not give it. */
  boolean mayDeriveFields(ObjectLayout layout) {
    return lacksArguments(layout) || constructorsOf(layout).size() > 1;
  }

  /** A class that was compiled without {@code -parameters} gets its fields of one type in the order of declaration. */
  private static boolean hasNamelessTwins(ObjectLayout layout) {
    return constructorsOf(layout).stream().limit(1).flatMap(constructor -> Stream.of(constructor.getParameters()))
        .anyMatch(parameter -> !parameter.isNamePresent() && layout.slots.stream()
            .filter(slot -> slot.isStored && slot.field.getType() == parameter.getType()).count() > 1);
  }

  /** Whether that constructor gets the object's own values for all its parameters. */
  boolean hasAllArguments(ObjectLayout layout) {
    return madeUp(layout).isEmpty();
  }

  private List<Class<?>> madeUp(ObjectLayout layout) {
    return madeUp.computeIfAbsent(layout, first -> {
      List<Slot> unused = immutableSlots(layout);
      return constructorsOf(layout).stream().limit(1).flatMap(constructor -> Stream.of(constructor.getParameters()))
          .filter(parameter -> slotFor(parameter, unused) == null).<Class<?>>map(Parameter::getType).toList();
    });
  }

  /** The field of the parameter's name, or without names the next one of its type. */
  private static Slot slotFor(Parameter parameter, List<Slot> unused) {
    List<Slot> ofType = unused.stream().filter(slot -> slot.field.getType() == parameter.getType()).toList();
    Slot slot = ofType.stream().filter(each -> each.field.getName().equals(parameter.getName())).findAny()
        .orElse(ofType.isEmpty() ? null : ofType.get(0));
    unused.remove(slot);
    return slot;
  }

  private boolean isImmutable(Class<?> type) {
    return layouts.of(type) instanceof Scalar || type.isRecord() && Stream.of(type.getRecordComponents())
        .allMatch(component -> layouts.of(component.getType()) instanceof Scalar);
  }

  private static Object empty(Class<?> type) {
    if (type.isPrimitive()) {
      return zero(type);
    } else if (type.isArray()) {
      return Array.newInstance(type.getComponentType(), 0);
    }
    Items items = type.isInterface() ? JdkContainers.usualFor(type, Map.class.isAssignableFrom(type)) : null;
    return type == String.class ? "" : items == null ? null : items.make().apply(null);
  }

  static Object zero(Class<?> type) {
    return type == Optional.class ? Optional.empty() : Array.get(Array.newInstance(type, 1), 0);
  }

  /** Runs the canonical constructor of a record. Returns null if that throws. */
  static Object record(ObjectLayout layout, Object[] components) {
    try {
      Constructor<?> canonical = layout.type.getDeclaredConstructor(Stream.of(layout.type.getRecordComponents())
          .map(RecordComponent::getType).toArray(Class<?>[]::new));
      canonical.setAccessible(true);
      return canonical.newInstance(components);
    } catch (ReflectiveOperationException refused) {
      return null;
    }
  }

  // ---------------------------------------------------------------- what a constructor would supply

  /** An object of the class as a restore would construct it, made once; null if none can be made. */
  Object sample(ObjectLayout layout, Object model) {
    return samples.computeIfAbsent(layout.type,
        first -> Optional.ofNullable(construct(layout, slot -> slot.get(model), standIns::add))).orElse(null);
  }

  /** Whether a restore would leave a final field with what the constructor has got in place of its argument. */
  boolean losesArgument(ObjectLayout layout, Slot slot, Object model) {
    if (!Modifier.isFinal(slot.field.getModifiers())
        || madeUp(layout).stream().noneMatch(slot.field.getType()::isAssignableFrom)) {
      return false;
    }
    Object sample = model instanceof Record ? null : sample(layout, model);
    return sample == null || slot.get(sample) == null || standIns.contains(slot.get(sample));
  }

  boolean isFunction(Object object) {
    FieldLayout layout = layouts.of(object.getClass());
    return layout instanceof Given given && given.isFunction() || layout instanceof ObjectLayout own && own.isAnonymous
        || object instanceof Comparator && layout instanceof Holding;
  }

  /** Whether these are the same function, apart from the objects that own them. */
  boolean areAlike(Object one, Object owner, Object other, Object otherOwner) {
    if (one == other || one == owner && other == otherOwner) {
      return true;
    } else if (one == null || other == null || one.getClass() != other.getClass() || !isFunction(one)) {
      return false;
    }
    List<Object> captured = capturedBy(one);
    List<Object> others = capturedBy(other);
    return captured.size() == others.size() && IntStream.range(0, captured.size())
        .allMatch(place -> areAlike(captured.get(place), owner, others.get(place), otherOwner));
  }

  private static List<Object> capturedBy(Object function) {
    if (!RemoteTypes.isOfJdk(function.getClass())) {
      return Stream.of(function.getClass().getDeclaredFields()).map(field -> read(field, function)).toList();
    }
    List<Object> parts = SerialParts.of(function);
    return parts.get(0) instanceof SerializedLambda lambda
        ? IntStream.range(0, lambda.getCapturedArgCount()).mapToObj(lambda::getCapturedArg).toList()
        : parts.subList(1, parts.size());
  }

  private static Object read(Field field, Object function) {
    try {
      return field.trySetAccessible() ? field.get(function) : new Object();
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
