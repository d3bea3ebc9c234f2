package io.holdfast.client.worker;

import io.holdfast.model.FunctionModel;
import io.holdfast.model.plain.PendingResult;
import io.holdfast.types.pool.HostedClass;
import io.holdfast.types.pool.TaskAnswer;
import io.holdfast.types.pool.WorkerTask;
import io.holdfast.types.pool.WorkerTask.CallFunction;
import io.holdfast.types.pool.WorkerTask.CancelTask;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A function that clients call by its name. */
final class OfferedFunction implements Offer {

  /** The function itself. */
  @FunctionalInterface
  interface Body {
    Object run(Object[] arguments) throws Exception;
  }

  private final String name;
  private final FunctionModel model;
  private final Body body;
  private final int most;
  private final Executor threads;
  private final Map<Long, Thread> running = new HashMap<>(); // by the id of the call; guarded by this

  OfferedFunction(String name, FunctionModel model, Body body, int most) {
    this.name = name;
    this.model = model;
    this.body = body;
    this.most = most;
    threads = CodeThreads.pool("holdfast-" + name, most);
  }

  @Override
  public List<String> functions() {
    return List.of(name);
  }

  @Override
  public Map<String, HostedClass> classes() {
    return Map.of();
  }

  @Override
  public int most() {
    return most;
  }

  @Override
  public void run(WorkerTask<Value> task, Consumer<TaskAnswer<Value>> answer) {
    CallFunction<Value> call = (CallFunction<Value>) task;
    threads.execute(() -> {
      begin(call.id());
      TaskAnswer<Value> given = Answers.of(call.id(), () -> PendingResult.started(
          body.run(model.bind(Answers.arguments(call.args(), call.named()))), null, model.shape(), name,
          model::resultValue), model::resultValue);
      end(call.id());
      answer.accept(given);
    });
  }

  private synchronized void begin(long id) {
    running.put(id, Thread.currentThread());
  }

  private synchronized void end(long id) {
    running.remove(id);
    Thread.interrupted(); // the next call has not been cancelled
  }

  @Override
  public synchronized void hear(WorkerTask<Value> news) {
    if (news instanceof CancelTask<Value> cancelled && running.containsKey(cancelled.id())) {
      running.get(cancelled.id()).interrupt();
    }
  }

  @Override
  public void forgetAll() {
    // functions leave nothing behind
  }
}
