package io.holdfast.object.batch;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.format.BatchRecord;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.model.Arguments;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.BatchedCall.Must;
import io.holdfast.model.BatchedCall.Use;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.object.CallBatch;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectOperations.BatchCall;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.paging.PageFault;
import io.holdfast.value.ListValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * A batch over several objects: one turn of all of them. All of its calls take effect, or none.
 *
 * <p>The first object, by name, gets the call and keeps its answer. The others join in the order of their names, so no
 * two batches wait for each other. An object that has joined runs nothing else until the batch is over. Each call runs
 * on the event loop of its object. What all of them changed goes to the journal as one record.
 *
 * <p>The batch is at one place at a time: it goes from event loop to event loop, and takes its fields along.
 */
@ApiStatus.Internal
public final class JointTurn extends JoinCall {
  /** The operation that the first object of a batch is called with. Entrances have another form: {@code host.batch}. */
  public static final String OPERATION = "$batch";

  private static final Set<String> COMPARISONS = Set.of("==", "!=", "<", "<=", ">", ">=");

  private final Call original;
  private final Function<CallTarget, Future<ObjectVerticle>> objects;
  private final List<BatchedCall> calls;
  private final Set<Integer> passedOn; // the calls whose results are arguments of later ones
  private final List<CallTarget> targets; // in the order in which they join
  private final List<BatchMember> members = new ArrayList<>(2);
  private final Map<String, BatchMember> byName = new HashMap<>(4);
  private final List<Value> results = new ArrayList<>();
  private long weight;
  private volatile Future<?> seenKept = Future.succeededFuture(); // the states in which the other objects joined

  /** Another object joins. */
  private final class Another extends JoinCall {
    private boolean joined;

    Another(CallData data) {
      super(data);
    }

    @Override
    public void joined(BatchMember member) {
      if (!isAnswered()) { // else the object has ended, and the batch has been given up
        joined = true;
        Future<Void> kept = member.earlierTurnsKept();
        if (!kept.succeeded()) {
          seenKept = Future.all(seenKept, kept);
        }
        add(member);
      }
    }

    @Override
    public boolean confirms() {
      return JointTurn.this.confirms();
    }

    @Override
    protected void answered(Value result, HoldfastException failure) {
      if (!joined) {
        giveUp(failure != null ? failure : new Unknown("the batch has run before, and its answer was lost with the "
            + "object '" + targets.get(0).name() + "', which was made again since"));
      }
    }
  }

  /**
   * @param original the call that the first object got; it is answered as this one
   * @param objects finds an object that lives on this host; fails if none does
   * @throws BadArguments when the calls are malformed
   */
  public JointTurn(Call original, Function<CallTarget, Future<ObjectVerticle>> objects) {
    super(original.data());
    this.original = original;
    this.objects = objects;
    calls = callsOf(original.arguments());
    CallBatch.requireFew(calls.size());
    passedOn = calls.stream().flatMap(call -> call.use().stream()).flatMap(List::stream).map(Use::result)
        .collect(Collectors.toSet());
    targets = targetsOf(calls);
    if (targets.isEmpty() || !targets.get(0).name().equals(original.target().name())) {
      throw new BadArguments("a batch over several objects is a call of the host; call its operation 'batch'");
    }
    original.onCancel(this::cancel);
  }

  /** The calls of a batch with these arguments. @throws BadArguments when they are malformed */
  @SuppressWarnings("unchecked") // what the declaration says
  public static List<BatchedCall> callsOf(Arguments arguments) {
    return (List<BatchedCall>) MODEL.bind(MODEL.input(arguments))[0];
  }

  /** The arguments of a batch with these calls. */
  public static Arguments arguments(List<BatchedCall> calls) {
    return MODEL.arguments(new Object[] {calls});
  }

  /** The objects that these calls mean, by name. @throws BadArguments when they mean two of one name */
  public static List<CallTarget> targetsOf(List<BatchedCall> calls) {
    Map<String, CallTarget> targets = new TreeMap<>();
    for (BatchedCall call : calls) {
      targets.merge(call.object(), new CallTarget(call.object(), call.incarnation().orElse(CallTarget.ANY)),
          JointTurn::both);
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

  @Override
  public HoldfastException refusalOf(Value result) {
    return original.refusalOf(result);
  }

  @Override
  public boolean mayHaveCopies() {
    return original.mayHaveCopies();
  }

  @Override
  public boolean confirms() {
    return original.confirms();
  }

  @Override
  public void toConfirm() {
    super.toConfirm();
    original.toConfirm();
  }

  /** A batch without a record has waited for the first object only. It must not be a dirty read of the others. */
  @Override
  protected void answered(Value result, HoldfastException failure) {
    if (madeFacts()) {
      original.markFacts();
      answerOriginal(result, failure);
    } else {
      seenKept.onComplete(seen -> answerOriginal(result, seen.succeeded() ? failure : new Unavailable(
          "the journal could not confirm the state that the batch saw: " + seen.cause().getMessage()
          + ". The batch changed nothing; repeat it")));
    }
  }

  private void answerOriginal(Value result, HoldfastException failure) {
    if (failure == null) {
      original.succeed(result);
    } else {
      original.fail(failure);
    }
  }

  // ---------------------------------------------------------------- the objects join

  @Override
  public void joined(BatchMember first) {
    if (!isAnswered()) {
      add(first);
    }
  }

  private void add(BatchMember member) {
    byName.put(targets.get(members.size()).name(), member);
    members.add(member);
    run(member);
  }

  private void joinNext() {
    CallTarget target = targets.get(members.size());
    objects.apply(target).onSuccess(next -> ask(next, target))
        .onFailure(e -> giveUp(HoldfastException.ofCallNotMade(e)));
  }

  private void ask(ObjectVerticle next, CallTarget target) {
    String name = target.name();
    try {
      if (next.runtime().isOfPlainClass()) { // it may be waiting for an object that the batch holds
        throw new BadArguments("'" + name + "' is an object of a plain class or of a worker, whose changes cannot be "
            + "undone, so it takes no batch; call it alone");
      } else if (next.lasts() != members.get(0).isDurable()) {
        throw new BadArguments("'" + name + "' and '" + target().name() + "' cannot be in one batch: the journal keeps "
            + "only one of them, so the other would be lost alone. Make both durable, or none");
      }
      next.dispatch(new Another(new CallData(target, OPERATION, Arguments.none(), caller(), deadlineMs(), guard(),
          origin())));
    } catch (HoldfastException refused) {
      giveUp(refused);
    }
  }

  // ---------------------------------------------------------------- the calls run

  /**
   * Runs the calls whose objects have joined. Then the next object joins. So few steps go to another event loop.
   *
   * @param here the object on whose context this runs
   */
  private void run(BatchMember here) {
    while (results.size() < calls.size()) {
      int next = results.size();
      BatchedCall call = calls.get(next);
      BatchMember at = byName.get(call.object());
      if (at == null) {
        joinNext();
        return;
      } else if (at != here) {
        at.run(() -> run(at));
        return;
      }
      try {
        Value result = here.call(new BatchCall(call.op(), arguments(call)), next, passedOn.contains(next));
        weight = CallBatch.weightWith(result, weight);
        if (call.must().isPresent()) {
          require(call.must().get(), result);
        }
        results.add(result);
      } catch (PageFault fault) { // all objects stay held, so only this call runs again
        fault.over.onComplete(done -> here.run(() -> run(here)), e -> here.run(() -> giveUpAt(next, e)));
        return;
      } catch (Throwable e) {
        giveUpAt(next, e);
        return;
      }
    }
    continueAt(members.get(0), here, this::end);
  }

  private void giveUpAt(int index, Throwable why) {
    BatchedCall call = calls.get(index);
    String what = Names.isAnonymous(call.object()) ? call.op() : call.object() + "." + call.op();
    giveUp(CallBatch.prefixed(CallBatch.place(index, calls.size(), what), Failures.of(why)));
  }

  /** Runs a step on the context of that object. @param here on whose context this runs */
  private static void continueAt(BatchMember next, BatchMember here, Runnable step) {
    if (next == here) {
      step.run();
    } else {
      next.run(step);
    }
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

  // ---------------------------------------------------------------- all or none

  /** All calls have run. On the context of the first object. */
  private void end() {
    BatchMember first = members.get(0);
    ListValue all = new ListValue(results);
    HoldfastException refusal;
    try {
      refusal = members.stream().map(BatchMember::whyEnded).filter(Objects::nonNull).findFirst()
          .orElseGet(() -> refusalOf(all));
    } catch (RuntimeException | Error e) { // nobody else would let the objects go
      refusal = Failures.of(e);
    }
    if (refusal != null) {
      giveUp(refusal);
      return;
    }
    if (members.stream().anyMatch(member -> member.record() != null)) {
      markFacts(); // so that a repeat gets this answer
    }
    for (BatchMember other : members.subList(1, members.size())) {
      if (other.hasRemoved()) {
        first.removedElsewhere();
      }
      if (other.isChanged()) {
        other.answer(Value.none(), null);
      }
    }
    first.answer(all, null);
    List<TurnRecord> records = members.stream().map(BatchMember::record).toList();
    List<TurnRecord> written = records.stream().filter(Objects::nonNull).toList();
    Future<Void> kept = written.isEmpty() ? null
        : first.append(written.size() == 1 ? written.get(0) : new BatchRecord(written));
    for (int i = 0; i < records.size(); i++) { // the first one answers: waking other event loops before takes longer
      BatchMember member = members.get(i);
      TurnRecord record = records.get(i);
      continueAt(member, first, () -> member.end(record, kept));
    }
  }

  /** Undoes everything. On any thread. */
  private void giveUp(HoldfastException failure) {
    for (BatchMember member : members) {
      member.run(() -> member.undo(member == members.get(0) ? failure : null));
    }
  }
}
