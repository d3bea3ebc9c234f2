package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.ClassSchema;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Schema;
import io.holdfast.model.SortedParts;
import io.holdfast.model.StateModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the facts for one {@link StateCalls#MEND}, in a turn of the actor. The class is never given the stored state,
 * only the mended one, so a state that does not fit it can be mended.
 */
@ApiStatus.Internal
public final class StateMending {
  public static final OperationModel OPERATION = OperationModel.passedOn("actor", StateCalls.MEND, "", false);
  public static final int MOST_CHANGES = 100;

  private final ActorSite home;
  private final Call call;
  private final ActorData data;
  private final ClassSchema schema; // null unless a class checks states

  public StateMending(ActorSite home, Call call) {
    this.home = home;
    this.call = call;
    data = home.data();
    schema = home.actorClass() == null ? null : home.actorClass().schema().orElse(null);
  }

  /**
   * @param code null if no class is deployed
   * @param number of the present state
   * @return no facts if the state stays as it is. Completes on any thread
   */
  public Future<List<ActorFact>> facts(ActorCode code, long number) {
    return Future.succeededFuture().compose(now -> {
      StateMend asked = StateCalls.argument(call, StateMend.class);
      requireCurrent(asked, number);
      if (asked.delete()) {
        return Future.succeededFuture(List.of(new Deleted()));
      }
      StateSet mended = requireStorable(home, mended(asked));
      SortedParts sorted = data.sorted().movedTo(data.state().state(), mended.state());
      return (schema == null ? Future.succeededFuture(mended.with(sorted, home.journal().protocol()))
          : code.convert(mended, sorted, call.deadlineMs())).map(this::unlessUnchanged);
    });
  }

  private void requireCurrent(StateMend asked, long number) {
    if (asked.delete() == (asked.state().isPresent() || !asked.changes().isEmpty() || asked.version().isPresent())) {
      throw new BadArguments("to mend a state, give 'changes' or a whole 'state'; to delete it, give only 'delete'");
    } else if (asked.changes().size() > MOST_CHANGES) {
      throw new TooLarge("one call makes at most " + MOST_CHANGES + " changes, not " + asked.changes().size()
          + "; give the whole state");
    } else if (data.state() == null) {
      throw new NoSuchObject("'" + home.name() + "' has no state, and mending makes none; check the key, or call an "
          + "operation of the actor");
    } else if (asked.number() != number) {
      throw new StaleToken(refused(home, "its state has changed since it had the number " + asked.number()
          + "; read it again, and decide anew"));
    }
  }

  private static String refused(ActorSite home, String why) {
    return "'" + home.name() + "' was not changed: " + why;
  }

  private StateSet mended(StateMend asked) {
    long version = asked.version().orElse(data.state().version());
    if (asked.state().isPresent() && asked.version().isEmpty() && schema != null && schema.version() != version) {
      throw new BadArguments(refused(home, "its state has version " + version + ", and its class version "
          + schema.version() + "; say which version the new state has, or change single components"));
    }
    boolean isDescribed = schema != null && schema.version() == version;
    Schema components = isDescribed ? schema.state() : Schema.ANY;
    DictValue state = asked.state().orElse(data.state().state());
    for (Value change : asked.changes()) {
      String written = change instanceof StringValue text && text.value().contains("=") ? text.value() : null;
      List<Value> parts = written == null ? StatePath.items(change)
          : List.of(Value.of(written.substring(0, written.indexOf('=')).strip()));
      if (parts == null || parts.isEmpty() || parts.size() > 2) {
        throw new BadArguments(HoldfastException.shortened(change.toString()) + " is not a change; write a component, "
            + "= and a value, as in status=CANCELLED");
      }
      StatePath path = StatePath.of(parts.get(0));
      Value value = parts.size() == 2 ? parts.get(1) : written == null ? null
          : StateWords.value(written.substring(written.indexOf('=') + 1).strip(),
              isDescribed ? path.schemaIn(components) : StateWords.schemaOf(path.in(state)));
      if (value != null && path.in(state) == null) {
        path.requireIn(components, "");
      }
      state = path.with(state, value, components);
    }
    return new StateSet(version, state);
  }

  public static StateSet requireStorable(ActorSite home, StateSet state) {
    if (state.version() < 1 || !state.state().entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments(refused(home, "a state has a version of 1 or more, and names as keys"));
    }
    int bytes;
    try { // nested as deep as in the task of a worker
      bytes = ValueJson.toBytes(Value.list(Value.list(Value.list(state.state())))).length;
    } catch (MalformedValue e) {
      throw new BadArguments(refused(home, "the state would be " + e.getMessage()));
    }
    if (bytes > StateModel.MOST_BYTES + "[[[]]]".length()) {
      throw new TooLarge(refused(home, "the state would have " + bytes + " bytes as JSON, and the limit is "
          + StateModel.MOST_BYTES));
    }
    return state;
  }

  public static BadArguments unfit(ActorSite home, String why) {
    return new BadArguments(refused(home, "the mended state does not fit its class. " + why));
  }

  private List<ActorFact> unlessUnchanged(ActorFact fact) {
    StateSet state = StateSet.in(fact);
    return state.version() == data.state().version() // as text, because 1 and 1.0 are equal values
        && ValueJson.toText(state.state()).equals(ValueJson.toText(data.state().state())) ? List.of() : List.of(fact);
  }
}
