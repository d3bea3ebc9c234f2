package io.holdfast.object.instance;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.value.DictValue;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a program says about an object that any of its nodes may run.
 *
 * @param storesFields true for a durable object, false for a singleton. A state form is stored in both cases
 * @param exposed the Java names of the methods to expose; empty for all
 * @param reading the Java names of the methods that change nothing
 * @param without the fields that are not stored
 * @param remote further interfaces that travel by reference
 * @param typed the class or a supertype, with its type arguments; null for none
 */
@ApiStatus.Internal
public record Recipe(String name, Class<?> type, Supplier<?> factory, boolean storesFields, Set<String> exposed,
    Set<String> reading, Set<String> without, Set<Class<?>> remote, JavaType typed) {

  /**
   * What a class makes of a stored state.
   *
   * @param state what it would store instead; null if that is the same, or if it stores nothing
   * @param unknown the stored fields that it does not have, as {@code Class.field}
   */
  public record Trial(DictValue state, Set<String> unknown) {
  }

  public boolean hasState() {
    return storesFields || hasForm();
  }

  public boolean hasForm() {
    return StateForm.class.isAssignableFrom(type);
  }

  /** The method of {@code SharedVerticle} that has made it. */
  public String kind() {
    return storesFields ? "durable" : "singleton";
  }

  /** Calls the factory. Throws {@link Failed} if that fails. */
  Object newInstance() {
    Object instance;
    try {
      instance = factory.get();
    } catch (Exception | Error e) { // Future.await throws checked exceptions, too
      Failed failed = new Failed(e.getClass().getName(), "its factory has thrown " + e);
      failed.addSuppressed(e);
      throw failed;
    }
    if (!type.isInstance(instance)) {
      throw new Failed("TypeError", "its factory has returned " + (instance == null ? "null"
          : "a " + instance.getClass().getName()) + "; let it return a new " + type.getName());
    }
    return instance;
  }

  /** Returns null for a singleton without a state form. Throws {@link HoldfastException} if it cannot be stored. */
  InstanceState stateOf(Object instance) {
    if (!(instance instanceof StateForm)) {
      return storesFields ? new FieldState(instance, without) : null;
    }
    try {
      return new FormState(instance, StateModel.ofStanding(instance.getClass()));
    } catch (IllegalArgumentException wrongForm) {
      throw new Failed("TypeError", wrongForm.getMessage());
    }
  }

  /**
   * Makes an instance on this thread, gives it a stored state, and closes it. Runs none of its operations.
   *
   * @param stored null for an object that has no state yet
   * @throws HoldfastException if a host could not run the object
   */
  public Trial tryOut(long version, DictValue stored) {
    Object instance = newInstance();
    try {
      InstanceState state = stateOf(instance);
      return state == null ? new Trial(null, Set.of())
          : new Trial(stored == null ? state.first() : state.take(version, stored), state.unknown());
    } finally {
      PlainObject.close(name, instance);
    }
  }
}
