package io.holdfast.actor.scope;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.Serializable;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What one operation in Java works with: its state as a record, and its other effects. */
@ApiStatus.Internal
public final class OperationScope {
  private static final long LONGEST_ASK_MS = 30_000;

  public final Recording recording;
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
    recording = new Recording(form.strictness());
    state = loaded.state();
    before = loaded;
  }

  public Object state() {
    recording.noteRead(state);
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
    effects.send(MethodRefs.call(Recorder.model(type), operation, arguments).to(target, form.strictness()), true);
  }

  /** Sends each call that the function makes. */
  public void sendCallsOf(Class<?> type, String key, Consumer<?> function) {
    recording.calls(Recorder.model(type), nameOf(type, key), function).forEach(call -> effects.send(call, true));
  }

  /** A call of this actor that is given as a method reference and its arguments. */
  public ObjectCall ownCall(Serializable operation, Object... arguments) {
    return MethodRefs.call(ownType(), operation, arguments).to(home.name(), form.strictness());
  }

  /** The one call that the function makes of this actor. */
  public ObjectCall ownCallOf(Consumer<?> function) {
    List<ObjectCall> calls = recording.calls(ownType(), home.name(), function);
    if (calls.size() > 1) {
      throw new BadArguments("a reminder calls one operation, not " + calls.size() + "; set one for each");
    }
    return calls.get(0);
  }

  private TypeModel ownType() {
    return Recorder.model(home.actorClass().type().model().declaration());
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
    recording.requireNoRefusal();
    Written after = form.write(this::state, before);
    if (activation.onlyReads() && !form.strictness().isStrict() && !after.sorted().equals(before.sorted())
        && after.hasSameParts(before)) {
      form.strictness().warn("An operation that only reads has changed whether a map or set of the state is sorted, "
          + "which is not stored. Sort a copy, and do not give it to setState()");
      after = before;
    }
    if (effects.needsStateForEntries() || !after.isSameAs(before) || isSet && effects.hasNoState()) {
      KeptComponents whole = KeptComponents.addTo(form.requireStorable(after), form,
          effects.hasNoState() ? null : home.data().state(), home.data().sorted(), home);
      whole = downgrade == null ? whole : downgrade.apply(after, whole);
      effects.store(whole.state(), whole.sorted());
    }
    return after;
  }
}
