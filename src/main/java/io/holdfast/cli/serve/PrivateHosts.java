package io.holdfast.cli.serve;

import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.system.GarbageCollection;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Serves all private hosts of one Python program in this JVM. The other side is {@code private_jvm.py}.
 *
 * <p>The program runs {@code serve --end-with-input} for its first host, and names that host's directory in
 * {@link #VARIABLE}. Earlier versions ignore the variable, and serve only that host. Each line of standard input is a
 * request in JSON:
 *
 * <ul>
 *   <li>{@code {"do": "start", "directory": …, "key": …}} starts another host with the same options;
 *   <li>{@code {"do": "stop", "directory": …}} stops a host;
 *   <li>{@code {"do": "fork"}} says that a child process inherits the hosts that run now.
 * </ul>
 *
 * <p>A host answers in the file {@code said} of its directory, with a line {@code READY …} and a line {@code ENDED}.
 * So the program needs no thread that reads answers, and a stop never waits for another host's start.
 */
final class PrivateHosts {
  static final String VARIABLE = "HOLDFAST_PRIVATE";
  private static final long POLL_MS = 100;
  private static final long LEAST_COLLECTION_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
  /** A full collection pauses the other hosts, so the next one waits this many times as long as it took. */
  private static final int COLLECTION_DELAY_FACTOR = 20;

  /**
   * How long the JVM outlasts its use.
   *
   * @param idle without any host. A program that starts one manager after another finds it running
   * @param orphaned without the program, and without a client of an inherited host. A program that becomes a daemon
   *     forks and exits before its child has connected
   */
  record Lifetimes(Duration idle, Duration orphaned) {
    static final Lifetimes USUAL = new Lifetimes(Duration.ofSeconds(30), Duration.ofSeconds(5));
  }

  private final Terminal terminal;
  private final BiFunction<Terminal, Path, Settings> settings;
  private final Lifetimes lifetimes;
  private final Runnable halt;
  private final Map<Path, PrivateHost> hosts = new ConcurrentHashMap<>();
  /** Its one thread starts and stops hosts, and owns the fields below. */
  private final ScheduledThreadPoolExecutor control = new ScheduledThreadPoolExecutor(1, task -> {
    Thread thread = new Thread(task, "holdfast-private-hosts");
    thread.setDaemon(true);
    return thread;
  });
  private Future<?> idleEnd; // null while there are hosts
  private boolean isCollectionDue;
  private long collectionDelayNs = LEAST_COLLECTION_DELAY_NS;

  /**
   * @param settings reads the settings of the host with this directory
   * @param halt ends the JVM
   */
  PrivateHosts(Terminal terminal, BiFunction<Terminal, Path, Settings> settings, Lifetimes lifetimes, Runnable halt) {
    this.terminal = terminal;
    this.settings = settings;
    this.lifetimes = lifetimes;
    this.halt = halt;
    control.setRemoveOnCancelPolicy(true);
  }

  /** Starts the first host, and follows the program's requests until it has ended. Blocks, and then halts. */
  void serve(Path first) {
    control.execute(() -> start(first, terminal.environment().get(AuthKey.VARIABLE)));
    try {
      readRequests();
      awaitHeirs();
      hosts.values().forEach(PrivateHost::removeFiles);
    } catch (InterruptedException | ExecutionException e) {
      terminal.say("stops waiting for the program's child processes: " + e);
    } finally { // also if the heap is full
      halt.run();
      hosts.values().forEach(PrivateHost::stop); // only in tests does the JVM still run
    }
  }

  private void readRequests() {
    BufferedReader lines = new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8));
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        follow(new JsonObject(line));
      }
    } catch (IOException broken) {
      // that is an end, too
    }
  }

  private void follow(JsonObject request) {
    switch (request.getString("do")) {
      case "start" -> control.execute(() -> start(Path.of(request.getString("directory")), request.getString("key")));
      case "stop" -> control.execute(() ->
          Optional.ofNullable(hosts.get(Path.of(request.getString("directory")))).ifPresent(PrivateHost::stop));
      case "fork" -> hosts.values().forEach(PrivateHost::inherit);
      default -> terminal.say("ignored a request of a newer client; update the server package");
    }
  }

  /** Waits for as long as forked children of the program use the hosts that they have inherited. */
  private void awaitHeirs() throws InterruptedException, ExecutionException {
    long unusedMs = 0;
    while (unusedMs < lifetimes.orphaned.toMillis() && hosts.values().stream().anyMatch(PrivateHost::isInherited)) {
      boolean isUsed = control.schedule(this::hasHeirs, POLL_MS, TimeUnit.MILLISECONDS).get();
      unusedMs = isUsed ? 0 : unusedMs + POLL_MS;
    }
  }

  private boolean hasHeirs() {
    return hosts.values().stream().anyMatch(host -> host.isInherited() && host.hasClients());
  }

  private void start(Path directory, String key) {
    if (idleEnd != null) {
      idleEnd.cancel(false);
      idleEnd = null;
    }
    PrivateHost host = new PrivateHost(directory, key, terminal, settings);
    hosts.put(directory, host);
    host.run().onComplete(end -> control.execute(() -> ended(directory, end.cause())));
  }

  private void ended(Path directory, Throwable failure) {
    hosts.remove(directory).reportEnd(failure);
    if (hosts.isEmpty()) {
      idleEnd = control.schedule(halt, lifetimes.idle.toMillis(), TimeUnit.MILLISECONDS);
    }
    if (!isCollectionDue) {
      isCollectionDue = true;
      control.schedule(this::returnMemory, collectionDelayNs, TimeUnit.NANOSECONDS);
    }
  }

  /** Java gives memory back to the system only after a full collection, which an idle JVM never needs. */
  private void returnMemory() {
    long began = System.nanoTime();
    GarbageCollection.run();
    collectionDelayNs = Math.max(LEAST_COLLECTION_DELAY_NS, COLLECTION_DELAY_FACTOR * (System.nanoTime() - began));
    isCollectionDue = false;
  }
}
