package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The instance of one key, with its state. Its methods throw {@link HoldfastException} if the class fails. One thread
 * uses it at a time, and locks the {@link StateLayouts} while it reads or writes the state.
 */
@ApiStatus.Internal
public final class KeyedInstance {
  private final Recipe recipe;
  private final StateLayouts layouts;
  private final ReferenceScope scope;
  private final Object handle;
  private final Object instance;
  private InstanceState state; // null until it has begun

  /** Calls the factory. */
  public KeyedInstance(Recipe ofKey, StateLayouts layouts, ReferenceScope scope) {
    recipe = ofKey;
    this.layouts = layouts;
    this.scope = scope;
    handle = recipe.newHandle();
    instance = recipe.newInstanceWith(handle);
  }

  public Object instance() {
    return instance;
  }

  /** What the factory was given beside the key; null for nothing. */
  public Object handle() {
    return handle;
  }

  /** Returns the state that the factory has given it. Call either this or {@link #restore}, once. */
  public DictValue begin() {
    return locked(() -> {
      state = recipe.stateOf(instance, layouts);
      DictValue first = state.first();
      if (recipe.fields().storesHandedObjects()) { // all keys have those, until a restore gives each its own copy
        state = recipe.stateOf(instance, layouts);
        state.take(state.version(), first);
      }
      return first;
    });
  }

  /** Gives it a stored state. Returns the state to store in its place, or null. */
  public DictValue restore(long version, DictValue stored) {
    return locked(() -> {
      state = recipe.stateOf(instance, layouts);
      return state.take(version, stored);
    });
  }

  /** Runs the {@code afterRestore} hooks. Returns the state if they have changed it, else null. */
  public DictValue runHooks() {
    if (!recipe.hasHooks()) {
      return null;
    }
    recipe.runHooks(instance, null);
    return locked(() -> {
      state.hooksHaveRun();
      return state.changedWithoutCall();
    });
  }

  /** Returns the state after a call that may write; null if it is the one that was last returned or restored. */
  public DictValue changed() {
    return locked(state::changed);
  }

  /** The same when no such call has run. */
  public DictValue changedWithoutCall() {
    return locked(state::changedWithoutCall);
  }

  /** As that of a durable object: 0 for fields. */
  public long version() {
    return state.version();
  }

  /** The paths of the fields that come from the factory. */
  public Set<String> leftOut() {
    return state.leftOut();
  }

  /** The stored fields that the class does not have. */
  public Set<String> unknown() {
    return state.unknown();
  }

  public void close() {
    PlainObject.close(recipe.name(), instance);
  }

  private DictValue locked(Supplier<DictValue> step) {
    synchronized (layouts) {
      return scope.apply(step);
    }
  }
}
