package io.holdfast.actor.scope;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.Serializable;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What one operation in Java works with: its state as a record, and its other effects. */
@ApiStatus.Internal
public final class OperationScope {
  private static final long LONGEST_ASK_MS = 30_000;

  public final Effects effects;
  private final ActorSite home;
  private final Activation activation;
  private final StateModel form;
  private Object state;
  private Written before; // the state that needs no fact
  private boolean isSet;

  public OperationScope(ActorSite home, Activation activation, StateModel form, Written loaded) {
    this.home = home;
    this.activation = activation;
    this.form = form;
    effects = activation.effects();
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

  public EntryEffects entries() {
    if (effects.entries() == null) {
      throw new IllegalStateException("refused() cannot wait for entries; send this actor a message that uses them");
    }
    return effects.entries();
  }

  /** Returns the name of another actor, which this operation may call. */
  public String nameOf(Class<?> declaration, String key) {
    return home.requireClassOf(ActorNames.of(declaration, key), activation.cause());
  }

  /** Sends a message that is given as a method reference and its arguments. */
  public void send(Class<?> type, String key, Serializable operation, Object... arguments) {
    String target = nameOf(type, key);
    effects.send(MethodRefs.call(TypedProxies.model(type), operation, arguments).to(target), true);
  }

  /** A call of this actor that is given as a method reference and its arguments. */
  public ObjectCall ownCall(Serializable operation, Object... arguments) {
    return MethodRefs.call(ownType(), operation, arguments).to(home.name());
  }

  private TypeModel ownType() {
    return TypedProxies.model(home.actorClass().type().model().declaration());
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
      KeptComponents whole = KeptComponents.addTo(form.requireStorable(after), form,
          effects.hasNoState() ? null : home.data().state(), home.data().sorted(), home);
      whole = downgrade == null ? whole : downgrade.apply(after, whole);
      effects.store(whole.state(), whole.sorted());
    }
    return after;
  }
}
