package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryStore;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.CallData;
import io.holdfast.object.ObjectEnvironment;
import io.holdfast.object.loop.Loop;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What the code of a loaded actor may use of its host. */
@ApiStatus.Internal
public interface ActorSite extends ObjectEnvironment {
  String name();

  String key();

  long incarnation();

  @Override
  Loop clock();

  /** Null if no class of its type is deployed. */
  ActorClass actorClass();

  ActorClasses classes();

  /** The schemas that its type has had, the earliest first. It must have a class. */
  default List<ClassSchema> knownSchemas() {
    return classes().schemas().of(actorClass().name());
  }

  ActorHost host();

  /** What is stored. It does not change while an operation runs. */
  ActorData data();

  /** What the calls of a transaction have changed so far, and {@link #data} lacks; null for nothing. */
  Effects draft();

  /** Whether a transaction holds the actor. */
  boolean isInTransaction();

  /** The state as the next call finds it; null for none. */
  default StateSet state() {
    return draft() == null ? data().state() : draft().stateAfter();
  }

  EntryStore entries();

  /** Why no call can run any more; null while they can. */
  HoldfastException whyEnded();

  /** Completes when the turns so far are durable, and fails if they never will be. */
  Future<Void> durable();

  /** How many turns wait behind the one that runs. */
  int queuedTurns();

  /** Throws if code that runs for this cause must not call that actor, because its class is missing. */
  String requireClassOf(String actor, Activation.Cause cause);

  /** Calls an operation that only reads. */
  Future<Value> ask(CallData question);

  /** Completes later, on the loop, in the name of the operation. So its further calls are known as its own. */
  <T> Future<T> inOperation(Future<T> awaited, OperationContext operation);

  /** Runs the task on the loop, after the callbacks of the Future that is being completed. */
  void runAfterCallbacks(Runnable task);

  /**
   * Stores a state that no operation has made, in a turn of its own.
   *
   * @param state is asked in that turn, and gives null for nothing
   * @param stored gets that state, unless there was no room for it
   */
  void storeWithoutCall(Supplier<StateSet> state, Consumer<StateSet> stored);

  /** The error for code that has outlived its operation. Callable from any thread. */
  IllegalStateException late();

  /** Reports that the disk cannot be read, and returns the error for the call. */
  Unavailable unreadable(Throwable why);
}
