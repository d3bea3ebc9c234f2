package io.holdfast.server;

import io.holdfast.host.Host;
import io.holdfast.host.link.StopTime;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/** The program in which a {@link Server} runs. Only that program may change what belongs to the whole process. */
@ApiStatus.Internal
public interface HostProgram {
  /** Resolves paths, has the environment, and takes messages for the operator. */
  Terminal terminal();

  /** Reads the settings as they are now. May block. */
  Settings readSettings();

  /**
   * Finds what the settings leave out, before the host opens anything. Runs on the server's context.
   *
   * @param over completes when the host has started, or is told to stop
   */
  default Future<?> prepare(Context server, Future<?> over) {
    return Future.succeededFuture();
  }

  /** Fails if the host should give up waiting for its cluster. Never succeeds. */
  default Future<Void> waitsInVain() {
    return Promise.<Void>promise().future();
  }

  /** Closes what {@link #prepare} has opened. */
  default Future<?> close() {
    return Future.succeededFuture();
  }

  /** Applies the settings of the process, at the start and after each reload. May block. */
  default void apply(Settings settings) {
  }

  /** Gets the host while it reads its journal or waits for its cluster. */
  default void starting(Host host) {
  }

  /** Reports that a long start has got further. May block. */
  default void progressed(String status) {
  }

  /** Runs when the host has read its journal, before it makes the declared objects and admits clients. */
  default Future<Void> restored() {
    return Future.succeededFuture();
  }

  /** Reports that the host is ready and has all classes of its cluster. May block. */
  void ready(JsonObject addresses);

  /** From the request to stop until the host has handed over. A given grace is added; otherwise progress adds time. */
  default Duration usualHandOver() {
    return Duration.ofMillis(StopTime.USUAL_MS);
  }
}
