package io.holdfast.actor;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A kit whose actors do what a test says. */
class Steps {
  final Map<String, Function<Scripted, Future<?>>> steps = new HashMap<>();
  final ActorKit<Script> kit = ActorKit.of(Actors.of(Scripted.class, () -> new Scripted(steps)), Script.class, "one");

  final Future<Object> run(Function<Scripted, Future<?>> step) {
    String name = "step " + steps.size();
    steps.put(name, step);
    return kit.actor().run(name);
  }

  final Future<Object> let(Consumer<Scripted> step) {
    return run(actor -> {
      step.accept(actor);
      return Future.succeededFuture();
    });
  }

  final List<Object> notes() {
    return kit.actor().notes().result();
  }
}
