package io.holdfast.http;

import io.holdfast.api.ClassApi;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorDescription;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Finds the types of the actors that requests are for. Thread-safe. */
record ActorApis(Host host) {
  /** Completes at once if this host has the class. Otherwise it asks the others, each time. */
  Future<ClassApi> of(RoutingContext request, String actor) {
    return host.schemaOf(actor).isPresent() ? Future.succeededFuture(here(actor)) : described(request, actor);
  }

  /** The same for a read of these entries, which the class at this host may not have told yet. */
  Future<ClassApi> ofEntries(RoutingContext request, String actor, String name) {
    ClassApi own = here(actor);
    return own.entries().containsKey(name) ? Future.succeededFuture(own) : described(request, actor);
  }

  private Future<ClassApi> described(RoutingContext request, String actor) {
    return describe(request, List.of(ActorNames.type(actor)))
        .map(found -> found.isEmpty() ? ClassApi.UNKNOWN : ClassApi.of(found.get(0)));
  }

  /** Gives {@link ClassApi#UNKNOWN} unless this host has a class for the actor. */
  ClassApi here(String actor) {
    return ClassApi.of(host.schemaOf(actor).orElse(null));
  }

  /** What the user may see of these types, or of all. The call takes none of the request's headers. */
  Future<List<ActorDescription>> describe(RoutingContext request, List<String> types) {
    PromisedCall call = new PromisedCall(CallTarget.of(""), "actor_classes", Arguments.positional(Value.from(types)),
        Caller.anonymous());
    host.router().call(call, request.<SignedIn>get(HttpEntrance.SIGNED_IN).who());
    Context context = request.vertx().getOrCreateContext();
    return Future.<Value>future(here -> call.answer()
        .onComplete(done -> context.runOnContext(now -> here.handle(done))))
        .map(all -> ((ListValue) all).items().stream().map(each -> JavaValues.toJava(each, ActorDescription.class))
            .toList());
  }
}
