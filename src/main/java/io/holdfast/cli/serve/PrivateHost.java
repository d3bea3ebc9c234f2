package io.holdfast.cli.serve;

import io.holdfast.server.HostProgram;
import io.holdfast.server.HostSetup;
import io.holdfast.server.HostVerticle;
import io.holdfast.server.Server;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.OwnThreads;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.slf4j.LoggerFactory;

/**
 * One of the {@link PrivateHosts}. It has a Vert.x instance of its own, so it shares no object, event bus or event loop
 * with the others. It reports to its program through the files in its directory.
 */
final class PrivateHost implements HostProgram {
  static final String SETTINGS = "settings.json";
  private static final String SAID = "said";
  private static final String LOG = "log";

  private final Path directory;
  private final Terminal terminal;
  private final BiFunction<Terminal, Path, Settings> settings;
  private final LogLevels logLevels = new LogLevels();
  private final Promise<Void> stopRequested = Promise.promise();

  PrivateHost(Path directory, String key, Terminal process, BiFunction<Terminal, Path, Settings> settings) {
    this.directory = directory;
    this.settings = settings;
    Map<String, String> environment = new HashMap<>(process.environment());
    environment.put(AuthKey.VARIABLE, key);
    terminal = new Terminal(process.in(), process.out(), process.err(), environment, process.directory(), false);
  }

  /** Serves until {@link #stop}. Blocks at first. Completes or fails when all is closed. */
  Future<Void> run() {
    Promise<Void> ended = Promise.promise(); // of no context, because it outlives Vert.x
    try {
      Settings given = readSettings();
      Vertx vertx = openVertx(given);
      Server server = new Server(this, () -> new HostSetup(given, this));
      Promise<Void> served = Promise.promise();
      vertx.deployVerticle(new HostVerticle(server))
          .compose(deployed -> stopRequested.future().compose(stop -> vertx.undeploy(deployed))).onComplete(served);
      served.future().eventually(vertx::close).onComplete(ended);
    } catch (RuntimeException | Error failure) {
      ended.fail(failure);
    }
    return ended.future();
  }

  /** In a new JVM, loading Vert.x and reading the types are the longest steps, so they run at the same time. */
  private static Vertx openVertx(Settings settings) {
    // Vert.x would make a directory for its cache of files, which stays behind when the JVM is killed.
    VertxOptions options = ServeProcess.vertxOptions(settings).setFileSystemOptions(
        new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false));
    CompletableFuture<Vertx> opening = CompletableFuture.supplyAsync(() -> ServeProcess.loneVertx(options, () -> false),
        OwnThreads.HOST.executor());
    BuiltInTypes.all();
    return opening.join();
  }

  void stop() {
    stopRequested.tryComplete();
  }

  /**
   * Tells the program that nothing is left of this host. Blocks.
   *
   * @param failure null after an orderly stop
   */
  void reportEnd(Throwable failure) {
    if (failure instanceof UsageException usage) {
      usage.lines().forEach(line -> append(LOG, "holdfast: " + line));
    } else if (failure != null) {
      append(LOG, "holdfast: " + failure);
    }
    append(SAID, "ENDED");
  }

  /** For a program that was killed, and so has left its directory behind. Blocks. */
  void removeFiles() {
    for (String name : List.of(SETTINGS, SAID, LOG, Lifeline.FILE, "")) {
      try {
        Files.deleteIfExists(directory.resolve(name));
      } catch (IOException inUse) {
        // Windows keeps the files that are open, and nobody is left to tell.
      }
    }
  }

  private void append(String file, String line) {
    try {
      Files.writeString(directory.resolve(file), line + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      LoggerFactory.getLogger(PrivateHost.class).warn("cannot tell the program '{}': {}", line, e.toString());
    }
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  @Override
  public Settings readSettings() {
    Settings read = settings.apply(terminal, directory);
    read.override(Setting.GRACE, 0L, PrivateHosts.VARIABLE); // nothing of this host outlives its stop
    return read;
  }

  @Override
  public void apply(Settings now) {
    logLevels.apply(now.texts(Setting.LOG_LEVELS));
  }

  @Override
  public void ready(JsonObject addresses) {
    append(SAID, "READY " + addresses.put("shared", true).encode());
  }
}
