package io.holdfast.python;

import static io.holdfast.types.pool.SharedPool.WORKERS;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Objects that attached workers make for Python clients: of the program's own classes, or of those that run functions,
 * such as {@code Pool}. A client calls them as it calls the host's own; each call goes on to the worker.
 */
final class HostedObjects {
  private static final RefValue POOL = new RefValue(WORKERS, "pool", 0);

  private HostedObjects() {
  }

  /** What the entrance keeps of one. @param id the pool's */
  record Hosted(String id) {
  }

  /** Makes an object. Empty if no worker offers the typeid. */
  static Future<Optional<Referent>> make(PythonSetup setup, String typeid, List<Value> arguments,
      Map<String, Value> named) {
    return setup.objects().call(Caller.anonymous(), WORKERS, "make", Arguments.positional(Value.of(typeid),
        Value.list(arguments), dict(named)))
        .map(made -> made instanceof DictValue object ? Optional.of(created(setup, object))
            : Optional.<Referent>empty())
        .recover(e -> e instanceof NoSuchObject ? Future.succeededFuture(Optional.empty()) : Future.failedFuture(e));
  }

  private static Value dict(Map<String, Value> named) {
    Map<Value, Value> entries = new LinkedHashMap<>();
    named.forEach((name, value) -> entries.put(Value.of(name), value));
    return new DictValue(entries);
  }

  /** The object with one reference more. Workers count each time that they return it; this entrance counts as one. */
  private static Referent created(PythonSetup setup, DictValue object) {
    String id = text(object.get("id"));
    String typeid = text(object.get("typeid"));
    List<String> methods = ((ListValue) object.get("methods")).items().stream().map(HostedObjects::text).distinct()
        .toList();
    Referent made = Referent.own(setup.table().identOf(id), typeid, adapter(typeid, methods), POOL, new Hosted(id),
        List.of());
    Referent there = setup.table().created(made);
    if (there != made) {
      forget(setup.objects(), new Hosted(id));
    }
    return there;
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  private static Adapter adapter(String typeid, List<String> methods) {
    Adapter.Builder adapter = Adapter.of(typeid, Adapter.AUTO_PROXY);
    for (String special : List.of("__str__", "__repr__", "#GETVALUE")) {
      adapter.hidden("object." + special + "()", call -> invoke(call, special));
    }
    methods.forEach(method -> adapter.passed(method, call -> invoke(call, method)));
    return adapter.build();
  }

  private static Future<Reply> invoke(Invocation call, String method) {
    return call.operation("invoke", Value.of(((Hosted) call.referent().own()).id()), Value.of(method),
        Value.list(call.positional()), dict(call.named())).map(answer -> {
          DictValue result = (DictValue) answer;
          if (!(result.get("object") instanceof DictValue object)) {
            return Reply.of(PlainMethod.ITSELF.equals(result.get("result")) ? Value.none() : result.get("result"));
          }
          Referent shared = created(call.setup(), object);
          return Reply.proxy(shared.adapter().exposed(), shared.typeid(), shared.ident());
        });
  }

  /** No client needs it any more. */
  static Future<Value> forget(PythonCalls objects, Hosted object) {
    return objects.call(Caller.anonymous(), WORKERS, "forget", Arguments.positional(Value.of(object.id())));
  }
}
