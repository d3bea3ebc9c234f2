package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Finds Jackson's annotations on records. It uses reflection alone, so that other records never load a mapper. */
@ApiStatus.Internal
public final class JacksonMarks {
  private static final ClassValue<Boolean> OF_RECORD = new PerClass<>(record ->
      annotations(record).anyMatch(JacksonMarks::matters)
          || Arrays.stream(record.getRecordComponents())
              .anyMatch(component -> component.getType().isAnnotationPresent(JsonIgnoreType.class)));

  private JacksonMarks() {
  }

  /** Returns true if it is a record with an annotation that may change how it is written or read. */
  public static boolean areOn(Class<?> type) {
    return type.isRecord() && OF_RECORD.get(type);
  }

  /** Returns true if {@code @JsonValue} makes one value of the record. */
  public static boolean isOneValue(Class<?> record) {
    return areOn(record) && annotations(record).anyMatch(each -> each instanceof JsonValue one && one.value());
  }

  /** Returns true if a class or one of its supertypes has such an annotation. */
  public static boolean areInOrAbove(Class<?> type) {
    return !RemoteTypes.isOfJdk(type) && (annotations(type).anyMatch(JacksonMarks::matters)
        || Stream.of(type.getInterfaces()).anyMatch(each -> each.isAnnotationPresent(JsonTypeInfo.class))
        || areInOrAbove(type.getSuperclass()));
  }

  /** Returns true if the annotation may change how Jackson writes or reads something. */
  public static boolean matters(Annotation annotation) {
    if (annotation instanceof JsonIgnoreProperties ignored) {
      return ignored.value().length > 0; // unknown entries are always ignored
    }
    Class<?> type = annotation.annotationType();
    return type != JsonPropertyDescription.class && type != JsonClassDescription.class
        && (type.isAnnotationPresent(JacksonAnnotation.class)
            || type.isAnnotationPresent(JacksonAnnotationsInside.class));
  }

  private static Stream<Annotation> annotations(Class<?> type) {
    Stream<AnnotatedElement> code = Stream.<Executable[]>of(type.getDeclaredMethods(), type.getDeclaredConstructors())
        .flatMap(Arrays::stream).flatMap(each -> Stream.concat(Stream.of(each), Arrays.stream(each.getParameters())));
    Stream<Annotation> own = Stream.concat(code, Stream.concat(Stream.of(type), Stream.of(type.getDeclaredFields())))
        .flatMap(element -> Arrays.stream(element.getDeclaredAnnotations()));
    // These two apply where the interface is the declared type, and BeanConversion sees to that.
    Stream<Annotation> inherited = Arrays.stream(type.getInterfaces()).flatMap(JacksonMarks::annotations)
        .filter(each -> !(each instanceof JsonTypeInfo || each instanceof JsonSubTypes));
    return Stream.concat(own, inherited);
  }
}
