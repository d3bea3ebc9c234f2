package io.holdfast.host.routing;

import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.state.StateCalls.StateRead;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.model.Wait;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** Reads and searches the states of actors. */
@ApiStatus.Internal
public record ReadService(HostedActors actors, StateService states) {

  @Needs(Grant.WATCH)
  Future<StoredState> actorState(HostCall asked, String actor, Optional<Long> seen, Wait wait) {
    return states.read(asked.call(), actor, new StateRead(seen, wait.millis()));
  }

  @Needs(Grant.WATCH)
  Future<EntryPage> actorEntries(HostCall asked, String actor, String name, Optional<Value> from,
      Optional<Value> through, Optional<Value> before, Optional<String> prefix, Optional<Value> after, boolean reverse,
      int limit) {
    return states.entries(asked.call(), actor,
        new EntryRead(name, from, through, before, prefix, after, reverse, limit, false));
  }

  @Needs(Grant.OWN_CHECK)
  Future<StatePage> actorStates(HostCall asked, String prefix, List<Value> where, String after, int limit) {
    return searches(asked).unsorted(prefix, where, after, limit);
  }

  @Needs(Grant.OWN_CHECK)
  Future<SortedStates> searchStates(HostCall asked, String prefix, List<Value> where, List<String> orderBy,
      String after, int limit) {
    return searches(asked).sorted(prefix, where, orderBy, after, limit);
  }

  @Needs(Grant.OWN_CHECK)
  Future<StateTotals> totalStates(HostCall asked, String prefix, List<Value> where, List<String> sum) {
    return searches(asked).totals(prefix, where, sum);
  }

  @SuppressWarnings("unchecked") // the arguments are bound to the parameters of the operation
  @Needs(Grant.OWN_CHECK)
  Future<Value> readAs(HostCall asked, StateReader reader, String operation, Value arguments) {
    return new VersionedReads(actors, reader).read(operation, arguments, given -> operation.equals("actor_state")
        ? actorState(asked, asked.watched((String) given[0]), (Optional<Long>) given[1], (Wait) given[2])
        : actorEntries(asked, asked.watched((String) given[0]), (String) given[1], (Optional<Value>) given[2],
            (Optional<Value>) given[3], (Optional<Value>) given[4], (Optional<String>) given[5],
            (Optional<Value>) given[6], (boolean) given[7], (int) given[8]), searches(asked));
  }

  @Needs(Grant.OWN_CHECK)
  Future<List<Boolean>> matchingStates(HostCall asked, StateReader reader, String type, List<Value> where,
      List<PastValue> upgraded) {
    if (!asked.mayWatchSome(StateService.typeOf(type))) { // its errors tell of the class
      throw asked.user().denied(type + "/", HostCall.WATCH);
    }
    return new VersionedReads(actors, reader).matching(type, where, upgraded);
  }

  private PermittedSearches searches(HostCall asked) {
    return new PermittedSearches(states, asked.call(), asked::readable, null);
  }
}
