package io.holdfast.api;

import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.Type.Positions;
import io.holdfast.schema.Union;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.StringValue;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Writes the schemas of OpenAPI 3.1 for the plain JSON of one class. Not thread-safe. */
@ApiStatus.Internal
public final class JsonSchemas {
  private static final String COMPONENTS = "#/components/schemas/";

  private final String prefix;
  private final UniqueNames names;
  private final JsonObject components;
  private final Map<Named, String> referenced = new HashMap<>();
  private final Deque<Named> undefined = new ArrayDeque<>();

  /** The named types of this type of actors are added to the components, as {@code cart.Line}. */
  public JsonSchemas(String actorType, UniqueNames names, JsonObject components) {
    prefix = actorType + ".";
    this.names = names;
    this.components = components;
  }

  public JsonObject of(Type type) {
    JsonObject schema = describe(type);
    while (!undefined.isEmpty()) {
      Named next = undefined.pop();
      components.put(referenced.get(next), describe(next.target()));
    }
    return schema;
  }

  private JsonObject describe(Type declared) {
    Type type = declared instanceof Union union ? union.shown() : declared;
    if (type instanceof Named named) {
      return new JsonObject().put("$ref", reference(named));
    } else if (type instanceof Scalar scalar) {
      return scalar(scalar);
    } else if (type instanceof Constants constants) {
      return constants(constants);
    } else if (type instanceof Items items) {
      JsonObject array = typed("array").put("items", describe(items.item()));
      return items.isUnique() ? array.put("uniqueItems", true) : array;
    } else if (type instanceof Positions tuple) {
      // Generators that do not know prefixItems need 'items', which applies to no item here.
      return typed("array").put("prefixItems", all(tuple.items())).put("items", new JsonObject())
          .put("minItems", tuple.items().size()).put("maxItems", tuple.items().size());
    } else if (type instanceof Mapping map) {
      return mapping(map);
    } else if (type instanceof Fields fields) {
      return fields(fields);
    } else if (type instanceof Union union) {
      return union(union);
    }
    return type == Type.NULL ? typed("null") : new JsonObject();
  }

  private String reference(Named named) {
    return COMPONENTS + referenced.computeIfAbsent(named, first -> {
      undefined.add(named);
      return names.take(prefix + UniqueNames.identifier(named.name()), "Model");
    });
  }

  private JsonArray all(List<Type> types) {
    return new JsonArray(types.stream().map(this::describe).toList());
  }

  public static JsonObject typed(String type) {
    return new JsonObject().put("type", type);
  }

  private static JsonObject scalar(Scalar scalar) {
    JsonObject schema = typed(scalar.kind().jsonType());
    if (scalar.plainFormat() != null) {
      schema.put("format", scalar.plainFormat());
    }
    return scalar.kind().isText() && scalar.kind() != ScalarKind.TEXT ? schema.put("description", scalar.plainForm())
        : schema;
  }

  private static JsonObject constants(Constants constants) {
    List<Object> values = new ArrayList<>();
    constants.values().forEach(value -> values.add(Encoder.plain(value, Type.ANYTHING)));
    JsonObject schema = constants.areText() ? typed("string")
        : values.stream().allMatch(Long.class::isInstance) ? typed("integer") : new JsonObject();
    return schema.put("enum", new JsonArray(values));
  }

  private JsonObject mapping(Mapping map) {
    JsonObject schema = typed("object").put("additionalProperties", describe(map.values()));
    if (map.shownKeys().equals(Scalar.TEXT) || map.shownKeys().core() == Type.ANYTHING) {
      return schema;
    } else if (map.shownKeys().isText()) {
      return schema.put("propertyNames", describe(map.shownKeys()));
    }
    boolean areMixed = map.keys().core() instanceof Union union && union.choices().stream().anyMatch(Type::isText);
    return areMixed ? schema : schema.put("propertyNames", typed("string")
        .put("contentMediaType", "application/json").put("contentSchema", describe(map.shownKeys())));
  }

  private JsonObject fields(Fields fields) {
    JsonObject properties = new JsonObject();
    for (Field field : fields.all()) {
      JsonObject its = describe(field.type());
      if (field.isHidden()) {
        its.put("writeOnly", true);
      }
      properties.put(field.name().value(), field.absent() == null || field.mustBeGiven() ? its
          : its.put("default", Encoder.plain(field.absent(), field.type())));
    }
    for (Field field : fields.computed().all()) { // not required, because arguments and states lack it
      properties.put(field.name().value(), describe(field.type()).put("readOnly", true));
    }
    JsonObject schema = typed("object").put("properties", properties);
    // Arguments and results share the schema, and generated clients refuse a result without a required field.
    List<String> required = fields.all().stream().filter(each -> each.mustBeGiven() && !each.isHidden())
        .map(each -> each.name().value()).toList();
    if (!required.isEmpty()) {
      schema.put("required", new JsonArray(required));
    }
    return fields.owner().keepsUnknown() ? schema.put("additionalProperties", true) : schema;
  }

  private JsonObject union(Union union) {
    List<Type> present = union.members().stream().filter(member -> member != Type.NULL).toList();
    if (present.size() == 1) { // Generators make the best code of a list of two types.
      JsonObject only = describe(present.get(0));
      if (only.getValue("type") instanceof String type && !only.containsKey("enum")) {
        return only.put("type", new JsonArray().add(type).add("null"));
      }
    }
    JsonObject discriminator = discriminator(union);
    return discriminator == null ? new JsonObject().put("anyOf", all(union.members()))
        : new JsonObject().put("oneOf", all(union.members())).put("discriminator", discriminator);
  }

  /** Returns null unless all members are named records that have different texts as their tags, under one name. */
  private JsonObject discriminator(Union union) {
    String property = null;
    JsonObject mapping = new JsonObject();
    for (Type member : union.members()) {
      if (!(member instanceof Named named && named.target() instanceof Fields fields && fields.tag() != null
          && fields.tagValue() instanceof StringValue text)
          || property != null && !property.equals(fields.tag().name().value()) || mapping.containsKey(text.value())) {
        return null;
      }
      property = fields.tag().name().value();
      mapping.put(text.value(), reference(named));
    }
    return new JsonObject().put("propertyName", property).put("mapping", mapping);
  }
}
