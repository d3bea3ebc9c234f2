package io.holdfast.actor;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An actor that does what a test says. Tests of this package can use the protected methods of its instance. */
final class Scripted extends Actor<Scripted.State> implements Script {
  record State(List<Object> notes) {
  }

  private final Map<String, Function<Scripted, Future<?>>> steps;

  Scripted(Map<String, Function<Scripted, Future<?>>> steps) {
    this.steps = steps;
  }

  @Override
  protected State initial() {
    return new State(new ArrayList<>());
  }

  /** Changes the state in place. */
  Future<Object> note(Object note) {
    state().notes().add(note);
    return Future.succeededFuture();
  }

  @Override
  public Future<Object> run(String step) {
    Future<?> result = steps.get(step).apply(this);
    return result == null ? null : result.map(any -> any);
  }

  @Override
  public Future<Object> look(String step) {
    return run(step);
  }

  @Override
  public Future<List<Object>> notes() {
    return Future.succeededFuture(state().notes());
  }
}
