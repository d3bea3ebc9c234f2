package io.holdfast.model.binding.schemas;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.RecordShape;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.BeanProperties;
import io.holdfast.model.binding.records.AnnotatedRecord;
import io.holdfast.model.binding.records.RecordMapper;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Ordering;
import io.holdfast.value.Value;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The fields of a Java type as they are stored, or the parameters of a method, with their marks for versions.
 *
 * @param otherNames the further names that the class reads: aliases, and those of the plain {@link RecordForm}
 * @param isBean whether it is no record. Then its constructor has the defaults
 * @param isOpen whether a subclass may add fields, or its annotations allow unknown ones
 */
record StoredFields(List<StoredField> all, List<Value> otherNames, boolean isOfJackson, boolean isBean,
    boolean isOpen) {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final Map<String, Object> HIDDEN = Map.of("writeOnly", true);

  /**
   * Either mark may be null. The type is {@code Object} if annotations give the field a form of its own.
   *
   * @param keywords what its annotations add to its schema
   * @param isDemanded whether a call must have it, although its class would make up a value
   */
  record StoredField(Value name, JavaType type, Default absent, Formerly formerly, boolean mayBeOmitted,
      boolean isParameter, List<Value> otherNames, Map<String, Object> keywords, boolean isDemanded) {
    StoredField(Value name, JavaType type, Default absent, Formerly formerly, boolean mayBeOmitted) {
      this(name, type, absent, formerly, mayBeOmitted, false, List.of(), Map.of(), false);
    }
  }

  /** A class below {@code @JsonTypeInfo}. The property that has its id is null if the id is elsewhere. */
  record Subtype(JavaType type, String id, JsonTypeInfo.As inclusion, Value property, StoredFields fields) {
  }

  /** Those that Jackson knows of. */
  static List<Subtype> subtypesOf(JavaType type) {
    ObjectMapper mapper = BeanConversion.MAPPER;
    SerializationConfig config = mapper.getSerializationConfig();
    try {
      TypeSerializer ids = mapper.getSerializerFactory().createTypeSerializer(config, type);
      return ids == null ? List.of() : mapper.getSubtypeResolver()
          .collectAndResolveSubtypesByClass(config, config.introspectClassAnnotations(type).getClassInfo()).stream()
          .map(NamedType::getType).distinct().filter(type.getRawClass()::isAssignableFrom)
          .sorted(Comparator.comparing(Class::getName)).map(each -> TYPES.constructSpecializedType(type, each))
          .filter(each -> !each.isAbstract() && !each.getRawClass().isAnnotationPresent(JsonDeserialize.class))
          .map(each -> subtype(each, ids)).toList();
    } catch (JsonMappingException | RuntimeException fromUsersResolver) {
      return List.of();
    }
  }

  private static Subtype subtype(JavaType type, TypeSerializer ids) {
    return new Subtype(type, ids.getTypeIdResolver() == null ? ""
        : Objects.requireNonNull(ids.getTypeIdResolver().idFromValueAndType(null, type.getRawClass())),
        ids.getTypeInclusion(), ids.getPropertyName() == null ? null : Value.of(ids.getPropertyName()),
        properties(type, BeanConversion.MAPPER, Map.of()));
  }

  static StoredFields plain(JavaType record) {
    return new StoredFields(Arrays.stream(record.getRawClass().getRecordComponents()).map(each -> new StoredField(
        Value.of(Names.snakeCase(each.getName())), TYPES.resolveMemberType(each.getGenericType(), record.getBindings()),
        each.getAnnotation(Default.class), each.getAnnotation(Formerly.class),
        each.isAnnotationPresent(AbsentIfEmpty.class))).toList(), List.of(), false, false, isOpen(record));
  }

  /** Returns null if annotations may write any fields. */
  static StoredFields of(JavaType type) {
    if (type.isRecordType() && !JacksonMarks.areOn(type.getRawClass())) {
      return plain(type);
    }
    try {
      if (!type.isRecordType()) {
        return type.isAbstract() ? null : byJackson(type, BeanConversion.MAPPER, Map.of());
      }
      StoredFields plain = plain(type);
      if (new AnnotatedRecord(type, new RecordShape(type, new Conversions(Conversions.TypeUse.ANY)))
          .refusal() != null) {
        return plain;
      }
      Map<Value, StoredField> components = new LinkedHashMap<>();
      plain.all.forEach(each -> components.put(each.name, each));
      return byJackson(type, RecordMapper.of(type), components);
    } catch (IllegalArgumentException | IllegalStateException noValue) { // an annotation around it may still store it
      return null;
    }
  }

  private static boolean isOpen(JavaType type) {
    JsonIgnoreProperties mark = type.getRawClass().getAnnotation(JsonIgnoreProperties.class);
    return !type.isRecordType() || mark != null && mark.ignoreUnknown();
  }

  private static boolean isLeftOut(AnnotatedMember member, BeanDescription owner) {
    JsonInclude mark = member.hasAnnotation(JsonInclude.class) ? member.getAnnotation(JsonInclude.class)
        : owner.getClassInfo().getAnnotation(JsonInclude.class);
    return member.getRawType().isAnnotationPresent(JsonIgnoreType.class) || mark != null && switch (mark.value()) {
      case ALWAYS -> false;
      case NON_NULL, NON_ABSENT, NON_EMPTY -> !member.getRawType().isPrimitive();
      default -> true;
    };
  }

  private static Map<String, Object> keywords(AnnotatedMember member, BeanDescription owner, boolean isHidden) {
    Map<String, Object> keywords = new LinkedHashMap<>(isHidden ? HIDDEN : Map.of());
    String format = JavaSchemas.formatOf(member.getRawType());
    if (format != null && member.hasAnnotation(JsonFormat.class) && !RecordMapper.isLeftToJackson(member)) {
      JsonFormat.Value mark = JsonFormat.Value.from(member.getAnnotation(JsonFormat.class));
      if (!mark.getShape().isNumeric() && !mark.getShape().isStructured()) {
        keywords.put("format", format);
        keywords.put("x-pattern", mark.hasPattern() ? mark.getPattern() : null);
        keywords.put("x-locale", mark.hasLocale() ? mark.getLocale().toLanguageTag() : null);
        keywords.put("x-zone", mark.hasTimeZone() ? mark.getTimeZone().toZoneId().getId() : null);
      }
    }
    if (member.getRawType().isPrimitive() && isLeftOut(member, owner)) {
      keywords.put("x-omitted-as", omitted(member, owner));
    }
    return keywords;
  }

  /** A bean keeps what its constructor has set. Returns null if it cannot be made. */
  static Value omitted(AnnotatedMember member, BeanDescription owner) {
    try {
      if (owner.isRecordType()) {
        return JavaValues.toValue(ClassUtil.defaultValue(member.getRawType()));
      }
      Object bean = owner.instantiateBean(true);
      member.fixAccess(true);
      return bean == null ? null : JavaValues.toValue(member.getValue(bean));
    } catch (RuntimeException fromUsersCode) {
      return null;
    }
  }

  static boolean hasMarks(Class<?> type) {
    return Stream.<AnnotatedElement>of(type.isRecord() ? type.getRecordComponents() : type.getDeclaredFields())
        .anyMatch(each -> each.isAnnotationPresent(Formerly.class) || each.isAnnotationPresent(Default.class));
  }

  private static StoredFields byJackson(JavaType type, ObjectMapper mapper, Map<Value, StoredField> components) {
    BeanDescription written = mapper.getSerializationConfig().introspect(type);
    return AnnotatedRecord.isFreeForm(written) || written.getObjectIdInfo() != null ? null
        : properties(type, mapper, components);
  }

  /** The components come first and in their order, because that is also the order in a key. */
  private static StoredFields properties(JavaType type, ObjectMapper mapper, Map<Value, StoredField> components) {
    BeanDescription written = mapper.getSerializationConfig().introspect(type);
    Map<Value, StoredField> fields = new LinkedHashMap<>();
    components.forEach((name, each) -> fields.put(name,
        new StoredField(name, each.type, each.absent, each.formerly, true, false, List.of(), HIDDEN, false)));
    List<BeanPropertyDefinition> read = mapper.getDeserializationConfig().introspect(type).findProperties();
    List<StoredField> marked = type.isRecordType() ? plain(type).all : List.of();
    Set<String> stored = ClassFields.writtenBy(mapper, type);
    for (BeanPropertyDefinition property : written.findProperties().stream().filter(each -> each.getAccessor() != null)
        .sorted(Comparator.comparing(BeanPropertyDefinition::getName)).toList()) {
      AnnotatedMember member = property.getAccessor();
      Value own = Value.of(Names.snakeCase(property.getInternalName()));
      StoredField component = marked.stream().filter(each -> each.name.equals(own)).findFirst().orElse(null);
      boolean mayBeOmitted = type.isRecordType() && component == null || !stored.contains(property.getInternalName())
          || isLeftOut(member, written);
      List<Value> names = Stream.concat(Stream.of(components.containsKey(own) ? own : Value.of(property.getName())),
          read.stream().filter(each -> each.getName().equals(property.getName()))
              .flatMap(each -> each.findAliases().stream()).map(alias -> Value.of(alias.getSimpleName()))).toList();
      fields.put(own, new StoredField(Value.of(property.getName()),
          BeanProperties.isOurs(member) && !RecordMapper.isLeftToJackson(member) ? member.getType()
              : TypeFactory.unknownType(), component == null ? null : component.absent,
          component == null ? member.getAnnotation(Formerly.class) : component.formerly, mayBeOmitted, false,
          names.equals(List.of(Value.of(property.getName()))) ? List.of() : names,
          keywords(member, written, !stored.contains(property.getInternalName())), false));
    }
    Set<Value> others = new TreeSet<>(Ordering.NATURAL);
    others.addAll(components.keySet());
    for (BeanPropertyDefinition property : read) {
      others.add(Value.of(property.getName()));
      property.findAliases().forEach(alias -> others.add(Value.of(alias.getSimpleName())));
    }
    fields.values().forEach(each -> others.remove(each.name));
    return new StoredFields(List.copyOf(fields.values()), List.copyOf(others), true, !type.isRecordType(),
        isOpen(type));
  }
}
