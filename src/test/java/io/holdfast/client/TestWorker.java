package io.holdfast.client;

import static io.holdfast.kit.Await.await;

import io.holdfast.model.Wait;
import io.holdfast.types.pool.HostedClass;
import io.holdfast.types.pool.HostedClass.HostedMethod;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.types.pool.TaskAnswer;
import io.holdfast.types.pool.TaskError;
import io.holdfast.types.pool.WorkerTask;
import io.holdfast.types.pool.WorkerTask.CallMethod;
import io.holdfast.types.pool.WorkerTask.MakeObject;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** A worker that does what a test says, call by call. */
public final class TestWorker {
  private final SharedObjects connection;
  private final SharedPool<Object> pool;
  private final String id;
  private final Queue<WorkerTask<Object>> taken = new ArrayDeque<>();

  @SuppressWarnings("unchecked") // a class has no type arguments
  private TestWorker(SharedObjects connection, String id) {
    this.connection = connection;
    this.id = id;
    pool = connection.existing(SharedPool.class, SharedPool.WORKERS, Object.class);
  }

  /** Attaches one that offers classes with these methods. */
  public static TestWorker attach(Vertx vertx, String name, List<String> classes, String... methods) throws Exception {
    TestWorker worker = new TestWorker(await(SharedObjects.connect(vertx)), "the secret of worker " + name);
    Map<String, HostedMethod> described = new HashMap<>();
    List.of(methods).forEach(method -> described.put(method, new HostedMethod("Does " + method + ".", false)));
    Map<String, HostedClass> offered = new HashMap<>();
    classes.forEach(type -> offered.put(type, new HostedClass("A class of tests.", described)));
    await(worker.pool.attach(worker.id, name, List.of(), offered, false));
    return worker;
  }

  /** The next that there is for it. */
  WorkerTask<Object> next() throws Exception {
    if (taken.isEmpty()) {
      await(beginToTake());
    }
    return taken.remove();
  }

  /** Completes when {@link #next} has something. */
  Future<?> beginToTake() {
    return pool.take(id, List.of(), 1, Wait.forever(), "").map(taken::addAll);
  }

  /** Whether there is nothing for it now. */
  boolean isIdle() throws Exception {
    return taken.isEmpty() && await(pool.take(id, List.of(), 1, Wait.none(), "")).isEmpty();
  }

  private void handIn(TaskAnswer<Object> answer) throws Exception {
    taken.addAll(await(pool.take(id, List.of(answer), 0, Wait.none(), "")));
  }

  /** Takes the call that makes an object, and makes it. */
  public MakeObject<Object> make(String object, String... methods) throws Exception {
    MakeObject<Object> task = (MakeObject<Object>) next();
    handIn(new TaskAnswer<>(task.id(), null, Optional.empty(),
        Optional.of(new HostedObject(object, task.typeid(), List.of(methods)))));
    return task;
  }

  /** Takes the call of a method. */
  public CallMethod<Object> takeCall() throws Exception {
    return (CallMethod<Object>) next();
  }

  public void answer(long task, Object result) throws Exception {
    handIn(new TaskAnswer<>(task, result, Optional.empty(), Optional.empty()));
  }

  void answerWithObject(long task, HostedObject object) throws Exception {
    handIn(new TaskAnswer<>(task, null, Optional.empty(), Optional.of(object)));
  }

  void fail(long task, String type, String message) throws Exception {
    handIn(new TaskAnswer<>(task, null, Optional.of(new TaskError<>(type, message, Optional.empty(), Optional.empty(),
        Optional.empty())), Optional.empty()));
  }

  /** Its session ends, as when its process dies. */
  public void die() throws Exception {
    await(connection.close());
  }
}
