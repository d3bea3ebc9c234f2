package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.model.binding.checks.CollectionRules;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if the objects of a class lose data when they are read as their declared class. Thread-safe.
 *
 * <p>It only reads fields. A trial copy would know more, but a constructor may have effects, such as drawing a number.
 */
@ApiStatus.Internal
public final class CopyWatch {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.model.binding.CopyWatch");
  /** By the class of the object, and then by the declared class. */
  private static final ClassValue<Map<Class<?>, CopyWatch>> WATCHES = new PerClass<>(type -> new ConcurrentHashMap<>());

  private final Class<?> type;
  private final AtomicBoolean isOver = new AtomicBoolean();
  private List<OneField> unsent = List.of();

  private CopyWatch(Class<?> type, Class<?> declared) {
    this.type = type;
    try {
      String pending = PendingWork.whyNotSent(type);
      if (isContainer()) {
        unsent = besideItems(type);
        warnOfIgnoredAnnotation();
      } else if (pending != null) {
        warn("does", pending);
      } else if (BeanReading.mayBeData(declared)) {
        inspect(declared);
      }
    } catch (RuntimeException | LinkageError namesMissingClass) { // such as one of an optional library
      isOver.set(true);
    }
  }

  /** Looks at a collection or map that is being sent. Only its items arrive, whichever class is declared. */
  public static void writtenItems(Object container) {
    written(container, Object.class);
  }

  /** Looks at a bean that is being sent. */
  static void written(Object object, Class<?> declared) {
    Class<?> type = object.getClass();
    if (type.getClassLoader() == null) {
      return;
    }
    Map<Class<?>, CopyWatch> watches = WATCHES.get(type);
    CopyWatch watch = watches.get(declared);
    if (watch != null && (watch.unsent.isEmpty() || watch.isOver.get()) || HiddenProperties.isStoring()) {
      return; // a state has a stricter check of its own
    }
    (watch != null ? watch : watches.computeIfAbsent(declared, same -> new CopyWatch(type, declared))).check(object);
  }

  /** Stored values have all items, so these annotations cannot apply. */
  private void warnOfIgnoredAnnotation() {
    ClassUtil.findRawSuperTypes(type, null, true).stream().flatMap(each -> Stream.of(each.getAnnotations()))
        .filter(each -> each instanceof JsonIgnoreProperties || each instanceof JsonIncludeProperties
            || each instanceof JsonSerialize).filter(JacksonMarks::matters).findFirst()
        .ifPresent(mark -> OneWarning.log(CopyWatch.class, "@" + mark.annotationType().getSimpleName() + " has no "
            + "effect on the collection or map " + type.getName() + ", so all its items are sent. Put the annotation "
            + "on the property that holds it."));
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

  private void inspect(Class<?> declared) {
    JavaType read = BeanConversion.MAPPER.constructType(declared);
    boolean isDataObject = DataObjectConversion.isOne(declared);
    if (type != declared && !BeanReading.choosesItsClass(read)) {
      List<OneField> added = ClassFields.of(type).stream()
          .filter(field -> !field.isMarked() && !field.field().getDeclaringClass().isAssignableFrom(declared)).toList();
      if (!added.isEmpty() || !type.isAnonymousClass()) {
        warn("does", "it is read as a " + declared.getName() + (added.isEmpty() ? "" : ", without the fields " + added)
            + ". Declare the exact class, or use @JsonTypeInfo or a sealed interface of records");
      }
    } else if (!isDataObject && BeanReading.hasConstructor(BeanConversion.MAPPER.constructType(type), false)) {
      unsent = BeanReading.unrestoredFields(type).stream().filter(field -> !isDerived(field.field())).toList();
    }
  }

  /** The only constructor also makes the copy, and sets such a field again. */
  private boolean isDerived(Field field) {
    return Modifier.isFinal(field.getModifiers()) && type.getDeclaredConstructors().length == 1
        && ObjectContents.isScalar(field.getType());
  }

  private void check(Object object) {
    for (OneField field : unsent) {
      if (holdsData(field, field.of(object))) {
        List<OneField> lost = unsent.stream().filter(each -> holdsData(each, each.of(object))).toList();
        warn("may", (isContainer()
            ? "only its items are sent, without the fields " + lost + ". Put both into a record"
            : "no property restores the fields " + lost + ". Give each a getter of its name, or use a record")
            + "; mark a cache or a constant transient");
        return;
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
  private void warn(String certainty, String loss) {
    if (isOver.compareAndSet(false, true)) {
      log.warn("An object of {} {} not come back as it was sent: {}.", type.getName(), certainty, loss);
    }
  }
}
