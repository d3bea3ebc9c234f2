package io.holdfast.client.worker;

import io.holdfast.client.worker.CodeThreads.Lane;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Options;
import io.holdfast.model.TypeModel;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.types.pool.HostedClass;
import io.holdfast.types.pool.HostedClass.HostedMethod;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.TaskAnswer;
import io.holdfast.types.pool.WorkerTask;
import io.holdfast.types.pool.WorkerTask.CallMethod;
import io.holdfast.types.pool.WorkerTask.ForgetObject;
import io.holdfast.types.pool.WorkerTask.MakeObject;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A class whose objects clients make and call. The objects live here. */
final class OfferedClass implements Offer {
  private static final Logger log = LoggerFactory.getLogger(OfferedClass.class);
  /** Python's proxies call these for {@code str(proxy)}. */
  private static final Set<String> AS_TEXT = Set.of("__str__", "__repr__");

  private final String name;
  private final TypeModel model;
  private final Options constructor;
  private final CodeThreads threads;
  private final Map<String, Hosted> objects = new ConcurrentHashMap<>();
  private long made;

  /** An object, and the thread on which all its code runs. */
  private static final class Hosted {
    private final Lane thread;
    private Object instance; // on its thread; null until it is made, and if that failed

    private Hosted(Lane thread) {
      this.thread = thread;
    }
  }

  /** @throws IllegalArgumentException when the class cannot be offered; the message says what to change */
  OfferedClass(String name, Class<?> type, String... exposed) {
    this.name = name;
    model = TypeModel.ofPlainClass(name, type, new PlainClass(type, null, Set.of(exposed)).forWorker());
    constructor = Options.ofPlainClass(name, type);
    threads = new CodeThreads("holdfast-" + name);
  }

  @Override
  public List<String> functions() {
    return List.of();
  }

  @Override
  public Map<String, HostedClass> classes() {
    Map<String, HostedMethod> methods = new LinkedHashMap<>();
    model.operations().forEach(each -> methods.put(each.name(), new HostedMethod(each.doc(), each.reads())));
    model.methods().reasons().forEach((signature, why) -> methods.put(signature, new HostedMethod(why, false)));
    return Map.of(name, new HostedClass("", methods));
  }

  @Override
  public int most() {
    return CodeThreads.MOST;
  }

  @Override
  public void run(WorkerTask<Value> task, Consumer<TaskAnswer<Value>> answer) {
    if (task instanceof MakeObject<Value> make) {
      make(make, answer);
    } else {
      call((CallMethod<Value>) task, answer);
    }
  }

  private void make(MakeObject<Value> task, Consumer<TaskAnswer<Value>> answer) {
    String id = String.valueOf(++made);
    Hosted object = new Hosted(threads.join());
    objects.put(id, object);
    object.thread.execute(() -> {
      TaskAnswer<Value> given;
      try {
        object.instance = constructor.create(Answers.arguments(task.args(), task.named()));
        given = Answers.made(task.id(), new HostedObject(id, name,
            model.operations().stream().map(OperationModel::name).toList()));
      } catch (Throwable thrown) { // also an Error: it concerns this call alone
        forget(id);
        given = Answers.failed(task.id(), thrown);
      }
      answer.accept(given);
    });
  }

  private void call(CallMethod<Value> task, Consumer<TaskAnswer<Value>> answer) {
    Hosted object = objects.get(task.object());
    if (object == null) {
      answer.accept(Answers.failed(task.id(), new ObjectGone("the worker has no object '" + task.object() + "'")));
      return;
    }
    object.thread.execute(() -> answer.accept(AS_TEXT.contains(task.method())
        ? Answers.of(task.id(), () -> String.valueOf(object.instance), text -> Value.of((String) text))
        : operate(object.instance, task)));
  }

  private TaskAnswer<Value> operate(Object instance, CallMethod<Value> task) {
    String[] asked = task.method().split("[()]", 3); // the name, and perhaps an overload
    Arguments given = Answers.arguments(task.args(), task.named()).forOverload(asked.length > 1 ? asked[1] : null);
    try {
      OperationModel operation = model.overloadOf(model.operation(asked[0]), given);
      return Answers.of(task.id(), () -> operation.run(instance, operation.input(given)), operation::resultValue);
    } catch (RuntimeException | Error refused) {
      return Answers.failed(task.id(), refused);
    }
  }

  @Override
  public void hear(WorkerTask<Value> news) {
    if (news instanceof ForgetObject<Value> forgotten) {
      forget(forgotten.object());
    }
  }

  @Override
  public void forgetAll() {
    List.copyOf(objects.keySet()).forEach(this::forget);
  }

  private void forget(String id) {
    Hosted object = objects.remove(id);
    if (object != null) {
      object.thread.execute(() -> close(object.instance));
      threads.leave(object.thread);
    }
  }

  private void close(Object instance) {
    if (instance instanceof AutoCloseable resource) {
      try {
        resource.close();
      } catch (Exception | Error e) {
        log.warn("closing an object of {} failed: {}", name, e.toString());
      }
    }
  }
}
