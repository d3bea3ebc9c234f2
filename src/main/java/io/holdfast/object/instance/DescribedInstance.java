package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.SinceProtocol;
import io.holdfast.journal.format.Verbatim;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.instance.InstanceState.Look;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An instance of a plain class with an {@link InstanceState}. After each operation that may have changed the instance,
 * even one that failed, its state is read. If it differs it becomes a fact before the call is answered. If it cannot be
 * kept, the instance gets its last state back and the call fails.
 *
 * <p>A replay only follows the {@link KeptState}, and the instance takes that when it begins to serve. A state of an
 * earlier version of the class is converted only when the object is called.
 */
@ApiStatus.Internal
public class DescribedInstance extends PlainObject<DescribedInstance.StateFact> {
  public sealed interface StateFact permits StateBecame, StateEdited {
  }

  /** @param version the {@code StateVersion} of the class that had the state; 0 if the state is its fields */
  public record StateBecame(long version, @Verbatim DictValue state) implements StateFact {
  }

  /**
   * The next state of the same version, made from the JSON of the last one.
   *
   * @param steps three numbers each: take so many of the added bytes, then copy from this position so many old ones
   * @param checksum the CRC-32C of the result
   */
  @SinceProtocol(7)
  public record StateEdited(List<Long> steps, BytesValue added, long checksum) implements StateFact {
  }

  InstanceState state; // null if the instance has none
  final KeptState kept = new KeptState();
  private DictValue first; // null once the object has begun
  private volatile boolean lacksState; // the instance has yet to take the kept state

  /** @throws HoldfastException when the first state cannot be kept */
  DescribedInstance(Object instance, StateModel form) {
    super(instance);
    state = new FormState(instance, form);
    first = state.first();
  }

  /** An object that gets its instance later. */
  DescribedInstance() {
  }

  // ---------------------------------------------------------------- facts

  @Override
  protected void apply(StateFact fact) {
    kept.apply(fact); // the operation itself has changed the instance
  }

  @Override
  protected Stream<StateFact> snapshot() {
    return Stream.ofNullable(kept.whole());
  }

  /** Commits the state, or its edit. Watchers get the whole state in both cases. */
  void store(StateBecame next) {
    // Without their classes, tools can combine the facts of standing objects only.
    boolean mayEdit = isMarkedStanding() && host().journal().durable();
    StateEdited edit = mayEdit ? kept.editTo(next) : null;
    if (edit == null) {
      commit(next);
    } else {
      commitShownAs(edit, next);
    }
    kept.wasWritten(next, mayEdit);
  }

  @Override
  protected void begins() {
    super.begins();
    state.scope = references.scopeOfState();
    StateBecame stored = kept.whole();
    lacksState = stored != null;
    if (stored == null) {
      store(new StateBecame(state.version(), first)); // a later version of the class may start with another
    } else if (stored.version() >= state.version() && onWorker) {
      host().runOnWorker(this::takeOver);
    } else if (stored.version() >= state.version()) {
      takeOver();
    }
    first = null;
  }

  /**
   * Gives the instance the kept state, unless it has it.
   *
   * @return why it cannot take it; null if it has it now
   */
  private Unavailable takeOver() {
    if (!lacksState) {
      return null;
    }
    try {
      state.scope.apply(() -> state.take(kept.whole().version(), kept.whole().state()));
    } catch (HoldfastException unfit) {
      host().stateIsUnfit(unfit.getMessage());
      return new Unavailable("'" + objectName() + "' cannot be used at this host: " + unfit.getMessage());
    }
    lacksState = false;
    host().stateIsUnfit(null);
    return null;
  }

  private void requireState() {
    Unavailable unfit = takeOver();
    if (unfit != null) {
      throw unfit;
    }
  }

  @Override
  protected void closed() {
    super.closed();
    host().stateIsUnfit(null);
  }

  // ---------------------------------------------------------------- operations

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) throws Throwable {
    if (!onWorker) {
      requireState();
    }
    return super.perform(operation, arguments);
  }

  @Override
  Callable<Object> step(OperationModel operation, Object target, Arguments arguments, ReferenceScope scope) {
    Callable<Object> run = super.step(operation, target, arguments, scope);
    InstanceState own = state;
    if (own == null || own.beforeLook != null) { // a WatchedCall reads that state itself
      return run;
    }
    own.ahead = null;
    return () -> {
      requireState();
      Future<?> later = null;
      try {
        Object result = run.call();
        later = result instanceof Future<?> future ? future : null;
        return result;
      } finally {
        if (later == null && !operation.reads()) {
          own.lookAhead();
        }
      }
    };
  }

  @Override
  Function<Future<?>, Future<Object>> afterFuture(OperationModel operation) {
    InstanceState own = state;
    if (operation.reads() || own == null) {
      return super.afterFuture(operation);
    }
    return later -> later.transform(done -> host().runOnWorker(Executors.callable(own::lookAhead))
        .transform(looked -> done.succeeded() ? Future.succeededFuture((Object) done.result())
            : Future.failedFuture(done.cause())));
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    if (operation.reads() || lacksState) {
      return null;
    }
    Look found = state.ahead == null ? state.look() : state.ahead;
    state.ahead = null;
    if (found.refused() != null) {
      references.takeBack();
    }
    if (found.lost() != null) {
      stateIsLost(found.lost());
    }
    running().markFacts(); // a repeat must not run it again: it may have effects outside its state
    if (found.changed() != null) {
      store(new StateBecame(state.version(), found.changed()));
    }
    return found.refused();
  }

  /** The instance has a state that is not the stored one. */
  void stateIsLost(HoldfastException why) {
    throw breakBecause("putting back", why);
  }
}
