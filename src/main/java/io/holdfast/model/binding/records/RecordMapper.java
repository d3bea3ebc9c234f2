package io.holdfast.model.binding.records;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.holdfast.model.Names;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.SealedConversion;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.BeanProperties;
import io.holdfast.model.binding.beans.BeanReading;
import io.holdfast.model.binding.beans.HiddenProperties;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Jackson for records that have its annotations. What no annotation speaks of stays as in any record: components are
 * in snake case, and other methods are no properties.
 */
@ApiStatus.Internal
public final class RecordMapper {
  private static final AnnotationIntrospector JACKSON = new JacksonAnnotationIntrospector();
  private static final ObjectMapper MAPPER = BeanReading.addTo(mapper());

  private RecordMapper() {
  }

  /** A record with {@code @JsonTypeInfo} may be read as its interface, so it is written as that is. */
  public static ObjectMapper of(JavaType record) {
    return MAPPER.getSerializationConfig().introspectClassAnnotations(record).getClassInfo()
        .hasAnnotation(JsonTypeInfo.class) ? BeanConversion.MAPPER : MAPPER;
  }

  /** These annotations reach into a component, so its usual conversion would skip them. */
  public static boolean isLeftToJackson(Annotated component) {
    JsonDeserialize reader = component.getAnnotation(JsonDeserialize.class);
    if (Stream.of(JsonSerialize.class, JsonAnyGetter.class, JsonAnySetter.class).anyMatch(component::hasAnnotation)
        || reader != null && reader.as() == Void.class) {
      return true;
    }
    JsonIgnoreProperties ignored = component.getAnnotation(JsonIgnoreProperties.class);
    return (component.hasAnnotation(JsonIncludeProperties.class) || ignored != null && JacksonMarks.matters(ignored))
        && (reader != null || !isBeyondJackson(component instanceof AnnotatedMethod setter
            && setter.getParameterCount() == 1 ? setter.getParameterType(0) : component.getType()));
  }

  /**
   * Returns true if Jackson cannot write the type or its items and read them back. {@link HiddenProperties} converts
   * only these components, because the others are stored in Jackson's form.
   */
  private static boolean isBeyondJackson(JavaType type) {
    Class<?> raw = type.getRawClass();
    if (type.isContainerType()) {
      return isBeyondJackson(type.getContentType());
    } else if (raw.getName().startsWith("java.util.Optional")) {
      return lacksModule("Jdk8") || raw == Optional.class && isBeyondJackson(type.containedTypeOrUnknown(0));
    } else if (raw.getPackageName().equals("java.time")) {
      return !raw.isEnum() && lacksModule("jsr310");
    }
    return SealedConversion.isOfKotlin(type) || SealedConversion.isOne(raw) && !BeanReading.choosesItsClass(type)
        && !raw.isAnnotationPresent(JsonDeserialize.class);
  }

  private static boolean lacksModule(String name) {
    return MAPPER.getRegisteredModuleIds().stream().noneMatch(id -> id.toString().contains(name));
  }

  private static ObjectMapper mapper() {
    ObjectMapper mapper = BeanProperties.mapper();
    return mapper.setAccessorNaming(new OnlyComponents())
        .setAnnotationIntrospector(new InSnakeCase(mapper.getSerializationConfig().getAnnotationIntrospector()));
  }

  private static final class InSnakeCase extends AnnotationIntrospectorPair {
    private static final long serialVersionUID = 1;

    InSnakeCase(AnnotationIntrospector annotations) {
      super(annotations, NopAnnotationIntrospector.instance);
    }

    @Override
    public Object findNamingStrategy(AnnotatedClass type) {
      Object declared = super.findNamingStrategy(type);
      return declared != null || !type.getRawType().isRecord() ? declared : new PropertyNamingStrategies.NamingBase() {
        private static final long serialVersionUID = 1;

        @Override
        public String translate(String name) {
          return Names.snakeCase(name);
        }
      };
    }

    @Override
    public Object findSerializer(Annotated property) {
      return isLeftToJackson(property) ? JACKSON.findSerializer(property) : super.findSerializer(property);
    }

    @Override
    public Object findDeserializer(Annotated property) {
      return isLeftToJackson(property) ? JACKSON.findDeserializer(property) : super.findDeserializer(property);
    }

    @Override
    public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
      JsonIgnoreProperties.Value declared = super.findPropertyIgnoralByName(config, annotated);
      return declared == null ? null : declared.withIgnored(inBothCases(declared.getIgnored()));
    }

    @Override
    public JsonIncludeProperties.Value findPropertyInclusionByName(MapperConfig<?> config, Annotated annotated) {
      JsonIncludeProperties.Value declared = super.findPropertyInclusionByName(config, annotated);
      return declared == null || declared.getIncluded() == null ? declared
          : new Included(inBothCases(declared.getIncluded()));
    }

    /** These annotations list Java's names, and Jackson compares them with the written ones. */
    private static Set<String> inBothCases(Set<String> names) {
      return names.stream().flatMap(name -> Stream.of(name, Names.snakeCase(name))).collect(Collectors.toSet());
    }
  }

  private static final class Included extends JsonIncludeProperties.Value {
    private static final long serialVersionUID = 1;

    Included(Set<String> names) {
      super(names);
    }
  }

  private static final class OnlyComponents extends DefaultAccessorNamingStrategy.Provider {
    private static final long serialVersionUID = 1;

    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass record) {
      return new DefaultAccessorNamingStrategy.RecordNaming(config, record) {
        @Override
        public String findNameForRegularGetter(AnnotatedMethod method, String name) {
          return _fieldNames.contains(name) || isMarked(method) ? super.findNameForRegularGetter(method, name) : null;
        }

        @Override
        public String findNameForIsGetter(AnnotatedMethod method, String name) {
          return isMarked(method) ? super.findNameForIsGetter(method, name) : null;
        }
      };
    }

    private static boolean isMarked(AnnotatedMethod method) {
      return Arrays.stream(method.getAnnotated().getAnnotations()).anyMatch(JacksonMarks::matters);
    }
  }
}
