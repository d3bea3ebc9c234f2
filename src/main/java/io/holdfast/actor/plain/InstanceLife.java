package io.holdfast.actor.plain;

import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.Self;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.scope.EffectScope;
import io.holdfast.actor.scope.KeyScope;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.object.instance.KeyedInstance;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.object.loop.ObjectWorkers;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.value.DictValue;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.WorkerPool;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * One instance of a key, from its first call until a call fails or the key leaves the heap. It has a context of its
 * own, so that the keys do not wait for each other on workers. All of the user's code runs there.
 */
final class InstanceLife implements KeyScope {
  final ContextInternal context;
  final boolean isOnLoop;
  final ProxyScope scope;
  /** The state that a restore has made, with its new fields, while the actor lacks it; else null. */
  final AtomicReference<StateSet> unstored;
  /** The call that has begun and not ended; else null. Set on the actor's loop. */
  volatile PerKeyTurn turn;
  private final PerKeyClass type;
  private final ActorSite home;
  private final OwnHandlers handlers; // null without a deployment
  private final Promise<Void> retired = Promise.promise();
  private boolean isRetiring; // on the actor's loop
  // on its context
  private KeyedInstance instance; // null until the factory has returned
  private boolean isIntact; // it has the state that was last read, unless something has changed it outside a call
  private boolean isWatched;
  private DictValue first; // the state of a key that has none stored

  /** @param listeners null unless the class takes any */
  InstanceLife(PerKeyClass type, ActorSite home, StateSet unstored, KeyListeners listeners) {
    this.type = type;
    this.home = home;
    this.unstored = new AtomicReference<>(unstored);
    scope = new ProxyScope(type, home.name(), this::target, null, listeners == null ? null : listeners.scopeOf(null));
    ContextInternal deployment = type.deployment.context();
    isOnLoop = deployment == null || deployment.isEventLoopContext();
    handlers = deployment == null ? null : new OwnHandlers(deployment.closeFuture(), type.recipe.type());
    WorkerPool workers = deployment == null ? null : ObjectWorkers.of(deployment, home::name);
    context = deployment == null ? home.clock().context() : deployment.toBuilder()
        .withThreadingModel(deployment.threadingModel()).withEventLoop(home.clock().context().nettyEventLoop())
        .withCloseFuture(handlers).withWorkerPool(isOnLoop ? CallbackOrder.startingAfterCaller(workers) : workers)
        .build();
  }

  /** Runs the task on its context, behind what is queued there. Callable from any thread. */
  void execute(Runnable task) {
    if (handlers == null) {
      home.run(task);
    } else {
      context.runOnContext(there -> task.run());
    }
  }

  /** The same Future, which completes on its context when the callbacks of the user's code have run. */
  <T> Future<T> afterCallbacks(Future<T> returned) {
    return CallbackOrder.afterCallbacks(returned, this::execute);
  }

  @Override
  public EffectScope running(boolean changes) {
    PerKeyTurn now = turn;
    EffectScope scope = now == null ? null : now.effectScope(changes);
    if (scope == null) {
      throw home.late();
    }
    return scope;
  }

  @Override
  public void delete() {
    running(true).effects.delete();
    hasChanged(); // so that only later changes show
  }

  /** Whether the fields differ from when they were last read. Those that cannot be stored are not compared. */
  boolean hasChanged() {
    try {
      return instance.changed() != null;
    } catch (HoldfastException unstorable) {
      return false;
    }
  }

  /** Entries answer on the actor's loop. */
  @Override
  public <T> Future<T> whereMethodsRun(Future<T> read) {
    if (isOnLoop) {
      return read;
    }
    ContextInternal caller = ContextInternal.current();
    Promise<T> there = (caller != null && caller.unwrap() == context ? caller : context).promise();
    read.onComplete(there);
    return there.future();
  }

  // ---------------------------------------------------------------- on its context

  Object target() {
    return instance == null ? null : instance.instance();
  }

  /** Returns the instance for a call. @param stored null if the key has no state */
  Object begin(StateSet stored, boolean reads) {
    if (isWatched && !reads && hasStrayChange()) { // a read is checked at its end
      throw type.changedOutsideCall(home.name());
    }
    type.requireNoLostChange(home.name());
    if (instance == null) {
      StateSet carried = unstored.get();
      make(carried != null ? carried : stored);
    }
    isIntact = reads;
    return instance.instance();
  }

  private void make(StateSet stored) {
    instance = newInstance(scope);
    requireDeclaredEntries();
    DictValue changed = stored == null ? instance.begin() : restore(stored);
    DictValue hooked = instance.runHooks();
    changed = hooked != null ? hooked : changed;
    if (stored == null) {
      first = changed;
    } else if (changed != null) { // a new field may have a random value, which a read would show
      unstored.set(stateOf(instance, changed));
    }
    type.tellFields(instance);
    isWatched = type.watches(instance);
    if (instance.handle() instanceof Self<?> self) {
      ActorAccess.belongTo(self, this);
    }
  }

  /** By their names. */
  Map<String, EntryForm> declaredEntries() {
    return instance.handle() instanceof Self<?> self ? ActorAccess.entriesOf(self) : Map.of();
  }

  /** Under a new name the entries would seem to be gone. */
  private void requireDeclaredEntries() {
    for (EntriesCounted stored : home.data().entries().values()) {
      if (!declaredEntries().containsKey(stored.name())) {
        throw unfit(type + " does not declare the entries '" + stored.name() + "', of which " + stored.size()
            + " are stored; declare them under that name with Self.entries. Nothing is lost");
      }
    }
  }

  private Unavailable unfit(String why) {
    home.stateIsUnfit(why);
    return new Unavailable("'" + home.name() + "' cannot be used at this host: " + why);
  }

  private DictValue restore(StateSet stored) {
    try {
      return instance.restore(stored.version() - 1, stored.state());
    } catch (Unavailable unfit) {
      throw unfit(unfit.getMessage());
    }
  }

  private KeyedInstance newInstance(ProxyScope its) {
    return new KeyedInstance(type.recipe.forKey(home.key()), type.layoutsOf(home.clock()), its);
  }

  /** Returns null if the key has no state. */
  static DictValue storedAt(ActorSite home) {
    StateSet stored = home.state();
    return stored == null ? null : stored.state();
  }

  /** Makes a further instance for a look at its state. It gets no call, and no hook runs. */
  <T> T withSpare(Function<KeyedInstance, T> look) {
    KeyedInstance spare = newInstance(!type.recipe.removesListeners() ? scope
        : new ProxyScope(type, home.name(), this::target, null, KeyListeners.scopeOfCopy(storedAt(home))));
    try {
      return look.apply(spare);
    } finally {
      spare.close();
    }
  }

  /** Followers and restarts parse the state, and must count the same bytes for its quota. */
  static StateSet stateOf(KeyedInstance instance, DictValue state) {
    return state == null ? null : new StateSet(instance.version() + 1, EncodedEntries.withParsedWeight(state));
  }

  /** Why the call that has just run must not end; null if it may. */
  String refusalOfEnd() {
    return handlers == null ? null : handlers.refusal();
  }

  /** Returns the state after a call that may write; null if nothing has to be stored. */
  StateSet changedByCall() {
    DictValue changed = instance.changed();
    if (changed == null && first != null && !isWhatFactoryMakes(first)) {
      changed = first;
    }
    first = null;
    isIntact = true;
    return stateOf(instance, changed);
  }

  /** The state that a new instance has. */
  StateSet freshState() {
    return withSpare(spare -> stateOf(spare, spare.begin()));
  }

  /** If the next instance would begin otherwise, as with a random id, the call's answer depends on this one. */
  private boolean isWhatFactoryMakes(DictValue state) {
    return Arrays.equals(ValueJson.toBytes(state), ValueJson.toBytes(withSpare(KeyedInstance::begin)));
  }

  /** Whether the instance has changed although no call has run that may write. Then it must get no further call. */
  boolean hasStrayChange() {
    if (!isIntact) {
      return false;
    }
    try {
      isIntact = instance.changedWithoutCall() == null;
    } catch (HoldfastException halfChanged) {
      isIntact = false;
    }
    return !isIntact;
  }

  private void close(boolean looks) {
    if (looks && hasStrayChange()) {
      type.leftWithChange(home.name());
    }
    isIntact = false;
    if (instance != null) {
      instance.close();
    }
    if (handlers != null) {
      handlers.endAll();
    }
    type.lives.remove(this);
    retired.tryComplete();
  }

  // ---------------------------------------------------------------- its end

  /**
   * Closes the instance. On the actor's loop.
   *
   * @param looks whether to report a change that is lost with it
   */
  void retire(boolean looks) {
    if (isRetiring) {
      return;
    }
    isRetiring = true;
    if (!type.lives.contains(this)) {
      retired.tryComplete();
    } else if (!isOnLoop) {
      execute(() -> close(looks));
    } else if (context == null) {
      close(looks);
    } else {
      context.dispatch(() -> close(looks));
    }
  }

  /** The class was undeployed, so a call that runs retires the instance when it ends. Callable from any thread. */
  Future<Void> retireWhenIdle() {
    home.run(() -> {
      if (turn == null) {
        retire(true);
      }
    });
    return retired.future();
  }

  /** The same, but a call that runs fails. */
  Future<Void> retireNow() {
    home.run(() -> {
      if (turn != null) {
        turn.fail(new Unavailable("the class of '" + home.name() + "' was undeployed during the call, and nothing of "
            + "the call is stored; repeat it"));
      }
    });
    return retireWhenIdle();
  }
}
