package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.BatchedCall.Must;
import io.holdfast.model.BatchedCall.Use;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.Operation;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.CallBatch;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectOperations.BatchCall;
import io.holdfast.value.ListValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the calls of a batch in a transaction, as the code of a method would. The first object, by name, gets the batch
 * and keeps its answer. One thread at a time uses this: the one that brings the answer of the latest call.
 */
@ApiStatus.Internal
public final class BatchRun {
  /** The operation that the first object of a batch is called with. Entrances have another form: {@code host.batch}. */
  public static final String OPERATION = "$batch";
  /** The batch of one object, which every object has. */
  public static final String OF_ONE = "batch";
  /** One turn of a revert. It is the only edit of an operator that a batch takes. */
  public static final String UNDO = "$undo";
  /** What a batch asks for, as the checks of calls need to know it. */
  public static final OperationModel MODEL = TypeModel.of(Declaration.class).operation(OF_ONE);

  private static final Set<String> COMPARISONS = Set.of("==", "!=", "<", "<=", ">", ">=");

  /** No caller sees it. */
  @SharedType(value = "batch", doc = "A batch over several objects.")
  interface Declaration {
    @Operation("Runs the calls.")
    Future<List<Value>> batch(List<BatchedCall> calls);
  }

  private static final class Undo extends PromisedCall {
    Undo(CallData data) {
      super(data);
    }
  }

  private final CallFrame frame;
  private final Call batch;
  private final Consumer<Call> routes;
  private final List<BatchedCall> calls;
  private final Map<String, CallTarget> targets;
  private final Set<Integer> passedOn; // the calls whose results are arguments of later ones
  private final boolean isRevert;
  private final List<Value> results = new ArrayList<>();
  private long weight;

  private BatchRun(CallFrame frame, Consumer<Call> ownObject) {
    this.frame = frame;
    batch = frame.call;
    routes = batch.others() != null ? batch.others() : ownObject;
    calls = callsIn(batch);
    passedOn = calls.stream().flatMap(call -> call.use().stream()).flatMap(List::stream).map(Use::result)
        .collect(Collectors.toSet());
    List<CallTarget> all = targetsOf(calls);
    targets = all.stream().collect(Collectors.toMap(CallTarget::name, target -> target));
    // A revert is worked out from what its actor has stored, so nothing else in the transaction may change that actor.
    isRevert = batch.operation().equals(OPERATION) && frame.isOutermost() && batch.idempotencyKey() == null
        && all.size() == calls.size() && calls.stream().allMatch(call -> call.op().equals(UNDO));
    if (!isRevert) { // which cannot be divided, so it has only the limits of a transaction
      CallBatch.requireFew(calls.size());
    }
    if (batch.operation().equals(OPERATION) && (all.isEmpty() || !all.get(0).name().equals(batch.target().name()))) {
      throw new BadArguments("a batch over several objects is a call of the host; call its operation 'batch'");
    }
  }

  /** Whether the call is a batch, unless its object has a method of that name. */
  public static boolean isOne(Call call) {
    return call.operation().equals(OPERATION) || call.operation().equals(OF_ONE);
  }

  /** Whether the call is part of a batch that reverts each of its actors once, and does nothing else. */
  public static boolean isOfRevert(Call call) {
    return InnerCall.asMade(call) instanceof Undo;
  }

  /** @param ownObject runs an inner call at the batch's own object */
  public static void begin(CallFrame frame, Consumer<Call> ownObject) {
    frame.object.resume(() -> {
      try {
        new BatchRun(frame, ownObject).next();
      } catch (RuntimeException malformed) {
        frame.transaction.batchEnded(frame, null, Failures.of(malformed));
      }
    });
  }

  /**
   * Stands for a client's batch at a further object. That keeps that the batch has run, and what to put back if the
   * client does not receive the answer. Null if the transaction is no such batch.
   */
  public static Call standIn(Transaction transaction, InnerCall first) {
    Call batch = transaction.call;
    return !batch.operation().equals(OPERATION) ? null
        : new PromisedCall(new CallData(first.target(), OF_ONE, Arguments.none(), batch.caller(), batch.deadlineMs(),
            null, null)) {
          @Override
          public boolean confirms() {
            return batch.confirms();
          }
        };
  }

  /** The call as its repeats must match it. Some clients name the incarnations of a batch's objects, and some not. */
  public static Call asCompared(Call call, OperationModel operation) {
    if (operation != MODEL) {
      return call;
    }
    List<BatchedCall> calls = callsIn(call).stream().map(one -> new BatchedCall(one.object(), one.op(),
        Arguments.of(one.args()).size() == 0 ? Value.none() : one.args(), one.use().filter(uses -> !uses.isEmpty()),
        one.must(), Optional.empty())).toList();
    Call compared = new PromisedCall(call.data().asking(call.target(), OF_ONE, arguments(calls)));
    compared.madeBy(call.author());
    return compared;
  }

  private static List<BatchedCall> callsIn(Call batch) {
    return batch.operation().equals(OPERATION) ? callsOf(batch.arguments()) : callsOfOne(batch);
  }

  @SuppressWarnings("unchecked") // what the declaration says
  private static List<BatchedCall> callsOfOne(Call batch) {
    OperationModel operation = ObjectOperations.MODEL.operation(OF_ONE);
    return ((List<BatchCall>) operation.bind(operation.input(batch.arguments()))[0]).stream().map(call ->
        new BatchedCall(batch.target().name(), call.op(), call.args(), Optional.empty(), Optional.empty(),
            Optional.empty(), call.overload())).toList();
  }

  /**
   * The calls of a batch with these arguments.
   *
   * @throws BadArguments when they are malformed
   */
  @SuppressWarnings("unchecked") // what the declaration says
  public static List<BatchedCall> callsOf(Arguments arguments) {
    return (List<BatchedCall>) MODEL.bind(MODEL.input(arguments))[0];
  }

  /** The arguments of a batch with these calls. */
  public static Arguments arguments(List<BatchedCall> calls) {
    return MODEL.arguments(new Object[] {calls});
  }

  /**
   * The objects that these calls mean, by name.
   *
   * @throws BadArguments when they mean two of one name
   */
  public static List<CallTarget> targetsOf(List<BatchedCall> calls) {
    Map<String, CallTarget> targets = new TreeMap<>();
    for (BatchedCall call : calls) {
      targets.merge(call.object(), new CallTarget(call.object(), call.incarnation().orElse(CallTarget.ANY)),
          BatchRun::both);
    }
    return List.copyOf(targets.values());
  }

  private static CallTarget both(CallTarget one, CallTarget other) {
    if (one.incarnation() != CallTarget.ANY && other.incarnation() != CallTarget.ANY && !one.equals(other)) {
      throw new BadArguments("the batch names two incarnations of '" + one.name() + "', of which one is gone; get new "
          + "references by name");
    }
    return one.incarnation() == CallTarget.ANY ? other : one;
  }

  /** The objects that answer a call: several if it is a batch. */
  public static List<String> objectsOf(Call call) {
    return call.target().name().isEmpty() && call.operation().equals("batch")
        ? callsOf(call.arguments()).stream().map(BatchedCall::object).distinct().toList()
        : List.of(call.target().name());
  }

  // ---------------------------------------------------------------- the calls run

  private void next() {
    int index = results.size();
    if (index == calls.size()) {
      ListValue all = new ListValue(results);
      HoldfastException refusal = InnerCall.asMade(batch).refusalOf(all);
      if (refusal == null && frame.isOutermost()) {
        frame.object.keepAnswer(frame.transaction, all, null);
      }
      frame.transaction.batchEnded(frame, all, refusal);
      return;
    }
    BatchedCall call = calls.get(index);
    PromisedCall made;
    try {
      Arguments given = Arguments.of(arguments(call));
      CallData data = new CallData(targets.get(call.object()), call.op(),
          call.overload().map(given::forOverload).orElseGet(() -> CommonNames.forClass(call.op(), given)),
          batch.caller(), batch.deadlineMs(), batch.guard(), batch.origin(), batch.traceOfEffects());
      made = isRevert ? new Undo(data) : new PromisedCall(data);
    } catch (RuntimeException malformed) {
      failAt(index, malformed);
      return;
    }
    made.passesWith(batch.rights());
    made.answer().onComplete(result -> accept(call, result), failure -> failAt(index, failure));
    InnerCall inner = new InnerCall(frame, made, routes, frame.isOutermost() && !passedOn.contains(index)
        ? InnerCall.Role.FOR_CLIENT : InnerCall.Role.OF_BATCH);
    inner.index = index;
    frame.transaction.submit(inner);
  }

  private void accept(BatchedCall call, Value result) {
    try {
      weight = CallBatch.weightWith(result, weight);
      call.must().ifPresent(must -> require(must, result));
    } catch (RuntimeException unmet) {
      failAt(results.size(), unmet);
      return;
    }
    results.add(result);
    try {
      next();
    } catch (RuntimeException | Error e) { // nobody else would let the objects go
      frame.transaction.batchEnded(frame, null, Failures.of(e));
    }
  }

  private void failAt(int index, Throwable why) {
    BatchedCall call = calls.get(index);
    String what = Names.isAnonymous(call.object()) || !batch.operation().equals(OPERATION) ? call.op()
        : call.object() + "." + call.op();
    frame.transaction.batchEnded(frame, null, isRevert ? Failures.of(why) // its operator knows of no batch
        : CallBatch.prefixed(CallBatch.place(index, calls.size(), what), Failures.of(why)));
  }

  /** With the results of earlier calls in their places. */
  private Value arguments(BatchedCall call) {
    if (call.use().isEmpty() || call.use().get().isEmpty()) {
      return call.args();
    }
    if (!(call.args() instanceof ListValue given)) {
      throw new BadArguments("'use' needs 'args' by position, with None in place of each result");
    }
    List<Value> arguments = new ArrayList<>(given.items());
    for (Use use : call.use().get()) {
      if (use.argument() < 0 || use.argument() >= arguments.size() || use.result() < 0
          || use.result() >= results.size()) {
        throw new BadArguments("'use' names argument " + use.argument() + " of " + arguments.size() + " and result "
            + use.result() + " of " + results.size() + " so far; both count from 0");
      }
      arguments.set(use.argument(), results.get(use.result()));
    }
    return new ListValue(arguments);
  }

  private static void require(Must must, Value result) {
    if (!COMPARISONS.contains(must.be())) {
      throw new BadArguments("'must' compares with ==, !=, <, <=, > or >=, not '"
          + HoldfastException.shortened(must.be()) + "'");
    }
    boolean holds;
    try {
      holds = Ordering.test(result, must.be(), must.value());
    } catch (UnsuitableValue e) {
      throw new BadArguments("'must' cannot compare the result: " + e.getMessage());
    }
    if (!holds) {
      throw new Failed("RequirementError", "the result is " + HoldfastException.shortened(result.toString())
          + ", but must be " + must.be() + " " + HoldfastException.shortened(must.value().toString())
          + "; the batch changed nothing");
    }
  }
}
