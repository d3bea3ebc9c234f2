package io.holdfast.object.instance;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.fields.ClassDoubts;
import io.holdfast.model.fields.FieldChoice;
import io.holdfast.model.fields.InstanceFactory;
import io.holdfast.model.fields.UnfitField;
import io.holdfast.object.ObjectDeployment;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a program says about an object that any of its nodes may run. Immutable: each option returns a changed copy, so
 * a new option needs only a field and its two methods.
 */
@ApiStatus.Internal
public final class Recipe implements Cloneable {
  /** The key of the instances that tools try out. */
  private static final String TRIAL_KEY = "1";

  private final String name;
  private final Class<?> type;
  private final boolean storesFields;
  private Supplier<?> factory;
  private KeyFactory keys; // null unless it has an object for each key
  private String key;
  private KeyOptions keyOptions = KeyOptions.NONE;
  private Set<String> exposed = Set.of();
  private Set<String> reading = Set.of();
  private FieldChoice fields;
  private Set<Class<?>> remote = Set.of();
  private JavaType typed;
  private boolean removesListeners;
  private List<Hook<?>> hooks = List.of();
  private Supplier<Map<String, Object>> beans = Map::of;
  private Class<?> triedType; // this and the next: null until the factory has made the instance of a made-up key
  private Object triedHandle;

  private record KeyFactory(Object code, BiFunction<String, Object, ?> instances, Function<String, ?> handles) {
  }

  private record Hook<T>(Class<T> type, Consumer<? super T> code) {
    void runOn(Object instance) {
      code.accept(type.cast(instance));
    }
  }

  /**
   * What a class makes of a stored state.
   *
   * @param state what it would store instead; null if that is the same, or if it stores nothing
   * @param unknown the stored fields that it does not have, as {@code Class.field}
   * @param handle of the instance; null if it has none
   */
  public record Trial(DictValue state, Set<String> unknown, Object handle) {
  }

  /** @param storesFields true for a durable object, false for a singleton. A state form is stored in both cases */
  public Recipe(String name, Class<?> type, Supplier<?> factory, boolean storesFields) {
    this.name = Objects.requireNonNull(name, "name");
    this.type = Objects.requireNonNull(type, "type");
    this.factory = Objects.requireNonNull(factory, "factory");
    this.storesFields = storesFields;
    fields = FieldChoice.NONE.madeBy(factory);
  }

  public static Recipe perKey(String name, Class<?> type, Function<String, ?> factory) {
    return perKey(name, type, factory, (key, handle) -> factory.apply(key), null);
  }

  /**
   * @param code the user's lambda or object
   * @param factory gets the key and the handle
   * @param handles makes the handle for each instance of a key; null if the factory takes none
   */
  public static Recipe perKey(String name, Class<?> type, Object code, BiFunction<String, Object, ?> factory,
      Function<String, ?> handles) {
    Recipe recipe = new Recipe(name, type, () -> null, true);
    recipe.keys = new KeyFactory(Objects.requireNonNull(code, "factory"), factory, handles);
    recipe.fields = FieldChoice.NONE.madeBy(code);
    return recipe.forKey(TRIAL_KEY);
  }

  public boolean isPerKey() {
    return keys != null;
  }

  /** Whether its factory takes the handle of a key. */
  public boolean hasHandle() {
    return keys != null && keys.handles != null;
  }

  /** The recipe for the object of one key. */
  public Recipe forKey(String key) {
    return with(copy -> {
      copy.key = key;
      copy.factory = () -> keys.instances.apply(key, copy.newHandle());
    });
  }

  /** Returns a handle that belongs to no running key yet; null if the factory takes none. */
  public Object newHandle() {
    return hasHandle() ? keys.handles.apply(key) : null;
  }

  // ---------------------------------------------------------------- options

  private Recipe with(Consumer<Recipe> change) {
    try {
      Recipe copy = (Recipe) clone();
      change.accept(copy);
      return copy;
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  public String name() {
    return name;
  }

  public Class<?> type() {
    return type;
  }

  public Supplier<?> factory() {
    return factory;
  }

  public boolean storesFields() {
    return storesFields;
  }

  /** The Java names of the methods to expose; empty for all. */
  public Set<String> exposed() {
    return exposed;
  }

  public Recipe withExposed(Set<String> methods) {
    return with(copy -> copy.exposed = methods);
  }

  /** The Java names of the methods that change nothing. */
  public Set<String> reading() {
    return reading;
  }

  public Recipe withReading(Set<String> methods) {
    return with(copy -> copy.reading = methods);
  }

  /** What the deployment declares about the fields. */
  public FieldChoice fields() {
    return fields;
  }

  public Recipe withFields(FieldChoice choice) {
    return with(copy -> copy.fields = choice);
  }

  /** Further interfaces that travel by reference. */
  public Set<Class<?>> remote() {
    return remote;
  }

  public Recipe withRemote(Set<Class<?>> interfaces) {
    return with(copy -> copy.remote = interfaces);
  }

  /** The class or a supertype, with its type arguments; null for none. */
  public JavaType typed() {
    return typed;
  }

  public Recipe withTyped(JavaType generic) {
    return with(copy -> copy.typed = generic);
  }

  /** Gives it the objects of the application's container by their names. They are asked for after each factory call. */
  public Recipe withBeans(Supplier<Map<String, Object>> ofContainer) {
    return with(copy -> copy.beans = ofContainer);
  }

  /** Whether the deployment names a method that removes an ended listener. */
  public boolean removesListeners() {
    return removesListeners;
  }

  public Recipe withListenerRemoval() {
    return with(copy -> copy.removesListeners = true);
  }

  public KeyOptions keyOptions() {
    return keyOptions;
  }

  public Recipe withKeyOptions(KeyOptions options) {
    return with(copy -> copy.keyOptions = options);
  }

  public boolean hasHooks() {
    return !hooks.isEmpty();
  }

  /** The lambdas and method references that {@code afterRestore} was given. */
  public List<Consumer<?>> hooks() {
    return hooks.stream().<Consumer<?>>map(Hook::code).toList();
  }

  /** Adds a hook behind the earlier ones. */
  public <T> Recipe withHook(Class<T> its, Consumer<? super T> code) {
    Hook<T> added = new Hook<>(Objects.requireNonNull(its, "type"), Objects.requireNonNull(code, "hook"));
    return with(copy -> copy.hooks = Stream.<Hook<?>>concat(hooks.stream(), Stream.of(added)).toList());
  }

  // ---------------------------------------------------------------- instances

  public boolean hasState() {
    return storesFields || hasForm();
  }

  public boolean hasForm() {
    return StateForm.class.isAssignableFrom(type);
  }

  /** Empty unless its class is concrete and has a state form. Throws if that form breaks a rule. */
  public Optional<StateModel> declaredForm() {
    return hasForm() && !Modifier.isAbstract(type.getModifiers()) ? Optional.of(StateModel.ofStanding(type))
        : Optional.empty();
  }

  /** The method of {@code SharedVerticle} that has made it. */
  public String kind() {
    return isPerKey() ? "perKey" : storesFields ? "durable" : "singleton";
  }

  /** Calls the factory. Throws {@link Failed} if that fails. */
  Object newInstance() {
    return newInstance(factory);
  }

  /** The same for a key that is to get this handle. */
  Object newInstanceWith(Object handle) {
    return newInstance(() -> keys.instances.apply(key, handle));
  }

  private Object newInstance(Supplier<?> code) {
    Object instance;
    try {
      instance = code.get();
    } catch (Exception | Error e) { // Future.await throws checked exceptions, too
      throw thrownBy("factory", e);
    }
    if (!type.isInstance(instance)) {
      throw new Failed("TypeError", "its factory has returned " + (instance == null ? "null"
          : "a " + instance.getClass().getName()) + "; let it return a new " + type.getName());
    }
    for (Hook<?> hook : hooks) {
      if (!hook.type.isInstance(instance)) {
        PlainObject.close(name, instance);
        throw new Failed("TypeError", "its afterRestore hook takes a " + hook.type.getName() + ", but its factory has "
            + "returned a " + instance.getClass().getName() + "; give afterRestore that class");
      }
    }
    return instance;
  }

  /** Runs the {@code afterRestore} hooks on an instance that has its state. Throws {@link Failed} if one fails. */
  void runHooks(Object instance, InstanceState state) {
    try {
      hooks.forEach(hook -> hook.runOn(instance));
    } catch (Exception | Error e) {
      throw thrownBy("afterRestore hook", e);
    }
    if (state != null) {
      state.hooksHaveRun();
    }
  }

  /** Whether a factory or a hook has thrown, rather than Holdfast has refused what it made. */
  public static boolean isThrownByUser(HoldfastException failure) {
    return failure instanceof Failed failed && !failed.type().equals("TypeError");
  }

  private static Failed thrownBy(String code, Throwable thrown) {
    Failed failed = new Failed(thrown.getClass().getName(), "its " + code + " has thrown " + thrown);
    failed.addSuppressed(thrown);
    return failed;
  }

  /** Returns null for a singleton without a state form. Throws {@link HoldfastException} if it cannot be stored. */
  InstanceState stateOf(Object instance) {
    return stateOf(instance, null);
  }

  /** @param shared null if the instance has layouts of its own */
  InstanceState stateOf(Object instance, StateLayouts shared) {
    if (fields.hasRebuilt() && hooks.isEmpty()) {
      throw new Failed("TypeError", "its deployment names fields in rebuilding(), but has no hook that could compute "
          + "them; add afterRestore()");
    } else if (!(instance instanceof StateForm)) {
      return !storesFields ? null : new FieldState(instance, fields.withBeans(beans.get()), new Factory(),
          shared == null ? null : shared.fields);
    } else if (shared == null || !shared.hasForms()) {
      requireDeclaredFields(instance.getClass(), null);
    }
    try {
      return new FormState(instance,
          shared == null ? StateModel.ofStanding(instance.getClass()) : shared.formOf(instance.getClass()));
    } catch (IllegalArgumentException wrongForm) {
      throw new Failed("TypeError", wrongForm.getMessage());
    }
  }

  private final class Factory implements InstanceFactory {
    @Override
    public Object code() {
      return isPerKey() ? keys.code : factory;
    }

    @Override
    public void lookAtTwin(Consumer<Object> look) {
      withoutLastingTimers(() -> {
        Object twin = newInstance();
        try {
          look.accept(twin);
        } finally {
          PlainObject.close(name, twin);
        }
      });
    }
  }

  /** The timers, consumers and clients of an instance that is only looked at end with the look. */
  private static void withoutLastingTimers(Runnable look) {
    ContextInternal current = ContextInternal.current();
    if (current == null || current.deployment() == null) {
      look.run();
      return;
    }
    ObjectDeployment own = ObjectDeployment.beside(current, current, null);
    ContextInternal before = own.methods().beginDispatch();
    try {
      look.run();
    } finally {
      own.methods().endDispatch(before);
      own.close(Future::succeededFuture);
    }
  }

  /**
   * Checks what the class and the declarations show without an instance. Blocks.
   *
   * @throws Failed with all fields that need a declaration
   */
  public void requireDeclarations() {
    if (hasState()) {
      requireDeclaredFields(type, ClosingCode.of(this, type).refusal());
    }
  }

  /** @param other a further reason to refuse the class; null for none */
  private void requireDeclaredFields(Class<?> of, String other) {
    try {
      ClassDoubts.refuse(of, fields);
    } catch (UnfitField unfit) {
      throw new Failed("TypeError", "the state of " + of.getName() + " cannot be stored: " + unfit.getMessage()
          + (other == null ? "" : ". Also, " + other));
    }
    if (other != null) {
      throw new Failed("TypeError", other);
    }
  }

  /**
   * Looks at the instance of a made-up key, so that a deployment fails before the first call would. Runs the factory.
   *
   * @return a recipe that knows what the instance has shown
   * @throws HoldfastException if no key could be stored. A factory that throws or returns null may be right to refuse
   *     that key
   */
  public Recipe requireStorableKeys() {
    Recipe tried = forKey(key);
    try {
      with(copy -> copy.factory = () -> {
        Object handle = newHandle();
        Object instance = Objects.requireNonNull(keys.instances.apply(key, handle));
        tried.triedType = instance.getClass();
        tried.triedHandle = handle;
        return instance;
      }).new Factory().lookAtTwin(instance -> stateOf(instance, new StateLayouts()).first());
    } catch (HoldfastException unfit) {
      if (!isThrownByUser(unfit)) {
        throw unfit;
      }
    }
    return tried;
  }

  /** The class of its instances, as far as that is known. */
  public Class<?> instanceType() {
    return triedType != null ? triedType : type;
  }

  /** The handle that {@link #requireStorableKeys} has given to an instance; null for none. */
  public Object triedHandle() {
    return triedHandle;
  }

  /**
   * Makes an instance on this thread, gives it a stored state, and closes it. Runs none of its operations, and no
   * hook, because a hook would act on real data: it may send what is overdue.
   *
   * @param stored null for an object that has no state yet
   * @throws HoldfastException if a host could not run the object
   */
  public Trial tryOut(long version, DictValue stored) {
    return tryOut(version, stored, null);
  }

  /** The same for one of many keys. */
  public Trial tryOut(long version, DictValue stored, StateLayouts shared) {
    Object handle = newHandle();
    Object instance = isPerKey() ? newInstanceWith(handle) : newInstance();
    boolean hasRealData = false;
    try {
      if (!hasState()) {
        return new Trial(null, Set.of(), null);
      }
      requireRules(instance, shared);
      InstanceState state = stateOf(instance, shared);
      hasRealData = stored != null;
      DictValue toStore = stored == null ? state.first() : state.take(version, stored);
      return new Trial(toStore, state.unknown(), handle);
    } finally {
      if (!hasRealData || !InstanceRules.flushesOnClose(this, instance)) {
        PlainObject.close(name, instance);
      }
    }
  }

  /** As {@link InstanceRules#require}, but a refusal also lists the fields that need a declaration. */
  public void requireRules(Object instance, StateLayouts shared) {
    try {
      InstanceRules.require(this, instance);
    } catch (Failed broken) {
      try {
        Optional.ofNullable(stateOf(instance, shared)).ifPresent(InstanceState::first);
      } catch (Failed undeclared) {
        throw new Failed("TypeError", broken.arguments().get(0) + ". Also, " + undeclared.arguments().get(0));
      }
      throw broken;
    }
  }
}
