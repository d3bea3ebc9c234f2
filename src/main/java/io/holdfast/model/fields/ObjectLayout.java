package io.holdfast.model.fields;

import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.reference.RemoteTypes;
import java.io.Externalizable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractMap.SimpleEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A class whose fields can be read: the user's own, or a library's. It may extend a collection of the JDK. */
final class ObjectLayout implements FieldLayout {
  private static final Set<String> SERIAL_METHODS = Set.of("writeObject", "writeReplace", "readObject");
  private static final String SPRING_VALUE = "org.springframework.beans.factory.annotation.Value";
  /** Libraries extend these for the nodes of their tables. Their two fields are fixed by their serial form. */
  private static final Set<Class<?>> ENTRIES = Set.of(SimpleEntry.class, SimpleImmutableEntry.class);

  final Class<?> type;
  /** Those of superclasses first. */
  final List<Slot> slots = new ArrayList<>();
  /** Null unless the class extends one of the {@link JdkContainers}. */
  final Items base;
  /** The class with the type arguments that it gives its base. */
  final JavaType itemTypes;
  final LibraryTables.Kind tableKind;
  final boolean keepsHashCodes;
  /** The field in which a collection of a library counts its items; null for none. */
  final Slot size;
  final boolean hashesByIdentity;
  final boolean isAnonymous;
  /** Whether it was written, and {@link ClassDoubts} found nothing. */
  boolean wasWritten;
  FieldDoubts doubts; // of the class; null until it is written
  /** Whether it is a library's, and seems to hold a {@code nanoTime}. */
  boolean keepsNanoTime;
  private final Class<?> firstOwn; // the class just below the JDK's

  /** One field. */
  static final class Slot {
    final Field field;
    final String name;
    final SerializedString key;
    final JavaType type;
    final List<String> formerNames;
    /** False if it is transient, a dependency, or named by the deployment. */
    final boolean isStored;
    final boolean isDependency;
    /** Whether its type is that of dependencies, however it is marked. */
    final boolean takesDependencies;
    /** Whether the deployment leaves it out. */
    final boolean isNamed;
    /** Whether Spring fills it with a property. Such a field counts as transient. */
    final boolean isSetting;
    /** Whether only the keyword leaves it out. */
    final boolean isTransient;
    /** Such a field is stored unless it is as the factory has made it. */
    final boolean holdsAddresses;
    /** Whether the deployment says that it is state, whatever Holdfast would doubt. */
    final boolean isState;
    /** Whether the deployment says that its hook computes it. */
    final boolean isRebuilt;
    /** A guess: the transient fields of a library are its caches. */
    boolean isOfLibrary;
    /** Whether two instances of the factory were seen to differ in it, as in a random id. */
    boolean variesByInstance;
    private final UnaryOperator<Object> closed; // null unless it is a field of the JDK
    private BiConsumer<Object, Object> setter; // null until reflection will not do

    private Slot(Field field, String name, boolean isMarked, FieldChoice choice, Class<?> owner, Class<?> root) {
      this.field = field;
      closed = field.trySetAccessible() ? null : JdkAccess.getterOf(field);
      this.name = name;
      key = new SerializedString(name.startsWith("$") ? "$" + name : name);
      type = TypeFactory.defaultInstance().constructType(field.getGenericType());
      formerNames = StoredClasses.formerNames(field);
      isNamed = choice.leavesOut(field, owner, root);
      isState = choice.declares(FieldChoice.Declaration.STORING, field, root);
      isRebuilt = choice.declares(FieldChoice.Declaration.REBUILDING, field, root);
      isOfLibrary = choice.isOfLibrary(owner, root);
      isSetting = Stream.of(field.getDeclaredAnnotations())
          .anyMatch(each -> each.annotationType().getName().equals(SPRING_VALUE));
      isTransient = (isMarked || isSetting) && !isNamed && !isState;
      holdsAddresses = !isNamed && !isTransient && StoredAddresses.areDeclared(type);
      takesDependencies = Dependencies.include(type);
      isDependency = !isNamed && !isTransient && !holdsAddresses && takesDependencies;
      isStored = !isNamed && !isTransient && !isDependency;
    }

    Object get(Object owner) {
      try {
        return closed == null ? field.get(owner) : closed.apply(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }

    void set(Object owner, Object value) {
      try {
        if (owner instanceof Record || closed != null) {
          setter = setter != null ? setter : JdkAccess.setterOf(field);
          setter.accept(owner, value);
        } else {
          field.set(owner, value);
        }
      } catch (IllegalAccessException denied) {
        throw new UnfitField("is final, and this JVM does not let it be set; start the JVM with "
            + "--enable-final-field-mutation=ALL-UNNAMED").in(name);
      }
    }
  }

  private ObjectLayout(Class<?> type, Deque<Class<?>> lineage, Items base, FieldChoice choice, Class<?> root) {
    this.type = type;
    this.base = base;
    itemTypes = base == null ? null : TypeFactory.defaultInstance().constructType(type);
    firstOwn = lineage.peekFirst();
    // Such a class marks its real data transient, too, as most collections do.
    boolean writesItself = Externalizable.class.isAssignableFrom(type) || lineage.stream()
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .anyMatch(method -> SERIAL_METHODS.contains(method.getName()));
    Set<String> names = new HashSet<>();
    fieldsOf(lineage).forEach(field -> slots.add(new Slot(field, names.add(field.getName()) ? field.getName()
        : field.getDeclaringClass().getSimpleName() + "." + field.getName(),
        Modifier.isTransient(field.getModifiers()) && !writesItself, choice, type, root)));
    tableKind = base != null || type.isRecord() ? LibraryTables.Kind.NONE : LibraryTables.kindOf(type, slots);
    size = slots.stream().filter(slot -> slot.field.getType() == int.class && slot.name.matches("size|totalSize"))
        .findFirst().orElse(null);
    keepsHashCodes = TableContext.seemsToKeepCodes(this);
    hashesByIdentity = Stream.of(type.getMethods())
        .anyMatch(method -> method.getName().equals("hashCode") && method.getDeclaringClass() == Object.class);
    isAnonymous = type.isAnonymousClass();
  }

  /** Returns the layout of a class that is not the JDK's, or why it has none. */
  static FieldLayout of(Class<?> type, FieldChoice choice, Class<?> root) {
    Deque<Class<?>> lineage = new ArrayDeque<>();
    Class<?> ofJdk = type;
    for (; !RemoteTypes.isOfJdk(ofJdk); ofJdk = ofJdk.getSuperclass()) {
      lineage.addFirst(ofJdk);
    }
    Items base = JdkContainers.of(ofJdk);
    boolean isOpen = fieldsOf(lineage).allMatch(Field::trySetAccessible);
    if (JdkAccess.IS_OPEN && ENTRIES.contains(ofJdk)) {
      lineage.addFirst(ofJdk);
    } else if (base == null && !hasNoData(ofJdk)) {
      return new Refused(type.getName(), "which extends " + ofJdk.getName() + ", whose fields are closed");
    }
    return isOpen ? new ObjectLayout(type, lineage, base, choice, root)
        : new Refused(type.getName(), "whose module does not open its package");
  }

  private static boolean hasNoData(Class<?> ofJdk) {
    return ofJdk == Object.class || ofJdk == Record.class || ofJdk == Number.class
        || ofJdk.getName().startsWith("java.util.Abstract") && Modifier.isAbstract(ofJdk.getModifiers());
  }

  private static Stream<Field> fieldsOf(Deque<Class<?>> lineage) {
    return lineage.stream().flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()));
  }

  @Override
  public String name() {
    return type.getName();
  }

  /** Whether only its constructor sets its fields. Such an object may be shared with other code. */
  boolean looksImmutable() {
    return base == null && slots.stream().allMatch(slot -> Modifier.isFinal(slot.field.getModifiers()));
  }

  // ---------------------------------------------------------------- the items of its base, past its overrides

  Iterator<?> items(Object object) {
    return base.isMap() ? ((Collection<?>) callBase(object, "entrySet", Set.class)).iterator()
        : (Iterator<?>) callBase(object, "iterator", Iterator.class);
  }

  /** Calls the method of the JDK's class, which takes only objects. */
  Object callBase(Object object, String method, Class<?> result, Object... arguments) {
    try {
      return MethodHandles.privateLookupIn(firstOwn, MethodHandles.lookup()).findSpecial(firstOwn.getSuperclass(),
          method, MethodType.genericMethodType(arguments.length).changeReturnType(result), firstOwn).bindTo(object)
          .invokeWithArguments(arguments);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
