package io.holdfast.model.binding.schemas;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.DataObjectConversion;
import io.holdfast.model.binding.schemas.StoredFields.StoredField;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jetbrains.annotations.ApiStatus;

/**
 * Describes what a caller must send. That is stricter than what is stored: a bean takes only the keys that it reads,
 * and no class gets a number or a collection for which it has declared no default. These schemas are never stored.
 */
@ApiStatus.Internal
public final class InputSchemas extends JavaSchemas {
  /** With these on a property, its value may have fewer or other fields than its class. */
  private static final Set<String> RESHAPING = Set.of("JsonIgnoreProperties", "JsonIncludeProperties", "JsonFilter",
      "JsonSerializeAs", "JsonDeserializeAs", "JsonDeserialize", "JsonIdentityInfo");

  private final boolean takesNull;

  /** @param takesNull whether any other component of a record may be missing, and is then left to its conversion */
  public InputSchemas(boolean takesNull) {
    this.takesNull = takesNull;
  }

  @Override
  StoredFields adapted(JavaType type, StoredFields fields) {
    return fields.isBean() ? ofBean(type, fields)
        : new StoredFields(fields.all().stream().map(this::component).toList(), fields.otherNames(),
            fields.isOfJackson(), false, fields.isOpen());
  }

  private StoredField component(StoredField field) {
    if (field.absent() != null || field.mayBeOmitted() || Conversions.TAKE_NONE.contains(field.type().getRawClass())) {
      return field;
    }
    boolean isDemanded = needsDefault(field.type());
    return with(field, field.type(), takesNull && !isDemanded, field.keywords(), isDemanded);
  }

  private static boolean needsDefault(JavaType type) {
    return type.isPrimitive() || type.isTypeOrSubTypeOf(Number.class)
        || type.isContainerType() && ScalarConversions.of(type.getRawClass()) == null;
  }

  private static StoredFields ofBean(JavaType type, StoredFields fields) {
    ObjectMapper mapper = BeanConversion.MAPPER;
    DeserializationConfig config = mapper.getDeserializationConfig();
    BeanDescription read = config.introspect(type);
    BeanDeserializerBase reader = DataObjectConversion.isOne(type.getRawClass()) ? null : readerOf(mapper, type);
    if (reader == null || takesAnyKey(reader, read)) {
      return fields;
    }
    BeanDescription written = mapper.getSerializationConfig().introspect(type);
    Map<Value, AnnotatedMember> getters = written.findProperties().stream().filter(each -> each.getAccessor() != null)
        .collect(Collectors.toMap(each -> Value.of(each.getName()), BeanPropertyDefinition::getAccessor));
    boolean showsDefaults = reader instanceof BeanDeserializer && !hasDefaultsOfKotlin(type.getRawClass());
    List<StoredField> all = fields.all().stream().map(field -> {
      AnnotatedMember getter = getters.get(field.name());
      return getter == null || reader.findProperty(((StringValue) field.name()).value()) == null ? field
          : property(field, getter, written, showsDefaults);
    }).toList();
    JsonIgnoreProperties.Value ignored = Objects.requireNonNullElse(
        config.getDefaultPropertyIgnorals(type.getRawClass(), read.getClassInfo()), JsonIgnoreProperties.Value.empty());
    List<Value> others = Stream.concat(fields.otherNames().stream(), Stream.concat(ignored.getIgnored().stream(),
        reader.getKnownPropertyNames().stream().map(Object::toString)).map(Value::of)).distinct()
        .filter(name -> !getters.containsKey(name)).toList();
    return new StoredFields(all, others, true, true, ignored.getIgnoreUnknown());
  }

  private static StoredField property(StoredField field, AnnotatedMember getter, BeanDescription owner,
      boolean showsDefaults) {
    JavaType type = getter.getType();
    Map<String, Object> keywords = new LinkedHashMap<>(field.keywords());
    boolean mayBeDemanded = showsDefaults && !field.mayBeOmitted() && needsDefault(type);
    Value initial = mayBeDemanded || type.isPrimitive() ? StoredFields.omitted(getter, owner) : null;
    if (type.isPrimitive()) {
      keywords.put("x-omitted-as", initial == null ? Value.none() : initial);
    }
    boolean isReshaped = StreamSupport.stream(getter.getAllAnnotations().annotations().spliterator(), false)
        .anyMatch(mark -> RESHAPING.contains(mark.annotationType().getSimpleName()));
    return with(field, isReshaped ? TypeFactory.unknownType() : field.type(), field.mayBeOmitted(), keywords,
        mayBeDemanded && (initial == null || initial == Value.none() || type.isPrimitive() && !initial.truth()));
  }

  private static StoredField with(StoredField field, JavaType type, boolean mayBeOmitted, Map<String, Object> keywords,
      boolean isDemanded) {
    return new StoredField(field.name(), type, field.absent(), field.formerly(), mayBeOmitted, field.isParameter(),
        field.otherNames(), keywords, isDemanded);
  }

  /** Returns null unless Jackson reads the class property by property. */
  private static BeanDeserializerBase readerOf(ObjectMapper mapper, JavaType type) {
    try {
      return ((DefaultDeserializationContext) mapper.getDeserializationContext())
          .createDummyInstance(mapper.getDeserializationConfig()).findNonContextualValueDeserializer(type)
          instanceof BeanDeserializerBase reader ? reader : null;
    } catch (JsonMappingException unreadable) { // its conversion says so
      return null;
    }
  }

  private static boolean takesAnyKey(BeanDeserializerBase reader, BeanDescription read) {
    return reader.isCaseInsensitive() || reader.getValueInstantiator().canCreateUsingDelegate()
        || read.findAnySetterAccessor() != null || read.findProperties().stream().anyMatch(each ->
            each.hasConstructorParameter() && each.getConstructorParameter().hasAnnotation(JsonAnySetter.class));
  }

  /** Only its constructor knows their values. */
  private static boolean hasDefaultsOfKotlin(Class<?> type) {
    return Stream.of(type.getDeclaredConstructors()).flatMap(each -> Stream.of(each.getParameterTypes()))
        .anyMatch(each -> each.getName().equals("kotlin.jvm.internal.DefaultConstructorMarker"));
  }
}
