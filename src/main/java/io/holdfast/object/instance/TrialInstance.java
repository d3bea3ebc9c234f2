package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.InstanceState.Look;
import io.holdfast.value.DictValue;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** An instance of a recipe without a host, for a test kit. It is stored and restored by the code that a host uses. */
@ApiStatus.Internal
public final class TrialInstance implements AutoCloseable {
  private final Recipe recipe;
  private final Object instance;
  private InstanceState state; // null for a local instance
  private StateBecame stored;

  /** Calls the factory. Throws {@link Failed} if that fails. */
  public TrialInstance(Recipe recipe) {
    this.recipe = recipe;
    instance = recipe.newInstance();
  }

  public Object instance() {
    return instance;
  }

  /**
   * Makes the instance durable.
   *
   * @param earlier the state to restore; null for a new object
   * @param shared null unless it has an object for each key
   * @throws HoldfastException if a host could not run the object
   */
  public void begin(StateBecame earlier, StateLayouts shared) {
    state = recipe.stateOf(instance, shared);
    stored = earlier;
    keep(earlier == null ? state.first() : state.take(earlier.version(), earlier.state()));
  }

  public void runHooks() {
    recipe.runHooks(instance, state);
    if (recipe.hasHooks()) {
      store();
    }
  }

  /** Reads the state, unless the instance is local. Throws {@link HoldfastException} if a host would refuse it. */
  public void store() {
    if (state != null) {
      Look found = state.look();
      if (found.refused() != null) {
        throw found.refused();
      }
      keep(found.changed());
    }
  }

  private void keep(DictValue changed) {
    stored = changed == null ? stored : new StateBecame(state.version(), changed);
  }

  /** Null for a local instance. */
  public StateBecame stored() {
    return stored;
  }

  /** The paths of the fields that come from the factory. */
  public Set<String> leftOut() {
    return state == null ? Set.of() : state.leftOut();
  }

  @Override
  public void close() {
    PlainObject.close(recipe.name(), instance);
  }
}
