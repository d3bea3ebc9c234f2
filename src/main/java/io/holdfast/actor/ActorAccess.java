package io.holdfast.actor;

import io.holdfast.actor.code.EntryForm;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.actor.scope.KeyScope;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * How the host reaches the members of an {@link Actor} or a {@link Self}. Those of an actor cannot be public, because
 * in a nested subclass they would hide the members of the classes around it.
 */
@ApiStatus.Internal
public final class ActorAccess {
  /** Null unless this thread runs a factory. */
  static final ThreadLocal<Vertx> FOR_CONSTRUCTOR = new ThreadLocal<>();

  private ActorAccess() {
  }

  public static Actor<?> make(Supplier<Actor<?>> factory, Vertx vertx) {
    FOR_CONSTRUCTOR.set(vertx);
    try {
      Actor<?> made = factory.get();
      made.vertx = vertx; // the factory may have made it earlier
      return made;
    } finally {
      FOR_CONSTRUCTOR.set(null); // after remove(), each load would make a weak reference, and clear it
    }
  }

  public static void belongTo(Actor<?> actor, ActorScope scope) {
    actor.belongTo(scope);
  }

  public static Object initial(Actor<?> actor) {
    return actor.initial();
  }

  public static StateModel.Upgrade upgradeOf(Actor<?> actor) {
    return actor::upgrade;
  }

  public static void refused(Actor<?> actor, ObjectCall call, HoldfastException error) {
    actor.refused(call, error);
  }

  public static Map<String, EntryForm> entriesOf(Actor<?> actor) {
    return actor.declaredEntries();
  }

  public static Map<String, EntryForm> entriesOf(Self<?> self) {
    return self.declaredEntries();
  }

  /** Takes what the factory of a key was given: its {@link Self}, or null. */
  public static Map<String, EntryForm> entriesOfHandle(Object handle) {
    return handle instanceof Self<?> self ? self.declaredEntries() : Map.of();
  }

  /** Returns a handle that fails each use until it {@link #belongTo(Self, KeyScope) belongs to a key}. */
  public static <T> Self<T> newSelf(Class<T> declaration, String key) {
    return new Self<>(declaration, key);
  }

  public static void belongTo(Self<?> self, KeyScope scope) {
    self.belongTo(scope);
  }

  public static Runnable enter(TaskRun run, ContextInternal context) {
    return new TaskContext(run).enter(context);
  }

  /** The copy gets entries of its own, so that they refuse an earlier operation's code as its methods do. */
  public static Actor<?> copy(Actor<?> instance, ClassValue<Field[]> references) {
    Actor<?> copy = instance.shallowCopy();
    Field[] all = instance.declaredEntries().isEmpty() ? null : references.get(instance.getClass());
    try {
      for (int i = 0; all != null && i < all.length; i++) {
        if (all[i].get(copy) instanceof Entries<?, ?> entries && entries.owner == instance) {
          all[i].set(copy, new Entries<>(copy, entries.name));
        }
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible", e);
    }
    return copy;
  }
}
