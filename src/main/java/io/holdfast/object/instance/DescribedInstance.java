package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An instance of a plain class with a {@link StateForm}. After each operation that may have changed the instance, even
 * one that failed, its state is read. If it differs it becomes a fact before the call is answered. If it cannot be
 * kept, the instance gets its last state back and the call fails.
 *
 * <p>Each fact holds the whole state. So a replay only remembers the last fact, and the instance takes that state when
 * it begins to serve. A state of an earlier version of the class is converted only when the object is called: until
 * then, a host that still has the earlier class can take over.
 */
@ApiStatus.Internal
public class DescribedInstance extends PlainObject<DescribedInstance.StateFact> {
  public sealed interface StateFact permits StateBecame {
  }

  /** @param version the {@code StateVersion} of the class that had the state */
  public record StateBecame(long version, DictValue state) implements StateFact {
  }

  /**
   * The result of reading the instance's state.
   *
   * @param changed the state, if it differs from the last one; otherwise null
   * @param refused why the call fails although it ran; otherwise null
   */
  private record Look(DictValue changed, HoldfastException refused) {
  }

  private final StateModel form;
  private StateBecame kept; // null before the first fact

  // Used only by the thread that runs the class: the object's own, or one worker at a time.
  private Written known; // the last state that was read
  private boolean isConverted; // the journal has that state in the form of an earlier version
  private volatile boolean lacksState; // the instance has yet to take the kept state
  private volatile Unavailable lost; // why the instance's state is unknown; null while it is known
  private Look look; // what a worker has read; the object takes it with the result

  /** @throws HoldfastException when the first state cannot be kept */
  DescribedInstance(Object instance, StateModel form) {
    super(instance);
    this.form = form;
    known = form.requireStorable(read());
  }

  // ---------------------------------------------------------------- facts

  @Override
  protected void apply(StateFact fact) {
    kept = (StateBecame) fact; // the operation itself has changed the instance
  }

  @Override
  protected Stream<StateFact> snapshot() {
    return Stream.ofNullable(kept);
  }

  @Override
  protected void begins() {
    lacksState = kept != null;
    if (kept == null) {
      commit(new StateBecame(form.version(), known.parts())); // a later version of the class may start with another
    } else if (kept.version() >= form.version() && onWorker) {
      host().runOnWorker(this::takeOver);
    } else if (kept.version() >= form.version()) {
      takeOver();
    }
  }

  /** Gives the instance the kept state, unless it has it. @return why it cannot take it; null if it has it now */
  private Unavailable takeOver() {
    if (!lacksState) {
      return null;
    }
    try {
      restore(kept.version(), kept.state());
      isConverted = kept.version() != form.version();
      known = form.requireStorable(read());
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
  Callable<Object> step(OperationModel operation, Arguments arguments) {
    Callable<Object> run = super.step(operation, arguments);
    look = null;
    return () -> {
      requireState();
      Future<?> later = null;
      try {
        Object result = run.call();
        later = result instanceof Future<?> future ? future : null;
        return result;
      } finally {
        if (later == null && !operation.reads()) {
          look = look();
        }
      }
    };
  }

  @Override
  Future<Object> ranLater(OperationModel operation, Future<?> later) {
    if (operation.reads()) {
      return super.ranLater(operation, later);
    }
    return later.transform(done -> host().runOnWorker(() -> look = look())
        .transform(looked -> done.succeeded() ? Future.succeededFuture((Object) done.result())
            : Future.failedFuture(done.cause())));
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    if (operation.reads() || lacksState) {
      return null;
    }
    Look found = look == null ? look() : look;
    look = null;
    if (lost != null) {
      throw breakBecause("putting back", lost);
    }
    running().markFacts(); // a repeat must not run it again: it may have effects outside its state
    if (found.changed() != null) {
      commit(new StateBecame(form.version(), found.changed()));
    }
    return found.refused();
  }

  private Look look() {
    try {
      Written state = form.writeOf((StateForm<?>) instance, known);
      if (state.isSameAs(known) && !isConverted) {
        return new Look(null, null);
      }
      known = form.requireStorable(state);
      isConverted = false;
      return new Look(state.parts(), null);
    } catch (HoldfastException unkept) {
      putBack();
      String message = "the call ran, but its changes were taken back: " + unkept.getMessage();
      return new Look(null, unkept instanceof Failed failed ? new Failed(failed.type(), message)
          : HoldfastException.of(unkept.code(), message));
    }
  }

  private void putBack() {
    try {
      restore(form.version(), known.parts());
    } catch (Unavailable e) {
      lost = e;
    }
  }

  // ---------------------------------------------------------------- the state

  private Written read() {
    return form.write(((StateForm<?>) instance)::state);
  }

  @SuppressWarnings("unchecked") // the record is that of its state()
  private void restore(long version, DictValue parts) {
    StateForm<Record> described = (StateForm<Record>) instance;
    form.read(version, parts, described::upgrade, state -> described.restore((Record) state));
  }
}
