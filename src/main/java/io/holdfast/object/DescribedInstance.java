package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * An instance of a plain class with a {@link StateForm}. After each operation that may have changed the instance, even
 * one that failed, its state is read. If it differs it becomes a fact before the call is answered. If it cannot be
 * kept, the instance gets its last state back and the call fails.
 *
 * <p>Each fact holds the whole state. So a replay only remembers the last fact, and the instance takes that state when
 * it begins to serve, converting it if an earlier version of the class wrote it.
 */
final class DescribedInstance extends PlainObject<DescribedInstance.StateFact> {
  /** The largest state, in bytes of JSON. Each change writes all of it. */
  static final int MOST_STATE_BYTES = 1 << 20;

  sealed interface StateFact permits StateBecame {
  }

  /** @param version the {@code StateVersion} of the class that had the state */
  record StateBecame(long version, DictValue state) implements StateFact {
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
  private DictValue known; // the last state that was read
  private byte[] written; // the same as JSON, to compare: 1 and 1.0 are equal values but different states
  private volatile IllegalStateException lost; // why the instance's state is unknown; null while it is known

  private Look look; // what a worker has read; the object takes it with the result

  /** @throws HoldfastException when the first state cannot be kept */
  DescribedInstance(Object instance, StateModel form) {
    super(instance);
    this.form = form;
    DictValue state = read();
    written = checked(state);
    known = state;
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
    if (kept == null) {
      commit(new StateBecame(form.version(), known)); // a later version of the class may start with another state
    } else if (!onWorker) {
      takeOver();
      begun();
    } else {
      turn().live().host.runOnWorker(() -> {
        takeOver();
        return null;
      }).onComplete(done -> turn().next(this::begun));
    }
  }

  /** Does not throw: {@link #requireKnown} reports a failure. */
  private void takeOver() {
    try {
      form.restore(instance, kept.version(), kept.state());
      DictValue state = kept.version() == form.version() ? kept.state() : read();
      written = checked(state);
      known = state;
    } catch (IllegalStateException | HoldfastException e) {
      lost = new IllegalStateException(e.getMessage() + "; the kept state is unchanged: start the host with a "
          + "class that can take it", e);
    }
  }

  /** Writes a converted state as a fact of this version, unless a call has already written a later state. */
  private void begun() {
    requireKnown("bringing back");
    if (kept.version() != form.version()) {
      commit(new StateBecame(form.version(), known));
    }
  }

  /** Breaks the object if its state is unknown. */
  private void requireKnown(String what) {
    IllegalStateException why = lost;
    if (why != null) {
      throw turn().live().breakBecause(what, why);
    }
  }

  // ---------------------------------------------------------------- operations

  @Override
  Callable<Object> step(OperationModel operation, Arguments arguments) {
    Callable<Object> run = super.step(operation, arguments);
    look = null;
    return () -> {
      if (lost != null) {
        throw lost;
      }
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
    return later.transform(done -> turn().live().host.runOnWorker(() -> look = look())
        .transform(looked -> done.succeeded() ? Future.succeededFuture((Object) done.result())
            : Future.failedFuture(done.cause())));
  }

  @Override
  HoldfastException ran(OperationModel operation) {
    requireKnown("bringing back");
    if (operation.reads()) {
      return null;
    }
    Look found = look == null ? look() : look;
    look = null;
    requireKnown("putting back");
    turn().current().markFacts(); // a repeat must not run it again: it may have effects outside its state
    if (found.changed() != null) {
      commit(new StateBecame(form.version(), found.changed()));
    }
    return found.refused();
  }

  private Look look() {
    try {
      DictValue state = read();
      byte[] json = json(state);
      if (Arrays.equals(json, written)) {
        return new Look(null, null);
      }
      written = checked(state, json);
      known = state;
      return new Look(state, null);
    } catch (HoldfastException unkept) {
      putBack();
      String message = "the call ran, but its changes were taken back: " + unkept.getMessage();
      return new Look(null, unkept instanceof Failed failed ? new Failed(failed.type(), message)
          : HoldfastException.of(unkept.code(), message));
    }
  }

  private void putBack() {
    try {
      form.restore(instance, form.version(), known);
    } catch (IllegalStateException e) {
      lost = e;
    }
  }

  // ---------------------------------------------------------------- the state

  private DictValue read() {
    try {
      return form.read(instance);
    } catch (RuntimeException | Error e) {
      throw cannotBeTold(e);
    }
  }

  private byte[] checked(DictValue state) {
    return checked(state, json(state));
  }

  /** @throws HoldfastException when the state is too large or cannot be read back */
  private byte[] checked(DictValue state, byte[] json) {
    if (json.length > MOST_STATE_BYTES) {
      throw new TooLarge("the state of " + form.type().getName() + " has " + json.length + " bytes as JSON, and the "
          + "limit is " + MOST_STATE_BYTES + "; keep less in one object, or use a dict or list for large data");
    }
    try {
      form.requireReadable(state);
    } catch (RuntimeException | Error e) {
      throw cannotBeTold(e);
    }
    return json;
  }

  /** The state as JSON, nested as deep as in its fact so that the limit on nesting is met here. */
  private byte[] json(DictValue state) {
    try {
      return ValueJson.toBytes(new ListValue(List.of(Value.list(state))));
    } catch (RuntimeException | Error e) {
      throw cannotBeTold(e);
    }
  }

  private Failed cannotBeTold(Throwable why) {
    String reason = why instanceof StackOverflowError ? "it contains itself or is nested too deep" : String.valueOf(
        why instanceof IllegalArgumentException || why instanceof IllegalStateException ? why.getMessage() : why);
    return new Failed("TypeError", "the state of " + form.type().getName() + " cannot be kept: " + reason
        + "; change what state() returns");
  }
}
