package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.IgnorePropertiesUtil;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.checks.CollectionRules;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses an object that would lose data when it is read as its declared class. Only a result or an event may be of a
 * subclass: what that adds is not declared, and so stays in the object. Thread-safe.
 *
 * <p>It only reads fields. A trial copy would know more, but a constructor may have effects, such as drawing a number.
 */
@ApiStatus.Internal
public final class CopyWatch {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.model.binding.CopyWatch");
  /** By the class of the object, and then by the declared class. */
  private static final ClassValue<Map<Class<?>, CopyWatch>> WATCHES = new PerClass<>(type -> new ConcurrentHashMap<>());

  private final Class<?> type;
  private final Class<?> declared;
  private final AtomicBoolean hasLogged = new AtomicBoolean();
  private String pending; // why no object of the class can be sent
  private List<OneField> unsent = List.of(); // fields of the declared class
  private List<OneField> added = List.of(); // fields of the subclass
  private boolean isSubclass;
  private boolean mayMask; // the class of a container names a serializer
  private Predicate<Object> isHidden; // of the keys of a map; null if its class hides none
  private Predicate<Value> isUndeclared; // of the keys of a subclass; null if they cannot be told apart

  private CopyWatch(Class<?> type, Class<?> declared) {
    this.type = type;
    this.declared = declared;
    try {
      if (isContainer()) {
        inspectContainer();
        findHidingAnnotations();
      } else {
        pending = PendingWork.isOwnPublisher(type) ? null : PendingWork.whyNotSent(type);
        if (pending == null && BeanReading.mayBeData(declared)) {
          inspectBean();
        }
      }
    } catch (RuntimeException | LinkageError namesMissingClass) {
      // Such as one of an optional library. What was found until then still counts.
    }
  }

  /** Looks at a collection or map that is being sent. Only its items arrive, whichever class is declared. */
  public static void writtenItems(Object container, Class<?> declared) {
    CopyWatch watch = of(container, declared);
    if (watch != null) {
      watch.requireNothingHidden(container);
      watch.requireUnset(watch.unsent, container);
      if (!ResultLimit.isConverting()) {
        watch.requireUnset(watch.added, container);
      }
    }
  }

  /** Returns what is sent of a bean. @param writer gives the value of the bean's own class */
  static Value written(Object bean, Class<?> declared, Function<Object, Value> writer) {
    CopyWatch watch = of(bean, declared);
    return watch == null ? writer.apply(bean) : watch.write(bean, writer);
  }

  /** Null for a class of the JDK, and in a state, which has a stricter check of its own. */
  private static CopyWatch of(Object object, Class<?> declared) {
    Class<?> type = object.getClass();
    if (type.getClassLoader() == null || HiddenProperties.isStoring()) {
      return null;
    }
    Map<Class<?>, CopyWatch> watches = WATCHES.get(type);
    CopyWatch watch = watches.get(declared);
    return watch != null ? watch : watches.computeIfAbsent(declared, same -> new CopyWatch(type, declared));
  }

  private Value write(Object bean, Function<Object, Value> writer) {
    boolean mayLeaveOut = isUndeclared != null && ResultLimit.isConverting();
    if (pending != null) {
      throw refusal(pending);
    } else if (isSubclass && !mayLeaveOut) {
      throw refusal(asDeclared());
    }
    requireUnset(unsent, bean);
    Value whole = writer.apply(bean);
    if (!mayLeaveOut || !(whole instanceof DictValue dict)) {
      return whole;
    } else if (!added.isEmpty() && hasLogged.compareAndSet(false, true)) {
      log.warn("A result or an event has a {}, but {}.", type.getName(), asDeclared());
    }
    Map<Value, Value> shown = new LinkedHashMap<>(dict.entries());
    return shown.keySet().removeIf(isUndeclared) ? new DictValue(shown) : whole;
  }

  private String asDeclared() {
    return "it is read as a " + declared.getName() + (added.isEmpty() ? "" : ", without the fields " + added)
        + ". Declare the exact class, or use @JsonTypeInfo or a sealed interface of records";
  }

  /** Stored values have all items, so these annotations cannot apply. */
  private void findHidingAnnotations() {
    mayMask = ItemAnnotations.mayMask(inherited(JsonSerialize.class), inherited(JsonDeserialize.class), true, false);
    Set<String> ignored = JsonIgnoreProperties.Value.from(inherited(JsonIgnoreProperties.class))
        .findIgnoredForSerialization();
    Set<String> included = JsonIncludeProperties.Value.from(inherited(JsonIncludeProperties.class)).getIncluded();
    if (!ignored.isEmpty() || included != null) {
      isHidden = key -> IgnorePropertiesUtil.shouldIgnore(key, ignored, included);
    }
  }

  private <A extends Annotation> A inherited(Class<A> kind) {
    return Stream.concat(Stream.of(type), ClassUtil.findRawSuperTypes(type, null, false).stream())
        .map(each -> each.getAnnotation(kind)).filter(Objects::nonNull).findFirst().orElse(null);
  }

  private void requireNothingHidden(Object container) {
    if (isHidden != null && container instanceof Map<?, ?> map && map.keySet().stream().anyMatch(isHidden)) {
      throw refusal("it has a key that an annotation on its class hides, but all entries of a map are sent. Put the "
          + "annotation on the property that holds the map, or remove the key");
    } else if (mayMask
        && !(container instanceof Map<?, ?> map ? map.isEmpty() : ((Collection<?>) container).isEmpty())) {
      throw refusal("the @JsonSerialize of its class does not apply, so its items would be sent unmasked. Convert the "
          + "property that holds it with 'using', or copy the items into a plain collection");
    }
  }

  private boolean isContainer() {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  /**
   * A class that stores its items itself needs fields for that, so only the scalars that its getters show count. This
   * uses reflection alone, so that a collection never loads a mapper.
   */
  private static List<OneField> besideItems(Class<?> type) {
    boolean isExtended = CollectionRules.isExtended(type);
    return CollectionRules.addedFields(type).filter(field -> !Modifier.isTransient(field.getModifiers())
            && !field.isAnnotationPresent(JsonIgnore.class) && (isExtended || isShown(field)))
        .map(field -> new OneField(field, false, false, List.of())).toList();
  }

  private static boolean isShown(Field field) {
    return ObjectContents.isScalar(field.getType()) && !field.getName().equals("size")
        && (Modifier.isPublic(field.getModifiers()) || Stream.of(field.getDeclaringClass().getMethods())
            .anyMatch(each -> each.getName().equalsIgnoreCase("get" + field.getName())));
  }

  private void inspectContainer() {
    Map<Boolean, List<OneField>> byDeclared = besideItems(type).stream()
        .collect(Collectors.partitioningBy(this::isDeclared));
    unsent = byDeclared.get(true);
    // The collections of libraries, such as those of Hibernate, have getters for their own bookkeeping.
    added = CollectionRules.isExtended(type) ? byDeclared.get(false) : List.of();
  }

  private boolean isDeclared(OneField field) {
    return field.field().getDeclaringClass().isAssignableFrom(declared);
  }

  private void inspectBean() {
    boolean isDataObject = DataObjectConversion.isOne(declared);
    Class<?> read = BeanReading.choosesItsClass(BeanConversion.MAPPER.constructType(declared)) ? type : declared;
    if (type != read) {
      added = ClassFields.of(type).stream().filter(field -> !field.isMarked() && !isDeclared(field)).toList();
      isSubclass = !added.isEmpty() || !type.isAnonymousClass();
      isUndeclared = isDataObject ? null : undeclaredKeys();
    }
    if (!isDataObject && BeanReading.hasConstructor(BeanConversion.MAPPER.constructType(read), false)) {
      unsent = BeanReading.unrestoredFields(read).stream().filter(field -> !isDerived(field.field(), read)).toList();
    }
  }

  /** An annotation such as {@code @JsonAnyGetter} gives the declared class keys that are none of its properties. */
  private Predicate<Value> undeclaredKeys() {
    Set<Value> shown = keysOf(declared);
    Set<Value> own = keysOf(type);
    boolean isOpen = JacksonMarks.areInOrAbove(declared);
    return key -> !shown.contains(key) && (!isOpen || own.contains(key));
  }

  private static Set<Value> keysOf(Class<?> bean) {
    return WrittenProperty.allOf(BeanConversion.MAPPER.getSerializationConfig()
        .introspect(BeanConversion.MAPPER.constructType(bean))).stream()
        .<Value>map(property -> Value.of(property.name())).collect(Collectors.toSet());
  }

  /** The only constructor also makes the copy, and sets such a field again, or Kotlin's {@code by lazy}. */
  private static boolean isDerived(Field field, Class<?> read) {
    return field.getType().getName().equals("kotlin.Lazy") || Modifier.isFinal(field.getModifiers())
        && read.getDeclaredConstructors().length == 1 && ObjectContents.isScalar(field.getType());
  }

  private void requireUnset(List<OneField> fields, Object object) {
    for (OneField field : fields) {
      if (holdsData(field, field.of(object))) {
        List<OneField> lost = fields.stream().filter(each -> holdsData(each, each.of(object))).toList();
        throw refusal((isContainer()
            ? "only its items are sent, without the fields " + lost + ". Put both into a record, or copy the items"
            : "no property restores the fields " + lost + ". Give each a getter of its name, or use a record")
            + "; mark a cache, a constant or a secret transient or @JsonIgnore");
      }
    }
  }

  /** False for an unset or empty field, and for a tool such as a lock or a logger. */
  private static boolean holdsData(OneField field, Object part) {
    if (part == null) {
      return false;
    } else if (field.field().getType().isPrimitive()) {
      return !part.equals(ClassUtil.defaultValue(field.field().getType()));
    }
    Class<?> held = part.getClass();
    if (held.isArray()) {
      return Array.getLength(part) > 0;
    } else if (!RemoteTypes.isOfJdk(held)) {
      return !held.isSynthetic() && !CopyCheck.isTool(field, part, part);
    } else if (part instanceof Collection<?> items) {
      return !items.isEmpty();
    } else if (part instanceof Map<?, ?> map) {
      return !map.isEmpty();
    } else if (part instanceof Number number) {
      return number.doubleValue() != 0;
    } else if (part instanceof CharSequence text) {
      return !text.isEmpty();
    }
    return ObjectContents.isHolder(part) ? ObjectContents.of(part) != null : ObjectContents.isScalar(held);
  }

  /** It never quotes data. */
  private IllegalArgumentException refusal(String loss) {
    return new IllegalArgumentException("an object of " + type.getName() + " would not arrive as it is: " + loss);
  }
}
