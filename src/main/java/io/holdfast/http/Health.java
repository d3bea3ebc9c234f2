package io.holdfast.http;

import io.holdfast.host.Host;
import io.holdfast.host.network.CoreThread;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Tells whoever runs the host whether it works. Thread-safe. */
final class Health {
  private final Host host;
  private final long patienceMs;
  private final BooleanSupplier hasStarted;
  private volatile boolean stopping;

  /**
   * @param patienceMs how long an event loop may be busy with one task
   * @param hasStarted whether the other listeners of the process are open
   */
  Health(Host host, long patienceMs, BooleanSupplier hasStarted) {
    this.host = host;
    this.patienceMs = patienceMs;
    this.hasStarted = hasStarted;
  }

  /** The process is about to stop: from now on it is not ready. */
  void stopping() {
    stopping = true;
  }

  /** Whether every event loop still runs what it is given. If one does not, only a new process helps. */
  void live(RoutingContext request) {
    List<Future<Void>> loops = new ArrayList<>();
    for (EventExecutor loop : ((VertxInternal) host.vertx()).nettyEventLoopGroup()) {
      Promise<Void> ran = Promise.promise();
      loop.execute(ran::complete);
      loops.add(ran.future());
    }
    if (host.clock() instanceof CoreThread ofCluster) {
      loops.add(ofCluster.ask(Future::succeededFuture));
    }
    Future.all(loops).timeout(patienceMs, TimeUnit.MILLISECONDS).onComplete(ran -> answer(request, "live",
        new JsonObject(),
        ran.succeeded() ? Optional.empty() : Optional.of(loops.stream().filter(loop -> !loop.isComplete()).count()
            + " of " + loops.size() + " event loops have not run anything for " + patienceMs + " ms")));
  }

  /** Whether the host takes calls, also those that change something. */
  void ready(RoutingContext request) {
    JsonObject notes = new JsonObject();
    host.otherCluster().ifPresent(text -> notes.put("warning", text));
    answer(request, "ready", notes, stopping ? Optional.of("the host is stopping") : host.notReady()
        .or(() -> hasStarted.getAsBoolean() ? Optional.empty() : Optional.of("the host is starting")));
  }

  private static void answer(RoutingContext request, String name, JsonObject notes, Optional<String> problem) {
    JsonObject answer = new JsonObject().put(name, problem.isEmpty());
    problem.ifPresent(why -> answer.put("why", why));
    HttpAnswers.json(request, problem.isEmpty() ? 200 : 503, answer.mergeIn(notes).toBuffer());
  }
}
