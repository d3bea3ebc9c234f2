package io.holdfast.actor.scope;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What one operation of an {@code Actor} works with: its state as a record, and its other effects. */
@ApiStatus.Internal
public final class OperationScope extends EffectScope {
  private static final long LONGEST_ASK_MS = 30_000;

  private final StateModel form;
  private Object state;
  private Written before; // the state that needs no fact
  private boolean isSet;

  public OperationScope(ActorSite home, Activation activation, StateModel form, Written loaded) {
    super(home, activation);
    this.form = form;
    state = loaded.state();
    before = loaded;
  }

  public Object state() {
    return state;
  }

  public void setState(Object next) {
    state = next;
    isSet = true;
  }

  public void delete(Supplier<Object> initial) {
    before = form.writeFirst(initial);
    state = before.state();
    isSet = false;
    effects.delete();
  }

  public Future<Value> ask(String target, String operation, Arguments arguments) {
    if (activation.cause() == Activation.Cause.REFUSAL) {
      throw new IllegalStateException("refused() cannot wait for an answer; send this actor a message, and ask there");
    }
    return home.inOperation(home.ask(new CallData(CallTarget.of(target), operation, arguments, Caller.anonymous(),
        home.clock().nowMs() + LONGEST_ASK_MS, null, activation.origin(), activation.trace())), activation.context());
  }

  /**
   * Adds the state to the effects if it has changed, and returns it. It is compared, so a change inside one of its
   * lists counts as {@link #setState} does.
   *
   * @param downgrade converts what is to be stored; null to store the version of the class
   */
  public Written storeState(BiFunction<Written, KeptComponents, KeptComponents> downgrade) {
    Written after = form.write(this::state, before);
    if (effects.needsStateForEntries() || !after.isSameAs(before) || isSet && effects.hasNoState()) {
      KeptComponents whole = KeptComponents.addTo(form.requireStorable(after), form, effects.state(),
          effects.sorted(), home);
      whole = downgrade == null ? whole : downgrade.apply(after, whole);
      effects.store(whole.state(), whole.sorted());
    }
    return after;
  }
}
