package io.holdfast.contract;

import io.holdfast.actor.ActorKit;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.kit.Await;
import io.holdfast.model.JavaValues;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a case in {@link ActorKit}, with stubs for its queues. */
final class JavaKitTarget implements ActorTarget {
  private final PuppetTasks tasks = new PuppetTasks();
  private final Map<String, List<Object>> queues = new HashMap<>();
  private final ActorKit<? extends Puppet> kit;

  JavaKitTarget(String actor) {
    kit = ActorKit.of(PuppetActor.classes(1, tasks), Puppet.typeOf(actor), Puppet.keyOf(actor));
    for (String queue : List.of("jobs", "changes")) {
      kit.stub(queue, call -> {
        throw new NoSuchObject("no object is called '" + queue + "'");
      });
    }
  }

  @Override
  public Object call(String actor, String operation, List<Object> actions) {
    return await(Puppet.call(kit.actor(Puppet.typeOf(actor), Puppet.keyOf(actor)), operation, actions));
  }

  @Override
  public Object callWithKey(String key, String operation, List<Object> actions) {
    return await(Puppet.call(kit.idempotent(key), operation, actions));
  }

  private Object await(Future<Object> answer) {
    for (int polls = 0; !answer.isComplete(); polls++) {
      if (!pause(polls)) {
        throw new AssertionError("the call has no answer");
      }
    }
    return Await.await(answer);
  }

  @Override
  public boolean isDeleted() {
    return kit.isDeleted();
  }

  @Override
  public long outbox() {
    return HostTarget.outboxOf(kit.use());
  }

  @Override
  public List<Object> failed() {
    return ActorTarget.failedFirst(kit.failed()).stream().map(ActorTarget::shown).toList();
  }

  @Override
  public void retry(int index) {
    kit.retry(ActorTarget.failedFirst(kit.failed()).get(index));
  }

  @Override
  public void discard(int index) {
    kit.discard(ActorTarget.failedFirst(kit.failed()).get(index));
  }

  @Override
  public void mend(List<Object> notes) {
    throw new AssertionError("Java's kit cannot mend a state; let the case skip it");
  }

  @Override
  public void createQueue(String name) {
    List<Object> items = new ArrayList<>();
    queues.put(name, items);
    kit.stub(name, call -> {
      items.addAll(PuppetActor.list(JavaValues.toJava(call.args())));
      return call.op().equals("put") ? null : items.size();
    });
  }

  @Override
  public void shutDownQueue(String name) {
    kit.stub(name, call -> {
      throw new IllegalStateException("the queue is shut down");
    });
  }

  @Override
  public Object items(String queue) {
    return queues.get(queue);
  }

  @Override
  public List<Object> attempts() {
    return tasks.attempts();
  }

  @Override
  public void report(int attempt, List<Object> actions) {
    tasks.report(attempt, actions);
  }

  @Override
  public void finish(int attempt, Object result) {
    tasks.finish(attempt, result);
  }

  @Override
  public void restart(int version) {
    kit.restart(PuppetActor.classes(version, tasks));
  }

  @Override
  public void advance(long ms) {
    kit.advance(Duration.ofMillis(ms));
  }

  @Override
  public void close() {
    // A kit has no threads or files.
  }
}
