package io.holdfast.http;

import static io.holdfast.api.JsonSchemas.typed;

import io.holdfast.api.ClassApi;
import io.holdfast.api.JsonSchemas;
import io.holdfast.api.UniqueNames;
import io.holdfast.error.ErrorCode;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorDescription.OperationDescription;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Type;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds the routes of actors to a document of OpenAPI: a path for each operation of each class, and its searches. */
final class ActorOpenApi {
  /** Generators derive the names of types from the id of an operation by these endings. */
  private static final List<String> DERIVED = List.of("", "Params", "Request", "Response", "JSONBody",
      "JSONRequestBody");
  private static final JsonObject KEY = parameter("key", "path", typed("string"),
      "The key of the actor. No part of it between slashes may be empty, '.' or '..'.").put("required", true);
  static final JsonObject IDEMPOTENCY_KEY = parameter("Idempotency-Key", "header",
      typed("string").put("minLength", 1).put("maxLength", 255),
      "With this key, the call takes effect once, however often you send it. A repeat gets the first answer.");
  private static final JsonObject REPLAYED = new JsonObject().put("Idempotent-Replayed", new JsonObject()
      .put("description", "True if this is the kept answer of an earlier call with the same key.")
      .put("schema", typed("boolean")));
  /** These routes do not declare it, because a further parameter changes the signatures of generated clients. */
  private static final String IN_VERSION = " Add state_version=N to the query to read in version N of the class.";

  private final JsonObject paths;
  private final JsonObject components;
  private final UniqueNames names = new UniqueNames();
  private final JsonArray tags = new JsonArray();
  private final Map<String, JsonObject> searchResults = new TreeMap<>(); // by type
  private final JsonObject errors;

  private ActorOpenApi(JsonObject document) {
    paths = document.getJsonObject("paths");
    components = document.getJsonObject("components").getJsonObject("schemas");
    components.fieldNames().forEach(names::reserve);
    paths.forEach(path -> ((JsonObject) path.getValue()).forEach(method -> {
      if (((JsonObject) method.getValue()).getValue("operationId") instanceof String id) {
        DERIVED.forEach(ending -> names.reserve(id + ending));
      }
    }));
    errors = errors();
    document.put("tags", tags);
  }

  static void addTo(JsonObject document, List<ActorDescription> classes) {
    ActorOpenApi routes = new ActorOpenApi(document);
    classes.forEach(routes::add);
    routes.searchResults.forEach(routes::searches); // last, so that they take no name from an operation or a record
  }

  private void add(ActorDescription description) {
    String type = description.type();
    ClassApi api = ClassApi.of(description);
    JsonSchemas schemas = new JsonSchemas(type, names, components);
    tags.add(new JsonObject().put("name", type).put("description", description.doc()));
    // The operations get their names before the types, because programs have those more often.
    List<JsonObject> calls = description.operations().stream()
        .map(each -> route(type, "post", each.name(), "call_" + type + "_" + each.name(), each.doc())).toList();
    for (int i = 0; i < calls.size(); i++) {
      call(calls.get(i), description.operations().get(i), api, schemas);
    }
    if (api.state() != Type.ANYTHING) {
      state(type, schemas.of(api.state()));
      entries(type, api.entries(), schemas);
    }
  }

  private JsonObject route(String type, String method, String lastSegment, String id, String doc) {
    return routeAt("/api/actors/" + type + "/{key}/" + lastSegment, type, method, id, doc)
        .put("parameters", new JsonArray().add(KEY));
  }

  private JsonObject routeAt(String path, String type, String method, String id, String doc) {
    JsonObject operation = new JsonObject()
        .put("operationId", names.take(UniqueNames.identifier(id), "_actor", DERIVED))
        .put("tags", new JsonArray().add(type)).put("description", doc)
        .put("security", new JsonArray().add(OpenApi.TOKEN));
    paths.put(path, paths.getJsonObject(path, new JsonObject()).put(method, operation));
    return operation;
  }

  private void call(JsonObject route, OperationDescription operation, ClassApi api, JsonSchemas schemas) {
    CallSchema signature = api.operation(operation.name());
    if (!operation.reads()) {
      route.getJsonArray("parameters").add(IDEMPOTENCY_KEY);
    }
    route.getJsonArray("parameters").add(OpenApi.TIMEOUT);
    if (signature.parameters().owner().keepsUnknown() || !signature.parameters().all().isEmpty()) {
      JsonObject arguments = schemas.of(signature.parameters())
          .put("additionalProperties", signature.parameters().owner().keepsUnknown());
      route.put("requestBody", new JsonObject().put("required", arguments.containsKey("required"))
          .put("content", content("application/json", arguments)));
    }
    JsonObject answer = answer(route, "The result.", "application/json",
        object(new JsonObject().put("result", schemas.of(signature.result()))));
    if (!operation.reads()) {
      answer.put("headers", REPLAYED);
    }
  }

  private void state(String type, JsonObject state) {
    JsonObject stored = object(new JsonObject().put("actor", typed("string")).put("key", typed("string"))
        .put("number", whole().put("description", "Higher for each later state; 0 if there is none."))
        .put("version", version())
        .put("state", new JsonObject().put("anyOf", new JsonArray().add(state).add(typed("null")))));
    stored.getJsonObject("properties").put("entries", typed("object").put("additionalProperties", whole())
        .put("description", "How many entries the actor has, by their names."));
    JsonObject found = stored.copy();
    found.getJsonObject("properties").put("state", state);
    searchResults.put(type, found);
    answer(route(type, "get", "state", "get_" + type + "_state", "Returns the last committed state." + IN_VERSION),
        "The state, which is null if the actor has none.", "application/json", stored);
    JsonObject live = route(type, "get", "live", "follow_" + type + "_state",
        "Sends the state now, and after its changes." + IN_VERSION);
    live.getJsonArray("parameters")
        .add(parameter(AnswerFeed.OPERATION, "query", typed("string"),
            "A reading operation. The events then have its answers instead of the state."))
        .add(parameter(AnswerFeed.ARGUMENTS, "query", typed("string"), "Its arguments, as the JSON of a call."));
    answer(live, "Server-sent events. The data of each is JSON, as the route 'state' or the operation answers it.",
        "text/event-stream", typed("string"));
  }

  private void entries(String type, Map<String, Type> entries, JsonSchemas schemas) {
    JsonObject route = route(type, "get", "entries", "list_" + type + "_entries",
        "Returns a page of entries." + IN_VERSION);
    route.getJsonArray("parameters")
        .add(parameter("name", "query", typed("string"), "The name of the entries"
            + (entries.isEmpty() ? "." : ": " + String.join(", ", entries.keySet()) + ".")).put("required", true))
        .add(parameter("from", "query", typed("string"), "Only this key and higher ones."))
        .add(parameter("through", "query", typed("string"), "Only this key and lower ones."))
        .add(parameter("before", "query", typed("string"), "Only lower keys."))
        .add(parameter("prefix", "query", typed("string"), "Only keys that begin with this text."))
        .add(parameter("after", "query", typed("string"), "The 'next' of the page before."))
        .add(parameter("reverse", "query", typed("boolean"), "The highest key first."))
        .add(parameter("limit", "query", typed("integer"), "The most entries in the page."));
    JsonObject key = new JsonObject().put("anyOf", new JsonArray().add(typed("string")).add(whole()));
    JsonObject next = new JsonObject().put("anyOf", key.getJsonArray("anyOf").copy().add(typed("null")));
    JsonObject value = entries.isEmpty() ? new JsonObject() // A class of Java tells them with its first instance.
        : OpenApi.anyOf(new JsonArray(entries.values().stream().map(schemas::of).distinct().toList()));
    answer(route, "A page. 'next' is null after the last one.", "application/json", object(new JsonObject()
        .put("entries", typed("array").put("items",
            object(new JsonObject().put("key", key).put("version", version()).put("value", value))))
        .put("next", next)));
  }

  private void searches(String type, JsonObject found) {
    JsonObject page = routeAt("/api/search/" + type, type, "get", "search_" + type, "Returns a sorted page of actors.");
    page.put("parameters", searchParameters()
        .add(parameter("order_by", "query", texts(), "Up to 4 paths. A - before a path puts the highest value first."))
        .add(parameter("after", "query", typed("string"), "The 'next' of the page before."))
        .add(parameter("limit", "query", typed("integer"), "The most actors in the page: 1 to 1000, by default 100.")));
    answer(page, "A page. 'next' is null after the last one.", "application/json", withCost(new JsonObject()
        .put("states", typed("array").put("items", found))
        .put("next", OpenApi.anyOf(JsonArray.of(typed("string"), typed("null"))))));

    JsonObject totals = routeAt("/api/totals/" + type, type, "get", "total_" + type, "Counts and adds up actors.");
    totals.put("parameters", searchParameters().add(parameter("sum", "query", texts(), "Up to 8 paths of numbers.")));
    JsonObject sum = OpenApi.anyOf(JsonArray.of(whole(), typed("number").put("format", "double"), typed("string")));
    answer(totals, "The count, and the sums by their paths. A sum of decimals is exact text.", "application/json",
        withCost(new JsonObject().put("count", whole()).put("sums", typed("object").put("additionalProperties", sum))));
  }

  private static JsonArray searchParameters() {
    return new JsonArray().add(parameter("where", "query", texts(), "Conditions such as total>=100. All must hold."))
        .add(parameter("prefix", "query", typed("string"), "Only actors whose keys begin with this text."))
        .add(parameter("state_version", "query", whole(), "The version of the class in which you read the states."));
  }

  private static JsonObject withCost(JsonObject properties) {
    return object(properties.put("read", whole().put("description", "How many states the hosts have read."))
        .put("index", texts().put("description", "The paths of the index that they have used, if any.")));
  }

  private static JsonObject texts() {
    return typed("array").put("items", typed("string"));
  }

  /** The response to any error. */
  private JsonObject errors() {
    String name = names.take("ActorError", "Body");
    components.put(name, object(new JsonObject().put("error", object(new JsonObject()
        .put("code", typed("string")
            .put("enum", new JsonArray(Arrays.stream(ErrorCode.values()).map(ErrorCode::label).toList())))
        .put("type", typed("string").put("description", "For Failed, the class of the exception; else the code."))
        .put("message", typed("string"))
        .put("arguments", typed("array").put("items", new JsonObject())
            .put("description", "What the exception was raised with, as tagged values."))
        .put("stack", typed("string"))))));
    String statuses = Arrays.stream(ErrorCode.values()).collect(Collectors.groupingBy(HttpAnswers::status, TreeMap::new,
        Collectors.mapping(ErrorCode::label, Collectors.joining(", ")))).entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue()).collect(Collectors.joining("; "));
    return new JsonObject().put("description", "An error: " + statuses + ". Denied has 401 without a valid token. "
        + "Failed is an exception of the actor's code, and after Unknown the call may have run.")
        .put("content", content("application/json", new JsonObject().put("$ref", OpenApi.SCHEMAS + name)));
  }

  private JsonObject answer(JsonObject route, String description, String mediaType, JsonObject schema) {
    JsonObject answer = new JsonObject().put("description", description).put("content", content(mediaType, schema));
    route.put("responses", new JsonObject().put("200", answer).put("default", errors));
    return answer;
  }

  private static JsonObject content(String mediaType, JsonObject schema) {
    return new JsonObject().put(mediaType, new JsonObject().put("schema", schema));
  }

  private static JsonObject parameter(String name, String in, JsonObject schema, String description) {
    return new JsonObject().put("name", name).put("in", in).put("description", description).put("schema", schema);
  }

  /** All these properties are required. */
  private static JsonObject object(JsonObject properties) {
    return typed("object").put("properties", properties)
        .put("required", new JsonArray(new ArrayList<>(properties.fieldNames())));
  }

  private static JsonObject version() {
    return whole().put("description", "Of the class that has stored the value. Another version may have another type.");
  }

  private static JsonObject whole() {
    return typed("integer").put("format", "int64");
  }
}
