package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Names;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.schema.TypeParser;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Describes the stored fields of a class by their declarations, in the form that {@link PlainFields} gives. */
@ApiStatus.Internal
public final class FieldSchema {
  private static final Map<String, String> TYPES = Map.of("String", "string", "Character", "string",
      "Boolean", "boolean", "Long", "integer", "Integer", "integer", "Short", "integer", "Byte", "integer",
      "BigInteger", "integer", "Double", "number", "Float", "number");
  /** Of the classes that are stored as text, but have another order. */
  private static final Map<String, String> FORMATS = Map.of("BigDecimal", "decimal", "Instant", "date-time",
      "OffsetDateTime", "date-time", "ZonedDateTime", "date-time-zoned", "LocalDateTime", "date-time-local",
      "LocalDate", "date", "LocalTime", "time", "YearMonth", "year-month", "Duration", "duration", "UUID", "uuid");

  private final Class<?> root;
  private final FieldChoice choice;
  private final Map<Value, Value> definitions = new LinkedHashMap<>();

  private FieldSchema(Class<?> root, FieldChoice choice) {
    this.root = root;
    this.choice = choice;
  }

  /** Returns a document with {@code state} and {@code $defs}. Blocks, but initializes no class. */
  public static DictValue of(Class<?> root, FieldChoice choice) {
    FieldSchema schema = new FieldSchema(root, choice);
    return DictValue.of("state", schema.ofObject(root), "$defs", new DictValue(schema.definitions));
  }

  private DictValue describe(JavaType declared) {
    Class<?> type = FieldLayouts.boxed(declared.getRawClass());
    String name = RemoteTypes.isOfJdk(type) ? type.getSimpleName() : "";
    if (TYPES.containsKey(name)) {
      return DictValue.of("type", TYPES.get(name), "format", type == Float.class ? "float" : "");
    } else if (FORMATS.containsKey(name)) {
      return DictValue.of("type", "string", "format", FORMATS.get(name), "x-aware", true);
    } else if (type.isEnum()) {
      List<Field> all = Stream.of(type.getFields()).filter(Field::isEnumConstant).toList();
      return DictValue.of("enum", all.stream().map(Field::getName).toList(), "x-former-values", all.stream()
          .flatMap(each -> StoredClasses.formerNames(each).stream().map(old -> List.of(old, each.getName()))).toList());
    } else if (JdkHolders.of(type) != null) {
      return describe(JdkHolders.of(type).partType().apply(declared));
    } else if (type == byte[].class || type == char[].class || Value.class.isAssignableFrom(type)) {
      return DictValue.of();
    } else if (!declared.isContainerType()) {
      return name.isEmpty() ? ofObject(type) : DictValue.of();
    }
    // A class that extends a collection may have itself as its items.
    DictValue item = name.isEmpty() && !type.isArray() ? DictValue.of() : describe(Bounds.itemType(declared));
    return !declared.isMapLikeType() ? DictValue.of("items", item) : DictValue.of("additionalProperties", item,
        "propertyNames", name.isEmpty() ? DictValue.of() : describe(Bounds.keyType(declared)));
  }

  private DictValue ofObject(Class<?> type) {
    Value name = Value.of(type.getName());
    if (definitions.putIfAbsent(name, DictValue.of()) == null) {
      Map<Value, Value> fields = new LinkedHashMap<>();
      try {
        addFields(type, false, fields);
      } catch (LinkageError | TypeNotPresentException lacksLibrary) {
        fields.clear(); // no state can hold such an object, so it is a dependency
      }
      definitions.put(name, DictValue.of("properties", new DictValue(fields)));
    }
    return DictValue.of("$ref", TypeParser.DEFINITIONS + type.getName());
  }

  /** Only a sealed class tells which further fields its objects may have. */
  private void addFields(Class<?> type, boolean isOptional, Map<Value, Value> fields) {
    if (!type.isInterface() && !RemoteTypes.isOfJdk(type)
        && ObjectLayout.of(type, choice, root) instanceof ObjectLayout layout) {
      layout.slots.stream().filter(slot -> slot.isStored).forEach(slot -> {
        Map<Value, Value> field = new LinkedHashMap<>(describe(slot.type).entries());
        field.putAll(DictValue.of("x-attribute", Names.snakeCase(slot.name), "x-omitted", isOptional).entries());
        fields.putIfAbsent(Value.of(slot.name), new DictValue(field));
      });
    }
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(each -> addFields(each, true, fields));
    }
  }
}
