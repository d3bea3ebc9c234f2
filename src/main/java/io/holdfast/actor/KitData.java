package io.holdfast.actor;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.preflight.StoredData;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.run.StoredCallSearch;
import io.holdfast.actor.run.StoredCallSearch.CallQuery;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.state.StateCalls.StateRead;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.Failures;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the actors of an {@link ActorKit} have stored. */
record KitData(ActorTable table, ActorClasses classes) implements StoredData {
  @Override
  public Future<ActorSchemas> schemas(String type) {
    return Future.succeededFuture(new ActorSchemas(
        Optional.ofNullable(classes.find(type)).flatMap(ActorClass::schema).map(ClassSchema::toValue),
        classes.schemas().of(type).stream().<Value>map(ClassSchema::toValue).toList(),
        Optional.of(classes.storedVersion(type)).filter(version -> version > 0)));
  }

  @Override
  public Future<StatePage> states(String type, String after) {
    return Future.succeededFuture(new StatePage(actorsOf(type).stream()
        .map(actor -> call(actor, StateCalls.READ, new StateRead(Optional.empty(), 0), StoredState.class))
        .filter(state -> state.state().isPresent()).toList(), Optional.empty()));
  }

  @Override
  public Future<EntryPage> entries(String actor, String name, Optional<Value> after) {
    return Future.succeededFuture(call(actor, StateCalls.ENTRIES, new EntryRead(name, Optional.empty(),
        Optional.empty(), Optional.empty(), Optional.empty(), after, false, PAGE, false), EntryPage.class));
  }

  @Override
  public Future<StoredCallPage> calls(List<String> types, String after) {
    return StoredCallSearch.page(table, new CallQuery(Set.copyOf(types), after, PAGE));
  }

  List<String> actorsOf(String type) {
    List<String> actors = new ArrayList<>();
    table.inHeapFrom(type + "/", true).forEachRemaining(actor -> actors.add(actor.getKey()));
    actors.removeIf(actor -> !type.equals(ActorNames.type(actor)));
    return actors;
  }

  /** Makes one of the {@link StateCalls}, and throws its error. */
  <R> R call(String actor, String operation, Record argument, Class<R> result) {
    PromisedCall call = new PromisedCall(CallTarget.of(actor), operation,
        Arguments.positional(JavaValues.toValue(argument)), Caller.anonymous());
    table.call(call);
    if (!call.answer().isComplete()) {
      throw new IllegalStateException("'" + actor + "' still runs an operation; await that first");
    } else if (call.answer().failed()) {
      throw Failures.of(call.answer().cause());
    }
    return JavaValues.toJava(call.answer().result(), result);
  }
}
