package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.plain.Signatures;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.StandIn;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/** An object in a worker, as its stand-in reaches it: through the pool {@code workers}. Thread-safe. */
@ApiStatus.Internal
public final class WorkerObject implements StandIn.Elsewhere {
  private static final CallTarget POOL = CallTarget.of(SharedPool.WORKERS);
  /** Ends the id of an object whose worker orders its calls. The keys of the stand-in and the caller follow it. */
  private static final String PER_CALLER = "@caller:";
  /** Begins the holder of a call whose thread waits for the answer, so that overlapping cannot reorder its calls. */
  private static final String OF_THREAD = "thread:";

  private final StandIns standIns;
  private final HostedObject object;
  private final ObjectType type;
  private final DictValue options;
  private final AtomicBoolean forgotten = new AtomicBoolean();
  private final Map<String, String> renamed;
  private final boolean hasSignatures;
  private final Set<PromisedCall> running = ConcurrentHashMap.newKeySet();
  private volatile String name = "";
  private volatile Value returnedBy = Value.none();

  /** @param options it was made with */
  WorkerObject(StandIns standIns, HostedObject object, ObjectType type, DictValue options) {
    this.standIns = standIns;
    this.object = object;
    this.type = type;
    this.options = options;
    renamed = renamed(object.methods());
    hasSignatures = Collections.frequency(type.model().methods().reasons().values(), "") > renamed.size();
  }

  /** The methods whose names every object needs for itself, by the names of their operations. */
  static Map<String, String> renamed(Collection<String> methods) {
    Map<String, String> renamed = new TreeMap<>();
    for (String method : methods) {
      String operation = CommonNames.unreserved(method);
      if (!operation.equals(method)) {
        while (methods.contains(operation)) {
          operation += "_";
        }
        renamed.put(operation, method);
      }
    }
    return renamed;
  }

  /** Lets the caller of that method know that it has the only reference. */
  void wasReturnedBy(String parent, String method) {
    returnedBy = Value.list(Value.of(parent), Value.of(method));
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

  private boolean hasThreadPerCaller() {
    return Names.isAnonymous(name) && object.id().endsWith(PER_CALLER);
  }

  @Override
  public boolean overlaps(Call call) {
    return hasThreadPerCaller() && call.guard() == null && (call.caller().holder().startsWith(OF_THREAD)
        || Signatures.UNCHAINED.equals(call.arguments().overload())); // of the Python listener
  }

  @Override
  public void describe(BiConsumer<String, Value> details) {
    if (!renamed.isEmpty()) {
      details.accept("renamed", JavaValues.toValue(renamed));
    }
    if (hasThreadPerCaller()) {
      details.accept("in_worker", Value.of(object.id()));
      details.accept("returned_by", returnedBy);
    }
  }

  @Override
  public Future<Value> run(String operation, Call call) {
    String method = renamed.getOrDefault(operation, operation);
    Caller caller = call.caller(); // its session may end; a repeat is the stand-in's affair
    PromisedCall invoke = PromisedCall.inPlaceOf(call, new CallData(POOL, "invoke", arguments(method, call),
        new Caller(caller.session(), caller.holder(), Call.NOT_REPEATED, 0), call.deadlineMs(), null, call.origin()));
    running.add(invoke);
    if (!standIns.take(invoke)) {
      invoke.fail(new ObjectGone("the object of " + call + " is gone, because the pool of its worker is"));
    }
    return invoke.answer().onComplete(done -> running.remove(invoke)).compose(answer -> {
      DictValue result = (DictValue) answer;
      return result.get("object") instanceof DictValue ? standIns.share(result, name, method, overlaps(call))
          : Future.succeededFuture(PlainMethod.ITSELF.equals(result.get("result")) ? PlainMethod.ITSELF
              : result.get("result"));
    });
  }

  private Arguments arguments(String method, Call call) {
    Arguments given = call.arguments();
    List<Value> args = new ArrayList<>();
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      if (given.name(i) == null) {
        args.add(given.value(i));
      } else {
        named.put(Value.of(given.name(i)), given.value(i));
      }
    }
    // Only a worker that has listed signatures understands one. Those of renamed methods are the host's.
    String asked = given.overload() == null || !hasSignatures ? method : Signatures.of(method, given.overload());
    String id = !object.id().endsWith(PER_CALLER) ? object.id() : object.id() + keyOf(name)
        + (overlaps(call) ? "." + keyOf(call.caller().session() + " " + call.caller().holder()) : "");
    return Arguments.positional(Value.of(id), Value.of(asked), Value.list(args), new DictValue(named));
  }

  private static UUID keyOf(String secret) {
    return UUID.nameUUIDFromBytes(secret.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void begin(String name) {
    this.name = name;
    standIns.endWithWorker(this, name);
  }

  /** Lets the worker forget the object. A call that it still runs is cancelled. Has no effect the second time. */
  @Override
  public void forget() {
    if (forgotten.compareAndSet(false, true)) {
      running.forEach(PromisedCall::cancel);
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
