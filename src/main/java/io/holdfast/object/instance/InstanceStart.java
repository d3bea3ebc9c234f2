package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.Recipes.Deployed;
import io.holdfast.object.loop.InstanceHandlers;
import io.holdfast.object.reference.InstanceReferences;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;

/** Makes one instance of a standing object, and keeps what that has shown. Others read it after {@link #make}. */
final class InstanceStart {
  InstanceState state; // null for a singleton without a state form
  DictValue toStore; // null if the journal has the instance's state
  DictValue lastRead; // the latest state that was read, where the methods run
  long eventsRead; // those below this number tell of that state
  InstanceHandlers handlers;
  ForeignThreads threads;
  ClosingCode closing = ClosingCode.NONE;
  private Recipe recipe;
  private volatile Object instance;

  /** Null until the factory has returned. */
  Object instance() {
    return instance;
  }

  /**
   * Runs on the context of the methods, so that the instance's timers and clients end with it.
   *
   * @param stored null for a new object
   * @param wasAway whether the object may have been without an instance for long
   * @return completes when the overdue timers have run
   */
  Future<Void> make(Deployed deployed, ContextInternal context, InstanceReferences references, StateBecame stored,
      int limit, boolean wasAway) {
    recipe = deployed.recipe;
    handlers = InstanceHandlers.of(context);
    handlers.countTimersOf(recipe.type());
    instance = recipe.newInstance();
    handlers.countTimersOf(instance.getClass());
    InstanceState own = recipe.stateOf(instance);
    if (own == null) {
      recipe.runHooks(instance, null);
      return Future.succeededFuture();
    } else if (deployed.rules.isReentrant()) {
      throw new BadArguments(CallRules.NOT_WITH_STATE);
    }
    recipe.requireRules(instance, null); // before it has a buffer that close() would send
    own.scope = references.scopeOfState();
    int toOpen = Math.max(limit, stored == null ? 0 : StateSize.toOpen(stored.state()));
    own.limit = () -> toOpen; // also for the hooks
    own.waysOut = ". " + StateSize.WAYS_OUT;
    closing = ClosingCode.of(recipe, instance.getClass());
    DictValue restored =
        own.scope.apply(() -> stored == null ? own.first() : own.take(stored.version(), stored.state()));
    recipe.runHooks(instance, own);
    threads = new ForeignThreads(instance, context);
    eventsRead = references.eventsSoFar();
    DictValue hooked = recipe.hasHooks() ? threads.compare(own) : null;
    toStore = hooked != null ? hooked : restored;
    lastRead = toStore != null ? toStore : stored.state();
    state = own;
    return recipe.hasHooks() || handlers.hasAny() ? handlers.afterOverdue(context, wasAway) : Future.succeededFuture();
  }

  /** Why the call that has just run must not end; null if it may. Where the methods run. */
  String leftByCalls() {
    return InstanceRules.leftByCalls(recipe, handlers);
  }

  /** @param mayFlush whether what {@code close()} changes will be stored, or the object is gone for good */
  void close(String name, boolean mayFlush) {
    if (mayFlush || !closing.flushes()) { // otherwise the next instance would send the same buffer again
      PlainObject.close(name, instance);
    }
  }
}
