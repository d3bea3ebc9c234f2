package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.IgnorePropertiesUtil;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.binding.records.RecordMapper;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The instance fields of a user's class, and which of them are written. Each class is read once. */
@ApiStatus.Internal
public final class ClassFields {
  /**
   * @param isWritten false also if a getter of another name may write it
   * @param isMarked it is transient, or an annotation leaves it out
   * @param readers methods without parameters that may fill it if it is a cache
   */
  public record OneField(Field field, boolean isWritten, boolean isMarked, List<Method> readers) {
    public Object of(Object owner) {
      return read(field, owner);
    }

    @Override
    public String toString() {
      return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
  }

  private static final ClassValue<List<OneField>> FIELDS = new PerClass<>(type -> {
    List<Field> fields = new ArrayList<>();
    List<Method> methods = new ArrayList<>();
    for (Class<?> each = type; !RemoteTypes.isOfJdk(each) && !each.isSynthetic(); each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers())
          && !field.isSynthetic() && field.trySetAccessible()).forEach(fields::add);
      Arrays.stream(each.getDeclaredMethods()).filter(method -> !Modifier.isStatic(method.getModifiers())
          && method.getParameterCount() == 0 && method.getReturnType() != void.class && method.trySetAccessible())
          .forEach(methods::add);
    }
    Set<String> written = fields.isEmpty() ? Set.of() : written(type, fields);
    return fields.stream().map(field -> describe(type, field, written.contains(field.getName()), methods)).toList();
  });

  private static final ClassValue<Boolean> FLAT = new PerClass<>(record ->
      hasCompilersEquals(record)
          && Arrays.stream(record.getRecordComponents()).map(RecordComponent::getType).allMatch(type ->
              type.isPrimitive() || type.isEnum()
                  || ObjectContents.isScalar(type) && Modifier.isFinal(type.getModifiers())));

  private ClassFields() {
  }

  /** Returns true for a record of numbers, text and the like: if its {@code equals} says so, two are the same. */
  public static boolean isFlat(Class<?> record) {
    return FLAT.get(record);
  }

  public static boolean hasCompilersEquals(Class<?> record) {
    return Arrays.stream(record.getDeclaredMethods()) // the compiler's equals() is final
        .allMatch(method -> !method.getName().equals("equals") || Modifier.isFinal(method.getModifiers()));
  }

  /** Empty for Java's own classes and for lambdas. */
  public static List<OneField> of(Class<?> type) {
    return FIELDS.get(type);
  }

  public static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  private static Set<String> written(Class<?> type, List<Field> fields) {
    if (type.isRecord() && !JacksonMarks.areOn(type)) {
      return fields.stream().map(Field::getName).collect(Collectors.toSet());
    }
    JavaType described = TypeFactory.defaultInstance().constructType(type);
    try {
      return writtenBy(type.isRecord() ? RecordMapper.of(described) : BeanConversion.MAPPER, described);
    } catch (IllegalArgumentException | IllegalStateException contradictory) { // a record then ignores its annotations
      return fields.stream().map(Field::getName).collect(Collectors.toSet());
    }
  }

  /** Java's names of the properties that the mapper writes. */
  public static Set<String> writtenBy(ObjectMapper mapper, JavaType type) {
    SerializationConfig config = mapper.getSerializationConfig();
    BeanDescription described = config.introspect(type);
    JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(type.getRawClass(),
        described.getClassInfo());
    Set<String> toIgnore = ignored == null ? null : ignored.findIgnoredForSerialization();
    Set<String> toInclude = config.getDefaultPropertyInclusions(type.getRawClass(), described.getClassInfo())
        .getIncluded();
    return described.findProperties().stream().filter(property -> property.couldSerialize()
            && !IgnorePropertiesUtil.shouldIgnore(property.getName(), toIgnore, toInclude))
        .map(BeanPropertyDefinition::getInternalName).collect(Collectors.toSet());
  }

  private static OneField describe(Class<?> type, Field field, boolean isWritten, List<Method> methods) {
    String name = field.getName().toLowerCase(Locale.ROOT);
    List<Method> own = methods.stream().filter(method -> name.equals(property(method))).toList();
    JsonIgnoreProperties listed = type.getAnnotation(JsonIgnoreProperties.class);
    boolean isMarked = type.isRecord() || Modifier.isTransient(field.getModifiers())
        || listed != null && List.of(listed.value()).contains(field.getName())
        || Stream.concat(Stream.of(field), own.stream()).anyMatch(member ->
            member.isAnnotationPresent(JsonIgnore.class) || member.isAnnotationPresent(JsonBackReference.class));
    return new OneField(field, isWritten, isMarked && !isWritten, isWritten ? own : methods.stream().filter(method ->
        name.contains(property(method)) || method.getName().matches("(get|is)[A-Z].*|hashCode|toString")).toList());
  }

  private static String property(Method method) {
    return method.getName().replaceFirst("^(get|is)(?=[A-Z])", "").toLowerCase(Locale.ROOT);
  }
}
