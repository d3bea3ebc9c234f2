package io.holdfast.http;

import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.object.ObjectOperations;
import io.holdfast.overview.ActorDescription;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes the calls of the entrance as OpenAPI 3.1, from the declarations of the types. An operation that several
 * types have is one path, because the path does not say the object's type. {@link ActorOpenApi} adds the paths of
 * actors, which do.
 */
final class OpenApi {
  static final String SCHEMAS = "#/components/schemas/";
  /** Says that a route needs a token. */
  static final JsonObject TOKEN = new JsonObject().put("token", new JsonArray());
  private static final JsonObject NAME = new JsonObject().put("name", "name").put("in", "path").put("required", true)
      .put("description", "The object's name; / is %2F.").put("schema", new JsonObject().put("type", "string"));
  private static final JsonObject SESSION = new JsonObject().put("name", Calls.SESSION).put("in", "header")
      .put("description", "The session of signing in, for locks and leases.")
      .put("schema", new JsonObject().put("type", "string"));
  private static final JsonObject NUMBER = new JsonObject().put("name", Calls.NUMBER).put("in", "header")
      .put("description", "The number of the call in its session, from 1. A call that is sent again runs once.")
      .put("schema", new JsonObject().put("type", "integer").put("minimum", 1));
  private static final JsonObject FLOOR = new JsonObject().put("name", Calls.FLOOR).put("in", "header")
      .put("description", "You have the answers of all calls below this number.")
      .put("schema", new JsonObject().put("type", "integer").put("minimum", 1));
  private static final JsonObject CONVERT = new JsonObject().put("name", "convert").put("in", "query")
      .put("description", "Reads the arguments as what a person has typed, by the types that a user's class declares.")
      .put("schema", new JsonObject().put("type", "boolean"));
  private static final JsonObject INCARNATION = new JsonObject().put("name", Calls.INCARNATION).put("in", "query")
      .put("description", "The call fails with ObjectGone unless the object still has this incarnation.")
      .put("schema", new JsonObject().put("type", "integer"));
  private static final JsonObject INSPECT = new JsonObject().put("name", Calls.INSPECT).put("in", "query")
      .put("description", "A call that only reads does not count as a use of the object, nor delay its expiry.")
      .put("schema", new JsonObject().put("type", "boolean"));
  static final JsonObject TIMEOUT = new JsonObject().put("name", "timeout").put("in", "query")
      .put("description", "How long the call may wait, in milliseconds; at most 60000, which is the default.")
      .put("schema", new JsonObject().put("type", "integer").put("minimum", 0));

  private final JsonObject paths = new JsonObject();
  private final JsonObject schemas = new JsonObject();

  private OpenApi() {
  }

  /**
   * @param types all that objects can have
   * @param actors what the user may see of the classes of actors
   */
  static JsonObject of(Collection<TypeModel> types, List<ActorDescription> actors) {
    OpenApi page = new OpenApi();
    page.schemas.put("Error", new JsonObject().put("type", "object").put("properties", new JsonObject()
        .put("error", new JsonObject().put("type", "object").put("properties", new JsonObject()
            .put("code", text()).put("type", text()).put("message", text())
            .put("arguments", new JsonObject().put("type", "array")).put("stack", text())))));
    page.read("/api/overview", "overview");
    page.read("/api/clients", "clients");
    page.read("/api/objects", "list");
    JsonObject texts = JsonObject.of("type", "array", "items", text());
    page.post("/api/summaries", "The kind, nodes, size and number of calls of these objects.",
        JsonObject.of("names", texts));
    page.post("/api/permitted", "For each name, which of these operations you may call.",
        JsonObject.of("names", texts, "operations", texts, "type", text()));
    page.read("/api/states", "actor_states");
    page.read("/api/states/{actor}/entries", "actor_entries");
    page.state("/api/states/{name}", "application/json", "The last committed state of an actor.");
    page.state("/api/states/{name}/live", "text/event-stream", "The state of an actor now, and after its changes.");
    SignIns.HOST.operations().forEach(operation -> page.call("/api/host/" + operation.name(), operation.name(),
        List.of(SignIns.HOST), new JsonArray()));
    Map<String, List<TypeModel>> owners = new TreeMap<>();
    types.forEach(type -> type.operations().forEach(operation ->
        owners.computeIfAbsent(operation.name(), first -> new ArrayList<>()).add(type)));
    ObjectOperations.MODEL.operations().forEach(common ->
        owners.put(common.name(), List.of(ObjectOperations.MODEL)));
    owners.forEach((operation, having) -> page.call("/api/objects/{name}/" + operation, operation, having,
        new JsonArray().add(NAME).add(SESSION).add(NUMBER).add(FLOOR).add(CONVERT).add(INCARNATION)
            .add(INSPECT)));
    JsonObject document = new JsonObject().put("openapi", "3.1.0")
        .put("info", new JsonObject().put("title", "Holdfast").put("version", HttpEntrance.version())
            .put("description", "Calls on shared objects. docs/http.md says how to sign in."))
        .put("servers", new JsonArray().add(new JsonObject().put("url", "..")))
        .put("security", new JsonArray().add(TOKEN).add(new JsonObject())) // or the cookie, whose name varies
        .put("paths", page.paths).put("components", new JsonObject().put("schemas", page.schemas)
            .put("securitySchemes", new JsonObject().put("token", new JsonObject().put("type", "http")
                .put("scheme", "bearer").put("description", "A token that 'holdfast users' has made."))));
    ActorOpenApi.addTo(document, actors);
    return document;
  }

  /** An operation of the host that only reads, with its arguments in the address. */
  private void read(String path, String name) {
    OperationModel operation = SignIns.HOST.find(name);
    if (operation == null) {
      return;
    }
    JsonArray parameters = new JsonArray();
    each(operation, (parameter, type) -> parameters.add(new JsonObject().put("name", parameter.name())
        .put("in", path.contains("{" + parameter.name() + "}") ? "path" : "query")
        .put("required", parameter.absent() == null).put("schema", schema(parameter, type))));
    paths.put(path, new JsonObject().put("get", new JsonObject().put("summary", operation.doc())
        .put("parameters", parameters).put("responses", responses(schema(resultType(operation))))));
  }

  private void post(String path, String summary, JsonObject properties) {
    JsonObject body = JsonObject.of("type", "object", "properties", properties);
    paths.put(path, JsonObject.of("post", JsonObject.of("summary", summary,
        "requestBody", JsonObject.of("content", JsonObject.of("application/json", JsonObject.of("schema", body))),
        "responses", responses(JsonObject.of("type", "object")))));
  }

  private void state(String path, String format, String summary) {
    JsonObject schema = schema(resultType(SignIns.HOST.operation("actor_state")));
    JsonObject responses = responses(schema);
    responses.getJsonObject("200").put("content", new JsonObject().put(format, new JsonObject().put("schema", schema)));
    paths.put(path, new JsonObject().put("get", new JsonObject().put("summary", summary)
        .put("parameters", new JsonArray().add(NAME)).put("responses", responses)));
  }

  /** @param having the types that have it */
  private void call(String path, String name, List<TypeModel> having, JsonArray parameters) {
    JsonArray arguments = new JsonArray();
    JsonArray results = new JsonArray();
    StringBuilder doc = new StringBuilder();
    for (TypeModel type : having) {
      OperationModel operation = type.operation(name);
      String schema = type.name() + "." + name;
      schemas.put(schema, arguments(operation));
      arguments.add(new JsonObject().put("$ref", SCHEMAS + schema));
      JsonObject result = schema(resultType(operation));
      if (!results.contains(result)) {
        results.add(result);
      }
      doc.append(doc.isEmpty() ? "" : "\n\n").append("**").append(type.name()).append("**: ").append(operation.doc());
    }
    JsonArray all = parameters.copy().add(TIMEOUT);
    if (name.equals("batch")) {
      all.add(ActorOpenApi.IDEMPOTENCY_KEY);
    }
    paths.put(path, new JsonObject().put("post", new JsonObject()
        .put("operationId", (path.startsWith("/api/host/") ? "host_" : "") + name)
        .put("description", doc.toString()).put("parameters", all)
        .put("requestBody", new JsonObject().put("content", json(anyOf(arguments))))
        .put("responses", responses(new JsonObject().put("type", "object")
            .put("properties", new JsonObject().put("result", anyOf(results)))))));
  }

  static JsonObject anyOf(JsonArray schemas) {
    return schemas.size() == 1 ? schemas.getJsonObject(0) : new JsonObject().put("anyOf", schemas);
  }

  private static JsonObject responses(JsonObject answer) {
    return new JsonObject()
        .put("200", new JsonObject().put("description", "The result.").put("content", json(answer)))
        .put("default", new JsonObject().put("description", "An error.")
            .put("content", json(new JsonObject().put("$ref", SCHEMAS + "Error"))));
  }

  private static JsonObject json(JsonObject schema) {
    return new JsonObject().put("application/json", new JsonObject().put("schema", schema));
  }

  private static JsonObject text() {
    return new JsonObject().put("type", "string");
  }

  // ---------------------------------------------------------------- arguments and results

  private interface ParameterUse {
    void see(ParameterModel parameter, Type type);
  }

  private static void each(OperationModel operation, ParameterUse use) {
    for (int i = 0; i < operation.parameters().size(); i++) {
      use.see(operation.parameters().get(i), operation.method().getGenericParameterTypes()[i]);
    }
  }

  private static JsonObject arguments(OperationModel operation) {
    JsonObject properties = new JsonObject();
    JsonArray required = new JsonArray();
    each(operation, (parameter, type) -> {
      properties.put(parameter.name(), schema(parameter, type));
      if (parameter.absent() == null) {
        required.add(parameter.name());
      }
    });
    return new JsonObject().put("type", "object").put("properties", properties).put("required", required);
  }

  private static JsonObject schema(ParameterModel parameter, Type type) {
    JsonObject schema = schema(type).put("description", parameter.expects());
    return parameter.absent() == null ? schema
        : schema.put("default", Json.decodeValue(ValueJson.toText(parameter.absent())));
  }

  private static Type resultType(OperationModel operation) {
    Type type = operation.method() == null ? Object.class : operation.method().getGenericReturnType();
    return type instanceof ParameterizedType generic && generic.getRawType() == Future.class
        ? generic.getActualTypeArguments()[0] : type;
  }

  /** What JSON has for a type of Java; anything if it has several forms. */
  private static JsonObject schema(Type type) {
    JsonObject schema = new JsonObject();
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      JsonObject present = schema(generic.getActualTypeArguments()[0]);
      Object name = present.getValue("type");
      return name == null ? present : present.put("type", new JsonArray().add(name).add("null"));
    }
    Class<?> raw = type instanceof ParameterizedType generic ? (Class<?>) generic.getRawType()
        : type instanceof Class<?> plain ? plain : Object.class;
    if (raw == Wait.class) {
      return schema.put("type", new JsonArray().add("integer").add("null")).put("minimum", 0);
    } else if (raw == String.class) {
      return schema.put("type", "string");
    } else if (raw == boolean.class || raw == Boolean.class) {
      return schema.put("type", "boolean");
    } else if (raw == int.class || raw == long.class || raw == Integer.class || raw == Long.class) {
      return schema.put("type", "integer");
    } else if (raw == double.class || raw == Double.class) {
      return schema.put("type", "number");
    } else if (raw == Void.class || raw == void.class) {
      return schema.put("type", "null");
    } else if (Collection.class.isAssignableFrom(raw)) {
      return schema.put("type", "array");
    }
    return raw == DictValue.class || raw.isRecord() && !BytesValue.class.isAssignableFrom(raw)
        ? schema.put("type", "object") : schema;
  }
}
