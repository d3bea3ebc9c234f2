package io.holdfast.model.plain;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.value.Value;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the types that Jackson would read by loading a class whose name is in the value. */
final class ClassNames {
  private static final DeserializationConfig JACKSON = new ObjectMapper().getDeserializationConfig();

  private final Set<JavaType> seen = new HashSet<>();

  private ClassNames() {
  }

  static boolean areIn(JavaType type) {
    return new ClassNames().find(type);
  }

  private boolean find(JavaType type) {
    if (!seen.add(type)) {
      return false;
    } else if (type.hasRawClass(Class.class) || Stream.concat(Stream.ofNullable(type.getContentType()),
        type.getBindings().getTypeParameters().stream()).anyMatch(this::find)) {
      return true;
    } else if (type.getRawClass().getPackageName().startsWith("java.") || type.isContainerType() || type.isEnumType()
        || type.isTypeOrSubTypeOf(Value.class) || ScalarConversions.of(type.getRawClass()) != null) {
      return false;
    }
    BeanDescription bean = JACKSON.introspect(type);
    return find(bean.getClassInfo()) || findReadAs(bean.getClassInfo(), type)
        || Stream.ofNullable(type.getRawClass().getPermittedSubclasses())
        .flatMap(Stream::of).map(JACKSON::constructType).anyMatch(this::find)
        || bean.findProperties().stream().filter(each -> each.getPrimaryMember() != null)
            .anyMatch(each -> find(each.getPrimaryMember()) || find(each.getPrimaryType())
                || findReadAs(each.getPrimaryMember(), each.getPrimaryType()));
  }

  private boolean findReadAs(Annotated marked, JavaType declared) {
    try {
      return find(JACKSON.getAnnotationIntrospector().refineDeserializationType(JACKSON, marked, declared));
    } catch (JsonMappingException unrelated) { // then no value is read as that class
      return false;
    }
  }

  private boolean find(Annotated marked) {
    JsonTypeInfo info = marked.getAnnotation(JsonTypeInfo.class);
    return info != null && (info.use() == JsonTypeInfo.Id.CLASS || info.use() == JsonTypeInfo.Id.MINIMAL_CLASS)
        || Stream.ofNullable(marked.getAnnotation(JsonSubTypes.class)).flatMap(all -> Stream.of(all.value()))
            .anyMatch(each -> find(JACKSON.constructType(each.value())));
  }
}
