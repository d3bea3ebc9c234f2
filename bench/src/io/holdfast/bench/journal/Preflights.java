package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.Main;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.server.settings.AuthKey;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;

/**
 * How fast {@code holdfast preflight} checks small states that are on disk. The command has a JVM of its own, with
 * 256 MB, and its start counts.
 *
 * <pre>java -Xmx256m … io.holdfast.bench.journal.Preflights ACTORS DIRECTORY</pre>
 */
public final class Preflights {
  private static final int IN_FLIGHT = 256;
  private static final int CALLS_OF_ROUND = 20_000;

  private Preflights() {
  }

  public static void main(String[] arguments) throws Exception {
    int count = Integer.parseInt(arguments[0]);
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[1])), "preflight");
    Vertx vertx = Embedded.vertx();
    try {
      Host host = Embedded.durable(vertx, new JournalOptions(data.resolve("journal")));
      String key = UUID.randomUUID().toString();
      Bridge bridge = Bridge.start(host,
          new BridgeOptions(key.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0)).await();
      vertx.deployVerticle(Actors.of(TallyActor.class)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      int made = 0;
      for (int wanted : new int[] {count / 4, count}) {
        while (made < wanted) { // each wait has a time limit
          int first = made;
          made = Math.min(wanted, first + CALLS_OF_ROUND);
          Fill.run(vertx, made - first, IN_FLIGHT, each -> objects.actor(Tally.class, "n" + (first + each)).add(1));
        }
        until("all actors being unloaded", () -> host.actors().get(0).loaded() == 0);
        measure(bridge.port(), key, wanted);
      }
      host.stop().await();
    } finally {
      vertx.close().await();
      LogDirectory.delete(data);
    }
  }

  private static void measure(int port, String key, int count) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-Xmx256m",
        "-cp", System.getProperty("java.class.path"), Main.class.getName(), "preflight", "--at", "127.0.0.1:" + port,
        "--actors", TallyActor.class.getName()).redirectErrorStream(true);
    command.environment().put(AuthKey.VARIABLE, key);
    long began = System.nanoTime();
    Process process = command.start();
    String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0 || !report.contains(String.format(Locale.ROOT, "tally: %,d states fit", count))) {
      throw new IllegalStateException("preflight has said: " + report);
    }
    double seconds = (System.nanoTime() - began) / 1e9;
    System.out.printf(Locale.ROOT, "preflight of %,d states: %.1f s, %,.0f/s; load average %.1f%n", count, seconds,
        count / seconds, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }
}
