package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.plain.Signatures;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.StandIn;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;

/** An object in a worker, as its stand-in reaches it: through the pool {@code workers}. Thread-safe. */
@ApiStatus.Internal
public final class WorkerObject implements StandIn.Elsewhere {
  private static final CallTarget POOL = CallTarget.of(SharedPool.WORKERS);

  private final StandIns standIns;
  private final HostedObject object;
  private final ObjectType type;
  private final DictValue options;
  private final AtomicBoolean forgotten = new AtomicBoolean();
  private volatile PromisedCall running; // null while none does

  /** @param options it was made with */
  WorkerObject(StandIns standIns, HostedObject object, ObjectType type, DictValue options) {
    this.standIns = standIns;
    this.object = object;
    this.type = type;
    this.options = options;
  }

  ObjectType type() {
    return type;
  }

  /** With all that {@link StandIns#restore} needs. */
  DictValue options() {
    return options;
  }

  /** The number of the worker that has it. */
  long worker() {
    return object.worker();
  }

  @Override
  public Future<Value> run(String method, Call call) {
    Caller caller = call.caller(); // its session may end; a repeat is the stand-in's affair
    PromisedCall invoke = PromisedCall.inPlaceOf(call, new CallData(POOL, "invoke", arguments(method, call.arguments()),
        new Caller(caller.session(), caller.holder(), Call.NOT_REPEATED, 0), call.deadlineMs(), null, call.origin()));
    running = invoke;
    if (!standIns.take(invoke)) {
      invoke.fail(new ObjectGone("the object of " + call + " is gone, because the pool of its worker is"));
    }
    return invoke.answer().onComplete(done -> running = null).compose(answer -> {
      DictValue result = (DictValue) answer;
      return result.get("object") instanceof DictValue ? standIns.share(result)
          : Future.succeededFuture(PlainMethod.ITSELF.equals(result.get("result")) ? PlainMethod.ITSELF
              : result.get("result"));
    });
  }

  private Arguments arguments(String method, Arguments given) {
    List<Value> args = new ArrayList<>();
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      if (given.name(i) == null) {
        args.add(given.value(i));
      } else {
        named.put(Value.of(given.name(i)), given.value(i));
      }
    }
    // Only a worker that has listed signatures understands one.
    String asked = given.overload() == null || type.model().methods().reasons().isEmpty() ? method
        : Signatures.of(method, given.overload());
    return Arguments.positional(Value.of(object.id()), Value.of(asked), Value.list(args), new DictValue(named));
  }

  @Override
  public void begin(String name) {
    standIns.endWithWorker(this, name);
  }

  /** Lets the worker forget the object. A call that it still runs is cancelled. Has no effect the second time. */
  @Override
  public void forget() {
    if (forgotten.compareAndSet(false, true)) {
      PromisedCall unfinished = running;
      if (unfinished != null) {
        unfinished.cancel();
      }
      standIns.forget(this, object.id());
    }
  }

  /** It is gone with its worker, so there is nothing to forget. */
  void lost() {
    forgotten.set(true);
  }

  boolean isForgotten() {
    return forgotten.get();
  }
}
