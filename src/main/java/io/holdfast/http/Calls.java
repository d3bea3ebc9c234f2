package io.holdfast.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.api.ClassApi;
import io.holdfast.api.ParameterHints;
import io.holdfast.bridge.Handshake;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.RecordShape;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.Inspections;
import io.holdfast.model.call.ShownResults;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.overview.ObjectSummary;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.CallFields;
import io.holdfast.wire.FrameJson;
import io.vertx.core.Context;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Makes calls of requests, and answers them. Thread-safe. */
final class Calls {
  static final String SESSION = "Holdfast-Session";
  /** The number of a call in its session. A call that comes again with its number runs once. */
  static final String NUMBER = "Holdfast-Call";
  /** The client has the answers of all calls below this number. */
  static final String FLOOR = "Holdfast-Floor";
  private static final String TIMEOUT = "timeout";
  static final String OVERLOAD = "overload";
  /** The call fails if another object has taken the name since the client saw this incarnation. */
  static final String INCARNATION = "incarnation";
  /** See {@link Inspections}. */
  static final String INSPECT = "inspect";
  private static final RecordShape SUMMARY = new RecordShape(ObjectSummary.class);

  private final Host host;
  private final HttpOptions options;
  private final TypedBodies typed;
  private final ActorApis apis;
  private final DroppedFields dropped = new DroppedFields();

  Calls(Host host, HttpOptions options) {
    this.host = host;
    this.options = options;
    typed = new TypedBodies(host, this);
    apis = new ActorApis(host);
  }

  TypedBodies typed() {
    return typed;
  }

  ActorApis apis() {
    return apis;
  }

  /**
   * Makes a call that a request stands for. If the client disconnects, the call is cancelled.
   *
   * @param object its name; empty for the host
   */
  HttpCall call(RoutingContext request, String object, String operation, Arguments arguments) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    Caller caller = caller(request, known, object);
    ClassApi api = apis.here(object);
    boolean isTyped = api.schema() != null; // then a caller cannot ask for tags to see more
    boolean isShown = isTyped || object.isEmpty() && ObjectPaths.isPlain(request);
    CallData data = new CallData(target(request, object), operation, CommonNames.inDoubt(operation, arguments),
        isShown ? ShownResults.wantedBy(caller) : TypedBodies.flag(request, INSPECT) ? Inspections.by(caller) : caller,
        host.clock().nowMs() + timeoutMs(request), null, null, TraceContext.of(header -> allLines(request, header)),
        IdempotencyHeaders.keyOf(request));
    HttpCall call = new HttpCall(data, request.vertx().getOrCreateContext(), options.bodyBytes);
    call.undeclared = (declared, name) -> dropped.add(ActorNames.type(object), operation, declared, name);
    if (isTyped) {
      call.answerWithin(api.operation(operation).result());
    }
    request.response().closeHandler(gone -> call.clientGone());
    call.session = known.session().id();
    known.makes(call);
    host.router().call(call, known.who());
    return call;
  }

  private static CallTarget target(RoutingContext request, String object) {
    String text = request.queryParams().get(INCARNATION);
    return text == null || object.isEmpty() ? CallTarget.of(object) : new CallTarget(object, number(INCARNATION, text));
  }

  /**
   * The host learns who calls its own operations, for its log. Calls on objects belong to the session only if they say
   * so: else a page could hold a lock until somebody signs out.
   */
  private static Caller caller(RoutingContext request, SignedIn known, String object) {
    String session = request.request().getHeader(SESSION);
    if (session != null && !(known.mayHold() && known.session().id().equals(session))) {
      throw new Denied("this session does not belong to you, or has ended; sign in again with a \"lease\"");
    }
    long number = header(request, NUMBER);
    if (session == null && number != Call.NOT_REPEATED) {
      throw new BadArguments("a call with a number belongs to a session: sign in with a \"lease\", and send " + SESSION
          + ", too");
    }
    return session == null && !object.isEmpty() ? Caller.anonymous()
        : new Caller(known.session().id(), "", number, header(request, FLOOR));
  }

  private static long header(RoutingContext request, String name) {
    String text = request.request().getHeader(name);
    return text == null ? 0 : number(name, text);
  }

  private long timeoutMs(RoutingContext request) {
    String text = request.queryParams().get(TIMEOUT);
    return text == null ? options.longestCallMs : Math.min(options.longestCallMs, number(TIMEOUT, text));
  }

  static long number(String name, String text) {
    if (!text.matches("\\d{1,18}")) {
      throw new BadArguments("'" + name + "' must be a whole number, not '" + HoldfastException.shortened(text) + "'");
    }
    return Long.parseLong(text);
  }

  // ---------------------------------------------------------------- requests

  /** {@code POST api/objects/NAME/OPERATION}, and {@code POST api/host/OPERATION}. */
  void post(RoutingContext request) {
    String object = request.pathParam("name");
    String operation = request.pathParam("operation");
    if (object == null) {
      requireQuery(request, OVERLOAD, TypedBodies.CONVERT);
    } else {
      requireQuery(request, OVERLOAD, TypedBodies.CONVERT, INCARNATION, INSPECT);
    }
    if (object == null && TypedBodies.MENDS.contains(operation)) {
      typed.mend(request, operation);
    } else if (operation.equals(BatchRun.OF_ONE)) {
      typed.batch(request, object == null ? "" : object);
    } else if (object == null || !typed.call(request, object, operation)) {
      HttpAnswers.answer(request, call(request, object == null ? "" : object, operation,
          arguments(Requests.body(request)).forOverload(request.queryParams().get(OVERLOAD))));
    }
  }

  /** Refuses a query that has a parameter twice, or any but these and the timeout. */
  static void requireQuery(RoutingContext request, String... used) {
    List<String> known = Stream.concat(Stream.of(used), Stream.of(TIMEOUT)).toList();
    for (String name : request.queryParams().names()) {
      // The routes that can answer without tags have taken this parameter out, and all others have tags.
      if (!known.contains(name) && !(name.equals("tagged") && TypedBodies.flag(request, name))) {
        throw new BadArguments("this address does not take '" + HoldfastException.shortened(name) + "' in its query, "
            + "but only " + String.join(", ", known) + "; send the arguments of a call in the body, as JSON");
      }
    }
    requireOnce(request, Set.of());
  }

  /** Refuses a query that has a parameter twice, unless it is one of these lists. */
  static void requireOnce(RoutingContext request, Set<String> lists) {
    for (String name : request.queryParams().names()) {
      if (!lists.contains(name) && request.queryParams().getAll(name).size() > 1) {
        throw new BadArguments("the query has '" + HoldfastException.shortened(name) + "' twice; keep one");
      }
    }
  }

  /** The arguments by name in an object, or by position in an array. */
  static Arguments arguments(byte[] body) {
    return arguments(body, UnaryOperator.identity());
  }

  /** As above, through the parser that the function makes of the plain one. */
  static Arguments arguments(byte[] body, UnaryOperator<JsonParser> parser) {
    if (body.length == 0) {
      return Arguments.none();
    }
    CallFields fields = new CallFields();
    FrameJson.read(body, 0, body.length, in -> {
      JsonToken first = in.nextToken();
      if (first != JsonToken.START_OBJECT && first != JsonToken.START_ARRAY) {
        throw new BadArguments("the body must be the arguments: an object by name, or an array by position");
      }
      fields.read("args", parser.apply(in));
      requireEnd(in);
    });
    return fields.arguments;
  }

  private static void requireEnd(JsonParser in) throws IOException {
    if (in.nextToken() != null) {
      throw new BadArguments("the body must end after the arguments");
    }
  }

  /** Tells what an object is, and which of its operations the user may call. */
  void describe(RoutingContext request) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    String name = request.pathParam("name");
    requireQuery(request);
    call(request, "", "find", Arguments.positional(Value.of(name))).answer().onSuccess(found -> {
      String type = Handshake.text((DictValue) found, "type");
      ClassApi api = type.equals(ActorNames.type(name)) ? apis.here(name) : ClassApi.UNKNOWN;
      Optional<TypeModel> own = host.operationsOf(name, type);
      Value incarnation = ((DictValue) found).get("incarnation");
      boolean isActor = incarnation.equals(Value.of(0));
      Map<String, Value> operations = new LinkedHashMap<>(); // a class's own operation hides a common one
      Stream.concat(own.stream(), Stream.of(ObjectOperations.MODEL)).forEach(model -> model.operations()
          .forEach(operation -> operations.putIfAbsent(operation.name(), describe(operation, api,
              known.mayCall(name, type, operation.name(), operation.reads()),
              model == ObjectOperations.MODEL, isActor))));
      HttpAnswers.json(request, 200, DictValue.of("name", name, "type", type, "incarnation", incarnation,
          "built_in", own.map(TypeModel::declaration).filter(TypeModel::isBuiltIn).isPresent(),
          "may_describe", known.mayCall(name, type, CommonNames.DESCRIBE, true),
          "operations", List.copyOf(operations.values())));
    }).onFailure(e -> HttpAnswers.error(request, (HoldfastException) e));
  }

  /** {@code POST api/summaries}. The names are in the body, because a page of them may not fit into an address. */
  void summarize(RoutingContext request) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    requireQuery(request);
    Arguments given = arguments(Requests.body(request));
    if (given.size() != 1 || !"names".equals(given.name(0)) || !(given.value(0) instanceof ListValue names)
        || !names.items().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments("the body must be {\"names\": [...]}, with the names of objects");
    }
    Context own = request.vertx().getOrCreateContext();
    host.summaries(names.items().stream().map(ValueParts::text).toList()).map(all -> all.stream()
        .filter(one -> known.mayCall(one.name(), one.type(), CommonNames.DESCRIBE, true))
        .map(SUMMARY::toValue).toList()).onComplete(done -> own.runOnContext(back -> {
          if (done.succeeded()) {
            HttpAnswers.json(request, 200, DictValue.of("summaries", done.result()));
          } else {
            request.fail(done.cause());
          }
        }));
  }

  /** Only a user who may call an operation of an actor gets what its schema says. */
  private static Value describe(OperationModel operation, ClassApi api, boolean may, boolean isCommon,
      boolean isActor) {
    boolean isTyped = may && api.describes(operation.name());
    return DictValue.of("name", operation.name(), "doc", operation.doc(), "reads", operation.reads(), "may", may,
        "common", isCommon,
        "signatures", may && !isCommon && !isActor ? ParameterHints.signatures(operation) : List.of(),
        "typed", isTyped, "parameters", isTyped ? ParameterHints.of(api.operation(operation.name()).parameters())
            : Value.list(operation.parameters().stream().map(parameter -> DictValue.of("name", parameter.name(),
                "expects", parameter.expects(), "required", parameter.absent() == null)).toList()));
  }

  /** One of the host's operations that only read; its arguments are in the address. The answer is its result. */
  void get(RoutingContext request, String operation) {
    requireOnce(request, Set.of());
    Map<String, Value> arguments = new LinkedHashMap<>();
    request.queryParams().forEach((name, text) -> {
      if (!name.equals(TIMEOUT)) {
        arguments.put(name, name.equals("limit") ? Value.of(number(name, text)) : Value.of(text));
      }
    });
    call(request, "", operation, Arguments.named(arguments)).answer()
        .onSuccess(result -> HttpAnswers.json(request, 200, result))
        .onFailure(e -> HttpAnswers.error(request, (HoldfastException) e));
  }

  /** Several lines of a header are one list. That is right for a tracestate, and makes a traceparent invalid. */
  private static String allLines(RoutingContext request, String header) {
    return request.request().headers().contains(header) ? String.join(",", request.request().headers().getAll(header))
        : null;
  }
}
