package io.holdfast.server;

import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.VoterForm;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** An application that deploys a {@link HostVerticle}. The host only writes to its log. */
final class EmbeddingProgram implements HostProgram {
  private final JsonObject config;
  private final List<VoterForm.Argument> arguments;
  private final Settings.Embedding embedding;
  private final Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, System.err, System.getenv(),
      Path.of("").toAbsolutePath(), false).logged();
  private volatile VoterStart voter; // null unless the settings leave out the address or the secret

  private EmbeddingProgram(Context verticle, List<VoterForm.Argument> arguments) {
    this.arguments = arguments;
    config = configOf(verticle);
    embedding = new Settings.Embedding(((ContextInternal) verticle).classLoader(), verticle.owner().isClustered());
  }

  static Server serverFor(Context verticle, List<VoterForm.Argument> arguments) {
    EmbeddingProgram program = new EmbeddingProgram(verticle, arguments);
    return new Server(program, program::open);
  }

  private HostSetup open() {
    HostSetup setup = new HostSetup(readSettings(), this);
    if (voter != null) {
      voter.opened(setup);
    }
    return setup;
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
    Settings settings = Settings.ofVerticle(config, arguments, embedding);
    return voter == null ? settings : voter.complete(settings);
  }

  @Override
  public Future<?> prepare(Context server, Future<?> over) {
    return OwnThreads.HOST.run(server, this::readSettings).compose(settings -> {
      if (!VoterForm.isIncomplete(settings)) {
        return Future.succeededFuture();
      }
      voter = new VoterStart(server, settings, terminal, AuthKey::random);
      return voter.run(over).mapEmpty();
    });
  }

  @Override
  public Future<Void> waitsInVain() {
    return voter == null ? HostProgram.super.waitsInVain() : voter.outvoted();
  }

  @Override
  public Future<?> close() {
    return voter == null ? Future.succeededFuture() : voter.close();
  }

  @Override
  public void ready(JsonObject addresses) {
    terminal.say("READY " + addresses.encode());
  }
}
