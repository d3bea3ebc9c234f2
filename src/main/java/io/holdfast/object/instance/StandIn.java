package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Default;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Options;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Who;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stands in this host for an object that lives in another process: it has the name, takes the calls, and passes each on
 * when the one before is answered, unless it {@linkplain Elsewhere#overlaps may overlap}. It knows nothing of the other
 * object's state.
 */
@ApiStatus.Internal
public final class StandIn extends OpaqueInstance {
  private final Elsewhere object;
  private final Set<Future<Value>> overlapping = new HashSet<>();

  /** The object that lives in another process. Its methods are called on the context of the stand-in. */
  public interface Elsewhere {
    /**
     * Runs a method there. Fails by itself when the deadline of the call passes, or when the call is cancelled.
     *
     * @param call has the arguments
     */
    Future<Value> run(String method, Call call);

    /** Whether other calls may run while this one does. */
    boolean overlaps(Call call);

    /** Adds details to {@code describe}. */
    void describe(BiConsumer<String, Value> details);

    /** The stand-in begins to serve under this name, also at each later owner of a cluster's objects. */
    void begin(String name);

    /** The stand-in has ended, and no other host goes on with it. */
    void forget();
  }

  /**
   * The options of such objects.
   *
   * @param args for the constructor of their class, by position
   * @param named the same by name
   */
  record Creation(@Default("[]") List<Value> args, @Default("{}") Map<String, Value> named) {
  }

  /** The options that objects of this type are made with. */
  public static Options options(String type) {
    return Options.of(type, Creation.class);
  }

  /** @param object what it stands for */
  public StandIn(Elsewhere object) {
    super(object);
    this.object = object;
  }

  @Override
  protected Object run(OperationModel operation, Arguments arguments) {
    Call call = running();
    if (!object.overlaps(call)) {
      return passOn(operation, call);
    }
    if (call.deadlineMs() == Call.NO_DEADLINE || overlapping.isEmpty()) {
      return runBesideOthers(operation, call);
    }
    // It waits here and not in the worker, so that a Timeout can say that it has not run.
    Future<?> earlier = Future.join(List.copyOf(overlapping));
    WaitLine line = openOnLook();
    earlier.onComplete(done -> line.look());
    return line.park(Wait.forever(), earlier::isComplete, () -> null, () -> null, () -> { })
        .compose(free -> runBesideOthers(operation, call));
  }

  /** Parks the caller, so that the turn is free, and a repeat joins the call that runs. */
  private Future<Value> runBesideOthers(OperationModel operation, Call call) {
    Call passed = new PromisedCall(call.data());
    Promise<Value> outcome = Promise.promise();
    WaitLine line = openOnLook();
    Future<Future<Value>> served = line.park(Wait.forever(), outcome.future()::isComplete, () -> null, () -> {
      ran(operation);
      return outcome.future();
    }, () -> {
      ran(operation);
      passed.cancel();
    });
    overlapping.add(outcome.future());
    passOn(operation, passed).onComplete(done -> host().run(() -> nextTurn(() -> {
      overlapping.remove(outcome.future());
      outcome.handle(done);
      line.look();
    })));
    return served.compose(answer -> answer, why -> Future.failedFuture(new Unknown(
        "a worker may have begun to run this call, so it may take effect: " + why.getMessage())));
  }

  private Future<Value> passOn(OperationModel operation, Call call) {
    if (!isDurable() || operation.reads()) {
      return object.run(operation.name(), call);
    }
    mayRunElsewhere();
    Promise<Value> answer = Promise.promise();
    host().run(() -> lastKept() // this turn is over then
        .compose(kept -> object.run(operation.name(), call)).onComplete(answer));
    return answer.future();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    object.describe(details);
  }

  /** Lets {@code describe} overtake a method, which may need the description to open its own arguments. */
  @Override
  protected Who whoAwaits(int most) {
    return new Who(List.of(), 0, List.of(), 0);
  }

  @Override
  protected boolean passesCallsOn() {
    return true;
  }

  @Override
  protected boolean changesState(OpaqueFact fact) {
    return false;
  }

  @Override
  protected void begins() {
    object.begin(objectName());
  }

  @Override
  protected boolean keepsDeadlines() {
    return true;
  }

  @Override
  protected void closed() {
    if (!isDurable() || whyEnded() instanceof ObjectGone) {
      object.forget();
    }
  }
}
