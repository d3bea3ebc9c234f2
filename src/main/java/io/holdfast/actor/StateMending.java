package io.holdfast.actor;

import io.holdfast.actor.ActorFact.Deleted;
import io.holdfast.actor.ActorFact.SortedStateSet;
import io.holdfast.actor.ActorFact.StateSet;
import io.holdfast.actor.StateCalls.StateMend;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SortedParts;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.StateOutline;
import io.holdfast.model.TypeModel;
import io.holdfast.object.Clock;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Makes the facts for one {@link StateCalls#MEND}, in a turn of the actor. The class is never given the stored state,
 * only the mended one, so a state that does not fit it can be mended.
 */
final class StateMending {
  static final OperationModel OPERATION = OperationModel.passedOn("actor", StateCalls.MEND, "", false);
  static final int MOST_CHANGES = 100;
  private static final OperationModel ACT = TypeModel.of(SharedPool.class).operation("act");
  private static final long LONGEST_CHECK_MS = 30_000;

  private final LoadedActor home;
  private final Call call;
  private final ActorData data;
  private final StateOutline outline; // null unless a class checks states

  StateMending(LoadedActor home, Call call) {
    this.home = home;
    this.call = call;
    data = home.object().data();
    outline = home.code() == null ? null : home.code().outline();
  }

  /**
   * @param instance makes one of a class in Java
   * @return no facts if the state stays as it is. Completes on any thread
   */
  Future<List<ActorFact>> facts(Supplier<Actor<?>> instance) {
    return Future.succeededFuture().compose(now -> {
      StateMend asked = StateCalls.argument(call, StateMend.class);
      requireCurrent(asked);
      if (asked.delete()) {
        return Future.succeededFuture(List.of(new Deleted()));
      }
      StateSet mended = requireStorable(mended(asked));
      SortedParts sorted = data.sorted().movedTo(data.state().state(), mended.state());
      return outline == null ? Future.succeededFuture(facts(mended, sorted))
          : home.code().isInWorkers() ? checkInWorker(mended)
          : Future.succeededFuture(check(mended, sorted, instance.get()));
    });
  }

  private void requireCurrent(StateMend asked) {
    if (asked.delete() == (asked.state().isPresent() || !asked.changes().isEmpty() || asked.version().isPresent())) {
      throw new BadArguments("to mend a state, give 'changes' or a whole 'state'; to delete it, give only 'delete'");
    } else if (asked.changes().size() > MOST_CHANGES) {
      throw new TooLarge("one call makes at most " + MOST_CHANGES + " changes, not " + asked.changes().size()
          + "; give the whole state");
    } else if (data.state() == null) {
      throw new NoSuchObject("'" + home.name() + "' has no state, and mending makes none; check the key, or call an "
          + "operation of the actor");
    } else if (asked.number() != StateNumbers.number(home)) {
      throw new StaleToken(refused("its state has changed since it had the number " + asked.number() + "; read it "
          + "again, and decide anew"));
    }
  }

  private String refused(String why) {
    return "'" + home.name() + "' was not changed: " + why;
  }

  private StateSet mended(StateMend asked) {
    long version = asked.version().orElse(data.state().version());
    if (asked.state().isPresent() && asked.version().isEmpty() && outline != null && outline.version() != version) {
      throw new BadArguments(refused("its state has version " + version + ", and its class version "
          + outline.version() + "; say which version the new state has, or change single components"));
    }
    boolean isOutlined = outline != null && outline.version() == version;
    Value components = isOutlined ? outline.components() : Value.none();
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
              isOutlined ? path.outlineIn(components) : StateWords.outlineOf(path.in(state)));
      if (value != null && path.in(state) == null) {
        path.requireIn(components, "");
      }
      state = path.with(state, value, components);
    }
    return new StateSet(version, state);
  }

  private StateSet requireStorable(StateSet state) {
    if (state.version() < 1 || !state.state().entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments(refused("a state has a version of 1 or more, and names as keys"));
    }
    int bytes;
    try { // nested as deep as in the task of a worker
      bytes = ValueJson.toBytes(Value.list(Value.list(Value.list(state.state())))).length;
    } catch (MalformedValue e) {
      throw new BadArguments(refused("the state would be " + e.getMessage()));
    }
    if (bytes > StateModel.MOST_BYTES + "[[[]]]".length()) {
      throw new TooLarge(refused("the state would have " + bytes + " bytes as JSON, and the limit is "
          + StateModel.MOST_BYTES));
    }
    return state;
  }

  /** The class also converts it, so it is stored as an operation would store it. */
  private List<ActorFact> check(StateSet mended, SortedParts sorted, Actor<?> actor) {
    StateModel form = home.code().state();
    Written written;
    try {
      Object[] state = new Object[1];
      form.read(mended.version(), mended.state(), sorted, actor::upgrade, read -> state[0] = read);
      written = form.requireStorable(form.write(() -> state[0]));
    } catch (Unavailable | Failed unfit) {
      throw unfit(unfit.getMessage().replace("the kept state", "a state"));
    }
    return facts(new StateSet(form.version(), written.parts()), written.sorted());
  }

  private BadArguments unfit(String why) {
    return new BadArguments(refused("the mended state does not fit its class. " + why));
  }

  private Future<List<ActorFact>> checkInWorker(StateSet mended) {
    long nowMs = home.clock().nowMs();
    long deadlineMs = Math.min(call.deadlineMs(), nowMs + LONGEST_CHECK_MS);
    ActorTurn turn = new ActorTurn(home.code().name(), home.key(), StateCalls.MEND, mended.version(), mended.state(),
        Map.of(), home.clock().wallMs());
    PromisedCall check = new PromisedCall(new CallData(CallTarget.of(SharedPool.WORKERS), ACT.name(),
        Arguments.positional(JavaValues.toValue(turn), Value.list(), DictValue.of(), Value.of(false)),
        Caller.anonymous(), deadlineMs, null, null));
    Promise<Value> answer = Promise.promise();
    Clock.Timer limit = home.clock().after(Math.max(1, deadlineMs - nowMs), () -> {
      answer.tryFail("it took too long");
      check.cancel();
    });
    check.answer().onComplete(answer::tryComplete, answer::tryFail);
    home.cell.shard.table().host().deliver(check, false);
    return Future.future(done -> answer.future().onComplete(over -> home.run(() -> {
      limit.stop();
      answer.future().recover(why -> Future.failedFuture(why instanceof Failed ? unfit(why.getMessage())
          : unchecked(why.getMessage()))).map(this::checked).onComplete(done);
    })));
  }

  private List<ActorFact> checked(Value answer) {
    ActorOutcome<?> outcome = (ActorOutcome<?>) ACT.resultObject(answer);
    ActorEffects converted = outcome.effects().filter(effects -> effects.state().isPresent())
        .orElseThrow(() -> unchecked("it needs " + outcome.lacks().orElse("a worker that returns the state")));
    return facts(requireStorable(new StateSet(converted.version(), converted.state().get())), SortedParts.NONE);
  }

  private Unavailable unchecked(String why) {
    return new Unavailable(refused("no worker has checked the mended state (" + why + "); start one that has the "
        + "class, and try again"));
  }

  private List<ActorFact> facts(StateSet state, SortedParts sorted) {
    if (state.version() == data.state().version() // as text, because 1 and 1.0 are equal values
        && ValueJson.toText(state.state()).equals(ValueJson.toText(data.state().state()))) {
      return List.of();
    }
    return List.of(sorted.equals(SortedParts.NONE) || home.journal().protocol() < ActorFact.PROTOCOL_OF_SORTING ? state
        : new SortedStateSet(state.version(), state.state(), sorted.natural(), sorted.compared()));
  }
}
