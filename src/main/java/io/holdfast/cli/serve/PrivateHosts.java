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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Serves all private hosts of one Python program in this JVM. The other side is {@code private_jvm.py}.
 *
 * <p>The program runs {@code serve --end-with-input} for its first host, and names that host's directory in
 * {@link #VARIABLE}. Each line of standard input is a request in JSON:
 *
 * <ul>
 *   <li>{@code {"do": "start", "directory": …, "key": …}} starts another host with the same options;
 *   <li>{@code {"do": "stop", "directory": …}} stops a host.
 * </ul>
 *
 * <p>A host answers in the file {@code said} of its directory, with a line {@code READY …} and a line {@code ENDED}.
 * So the program needs no thread that reads answers, and a stop never waits for another host's start.
 *
 * <p>The input ends with the program. The JVM then ends with the last {@link Lifeline} of a host that still runs.
 */
final class PrivateHosts {
  static final String VARIABLE = "HOLDFAST_PRIVATE";
  /** How long the JVM stays without a host, so that a program's next manager finds it running. */
  static final Duration IDLE = Duration.ofSeconds(30);
  private static final long LEAST_COLLECTION_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
  /** A full collection pauses the other hosts, so the next one waits this many times as long as it took. */
  private static final int COLLECTION_DELAY_FACTOR = 20;

  private final Terminal terminal;
  private final BiFunction<Terminal, Path, Settings> settings;
  private final Duration idle;
  private final Runnable halt;
  private final Map<Path, PrivateHost> hosts = new ConcurrentHashMap<>();
  private final Map<Path, Lifeline> lifelines = new HashMap<>(); // of the thread that reads requests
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
  PrivateHosts(Terminal terminal, BiFunction<Terminal, Path, Settings> settings, Duration idle, Runnable halt) {
    this.terminal = terminal;
    this.settings = settings;
    this.idle = idle;
    this.halt = halt;
    control.setRemoveOnCancelPolicy(true);
  }

  /** Starts the first host, and follows the program's requests until it has ended. Blocks, and then halts. */
  void serve(Path first) {
    try {
      requestStart(first, terminal.environment().get(AuthKey.VARIABLE));
      readRequests();
      lifelines.values().forEach(Lifeline::awaitEnd);
      hosts.values().forEach(PrivateHost::removeFiles);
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
      case "start" -> requestStart(Path.of(request.getString("directory")), request.getString("key"));
      case "stop" -> requestStop(Path.of(request.getString("directory")));
      default -> terminal.say("ignored a request of a newer client; update the server package");
    }
  }

  private void requestStart(Path directory, String key) {
    lifelines.put(directory, Lifeline.in(directory));
    control.execute(() -> start(directory, key));
  }

  private void requestStop(Path directory) {
    Optional.ofNullable(lifelines.remove(directory)).ifPresent(Lifeline::close);
    control.execute(() -> Optional.ofNullable(hosts.get(directory)).ifPresent(PrivateHost::stop));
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
      idleEnd = control.schedule(halt, idle.toMillis(), TimeUnit.MILLISECONDS);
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
