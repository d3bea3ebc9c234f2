package io.holdfast.server;

import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.nio.file.Path;

/** An application that deploys a {@link HostVerticle}. The host only writes to its log. */
final class EmbeddingProgram implements HostProgram {
  private final JsonObject config;
  private final Settings.Embedding embedding;
  private final Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, System.err, System.getenv(),
      Path.of("").toAbsolutePath(), false).logged();

  private EmbeddingProgram(Context verticle) {
    config = configOf(verticle);
    embedding = new Settings.Embedding(((ContextInternal) verticle).classLoader(), verticle.owner().isClustered());
  }

  static Server serverFor(Context verticle) {
    HostProgram program = new EmbeddingProgram(verticle);
    return new Server(program, () -> new HostSetup(program.readSettings(), program));
  }

  static JsonObject configOf(Context verticle) {
    return verticle.config() == null ? new JsonObject() : verticle.config().copy();
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  @Override
  public Settings readSettings() {
    return Settings.ofVerticle(config, embedding);
  }

  @Override
  public void ready(JsonObject addresses) {
    terminal.say("READY " + addresses.encode());
  }
}
