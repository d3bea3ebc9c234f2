package io.holdfast.http;

import io.holdfast.api.ClassApi;
import io.holdfast.bridge.Handshake;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.schema.forms.UntaggedJson;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.FrameOutput.FrameTooLong;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the bodies of requests for actors by the schemas of their classes. Decimals always keep their digits. With
 * {@code ?convert=true}, the body is read as what a person has typed. Below {@code api/actors/}, arguments and results
 * are {@link UntaggedJson}. Thread-safe.
 */
record TypedBodies(Host host, Calls calls) {
  static final Set<String> MENDS = Set.of("mend_state", "mend_entry");
  static final String CONVERT = "convert";

  /** A call that was made, with what has read its arguments. */
  private record TypedCall(HttpCall call, Decoder input) {
    Future<Buffer> encoded() {
      return call.answer().recover(e -> Future.failedFuture(input.explained(e))).map(result -> {
        try {
          return call.encoded(result);
        } catch (FrameTooLong | MalformedValue e) {
          throw call.tooLarge("has run", e);
        }
      });
    }
  }

  /** Reads a parameter of the query that is false if it is missing. */
  static boolean flag(RoutingContext request, String name) {
    String text = request.queryParams().get(name);
    if (text != null && !text.equals("true") && !text.equals("false")) {
      throw new BadArguments("'" + name + "' must be true or false, not '" + HoldfastException.shortened(text) + "'");
    }
    return "true".equals(text);
  }

  private static String overload(RoutingContext request) {
    return request.queryParams().get(Calls.OVERLOAD);
  }

  private static boolean converts(RoutingContext request) {
    return flag(request, CONVERT);
  }

  private static Decoder input(RoutingContext request, ExactJson json, ClassSchema schema) {
    return converts(request) ? Decoder.ofPerson(json, schema) : Decoder.ofProgram(json);
  }

  /** Makes a call of an actor. Returns false, and does nothing, if no schema describes it. */
  boolean call(RoutingContext request, String object, String operation) {
    if (ObjectPaths.isPlain(request)) {
      calls.apis().of(request, object).map(api -> {
        TypedCall made = callPlainly(request, object, operation, api, Requests.body(request));
        answer(request, made.input, made.call);
        return null;
      }).onFailure(request::fail);
      return true;
    }
    ClassSchema schema = host.schemaOf(object).orElse(null);
    CallSchema declared = schema == null ? null : schema.call(operation);
    if (declared == null && converts(request)) {
      callPlainObject(request, object, operation);
      return true;
    } else if (declared == null) {
      return false;
    }
    ExactJson json = new ExactJson();
    Decoder input = inputOfCall(request, object, operation, json, schema);
    answer(request, input, calls.call(request, object, operation,
        typed(Calls.arguments(Requests.body(request), json::noting), declared, input).forOverload(overload(request))));
    return true;
  }

  /**
   * Reads what a person has typed by the parameters of a plain class's method. So an enum may be spelled as in the
   * object's fields. Arguments of other objects stay as they are.
   */
  private void callPlainObject(RoutingContext request, String object, String operation) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    ExactJson json = new ExactJson();
    Arguments given = Calls.arguments(Requests.body(request), json::noting).forOverload(overload(request));
    Decoder input = Decoder.ofPerson(json, null);
    calls.call(request, "", "find", Arguments.positional(Value.of(object))).answer()
        .map(found -> Handshake.text((DictValue) found, "type"))
        .compose(type -> OwnThreads.HOST.run(request.vertx(), () -> ofPlainMethod(host.operationsOf(object, type)
            .filter(model -> known.mayCall(object, type, operation, reads(model, operation))).stream(),
            operation, given)))
        .otherwise(CallSchema.UNTYPED) // the call says what is wrong, if its user may know
        .map(declared -> {
          answer(request, input, calls.call(request, object, operation,
              typed(given, declared, input).forOverload(given.overload())));
          return null;
        }).onFailure(request::fail);
  }

  /**
   * Makes a batch. The arguments of actors are read as those of their single calls are, so decimals keep their digits.
   *
   * @param object empty for a batch over several objects
   */
  void batch(RoutingContext request, String object) {
    ExactJson json = new ExactJson();
    boolean isPlain = ObjectPaths.isPlain(request);
    Arguments given = Calls.arguments(Requests.body(request),
        in -> json.noting(isPlain ? UntaggedJson.withoutTags(in, 1) : in));
    Decoder input = isPlain ? Decoder.ofProgram(json).withoutTags() : Decoder.ofProgram(json);
    HttpCall call = calls.call(request, object, BatchRun.OF_ONE,
        ParameterNames.readEach(given, Fields.UNKNOWN, (all, unknown) -> all instanceof ListValue list
            ? new ListValue(list.items().stream().map(one -> inBatch(one, object, input)).toList()) : all)
            .forOverload(overload(request)));
    if (isPlain) {
      call.answerPlainly(Type.ANYTHING);
    }
    answer(request, input, call);
  }

  /** What is malformed stays as it is: the batch says what is wrong with it. */
  private Value inBatch(Value given, String ofBatch, Decoder input) {
    if (!(given instanceof DictValue call && call.get("op") instanceof StringValue op
        && (call.get("args") instanceof ListValue || call.get("args") instanceof DictValue))) {
      return given;
    }
    String object = call.get("object") instanceof StringValue own ? own.value() : ofBatch;
    Arguments arguments = Arguments.of(call.get("args"))
        .forOverload(call.get("overload") instanceof StringValue types ? types.value() : null);
    CallSchema declared = host.schemaOf(object).map(schema -> schema.call(op.value()))
        .orElseGet(() -> ofPlainMethod(object, op.value(), arguments));
    Arguments read = typed(arguments, declared, input);
    Map<Value, Value> args = new LinkedHashMap<>();
    for (int i = 0; i < read.size(); i++) {
      args.put(read.name(i) == null ? Value.of(i) : Value.of(read.name(i)), read.value(i));
    }
    Map<Value, Value> entries = new LinkedHashMap<>(call.entries());
    entries.put(Value.of("args"),
        call.get("args") instanceof ListValue ? new ListValue(List.copyOf(args.values())) : new DictValue(args));
    return new DictValue(entries);
  }

  /** Makes a call as a POST with this body would, and gives the body of its response. */
  Future<Buffer> plainAnswer(RoutingContext request, String actor, String operation, byte[] body) {
    return calls.apis().of(request, actor).compose(api -> {
      try {
        return callPlainly(request, actor, operation, api, body).encoded();
      } catch (MalformedValue malformed) {
        throw new BadArguments("the arguments are not JSON that Holdfast accepts: " + malformed.getMessage());
      }
    });
  }

  private TypedCall callPlainly(RoutingContext request, String actor, String operation, ClassApi api, byte[] body) {
    CallSchema signature = api.operation(operation);
    boolean isOfClass = api.schema() != null && !api.schema().isOfFields();
    ExactJson json = new ExactJson();
    Arguments given = Calls.arguments(body, in -> json.noting(UntaggedJson.withoutTags(in, 1)))
        .forOverload(overload(request));
    Decoder input = inputOfCall(request, actor, operation, json, api.schema()).withoutTags();
    HttpCall call = calls.call(request, actor, operation,
        typed(given, isOfClass || api.describes(operation) ? signature : ofPlainMethod(actor, operation, given), input)
            .forOverload(given.overload()));
    call.answerPlainly(isOfClass ? signature.result() : Type.ANYTHING); // a key may return more than it declares
    return new TypedCall(call, input);
  }

  /** An overloaded method of a key has no schema, but its decimals must keep their digits, too. */
  private CallSchema ofPlainMethod(String actor, String operation, Arguments given) {
    return ofPlainMethod(host.actorTypes().stream().filter(model -> model.name().equals(ActorNames.type(actor))),
        operation, given);
  }

  private static CallSchema ofPlainMethod(Stream<TypeModel> types, String operation, Arguments given) {
    try {
      return types.map(model -> model.overloadOf(model.operation(operation), given))
          .filter(method -> method.plain() != null)
          .map(method -> new CallSchema(method.versions().parameters(), Type.ANYTHING, List.of())).findFirst()
          .orElse(CallSchema.UNTYPED);
    } catch (HoldfastException noSuchMethod) { // the call says so, if its user may know
      return CallSchema.UNTYPED;
    }
  }

  /** A refusal shows the types, so it is only for users who may make the call. */
  private Decoder inputOfCall(RoutingContext request, String actor, String operation, ExactJson json,
      ClassSchema schema) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    return known.mayCall(actor, ActorNames.type(actor), operation, reads(actor, operation))
        ? input(request, json, schema) : Decoder.ofProgram(json);
  }

  private static Arguments typed(Arguments given, CallSchema declared, Decoder input) {
    return ParameterNames.readEach(given, declared.parameters(),
        (each, its) -> its == null ? each : input.value(each, its.type(), null, its.name().value()));
  }

  private boolean reads(String actor, String operation) {
    return host.operationsOf(actor, ActorNames.type(actor)).filter(model -> reads(model, operation)).isPresent();
  }

  private static boolean reads(TypeModel model, String operation) {
    return model.find(operation) instanceof OperationModel found && found.reads();
  }

  /** Makes one of {@link #MENDS}. A whole state or entry is converted if the arguments have names. */
  void mend(RoutingContext request, String operation) {
    ExactJson json = new ExactJson();
    Arguments given = Calls.arguments(Requests.body(request), json::noting);
    Map<String, Value> named = new LinkedHashMap<>();
    for (int i = given.positionalCount(); i < given.size(); i++) {
      named.put(given.name(i), given.value(i));
    }
    String whole = operation.equals("mend_state") ? "state" : "value";
    if (!(named.get("actor") instanceof StringValue actor) || !named.containsKey(whole)
        || named.size() != given.size()) {
      HttpAnswers.answer(request, calls.call(request, "", operation, given));
      return;
    }
    ClassSchema schema = host.schemaOf(actor.value())
        .filter(its -> !(named.get("version") instanceof IntValue version) || version.value() == its.version())
        .orElse(null);
    Decoder input = input(request, json, schema);
    if (converts(request) && request.request().getHeader(Calls.NUMBER) != null) {
      throw new BadArguments("an edit with '" + CONVERT + "' reads the state first, so it cannot have a request id; "
          + "leave out " + Calls.NUMBER + ", because 'number' already lets it take effect only once");
    }
    Future<Value> before = !converts(request) ? Future.succeededFuture()
        : calls.call(request, "", "actor_state", Arguments.positional(actor)).answer()
            .map(stored -> ((DictValue) stored).get("state"));
    before.map(state -> {
      named.put(whole, input.stored(named.get(whole), schema,
          named.get("name") instanceof StringValue entries ? entries.value() : null, state));
      answer(request, input, calls.call(request, "", operation, Arguments.named(named)));
      return null;
    }).onFailure(request::fail);
  }

  private static void answer(RoutingContext request, Decoder input, HttpCall call) {
    HttpAnswers.answer(request, call, input::explained);
  }
}
