package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.model.OperationModel;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a call of an operator changes in an actor. It takes a turn of the actor, but runs none of its operations.
 *
 * @param facts empty if the actor stays as it is
 * @param result for the caller
 */
@ApiStatus.Internal
public record StateEdit(List<ActorFact> facts, Value result) {
  private static final Map<String, OperationModel> OPERATIONS =
      Stream.of(StateCalls.MEND, StateCalls.MEND_ENTRY, StateCalls.MIGRATE, StateCalls.TRY_MIGRATION,
              StateCalls.REVERT, StateCalls.UNDO, StateCalls.HOLD, StateCalls.FREE_KEYS)
          .collect(Collectors.toMap(name -> name, name -> OperationModel.passedOn("actor", name, "", false)));

  /** Returns null unless calls of this name make an edit. */
  public static OperationModel operation(String name) {
    return OPERATIONS.get(name);
  }

  /**
   * Works out the edit that the call asks for. Completes on any thread.
   *
   * @param code null if no class is deployed
   * @param number of the present state
   */
  public static Future<StateEdit> of(Call call, ActorSite home, ActorCode code, long number) {
    return Future.succeededFuture().compose(now -> call.operation().equals(StateCalls.MIGRATE)
        || call.operation().equals(StateCalls.TRY_MIGRATION)
        ? new ActorMigration(home, call, code).step()
        : new StateMending(home, call, code, number).facts().map(facts -> new StateEdit(facts, Value.none())));
  }

  /** Continues on the actor's loop. An error that is not one of Holdfast's comes from the disk. */
  public static <T> Future<T> onLoop(ActorSite home, Future<T> awaited) {
    return awaited.succeeded() ? awaited : Future.future(done -> awaited.onComplete(over -> home.resume(() -> awaited
        .recover(why -> Future.failedFuture(why instanceof HoldfastException ? why : home.unreadable(why)))
        .onComplete(done))));
  }

  /** Compares the JSON, because 1 and 1.0 are equal values. */
  public static boolean isSame(Value one, Value other) {
    return Arrays.equals(ValueJson.toBytes(one), ValueJson.toBytes(other));
  }

  /** Returns a list, which may be changed, with the fact that stores the state unless the actor has that already. */
  static List<ActorFact> factsOfState(ActorSite home, StoredValues values) {
    StateSet stored = home.data().state();
    List<ActorFact> facts = new ArrayList<>();
    if (values.state().version() != stored.version() || !isSame(values.state().state(), stored.state())) {
      facts.add(values.state().with(values.sorted()));
    }
    return facts;
  }
}
