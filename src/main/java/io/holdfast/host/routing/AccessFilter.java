package io.holdfast.host.routing;

import io.holdfast.access.Decision;
import io.holdfast.access.Permission;
import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.References;
import io.holdfast.value.StringValue;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Lets those calls of users pass that their permissions allow, before they are sent on their way. Calls of everybody
 * else never come here: whoever has the shared key or runs in a JVM of the cluster is trusted. Thread-safe.
 */
record AccessFilter(Router router, LocalObjects objects, ObjectService host, Connections sessions,
    CheckedCalls order) {
  /** The most objects that one call of a user can pass as proxies. */
  private static final int MOST_PASSED = 10_000;

  void call(Call call, Principal user) {
    Session session = call.caller().session() == null ? null : sessions.find(call.caller().session());
    if (call.target().name().isEmpty()) {
      router.callHost(call, user, session);
    } else {
      order.forward(call, user, check(call, user, session));
    }
  }

  /** Gives the call to route, or fails with the refusal. */
  private Future<Call> check(Call call, Principal user, Session session) {
    call.passesWith(rightsOf(user, session, call));
    // Not in pass(), because a planned call runs in a session that others share. A guard would change the object.
    if (session != null && call.guard() == null && (user.mayPutBack(call.target().name(), call.operation())
        || ReferenceNames.isBookkeeping(call.operation())
            && (user.mayUse(call.target().name()) || session.hasMade(call.target().name())))) {
      return Future.succeededFuture(call);
    }
    List<ObjectCall> later;
    try {
      if (call.operation().equals(BatchRun.OPERATION)) {
        return batch(call, user, session);
      }
      later = host.types.callsIn(call);
    } catch (HoldfastException malformed) {
      return Future.failedFuture(malformed);
    }
    if (OwnOperations.hideStack(user, call.target().name(), call.operation())) {
      call.hideStack();
    }
    return later.isEmpty() ? pass(call, user, session)
        : Future.all(later.stream().map(one -> mayMake(one, call, user, session)).toList())
            .compose(all -> pass(call, user, session));
  }

  private PassedRights rightsOf(Principal user, Session session, Call call) {
    ObjectVerticle local = objects.running(call.target().name());
    if (!PassedRights.matterFor(call.arguments()) || local != null && !local.runtime().isOfPlainClass()) {
      return PassedRights.NONE;
    }
    Map<String, Set<String>> operations = new HashMap<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      References.in(call.arguments().value(i), reference -> {
        if (operations.size() < MOST_PASSED) {
          operations.computeIfAbsent(ReferenceNames.rootOf(reference.name()), name ->
              session != null && session.hasMade(name) ? Set.of(Permission.ALL) : user.operationsOn(name));
        }
      });
    }
    return PassedRights.of(operations);
  }

  /** A batch over several objects may be made by whoever may make each of its calls, whatever their arguments. */
  private Future<Call> batch(Call call, Principal user, Session session) {
    return Future.all(BatchRun.callsOf(call.arguments()).stream().map(one -> permitted(one, call, user, session))
        .toList()).map(calls -> Router.inPlaceOf(call, call.data().asking(call.target(), call.operation(),
            BatchRun.arguments(calls.list()))));
  }

  /** @return the call for the object that was looked at alone */
  private Future<BatchedCall> permitted(BatchedCall one, Call batch, Principal user, Session session) {
    PromisedCall call = new PromisedCall(new CallData(new CallTarget(one.object(),
        one.incarnation().orElse(CallTarget.ANY)), one.op(), Arguments.none(), batch.caller(), Call.NO_DEADLINE,
        batch.guard(), null));
    if (OwnOperations.hideStack(user, one.object(), one.op())) {
      batch.hideStack();
    }
    if (host.types.planCalls(one.op())) {
      return Future.failedFuture(new Denied("user '" + user.name() + "' may not make " + call + " in a batch over "
          + "several objects, because it plans calls; make it alone"));
    }
    return pass(call, user, session).map(allowed -> one.at(allowed.target().incarnation()));
  }

  /** A call that an object is asked to make later. @return fails as it would if the user made it now */
  private Future<Call> mayMake(ObjectCall later, Call asked, Principal user, Session session) {
    PromisedCall call = new PromisedCall(CallTarget.of(later.object()), later.op(), Arguments.of(later.args()),
        asked.caller());
    if (later.object().isEmpty() || later.op().equals(BatchRun.OPERATION)
        || !host.types.callsIn(call).isEmpty()) {
      return Future.failedFuture(new Denied("user '" + user.name() + "' may not plan " + call + ": users can plan only "
          + "calls of objects, and none that plan others"));
    }
    return pass(call, user, session);
  }

  /** Gives the call if the user may make it. */
  private Future<Call> pass(Call call, Principal user, Session session) {
    String name = call.target().name();
    if (session != null && session.hasMade(name)) {
      return Future.succeededFuture(call);
    }
    Set<String> operations;
    try {
      operations = operations(call);
    } catch (HoldfastException malformed) {
      return Future.failedFuture(malformed);
    }
    boolean dependsOnCall = false;
    for (String operation : operations) {
      Decision decision = OwnOperations.decide(user, name, operation);
      if (decision == Decision.DENIED) {
        return Future.failedFuture(denied(user, name, operation));
      }
      dependsOnCall |= decision == Decision.DEPENDS_ON_CALL;
    }
    return dependsOnCall ? passIfDetailsAllow(call, user, operations) : Future.succeededFuture(call);
  }

  /** Uses only what this host knows of the class, because a refused call must cause no work elsewhere. */
  private Denied denied(Principal user, String name, String operation) {
    ObjectVerticle local = objects.running(name);
    String type = local != null ? local.runtime().type().name() : ActorNames.type(name);
    Set<String> names = new HashSet<>();
    BiConsumer<String, List<String>> consider = (present, formerly) -> {
      if (present.equals(operation) || formerly.contains(operation)) {
        names.clear(); // a later class may have given the name to another operation
        names.add(present);
        names.addAll(formerly);
      }
    };
    if (local != null) {
      local.runtime().type().model().operations().forEach(each -> consider.accept(each.name(), each.formerly()));
    } else if (type != null) {
      router.extension.classes().schemasOf(type).forEach(schema -> schema.operations()
          .forEach((present, each) -> consider.accept(present, each.formerly())));
    }
    return user.denied(name, type, operation, names);
  }

  /** What the call does. A batch does what is in it, and may be made by whoever may do all of that. */
  private static Set<String> operations(Call call) {
    if ((call.operation().equals("actor_entries") || call.operation().equals("task_reports")
        || call.operation().equals("actor_schemas")) && call.target().name().equals(SharedPool.WORKERS)) {
      return Set.of("take"); // which has given the worker the state of the same actor
    }
    Set<String> ofBatch = call.operation().equals("batch") ? ObjectOperations.callsOfBatch(call.arguments()).stream()
        .map(ObjectOperations.BatchCall::op).collect(Collectors.toCollection(LinkedHashSet::new)) : Set.of();
    return ofBatch.isEmpty() ? Set.of(ReferenceNames.methodOf(call.operation())) : ofBatch;
  }

  private Future<Call> passIfDetailsAllow(Call call, Principal user, Set<String> operations) {
    String name = call.target().name();
    ObjectVerticle local = objects.running(name);
    if (local != null) {
      TypeModel ofRecipe = local.standing() == null ? null : host.modelOfRecipe(name); // its instance may be coming
      TypeModel model = ofRecipe != null ? ofRecipe : local.runtime().type().model();
      return passIfAllowed(call, user, operations, local.runtime().type().name(), model,
          local.runtime().incarnation());
    }
    return host.find(name).compose(
        found -> passIfAllowed(call, user, operations, found.type(), host.model(found), found.incarnation()),
        e -> Future.failedFuture(HoldfastException.ofCallNotMade(e)));
  }

  /** @param model null when this node does not know the type: then nothing is known to read but what always does */
  private Future<Call> passIfAllowed(Call call, Principal user, Set<String> operations, String type, TypeModel model,
      long incarnation) {
    for (String operation : operations) {
      OperationModel declared = ReferenceNames.childCalledBy(call.operation()) != null ? null // it may write
          : declared(CommonNames.mayMeanMethod(call.data()) ? model : null, operation);
      boolean reads = call.guard() == null && declared != null && declared.reads(); // a guard changes the object
      // those of a batch have arguments of their own; a permission with an argument does not reach them
      String asked = declared == null || !operation.equals(call.operation()) ? operation
          : withFirstArgument(declared, call.arguments());
      if (!user.may(call.target().name(), type, asked, reads)
          && !OwnOperations.allow(user, call.target().name(), type, operation)
          && !OwnOperations.allowMethod(user, type, model, call.data())) {
        return Future.failedFuture(denied(user, call.target().name(), operation));
      }
    }
    Call allowed = call;
    if (model == null && call.operation().equals(CommonNames.DESCRIBE)
        && !user.may(call.target().name(), type, call.operation(), false)) { // a method of that name might write
      allowed = Router.inPlaceOf(call, call.data().asking(call.target(), CommonNames.DESCRIPTION, call.arguments()));
    }
    return Future.succeededFuture(call.target().incarnation() == CallTarget.ANY ? pinned(allowed, incarnation)
        : allowed);
  }

  /** Null when this node does not know the operation. */
  private static OperationModel declared(TypeModel model, String operation) {
    OperationModel own = model == null ? null : model.find(operation);
    return own != null ? own : ObjectOperations.MODEL.find(operation);
  }

  /** What a permission for this argument alone says. The operation by itself unless its first argument is text. */
  private static String withFirstArgument(OperationModel operation, Arguments arguments) {
    String parameter = operation.parameters().isEmpty() ? "" : operation.parameters().get(0).name();
    for (int i = 0; i < arguments.size(); i++) {
      String name = arguments.name(i);
      if ((name == null ? i == 0 : name.equals(parameter)) && arguments.value(i) instanceof StringValue text) {
        return Permission.withArgument(operation.name(), text.value());
      }
    }
    return operation.name();
  }

  /** The call for the object that was looked at alone: another that gets its name meanwhile may be of another type. */
  private static Call pinned(Call call, long incarnation) {
    return Router.inPlaceOf(call, call.data().withIncarnation(incarnation));
  }
}
