package io.holdfast.model.binding.schemas;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Formerly;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.EnumConversion;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.JdkConversion;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.binding.SealedConversion;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.DataObjectConversion;
import io.holdfast.model.binding.beans.ProgramModules;
import io.holdfast.model.binding.checks.RoundTrip;
import io.holdfast.schema.ImpliedDefaults;
import io.holdfast.schema.Type;
import io.holdfast.schema.TypeParser;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.buffer.Buffer;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Writes the JSON Schema of Java's types, as {@link Conversions} stores them. One instance makes one document. */
@ApiStatus.Internal
public class JavaSchemas {
  static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final DictValue ANY = DictValue.of();
  private static final Map<Class<?>, DictValue> SCALARS = new HashMap<>();
  private static final ClassValue<Type> OF_CLASS = new PerClass<>(type ->
      new JavaSchemas().schemaOf(TYPES.constructType(type)));

  static {
    DictValue whole = DictValue.of("type", "integer");
    DictValue real = DictValue.of("type", "number");
    scalar(DictValue.of("type", "boolean"), boolean.class, Boolean.class);
    scalar(whole, long.class, Long.class, BigInteger.class);
    scalar(with(whole, "format", "int32"), int.class, Integer.class, short.class, Short.class, byte.class, Byte.class,
        Year.class);
    scalar(nullable(whole), OptionalInt.class, OptionalLong.class);
    scalar(real, double.class, Double.class);
    scalar(with(real, "format", "float"), float.class, Float.class);
    scalar(nullable(real), OptionalDouble.class);
    scalar(DictValue.of("type", "string"), String.class, CharSequence.class, char.class, Character.class);
    scalar(DictValue.of("type", "null"), void.class, Void.class);
    scalar(foreign("decimal"), BigDecimal.class);
    scalar(foreign("date-time"), Instant.class, OffsetDateTime.class, Date.class);
    scalar(foreign("date-time-local"), LocalDateTime.class);
    scalar(foreign("date"), LocalDate.class);
    scalar(foreign("time"), LocalTime.class);
    scalar(foreign("duration"), Duration.class);
    scalar(foreign("uuid"), UUID.class);
    scalar(foreign("bytes"), byte[].class, Buffer.class);
    // These have no type, because their classes also read what others have stored.
    scalar(DictValue.of("format", "date-time-zoned"), ZonedDateTime.class);
    scalar(DictValue.of("format", "year-month"), YearMonth.class);
    scalar(DictValue.of("format", "period"), Period.class);
  }

  private final Map<List<Object>, String> names = new HashMap<>(); // by the type, and whether it has a tag
  private final Map<Value, Value> definitions = new LinkedHashMap<>();
  private final Set<String> ignoredMarks = new LinkedHashSet<>();
  private boolean hasMarks;
  boolean hasTuples; // whether a type so far has a record in a set or as a key
  private int unchecked; // how many types with @JsonTypeInfo are around the present one

  private static void scalar(DictValue schema, Class<?>... types) {
    Arrays.stream(types).forEach(type -> SCALARS.put(type, schema));
  }

  private static DictValue foreign(String format) {
    return DictValue.of("type", "string", "format", format, "x-foreign", true);
  }

  /** Returns the format of a decimal or a time, and null for any other class. */
  static String formatOf(Class<?> type) {
    return SCALARS.getOrDefault(type, ANY).get("format") instanceof StringValue format
        && (type == BigDecimal.class || type == Date.class || type.getPackageName().equals("java.time"))
        && type != Year.class ? format.value() : null;
  }

  private static DictValue nullable(DictValue schema) {
    return DictValue.of("anyOf", Value.list(schema, DictValue.of("type", "null")));
  }

  /** Null, false and an empty list add nothing. */
  static DictValue with(DictValue schema, String keyword, Object value) {
    if (value == null || Boolean.FALSE.equals(value) || List.of().equals(value)) {
      return schema;
    }
    Map<Value, Value> all = new LinkedHashMap<>(schema.entries());
    all.put(Value.of(keyword), JavaValues.toValue(value));
    return new DictValue(all);
  }

  // ---------------------------------------------------------------- documents

  public static Type of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  public Type schemaOf(JavaType type) {
    return TypeParser.parse(document(describe(type)));
  }

  public Type stateOf(Class<?> record) {
    return TypeParser.parse(document(describeState(record)));
  }

  /** A state is stored by its components, even if it has a {@code @JsonValue}. */
  DictValue describeState(Class<?> record) {
    JavaType type = TYPES.constructType(record);
    return JacksonMarks.isOneValue(record) ? object(StoredFields.plain(type), Map.of(), record.getName())
        : describe(type);
  }

  DictValue document(DictValue root) {
    return with(root, "$defs", new DictValue(definitions));
  }

  /** A sentence for each {@link Default} and {@link Formerly} so far that has no effect. */
  public Set<String> ignoredMarks() {
    return ignoredMarks;
  }

  /** Whether any type so far has one of those marks. */
  public boolean hasMarks() {
    return hasMarks;
  }

  // ---------------------------------------------------------------- types

  DictValue describe(JavaType type) {
    Class<?> raw = type.getRawClass();
    JdkConversion<?, ?> ofJdk = JdkConversion.of(raw);
    if (ofJdk != null) {
      return SCALARS.get(ofJdk.scalar());
    }
    if (ScalarConversions.of(raw) != null || Value.class.isAssignableFrom(raw) || raw == HoldfastException.class) {
      return SCALARS.getOrDefault(raw, ANY);
    } else if (raw == Optional.class) {
      return nullable(describe(type.containedTypeOrUnknown(0)));
    } else if (raw.getClassLoader() != null && !raw.isArray() || raw.isEnum()) {
      return reference(type, false); // also a user's own collection, which may contain itself
    }
    return container(type);
  }

  private DictValue container(JavaType type) {
    if (type.isMapLikeType()) {
      return DictValue.of("type", "object", "propertyNames", hashed(type.getKeyType()),
          "additionalProperties", describe(type.getContentType()));
    }
    boolean isSet = type.isTypeOrSubTypeOf(Set.class);
    return !type.isContainerType() ? ANY : with(DictValue.of("type", "array",
        "items", isSet ? hashed(type.getContentType()) : describe(type.getContentType())), "uniqueItems", isSet);
  }

  /** As a key and in a set, a record is the tuple of its components, even if it has a {@code @JsonValue}. */
  private DictValue hashed(JavaType type) {
    hasTuples |= type.isRecordType() || SealedConversion.isOne(type.getRawClass());
    // Any other value than a scalar may itself be a list, which only the class can read.
    List<JavaType> parts = !type.isRecordType() || !SCALARS.containsKey(jsonValueOf(type)) ? List.of()
        : StoredFields.plain(type).all().stream().map(StoredFields.StoredField::type).toList();
    return parts.isEmpty() || parts.stream().anyMatch(JavaType::isContainerType) ? describe(type)
        : with(ANY, "x-members", List.of(describe(type), DictValue.of("type", "array", "x-collection", "tuple",
            "prefixItems", Value.list(parts.stream().map(this::describe).toList()))));
  }

  private DictValue reference(JavaType type, boolean hasTag) {
    List<Object> key = List.of(type, hasTag, unchecked > 0);
    String name = names.get(key);
    if (name == null) {
      String simple = type.getRawClass().getSimpleName();
      name = definitions.containsKey(Value.of(simple)) ? simple + "-" + names.size() : simple;
      names.put(key, name);
      definitions.put(Value.of(name), ANY);
      definitions.put(Value.of(name), define(type, hasTag));
    }
    return DictValue.of("$ref", TypeParser.DEFINITIONS + name);
  }

  private DictValue define(JavaType type, boolean hasTag) {
    Class<?> raw = type.getRawClass();
    Formerly renamed = raw.getAnnotation(Formerly.class);
    if (renamed != null && !(raw.isRecord() && Stream.of(raw.getInterfaces()).anyMatch(SealedConversion::isOne))) {
      ignoredMarks.add("@Formerly has no effect on " + raw.getName() + ", because it is no record of a sealed "
          + "interface; remove the mark");
    }
    if (!type.isContainerType() && ProgramModules.decide(type)) {
      return ANY;
    } else if (raw.isEnum()) {
      return constants(raw);
    } else if (type.isContainerType()) {
      return container(type);
    } else if (SealedConversion.isOne(raw)) {
      List<Class<?>> records = SealedConversion.recordsOf(raw).toList();
      Set<Value> tags = records.stream().map(SealedConversion::tagOf).collect(Collectors.toSet());
      records.forEach(each -> formerNames(each.getAnnotation(Formerly.class), Names::snakeCase, tags, raw.getName()));
      return DictValue.of("anyOf", Value.list(records.stream()
          .map(each -> reference(TYPES.constructSpecializedType(type, each), true)).toList()));
    }
    DataObjectConversion data = DataObjectConversion.isOne(raw) ? new DataObjectConversion(type) : null;
    StoredFields fields = data == null || data.hasGetters() ? StoredFields.of(type) : null;
    if (fields == null) {
      DictValue known = wrapsDecimal(type) ? with(ANY, "x-members", List.of(foreign("decimal"))) : subtypes(type);
      if (known == ANY && StoredFields.hasMarks(raw)) {
        ignoredMarks.add("@Formerly and @Default have no effect in " + raw.getName() + ", because Jackson's "
            + "annotations decide its whole form; use @JsonAlias and its constructor");
      }
      return known;
    }
    fields = adapted(type, fields);
    if (data != null && data.needsJson()) {
      return with(object(fields, Map.of(), raw.getName()), "additionalProperties", true);
    } else if (hasTag && fields.all().stream().anyMatch(each -> each.name().equals(SealedConversion.TYPE))) {
      fields = StoredFields.plain(type); // its annotations leave no room for the tag, so they are not followed
    }
    return object(fields, !hasTag ? Map.of() : Map.of(SealedConversion.TYPE,
        with(DictValue.of("const", SealedConversion.tagOf(raw)), "x-formerly",
            formerNames(renamed, Names::snakeCase, new HashSet<>(), raw.getName()))), raw.getName());
  }

  /** The fields of a class as this document describes them. */
  StoredFields adapted(JavaType type, StoredFields fields) {
    return fields;
  }

  /** Returns the class of its {@code @JsonValue}, or null. */
  private static Class<?> jsonValueOf(JavaType type) {
    try {
      AnnotatedMember value = type.isRecordType() && !JacksonMarks.areOn(type.getRawClass()) ? null
          : BeanConversion.MAPPER.getSerializationConfig().introspect(type).findJsonValueAccessor();
      return value == null ? null : value.getRawType();
    } catch (RuntimeException contradictory) {
      return null;
    }
  }

  /** Whether its {@code @JsonValue} is a decimal, and it is made of one. Only a trial tells what Jackson will call. */
  private static boolean wrapsDecimal(JavaType type) {
    try {
      return jsonValueOf(type) == BigDecimal.class
          && JavaValues.toJava(JavaValues.toValue(BigDecimal.ONE), type.getRawClass()) != null;
    } catch (RuntimeException readsAnotherForm) {
      return false;
    }
  }

  /** Describes what {@code @JsonTypeInfo} writes. No check applies there, so no mark is reported. */
  private DictValue subtypes(JavaType type) {
    Set<String> ignoredBefore = Set.copyOf(ignoredMarks);
    boolean hadMarks = hasMarks;
    unchecked++;
    List<Value> members = new ArrayList<>();
    for (StoredFields.Subtype each : StoredFields.subtypesOf(type)) {
      DictValue id = DictValue.of("const", each.id());
      DictValue record = object(adapted(each.type(), each.fields()),
          each.property() == null ? Map.of() : Map.of(each.property(), id), "");
      members.add(each.inclusion() == JsonTypeInfo.As.WRAPPER_ARRAY
          ? DictValue.of("type", "array", "prefixItems", Value.list(id, record))
          : each.inclusion() == JsonTypeInfo.As.WRAPPER_OBJECT
              ? DictValue.of("properties", DictValue.of(each.id(), record), "required", List.of(each.id())) : record);
    }
    unchecked--;
    ignoredMarks.retainAll(ignoredBefore);
    hasMarks = hadMarks;
    return with(ANY, "x-members", members);
  }

  private DictValue constants(Class<?> type) {
    Map<String, Value> stored = new LinkedHashMap<>();
    Arrays.stream(type.getEnumConstants()).forEach(one -> stored.put(((Enum<?>) one).name(), JavaValues.toValue(one)));
    Set<Value> used = new HashSet<>(stored.values());
    List<Value> former = new ArrayList<>();
    for (Field field : type.getFields()) {
      if (field.isEnumConstant()) {
        formerNames(field.getAnnotation(Formerly.class), name -> name.toLowerCase(Locale.ROOT), used, type.getName())
            .forEach(name -> former.add(Value.list(name, stored.get(field.getName()))));
      }
    }
    EnumConversion.annotatedNames(type).entrySet().stream().filter(each -> used.add(Value.of(each.getKey())))
        .forEach(each -> former.add(JavaValues.toValue(List.of(each.getKey(), each.getValue()))));
    return with(with(with(DictValue.of("type", "string"), "enum", List.copyOf(stored.values())),
        "x-names", List.copyOf(stored.keySet())), "x-former-values", former);
  }

  DictValue object(StoredFields fields, Map<Value, Value> tag, String owner) {
    Map<Value, Value> properties = new LinkedHashMap<>(tag);
    List<Value> required = new ArrayList<>(properties.keySet());
    Set<Value> used = fields.all().stream().map(StoredFields.StoredField::name).collect(Collectors.toSet());
    for (StoredFields.StoredField field : fields.all()) {
      Value absent = fields.isBean() || unchecked > 0 && field.absent() == null ? null : defaultOf(field, owner);
      boolean mayBeOmitted = field.mayBeOmitted() || unchecked > 0 && absent == null && !field.isDemanded();
      List<Value> former = formerNames(field.formerly(), Names::snakeCase, used, owner);
      if (field.formerly() != null && fields.isOfJackson()) {
        Arrays.stream(field.formerly().value()).map(Value::of).filter(used::add).forEach(former::add);
      }
      DictValue property = with(with(describe(field.type()), "default", absent), "x-formerly", former);
      for (Map.Entry<String, Object> keyword : field.keywords().entrySet()) {
        property = with(property, keyword.getKey(), keyword.getValue());
      }
      properties.putIfAbsent(field.name(),
          with(with(property, "x-omitted", mayBeOmitted), "x-other-names", field.otherNames()));
      if (absent == null ? field.isDemanded() || !mayBeOmitted && !fields.isBean() : ImpliedDefaults.isOne(absent)) {
        required.add(field.name());
      }
    }
    DictValue schema = DictValue.of("type", "object", "properties", new DictValue(properties));
    schema = with(with(schema, "required", required), "x-other-names", fields.otherNames());
    return with(with(schema, "x-bean", fields.isBean()), "x-open", fields.isOpen());
  }

  // ---------------------------------------------------------------- marks

  private List<Value> formerNames(Formerly mark, UnaryOperator<String> asStored, Set<Value> used, String owner) {
    List<Value> former = new ArrayList<>();
    for (String each : mark == null ? new String[0] : mark.value()) {
      hasMarks = true;
      Value name = Value.of(asStored.apply(each));
      if (used.add(name)) {
        former.add(name);
      } else {
        taken(owner, name);
      }
    }
    return former;
  }

  void taken(String owner, Value name) {
    ignoredMarks.add("@Formerly has no effect for " + name + " in " + owner + ", because that name is still in use "
        + "there; remove the mark, or the other use");
  }

  /** Returns it in the form in which it would be stored, or null if the field has none. */
  private Value defaultOf(StoredFields.StoredField field, String owner) {
    JavaType type = field.type();
    if (field.absent() != null && field.mayBeOmitted()) {
      ignoredMarks.add("@Default has no effect on " + field.name() + " of " + owner + ", because Jackson's "
          + "annotations leave that out of some values; remove one of the marks");
    } else if (field.absent() != null) {
      hasMarks = true;
      try {
        Conversion conversion = new Conversions(Conversions.TypeUse.ANY).of(type);
        Value given = ValueJson.fromText(field.absent().value());
        Object read = conversion.toJava(given);
        return field.isParameter() && !RoundTrip.alwaysArrives(type) ? given : conversion.toValue(read);
      } catch (RuntimeException unfit) {
        ignoredMarks.add("@Default has no effect on " + field.name() + " of " + owner + " (" + unfit.getMessage()
            + "); write a value of its type as JSON, with text and constants in double quotes");
      }
    }
    if (field.mayBeOmitted() || ScalarConversions.of(type.getRawClass()) != null && type.isContainerType()) {
      return null;
    } else if (type.isContainerType()) {
      return type.isMapLikeType() ? ImpliedDefaults.MAP
          : type.isTypeOrSubTypeOf(Set.class) ? ImpliedDefaults.SET : ImpliedDefaults.LIST;
    }
    return Conversions.TAKE_NONE.contains(type.getRawClass()) ? Value.none() : null;
  }
}
