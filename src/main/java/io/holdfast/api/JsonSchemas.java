package io.holdfast.api;

import io.holdfast.api.ApiType.Constants;
import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Items;
import io.holdfast.api.ApiType.Mapping;
import io.holdfast.api.ApiType.Named;
import io.holdfast.api.ApiType.Positions;
import io.holdfast.api.ApiType.Scalar;
import io.holdfast.api.ApiType.Union;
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

/** Writes the schemas of OpenAPI 3.1 for the {@link ApiJson} of one class. Not thread-safe. */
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

  public JsonObject of(ApiType type) {
    JsonObject schema = describe(type);
    while (!undefined.isEmpty()) {
      Named next = undefined.pop();
      components.put(referenced.get(next), describe(next.target()));
    }
    return schema;
  }

  private JsonObject describe(ApiType type) {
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
    return type == ApiType.NULL ? typed("null") : new JsonObject();
  }

  private String reference(Named named) {
    return COMPONENTS + referenced.computeIfAbsent(named, first -> {
      undefined.add(named);
      return names.take(prefix + UniqueNames.identifier(named.name()), "Model");
    });
  }

  private JsonArray all(List<ApiType> types) {
    return new JsonArray(types.stream().map(this::describe).toList());
  }

  private static JsonObject typed(String type) {
    return new JsonObject().put("type", type);
  }

  private static JsonObject scalar(Scalar scalar) {
    JsonObject schema = typed(scalar.kind().jsonType);
    if (scalar.kind().format != null) {
      schema.put("format", scalar.kind().format);
    }
    return scalar.kind().isText() && !scalar.equals(ApiType.TEXT) ? schema.put("description", scalar.words()) : schema;
  }

  private static JsonObject constants(Constants constants) {
    List<Object> values = new ArrayList<>();
    constants.values().forEach(value -> values.add(ApiJson.write(value, ApiType.ANYTHING)));
    JsonObject schema = constants.areText() ? typed("string")
        : values.stream().allMatch(Long.class::isInstance) ? typed("integer") : new JsonObject();
    return schema.put("enum", new JsonArray(values));
  }

  private JsonObject mapping(Mapping map) {
    JsonObject schema = typed("object").put("additionalProperties", describe(map.values()));
    if (map.keys().equals(ApiType.TEXT) || map.keys() == ApiType.ANYTHING) {
      return schema;
    } else if (map.keys().isText()) {
      return schema.put("propertyNames", describe(map.keys()));
    }
    return schema.put("propertyNames", typed("string").put("contentMediaType", "application/json")
        .put("contentSchema", describe(map.keys())));
  }

  private JsonObject fields(Fields fields) {
    JsonObject properties = new JsonObject();
    for (Field field : fields.all()) {
      JsonObject its = describe(field.type());
      if (field.isHidden()) {
        its.put("writeOnly", true);
      }
      properties.put(field.name(), field.absent() == null ? its
          : its.put("default", ApiJson.write(field.absent(), field.type())));
    }
    JsonObject schema = typed("object").put("properties", properties);
    // Arguments and results share the schema, and generated clients refuse a result without a required field.
    List<String> required = fields.all().stream().filter(each -> each.isRequired() && !each.isHidden())
        .map(Field::name).toList();
    if (!required.isEmpty()) {
      schema.put("required", new JsonArray(required));
    }
    return fields.isOpen() ? schema.put("additionalProperties", true) : schema;
  }

  private JsonObject union(Union union) {
    List<ApiType> present = union.members().stream().filter(member -> member != ApiType.NULL).toList();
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
    for (ApiType member : union.members()) {
      if (!(member instanceof Named named && named.target() instanceof Fields fields && fields.tag() != null
          && fields.tag().type() instanceof Constants tag && tag.values().get(0) instanceof StringValue text)
          || property != null && !property.equals(fields.tag().name()) || mapping.containsKey(text.value())) {
        return null;
      }
      property = fields.tag().name();
      mapping.put(text.value(), reference(named));
    }
    return new JsonObject().put("propertyName", property).put("mapping", mapping);
  }
}
