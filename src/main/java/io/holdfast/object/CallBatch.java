package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.object.ObjectOperations.BatchCall;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.paging.PagedObject;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Several calls of one object in one turn: all take effect, or none. Facts are applied as in any turn while the type
 * says how each is undone ({@link SharedObject#undo}). When it does not say so of one, those before it are undone, and
 * all calls run again on a copy of the object. Only if they succeed there does the object itself get their facts.
 */
@ApiStatus.Internal
public final class CallBatch {
  static final int MOST_CALLS = 1_000;
  /** Facts of the snapshot that an object may have to be copied. */
  static final int MOST_COPIED_FACTS = 10_000;
  /** Of all results together, see {@link Weight}: a thousand calls might each ask for all there is. */
  static final long HEAVIEST_RESULTS = 16 << 20;
  /** Meanwhile every other object of its event loop stands still, and as long again when it is undone. */
  static final long LONGEST_MS = 2_000;

  private final LiveObject live;
  private final Turn turn;
  private final long beganMs;
  private final boolean beganShortOfMemory;
  private boolean needsCopy;
  private SharedObject<?> copy; // null while the calls run on the object itself
  private final List<Object> factsOfCopy = new ArrayList<>();

  private BatchStep running;

  /** @param forCaller whether the caller alone gets the result: what it contains goes back if it is not received */
  private record BatchStep(OperationModel operation, Arguments arguments, boolean forCaller) {
  }

  /** @throws BadArguments when the object takes no batch */
  public CallBatch(LiveObject live, Turn turn) {
    if (live.object instanceof UserObject<?> code) {
      throw code.takesNoBatch(live.name);
    }
    this.live = live;
    this.turn = turn;
    beganMs = turn.nowMs();
    beganShortOfMemory = live.host.shortOfMemory();
  }

  /**
   * Runs the calls in their order, in the name of the call that is current.
   *
   * @return their results
   * @throws HoldfastException as the call that failed, or that may not run; the object is as it was
   */
  List<Value> run(List<BatchCall> calls) {
    List<BatchStep> steps = steps(calls);
    begin();
    List<Value> results;
    try {
      results = perform(live.object, steps);
      if (results == null) {
        copy = copied();
        copy.attach(turn);
        results = perform(copy, steps);
      }
    } finally {
      turn.batch(null);
      if (copy != null) {
        copy.closed();
      }
    }
    factsOfCopy.forEach(turn::commit);
    return results;
  }

  /** From now on, what the present call does is part of the batch. */
  public void begin() {
    live.object.catchUp(); // what is due by now is not the batch's, and is not undone with it
    turn.beginUndoable();
    turn.batch(this);
  }

  /**
   * Runs one call of a transaction.
   *
   * @param done how many calls of its batch have run; 0 if it is in none
   * @param forCaller whether the client alone gets its result
   */
  public Value run(String operation, Arguments arguments, int done, boolean forCaller) throws Throwable {
    BatchStep step = step(operation, arguments, forCaller);
    requireTimeAndMemory(done, step.operation());
    Value result = null;
    Throwable failure = null;
    try {
      result = perform(live.object, step);
    } catch (Throwable e) {
      failure = e;
    }
    if (needsCopy) { // also when the operation has caught what said so
      throw new BadArguments("'" + live.name + "' cannot undo this operation, so it takes no batch with other objects, "
          + "and no call from a transaction; call it alone, or send it as a message");
    } else if (failure != null) {
      throw failure;
    }
    return result;
  }

  // ---------------------------------------------------------------- what may not run is refused before anything does

  private List<BatchStep> steps(List<BatchCall> calls) {
    requireFew(calls.size());
    List<BatchStep> checked = new ArrayList<>(calls.size());
    for (int i = 0; i < calls.size(); i++) {
      BatchCall call = calls.get(i);
      try {
        checked.add(step(call.op(), Arguments.of(call.args()), true));
      } catch (HoldfastException refused) {
        throw prefixed(place(i, calls.size(), call.op()), refused);
      }
    }
    return checked;
  }

  /** @throws TooLarge when a batch cannot have so many calls */
  public static void requireFew(int calls) {
    if (calls > MOST_CALLS) {
      throw new TooLarge("a batch has at most " + MOST_CALLS + " calls, not " + calls + "; send several");
    }
  }

  private BatchStep step(String name, Arguments arguments, boolean forCaller) {
    if (ObjectOperations.MODEL.find(name) != null && live.type.model().find(name) == null) {
      throw new BadArguments("a batch takes operations of the object's type only; call this one alone");
    }
    OperationModel operation = live.type.model().operation(name);
    if (operation.grows()) {
      live.requireRoomToGrow("the batch");
    }
    return new BatchStep(operation, arguments, operation.answersWithData() && forCaller);
  }

  // ---------------------------------------------------------------- running

  /** @return null when it has to be done on a copy */
  private List<Value> perform(SharedObject<?> object, List<BatchStep> steps) {
    List<Value> results = new ArrayList<>(steps.size());
    long weight = 0;
    Runnable restore = live.pager == null ? null : ((PagedObject) object).checkpoint();
    for (int i = 0; i < steps.size(); i++) {
      OperationModel operation = steps.get(i).operation();
      HoldfastException failure = null;
      try {
        requireTimeAndMemory(i, operation);
        Value result = perform(object, steps.get(i));
        weight = weightWith(result, weight);
        results.add(result);
      } catch (PageFault fault) { // the whole batch runs again
        turn.undo();
        restore.run();
        throw fault;
      } catch (Throwable e) {
        failure = Failures.of(e);
      }
      boolean beginsAgain = needsCopy && copy == null; // also when the operation has caught what said so
      if (failure != null || beginsAgain) {
        live.requireAlive(); // when a fact could not be applied there is no state to go back to
        turn.undo();
      }
      if (beginsAgain) {
        return null;
      } else if (failure != null) {
        throw prefixed(place(i, steps.size(), operation.name()), failure);
      }
    }
    return results;
  }

  /** @throws TooLarge when the results weigh too much with this one */
  public static long weightWith(Value result, long before) {
    long weight = before + Weight.of(List.of(result), HEAVIEST_RESULTS);
    if (weight >= HEAVIEST_RESULTS) {
      throw new TooLarge("the results of the batch take more than " + HEAVIEST_RESULTS + " bytes up to here, the "
          + "limit; ask for less in one batch");
    }
    return weight;
  }

  /**
   * What one call costs is bounded by the object, but a thousand of them might each sort a million items; and until the
   * last has run all that they replace is kept, so that it can be put back.
   */
  private void requireTimeAndMemory(int done, OperationModel next) {
    if (done == 0) {
      return; // by itself it would run, too
    }
    long tookMs = live.host.clock().nowMs() - beganMs;
    if (tookMs >= LONGEST_MS) {
      throw new TooLarge("the " + done + " calls before it have taken " + tookMs + " ms, and a batch takes at most "
          + LONGEST_MS + "; send smaller ones");
    }
    if (!beganShortOfMemory && !next.reads() && live.host.shortOfMemory()) {
      throw new Unavailable("the host's memory is nearly full, which it was not before the batch; send smaller ones, "
          + "or give the host a larger heap (-Xmx)");
    }
  }

  private Value perform(SharedObject<?> object, BatchStep step) throws Throwable {
    running = step;
    Object answer = object.run(step.operation(),
        object.input(step.operation(), step.arguments(), object.turn().current().caller()));
    if (answer instanceof Future<?> future) {
      if (future.failed()) {
        throw future.cause();
      }
      if (!future.succeeded()) {
        throw new BadArguments("this operation answers later, so it cannot be part of a batch; call it alone");
      }
      answer = future.result();
    }
    try {
      return step.operation().resultValue(answer);
    } catch (ResultLimit.Oversized e) {
      throw e.afterUndoOf(step.operation().name());
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", "it gave a result that has no value: " + e.getMessage());
    }
  }

  /** Milliseconds on the host's clock. Time stands still in a batch, so that nothing becomes due in the middle. */
  long beganMs() {
    return beganMs;
  }

  boolean isOnCopy() {
    return copy != null;
  }

  /** An operation commits a fact. @return whether the object itself has to apply it */
  boolean add(Object fact) {
    if (copy != null) {
      copy.applyFact(fact);
      factsOfCopy.add(fact);
      return false;
    }
    Runnable undo = needsCopy ? null : live.object.undoOf(fact);
    if (undo == null) {
      needsCopy = true;
      throw new IllegalStateException("this type cannot undo " + fact.getClass().getSimpleName()
          + "; the batch begins again on a copy");
    }
    turn.noteUndo(fact, undo, running.forCaller());
    return true;
  }

  private SharedObject<?> copied() {
    if (live.options.now().entries().size() != live.type.options().size()) {
      throw new BadArguments("'" + live.name + "' was deployed as an instance, and its type cannot undo its "
          + "facts, so it takes no batch; make the calls one by one");
    }
    SharedObject<?> made = live.type.create(live.options.now());
    for (int i = 0; i < Math.min(made.lines().size(), live.object.lines().size()); i++) {
      made.lines().get(i).standFor(live.object.lines().get(i));
    }
    int[] left = {MOST_COPIED_FACTS};
    live.object.snapshot().limit(MOST_COPIED_FACTS + 1L).forEach(fact -> {
      if (left[0]-- == 0) {
        throw new TooLarge("'" + live.name + "' has more than " + MOST_COPIED_FACTS + " facts in its snapshot, "
            + "the limit for a batch of a type that cannot undo its facts; make the calls one by one");
      }
      made.applyFact(fact);
    });
    return made;
  }

  // ---------------------------------------------------------------- failures

  public static String place(int index, int size, String operation) {
    return "call " + (index + 1) + " of " + size + " of the batch, '"
        + (operation.length() <= 60 ? operation : operation.substring(0, 60) + "…") + "': ";
  }

  public static HoldfastException prefixed(String place, HoldfastException failure) {
    return failure instanceof Failed failed
        ? new Failed(failed.type(), place + failed.getMessage(), failed.arguments(), failed.remoteStack(), null,
            failed.superclasses(), failed.attributes())
        : failure.reworded(place + failure.getMessage());
  }
}
