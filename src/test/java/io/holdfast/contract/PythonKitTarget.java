package io.holdfast.contract;

import java.util.List;

/** Runs a case in Python's {@code ActorKit}. */
final class PythonKitTarget implements ActorTarget {
  private final PuppetProcess python;

  PythonKitTarget(String actor, PuppetProcess python) {
    this.python = python;
    python.call("open_kit", actor);
  }

  @Override
  public Object call(String actor, String operation, List<Object> actions) {
    return python.call("call", actor, operation, actions);
  }

  @Override
  public Object callWithKey(String key, String operation, List<Object> actions) {
    return python.call("call_with_key", key, operation, actions);
  }

  @Override
  public boolean isDeleted() {
    return (Boolean) python.call("is_deleted");
  }

  @Override
  public long outbox() {
    return (Integer) python.call("outbox");
  }

  @Override
  public List<Object> failed() {
    return PuppetActor.list(python.call("failed"));
  }

  @Override
  public void retry(int index) {
    python.call("retry", index);
  }

  @Override
  public void discard(int index) {
    python.call("discard", index);
  }

  @Override
  public void mend(List<Object> notes) {
    python.call("mend", notes);
  }

  @Override
  public void createQueue(String name) {
    python.call("create_queue", name);
  }

  @Override
  public void shutDownQueue(String name) {
    python.call("shut_down_queue", name);
  }

  @Override
  public Object items(String queue) {
    return python.call("items", queue);
  }

  @Override
  public List<Object> attempts() {
    return PuppetActor.list(python.call("attempts"));
  }

  @Override
  public void report(int attempt, List<Object> actions) {
    python.call("report", attempt, actions);
  }

  @Override
  public void finish(int attempt, Object result) {
    python.call("finish", attempt, result);
  }

  @Override
  public void restart(int version) {
    python.call("restart", version);
  }

  @Override
  public void advance(long ms) {
    python.call("advance", ms);
  }

  @Override
  public void close() {
    python.call("forget_attempts");
  }
}
