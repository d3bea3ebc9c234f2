package io.holdfast.actor.plain;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.Activation.Cause;
import io.holdfast.actor.code.ActorCode.CodeTurn;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.scope.EffectScope;
import io.holdfast.actor.scope.UnfitCalls;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Origin;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.object.instance.MethodRunner;
import io.holdfast.object.loop.ObjectWorkers;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** One call of a plain class's method. It begins and ends on the actor's loop, and runs on the instance's context. */
final class PerKeyTurn implements CodeTurn {
  private static final Cancelled CUT_OFF = new Cancelled("the call has ended without its method");

  private final PerKeyCode code;
  private final InstanceLife life;
  private final Activation activation;
  private final OperationModel operation; // null for a refusal
  private final StateSet stored;
  private final ProxyScope scope;
  private MethodRunner runner; // null unless it is awaited
  // Written on the instance's context. The loop reads them after the result, or else only hasFinished.
  private StateSet changed;
  private StateSet fresh; // for entries, which need a stored state; null if the key has one
  private boolean hasThrown;
  private boolean isSpoilt; // a read has thrown, and has changed the instance
  private volatile boolean hasFinished;
  private volatile EffectScope open; // null unless the user's code runs; that may go on in another thread

  PerKeyTurn(PerKeyCode code, InstanceLife life, Activation activation) {
    this.code = code;
    this.life = life;
    this.activation = activation;
    operation = activation.operation();
    stored = activation.effects().state();
    KeyListeners listeners = code.listeners();
    scope = operation == null || listeners == null && !operation.plain().takesReferences() ? life.scope
        : new ProxyScope(code.type, code.home.name(), life::target, activation.call(),
            listeners == null ? null : listeners.scopeOf(activation.call()));
  }

  @Override
  public Future<?> run() {
    if (stored == null && code.listeners() != null && life.target() == null
        && code.listeners().skipsSweep(activation.call())) { // or it would bring a deleted key back
      hasFinished = true;
      return Future.succeededFuture(Value.none());
    }
    Future<Value> result = life.isOnLoop ? callMethod() : null;
    if (result != null && result.isComplete()) {
      return result;
    }
    runner = new MethodRunner(activation.context());
    return result != null ? runner.abortable(result)
        : runner.runOn(task -> ObjectWorkers.run(life.context, task), this::callMethod).compose(runner::abortable);
  }

  private Future<Value> callMethod() {
    Object target;
    try {
      target = life.begin(stored, operation.reads());
    } catch (Throwable unmade) {
      return Future.failedFuture(unmade);
    }
    target = code.listeners() == null ? target : code.listeners().targetOf(activation.call(), target);
    Effects effects = activation.effects();
    if (!life.declaredEntries().isEmpty()) {
      effects.mayUse(new EntryEffects(code.home, activation.context(), code.type.version(), operation.reads()));
    }
    open = new EffectScope(code.home, activation);
    Future<?> returned;
    try {
      Object result = activation.origin().returned(operation.run(target, arguments(), scope));
      returned = result instanceof Future<?> later ? life.afterCallbacks(later) : Future.succeededFuture(result);
    } catch (Throwable thrown) {
      returned = Future.failedFuture(scope.apply(() ->
          UnfitCalls.errorOf(thrown, code.home, activation, this::arguments)));
    }
    return returned.compose(result -> effects.settle(finish(result)), thrown -> {
      open = null;
      isSpoilt = operation.reads() && life.hasStrayChange();
      hasThrown = true;
      hasFinished = true;
      return Future.failedFuture(thrown);
    });
  }

  /** A message has the parameter names of its sender's view, which need not be those of the class. */
  private Arguments arguments() {
    Arguments given = activation.call().arguments();
    if (activation.cause() == Cause.REMINDER || activation.isContinuation()) {
      return operation.versions().arguments(given, true, code.type.warnings(), code.home.knownSchemas());
    }
    return activation.cause().isTriedAgain() ? ParameterNames.strip(given)
        : activation.hasWaited() ? given : operation.input(given);
  }

  /** Returns null unless the code on this thread may belong to this call. */
  EffectScope effectScope(boolean changes) {
    EffectScope effects = open;
    Origin current = Origin.current();
    if (effects == null || current != null && current.object().equals(code.home.name())
        && !current.isSameOperation(activation.origin())) {
      return null;
    } else if (changes && operation.reads()) {
      throw new IllegalStateException(activation.call() + " is declared as reading, so it cannot change, send or "
          + "schedule anything; remove it from reading");
    }
    return effects;
  }

  /** The result may be a part of the instance, so it is converted on its context, as the state is. */
  private Value finish(Object result) {
    open = null;
    String refusal = life.refusalOfEnd();
    if (refusal != null) {
      throw new Failed("TypeError", activation.call() + " had no effect: " + refusal);
    }
    Value value = valueOf(result);
    if (operation.reads() && life.hasStrayChange()) {
      throw new Failed("TypeError", activation.call() + " had no effect: it is declared as reading, but the stored "
          + "fields have changed. If the method changes them, remove it from reading, or name a cache in without. "
          + "Otherwise a callback has changed them after its call. " + PerKeyRules.AWAIT_CHANGE);
    }
    Effects effects = activation.effects();
    // The host may remove further listeners after the one whose removal has deleted the key.
    if (effects.deletes() && !activation.call().operation().equals(ReferenceNames.SWEEP) && life.hasChanged()) {
      throw new Failed("TypeError", activation.call() + " had no effect: it has changed a field after delete(), and "
          + "that change would be lost. Call delete() last, or reset the fields in place of deleting the key");
    }
    changed = operation.reads() || effects.deletes() ? null : life.changedByCall();
    if (changed == null && effects.entries() != null && effects.hasNoState() && !operation.reads()) {
      fresh = life.freshState();
    }
    hasFinished = true;
    return value;
  }

  private Value valueOf(Object result) {
    try {
      return result == PlainMethod.ITSELF ? scope.own() : operation.resultValue(result, scope);
    } catch (ResultLimit.Oversized e) {
      throw e.afterUndoOf(operation.name());
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", operation.name() + " gave a result that has no value: " + e.getMessage()
          + ". The operation had no effect");
    }
  }

  @Override
  public List<ActorFact> facts(Object result) {
    Effects effects = activation.effects();
    StateSet state = changed != null || activation.onlyReads() || effects.deletes() ? changed : life.unstored.get();
    state = state == null && effects.needsStateForEntries() ? fresh : state;
    if (state != null) {
      effects.store(state, SortedParts.NONE);
    }
    return effects.facts();
  }

  @Override
  public List<ActorFact> handle(Refusal refusal, HoldfastException error, OutcomeExpected expected) {
    throw new IllegalStateException("a class that is deployed with perKey handles no refusals");
  }

  /** Ends a call that is awaited. */
  void fail(HoldfastException why) {
    if (runner != null) {
      runner.abort(why, false); // the next call gets another instance
    }
  }

  @Override
  public void end(boolean tookEffect) {
    open = null;
    if (operation == null) { // the host has kept a refusal, and no code has run
      life.turn = null;
      return;
    } else if (!hasFinished) {
      fail(CUT_OFF);
      activation.context().cancelResult();
    } else if (tookEffect && !activation.onlyReads()) {
      life.unstored.set(null);
    }
    boolean mayHaveRegistered = code.listeners() != null && operation.plain().takesReferences();
    code.ended(tookEffect, tookEffect ? !activation.effects().deletes()
        : hasFinished && operation.reads() && !isSpoilt && !mayHaveRegistered && life.refusalOfEnd() == null);
  }

  /** Only the method's own exception is an answer. A factory may succeed at the next attempt. */
  @Override
  public boolean leavesKeyFree(HoldfastException failure) {
    return !hasFinished || !hasThrown || code.type.refusals.isBug(failure);
  }

  @Override
  public Optional<Long> suspectedCode(HoldfastException failure) {
    return Optional.empty();
  }
}
