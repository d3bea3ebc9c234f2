package io.holdfast.server;

import io.holdfast.host.Host;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * What a host says while it starts: what it waits for, and that it is ready. A normal start logs at most four lines,
 * including its first and that of a new leader. Runs on the server's context.
 */
final class StartReport {
  private static final long LOOK_EVERY_MS = 5_000;
  private static final long LOOK_FOR_CLASSES_MS = 200;

  private final ContextInternal context;
  private final Vertx vertx;
  private final HostProgram program;
  private final HostSetup setup;
  private final BooleanSupplier isStopping;
  private String seen = "";
  private String said = "";

  StartReport(ContextInternal context, HostProgram program, HostSetup setup, BooleanSupplier isStopping) {
    this.context = context;
    vertx = context.owner();
    this.program = program;
    this.setup = setup;
    this.isStopping = isStopping;
  }

  /** Says what a host in a cluster waits for, until it has started. */
  void whileWaiting(Future<Host> starting) {
    setup.cluster().ifPresent(cluster -> vertx.setTimer(HostSetup.TELL_AFTER_MS, timer -> look(cluster, starting)));
  }

  /** Every start passes through states such as "no leader", so a state is news only if it lasts until the next look. */
  private void look(ClusterSettings cluster, Future<Host> starting) {
    if (starting.isComplete()) {
      return;
    }
    Optional<String> progress = Host.of(vertx).flatMap(Host::progress);
    String now = progress.or(() -> Host.of(vertx).flatMap(Host::clusterStatus).map(cluster::awaited)).orElse(said);
    if (!now.equals(said) && (progress.isPresent() || now.equals(seen))) {
      program.terminal().say(now);
      said = now;
      progress.ifPresent(status -> OwnThreads.HOST.run(vertx, Executors.callable(() -> program.progressed(status))));
    }
    seen = now;
    vertx.setTimer(LOOK_EVERY_MS, timer -> look(cluster, starting));
  }

  /**
   * Whoever restarts the hosts in turn waits for this, so a host without the classes stops the rollout. The deployment
   * of the verticle does not wait for it, because the application may deploy its actors afterwards.
   */
  void whenReady(Host host, Listeners listeners) {
    if (isStopping.getAsBoolean()) {
      return;
    } else if (host.missingClasses().isEmpty()) {
      OwnThreads.HOST.run(context, Executors.callable(() -> announce(host, listeners)))
          .onFailure(context::reportException);
    } else {
      vertx.setTimer(LOOK_FOR_CLASSES_MS, timer -> whenReady(host, listeners));
    }
  }

  private void announce(Host host, Listeners listeners) {
    Terminal terminal = program.terminal();
    if (setup.key.made()) {
      terminal.say("generated the key for clients: " + setup.key.origin());
    }
    if (!host.isDurable()) {
      terminal.say("objects are in memory only and are lost when this host stops"
          + (vertx.isClustered() ? ", unless it can hand them over to another" : ""));
    } else if (setup.settings.embedding().isEmpty()) { // the log of an application has it in the READY line
      terminal.say("named objects are kept in " + setup.data.resolve("journal"));
    }
    JsonObject ready = new JsonObject().put("node", host.nodeId()).mergeIn(listeners.addresses())
        .put("data", setup.data.toString())
        .put("version", Objects.toString(Server.class.getPackage().getImplementationVersion(), "development"));
    setup.cluster().ifPresent(joined -> ready.put("cluster", new JsonObject()
        .put("members", host.clusterSize().get("members")).put("voters", host.clusterSize().get("voters"))));
    program.ready(ready);
    if (terminal.interactive()) {
      listeners.newLink().ifPresent(link -> terminal.say("look at " + link + " (signs in once, within 10 minutes)"));
    }
  }
}
