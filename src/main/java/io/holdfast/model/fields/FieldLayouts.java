package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The layouts of the classes that one instance holds, or that many do. One thread uses it at a time. */
final class FieldLayouts {
  final FieldChoice choice;
  final boolean isShared;
  final StoredClasses classNames;
  final StaticConstants constants;
  final ObjectParts parts;
  final HandedObjects handed;
  /** Those of the state that is being written or read. */
  FieldDoubts doubts;
  final CommonObjects common = new CommonObjects(this);
  /** By beans: where each keeps data in memory. */
  final Map<Object, Optional<String>> dataOfBeans = new IdentityHashMap<>(2);
  /** Those whose fields were written. */
  final List<Class<?>> classes = new ArrayList<>();
  final Class<?> root;
  private final Map<Class<?>, FieldLayout> byClass = new IdentityHashMap<>();
  private final Map<Class<?>, Boolean> withData = new IdentityHashMap<>(2);

  FieldLayouts(Class<?> root, FieldChoice choice, InstanceFactory factory, boolean isShared) {
    this.isShared = isShared;
    this.root = root;
    this.choice = choice;
    classNames = new StoredClasses(root);
    constants = new StaticConstants(classNames);
    parts = new ObjectParts(type -> !RemoteTypes.isOfJdk(type) && !classNames.isOfLibrary(type));
    handed = new HandedObjects(factory == null ? null : factory.code(), root);
  }

  /** @param slot null for the instance itself */
  boolean isState(Slot slot) {
    return slot == null ? choice.named(Declaration.STORING).contains(FieldChoice.INSTANCE) : slot.isState;
  }

  /** An object of this class is being written. Unless the class is in doubt, that is its last check. */
  void meet(ObjectLayout layout) {
    if (!classes.contains(layout.type)) {
      classes.add(layout.type);
    }
    if (layout.doubts == null) {
      layout.doubts = new FieldDoubts(root);
      ClassDoubts.find(layout.type, root, choice, classes, layout.doubts);
    }
    doubts.addAll(layout.doubts);
    layout.wasWritten = layout.doubts.isEmpty();
  }

  /** As {@link Dependencies#mayHoldData}, which is too slow for each call. */
  boolean mayHoldData(Class<?> dependency) {
    return withData.computeIfAbsent(dependency, type -> Dependencies.mayHoldData(type, classNames));
  }

  /** Whether it is a proxy of Spring around an object of the application, which may have data. */
  boolean isAdvised(Object object) {
    Object target = SpringProxies.targetOf(object);
    return target != object && of(target.getClass()) instanceof ObjectLayout && parts.isOwn().test(target.getClass());
  }

  static Class<?> boxed(Class<?> type) {
    return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
  }

  FieldLayout of(Class<?> type) {
    FieldLayout known = byClass.get(type);
    if (known == null) {
      known = read(boxed(type));
      byClass.put(type, known);
      classNames.note(type);
      constants.note(type);
      if (known instanceof ObjectLayout own) {
        own.slots.forEach(slot -> slot.isOfLibrary |= classNames.isOfLibrary(slot.field.getDeclaringClass()));
        own.keepsNanoTime = own.slots.stream().anyMatch(slot -> slot.isOfLibrary && slot.isStored
            && ClassDoubts.holdsLongs(slot.type)) && CalledMethods.readsNanoTime(type);
      }
    }
    return known;
  }

  private FieldLayout read(Class<?> type) {
    FieldLayout listed = Stream.of(JdkScalars.of(type), JdkHolders.of(type), JdkContainers.of(type))
        .filter(each -> each != null).findFirst().orElse(null);
    if (listed != null) {
      return listed;
    } else if (type == Class.class) {
      return new Scalar(type, named -> Value.of(((Class<?>) named).getName()),
          name -> classNames.require(((StringValue) name).value(), Object.class));
    } else if (type.isArray()) {
      return new OfArray(type);
    } else if (type.isHidden() || type.isSynthetic()) {
      return new Given("function", true);
    } else if (type != root && Dependencies.include(type)) {
      return new Given(type.getName(), false);
    } else if (RemoteTypes.isOfJdk(type) && Comparator.class.isAssignableFrom(type)) {
      return new Given("comparator", true);
    } else if (type.isInterface() || RemoteTypes.isOfJdk(type) && type != Object.class) {
      return new Refused(type.getName(), "whose fields are closed");
    }
    return ObjectLayout.of(type, choice, root);
  }

  /** The layout of an object whose stored form names no class; null if the declaration does not say it. */
  FieldLayout usualFor(JavaType declared, boolean isDict) {
    Class<?> type = declared.getRawClass();
    if (type.isInterface() || type == Object.class || Modifier.isAbstract(type.getModifiers()) && !type.isArray()
        && !type.isPrimitive()) {
      FieldLayout own = type == Object.class ? null : of(type);
      return own == null || own instanceof Refused || own instanceof Given || own instanceof ObjectLayout
          ? JdkContainers.usualFor(type, isDict) : own;
    }
    return of(type);
  }

  /** The layout of a class that a state names. The class is initialized only if its place admits it. */
  FieldLayout named(String name, Class<?> declared, JavaType bound) {
    FieldLayout listed = Stream.of(JdkHolders.named(name), JdkContainers.named(name), StoredAddresses.named(name))
        .filter(each -> each != null).findFirst().orElse(null);
    if (listed != null) {
      return listed;
    }
    Class<?> type = classNames.require(name, declared == Object.class ? bound.getRawClass() : declared);
    boolean isEnum = Enum.class.isAssignableFrom(type);
    if (isEnum && !Bounds.admit(bound, type)) {
      Bounds.require(declared == Object.class ? bound : Bounds.ANY, type);
      return of(String.class); // a field of another enum, or of text, takes the constant's name
    } else if (!isEnum && JdkContainers.of(type) == null && JdkScalars.of(type) == null) {
      Bounds.require(bound, type);
      if (!boxed(declared).isAssignableFrom(type)) {
        throw Bounds.refusal(declared, type);
      }
    }
    return of(type);
  }
}
