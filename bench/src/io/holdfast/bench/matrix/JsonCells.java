package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Driver.Step;
import io.holdfast.bench.peers.HttpCaller;
import io.holdfast.model.JavaValues;
import io.holdfast.value.ValueJson;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.UnaryOperator;

/** The interfaces whose callers write JSON: the event bus and HTTP. Both sides of a cell get the same JSON. */
abstract class JsonCells implements Driver.Cells {
  private final Context loop;
  private final PeerSteps.Wire peer;

  private JsonCells(Context loop, PeerSteps.Wire peer) {
    this.loop = loop;
    this.peer = peer;
  }

  abstract Future<JsonObject> send(String object, String operation, JsonArray arguments);

  abstract Future<JsonObject> search(String customer, int limit);

  abstract Step theirEvents(Input input, List<?> values);

  /** Whether the feature takes tagged values, and not plain JSON. */
  abstract boolean isTagged(String feature);

  @Override
  public Context loop() {
    return loop;
  }

  private List<?> values(String feature, Input input) {
    return input.values().stream().map(value -> Json.decodeValue(isTagged(feature)
        ? ValueJson.toText(JavaValues.toValue(value)) : Input.MAPPER.valueToTree(value).toString())).toList();
  }

  @Override
  public List<?> expected(String feature, Input input) {
    return switch (feature) {
      case "lock" -> List.of(true);
      case "search" -> input.pages().stream().map(Input::json).toList();
      default -> values(feature, input);
    };
  }

  private Future<Object> call(String object, String operation, Object... arguments) {
    return send(object, operation, JsonArray.of(arguments)).map(answer -> answer.getValue("result"));
  }

  @Override
  public Step ours(String feature, Input input) {
    List<?> values = values(feature, input);
    String kind = input.kind();
    return switch (feature) {
      case "plain", "durable" -> step -> call(feature + "-" + kind, kind, Input.at(values, step));
      case "key" -> step -> call("box/" + input.key(step), kind, Input.at(values, step));
      case "transaction" ->
          step -> call("box/from-" + input.key(step), "pass_" + kind, input.key(step), Input.at(values, step));
      case "actor" -> step -> call("shelf/" + input.key(step), kind, Input.at(values, step));
      case "dict" -> step -> call("stock", "set", input.key(step), Input.at(values, step))
          .compose(_ -> call("stock", "get", input.key(step)));
      case "queue" -> step -> call("jobs", "put", Input.at(values, step)).compose(_ -> call("jobs", "get"));
      case "lock" -> step -> call(input.lock(step), "acquire")
          .compose(isHeld -> call(input.lock(step), "release").map(isHeld));
      case "events" -> step -> call("news", "publish", Input.at(values, step))
          .compose(number -> call("news", "read", number))
          .map(read -> ((JsonObject) read).getJsonArray("messages").getValue(0));
      case "search" -> step -> search(input.customer(step), input.pageSize()).map(page -> new JsonArray(
          page.getJsonArray("states").stream().map(found -> ((JsonObject) found).getValue("state")).toList()));
      case "pool" -> step -> call(MatrixHost.POOL, "call", kind, JsonArray.of(Input.at(values, step)));
      default -> throw new IllegalArgumentException(feature);
    };
  }

  @Override
  public Step theirs(String feature, Input input) {
    List<?> values = values(feature, input);
    return feature.equals("events") ? theirEvents(input, values) : PeerSteps.of(peer, feature, input, values);
  }

  static PeerSteps.Wire consumer(Context loop) {
    return (operation, key, value) -> loop.owner().eventBus()
        .<JsonObject>request(Peer.NAME, Peer.request(operation, key, value))
        .map(reply -> reply.body().getValue("result"));
  }

  /** The peer publishes each value at the address. */
  static Step published(Context loop, PeerSteps.Wire peer, String name, List<?> values, UnaryOperator<Object> read) {
    Driver.Ear ear = new Driver.Ear();
    String address = name + "-" + (values.getFirst() instanceof String ? "text" : "order");
    Driver.on(loop, () -> loop.owner().eventBus().consumer(address, event -> ear.hear(read.apply(event.body())))
        .completion());
    return step -> ear.after(value -> peer.call("publish", address, value), Input.at(values, step));
  }

  static JsonCells ofBus(Context loop) {
    EventBus bus = loop.owner().eventBus();
    JsonObject opened = bus.<JsonObject>request("holdfast.sessions", JsonObject.of("op", "open", "lease", 600_000))
        .await().body();
    String session = opened.getString("session");
    loop.owner().setPeriodic(60_000, _ -> bus.send(opened.getString("address"),
        JsonObject.of("op", "renew", "session", session, "secret", opened.getValue("secret"))));
    return new JsonCells(loop, consumer(loop)) {
      @Override
      Future<JsonObject> send(String object, String operation, JsonArray arguments) {
        JsonObject call = JsonObject.of("op", operation, "args", arguments);
        boolean isOfLock = operation.equals("acquire") || operation.equals("release");
        return bus.<JsonObject>request("holdfast.object." + object, isOfLock ? call.put("session", session) : call)
            .map(Message::body);
      }

      @Override
      Future<JsonObject> search(String customer, int limit) {
        return bus.<JsonObject>request("holdfast.objects", JsonObject.of("op", "search_states", "args", JsonArray.of(
            "basket/", JsonArray.of(JsonArray.of("customer", "=", customer)), JsonArray.of("-placed"), "", limit)))
            .map(reply -> reply.body().getJsonObject("result"));
      }

      @Override
      Step theirEvents(Input input, List<?> values) {
        return published(loop, consumer(loop), "bus", values, UnaryOperator.identity());
      }

      @Override
      boolean isTagged(String feature) {
        return true;
      }
    };
  }

  static JsonCells ofHttp(Context loop, HttpCaller host, HttpCaller web) {
    PeerSteps.Wire handler = (operation, key, value) -> web.post("/call", Peer.request(operation, key, value))
        .map(answer -> answer.getValue("result"));
    return new JsonCells(loop, handler) {
      @Override
      Future<JsonObject> send(String object, String operation, JsonArray arguments) {
        return host.post((object.contains("/") ? "/api/actors/" : "/api/objects/") + object + "/" + operation,
            arguments);
      }

      @Override
      Future<JsonObject> search(String customer, int limit) {
        return host.get("/api/search/basket?order_by=-placed&limit=" + limit + "&where=customer%3D" + customer);
      }

      @Override
      Step theirEvents(Input input, List<?> values) {
        return PeerSteps.of(handler, "queue", input, values);
      }

      @Override
      boolean isTagged(String feature) {
        return !List.of("key", "transaction", "actor").contains(feature);
      }
    };
  }
}
