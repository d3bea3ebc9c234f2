package io.holdfast.http;

import io.holdfast.api.ClassApi;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StateReader;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The states of actors: one, a page of its entries, a page or the totals of a search, and server-sent events with its
 * changes or with the answers of a reading operation. Thread-safe.
 */
final class StateRoutes {
  private static final String READ = "actor_state";
  private static final String VERSION = "state_version";
  /** After so long without a change, a comment shows proxies and the client that the stream lives. */
  static final long QUIET_MS = 15_000;
  private static final long RETRY_MS = 500;

  private final Host host;
  private final Calls calls;
  private final ActorApis apis;
  private final int mostStreams;
  private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();

  /** What an event stream sends. */
  interface EventFeed {
    /** Waits for at most about {@link #QUIET_MS}. Gives the data of an event; empty if there is nothing new. */
    Future<Optional<Buffer>> next();
  }

  private final class StateFeed implements EventFeed {
    private final RoutingContext request;
    private Value seen = Value.none();

    StateFeed(RoutingContext request) {
      this.request = request;
    }

    @Override
    public Future<Optional<Buffer>> next() {
      Value asked = Value.list(Value.of(request.pathParam("name")), seen, Value.of(QUIET_MS));
      return call(request, READ, asked).compose(state -> {
        Value number = ((DictValue) state).get("number");
        return number.equals(seen) ? Future.succeededFuture(Optional.empty()) : stateJson(request, state).map(json -> {
          seen = number;
          return Optional.of(json);
        });
      });
    }
  }

  StateRoutes(Host host, HttpOptions options, Calls calls) {
    mostStreams = options.stateStreams;
    this.host = host;
    this.calls = calls;
    apis = calls.apis();
  }

  void read(RoutingContext request) {
    Calls.requireQuery(request, VERSION);
    answer(request, READ, Value.list(Value.of(request.pathParam("name"))),
        stored -> stateJson(request, stored));
  }

  void search(RoutingContext request) {
    Map<String, Value> arguments = query(request);
    arguments.put("where", Value.from(request.queryParams().getAll("where")));
    answer(request, "actor_states", Value.from(arguments), StateRoutes::tagged);
  }

  void page(RoutingContext request) {
    answer(request, "search_states", searchWith("order_by", request), page -> pageJson(request, (DictValue) page));
  }

  void totals(RoutingContext request) {
    answer(request, "total_states", searchWith("sum", request), totals -> !ObjectPaths.isPlain(request) ? tagged(totals)
        : Future.succeededFuture(Json.encodeToBuffer(Encoder.plain(totals, Type.ANYTHING))));
  }

  /** @param paths the parameter that has paths, either repeated or with commas */
  private static Value searchWith(String paths, RoutingContext request) {
    Map<String, Value> arguments = query(request);
    arguments.put("prefix", Value.of(request.pathParam("name")));
    arguments.put("where", Value.from(request.queryParams().getAll("where")));
    arguments.put(paths, Value.from(request.queryParams().getAll(paths).stream()
        .flatMap(each -> Stream.of(each.split(",", -1))).toList()));
    return Value.from(arguments);
  }

  void entries(RoutingContext request) {
    Map<String, Value> arguments = query(request);
    arguments.put("actor", Value.of(request.pathParam("name")));
    answer(request, "actor_entries", Value.from(arguments), page -> entriesJson(request, (DictValue) page));
  }

  private static Map<String, Value> query(RoutingContext request) {
    Calls.requireOnce(request, Set.of("where", "order_by", "sum"));
    Map<String, Value> arguments = new LinkedHashMap<>();
    request.queryParams().forEach((name, text) -> arguments.put(name, switch (name) {
      case "limit" -> Value.of(Calls.number(name, text));
      case "reverse" -> text.matches("true|false") ? Value.of(text.equals("true")) : Value.of(text);
      default -> Value.of(text);
    }));
    arguments.remove("timeout");
    arguments.remove(VERSION);
    return arguments;
  }

  private Future<Value> call(RoutingContext request, String operation, Value arguments) {
    String version = request.queryParams().get(VERSION);
    return (version == null ? calls.call(request, "", operation, Arguments.of(arguments))
        : calls.call(request, "", "read_as", Arguments.positional(JavaValues.toValue(
            StateReader.of(Calls.number(VERSION, version))), Value.of(operation), arguments))).answer();
  }

  private void answer(RoutingContext request, String operation, Value arguments, Function<Value, Future<Buffer>> json) {
    call(request, operation, arguments).compose(json)
        .onSuccess(written -> HttpAnswers.json(request, 200, written)).onFailure(request::fail);
  }

  private static Future<Buffer> tagged(Value answer) {
    return Future.succeededFuture(Buffer.buffer(ValueJson.toBytes(answer)));
  }

  private Future<Buffer> stateJson(RoutingContext request, Value stored) {
    return !ObjectPaths.isPlain(request) ? tagged(stored) : apis.of(request, request.pathParam("name"))
        .map(api -> plainWith("state", (DictValue) stored, null, inAskedVersion(request, api)).toBuffer());
  }

  private Future<Buffer> pageJson(RoutingContext request, DictValue page) {
    return !ObjectPaths.isPlain(request) ? tagged(page) : apis.of(request, request.pathParam("name"))
        .map(api -> inAskedVersion(request, api))
        .map(api -> plainPage(page, "states", state -> plainWith("state", state, null, api)));
  }

  private Future<Buffer> entriesJson(RoutingContext request, DictValue page) {
    String name = request.queryParams().get("name");
    return !ObjectPaths.isPlain(request) ? tagged(page) : apis.ofEntries(request, request.pathParam("name"), name)
        .map(api -> inAskedVersion(request, api))
        .map(api -> plainPage(page, "entries", entry -> plainWith("value", entry, name, api)));
  }

  private static Buffer plainPage(DictValue page, String items, Function<DictValue, JsonObject> write) {
    return plain(page, items, all -> ((ListValue) all).items().stream().map(DictValue.class::cast).map(write).toList())
        .toBuffer();
  }

  private ClassApi inAskedVersion(RoutingContext request, ClassApi running) {
    return Optional.ofNullable(request.queryParams().get(VERSION)).map(text -> Calls.number(VERSION, text))
        .filter(version -> running.schema() == null || running.schema().version() != version)
        .flatMap(version -> host.schemaOf(request.pathParam("name"), version)).map(ClassApi::of).orElse(running);
  }

  /** Writes a record that has a version, and in this part a state or the value of one of these entries. */
  private static JsonObject plainWith(String part, DictValue record, String entries, ClassApi api) {
    return plain(record, part, value -> api.stored(entries, ((IntValue) record.get("version")).value(), value));
  }

  private static JsonObject plain(DictValue record, String part, Function<Value, Object> writePart) {
    JsonObject plain = new JsonObject();
    record.entries().forEach((key, value) -> plain.put(((StringValue) key).value(), key.equals(Value.of(part))
        ? writePart.apply(value) : Encoder.plain(value, Type.ANYTHING)));
    return plain;
  }

  /** Each event is the answer to a call of the user, so a permission that is taken away ends the stream. */
  void follow(RoutingContext request) {
    Calls.requireQuery(request, VERSION, AnswerFeed.OPERATION, AnswerFeed.ARGUMENTS, TypedBodies.CONVERT);
    if (streams.size() >= mostStreams) {
      throw new Unavailable("this host sends states to " + mostStreams + " clients, its limit; try again later");
    } else if (request.request().headers().contains(Calls.NUMBER)) {
      throw new BadArguments("a stream is no single call; leave " + Calls.NUMBER + " out");
    }
    EventFeed feed = ObjectPaths.isPlain(request) && AnswerFeed.isAskedFor(request) ? new AnswerFeed(calls, request)
        : new StateFeed(request);
    EventStream stream = new EventStream(request.request());
    streams.add(stream);
    try {
      ask(request, stream, feed);
    } catch (HoldfastException malformed) {
      streams.remove(stream);
      throw malformed;
    }
  }

  private void ask(RoutingContext request, EventStream stream, EventFeed feed) {
    if (isOver(request, stream)) {
      return;
    }
    feed.next().onSuccess(data -> {
      // the next call waits for the write: a slow client skips events, and takes no memory
      if (!isOver(request, stream)) {
        write(stream, data.map(json -> EventStream.event("message", json)).orElse(Buffer.buffer(":\n\n")))
            .onSuccess(written -> ask(request, stream, feed));
      }
    }).onFailure(e -> {
      if (e instanceof HoldfastException known) {
        failed(request, stream, feed, known);
      } else {
        request.fail(e);
        end(stream);
      }
    });
  }

  /** Ends the stream if its client has gone, or has signed out. */
  private boolean isOver(RoutingContext request, EventStream stream) {
    boolean isOver = stream.isOver() || request.<SignedIn>get(HttpEntrance.SIGNED_IN).isOver();
    if (isOver) {
      end(stream);
    }
    return isOver;
  }

  private void failed(RoutingContext request, EventStream stream, EventFeed feed, HoldfastException error) {
    if (error instanceof Unavailable || error instanceof Unknown || error instanceof Timeout) {
      write(stream, Buffer.buffer(":\n\n"))
          .onSuccess(written -> host.vertx().setTimer(RETRY_MS, later -> ask(request, stream, feed)));
    } else if (!stream.hasBegun()) {
      streams.remove(stream);
      HttpAnswers.error(request, error);
    } else {
      write(stream, EventStream.event("problem", DictValue.of("error", HttpAnswers.details(error))))
          .onSuccess(written -> end(stream));
    }
  }

  private Future<Void> write(EventStream stream, Buffer event) {
    return stream.write(event).onFailure(gone -> streams.remove(stream));
  }

  private void end(EventStream stream) {
    streams.remove(stream);
    stream.end();
  }

  /** Ends all streams. Browsers begin them again, at this host or another. */
  void close() {
    streams.forEach(this::end);
  }
}
