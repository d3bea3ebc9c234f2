package io.holdfast.bench.journal;

import static io.holdfast.kit.Await.until;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.commands.TypeMigration;
import io.holdfast.cli.commands.TypeMigration.MigrationCounts;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * How fast {@code holdfast migrate} converts small states that are on disk, and the entries of one actor.
 *
 * <pre>java -Xmx256m … io.holdfast.bench.journal.StateMigrations COUNT DIRECTORY</pre>
 */
public final class StateMigrations {
  private static final int IN_FLIGHT = 256;
  private static final int AT_ONCE = 10_000;

  /** The type that is migrated. */
  @SharedType("purse")
  public interface Purse {
    @Operation
    Future<Void> fill(int firstKey, int keys);
  }

  record Coins(long amount) {
  }

  static class FirstPurse extends Actor<Coins> implements Purse {
    final Entries<Integer, Coins> lines = entries("lines", Integer.class, Coins.class);

    @Override
    protected Coins initial() {
      return new Coins(0);
    }

    @Override
    public Future<Void> fill(int firstKey, int keys) {
      IntStream.range(firstKey, firstKey + keys).forEach(key -> lines.put(key, new Coins(key)));
      setState(new Coins(1));
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  static final class SecondPurse extends FirstPurse {
    SecondPurse() {
      lines.upgradeWith((version, line) -> inCents((Map<?, ?>) line));
    }

    private static Coins inCents(Map<?, ?> parts) {
      return new Coins(100 * (Long) parts.get("amount"));
    }

    @Override
    protected Coins upgrade(long version, Map<String, Object> parts) {
      return inCents(parts);
    }
  }

  private StateMigrations() {
  }

  public static void main(String[] arguments) throws IOException {
    int count = Integer.parseInt(arguments[0]);
    Path directory = Files.createDirectories(Path.of(arguments[1]));
    measure(directory, count / 10, 0);
    measure(directory, count, 0);
    measure(directory, 1, count);
  }

  private static void measure(Path directory, int actors, int entries) throws IOException {
    Path data = Files.createTempDirectory(directory, "migrations");
    Vertx vertx = Embedded.vertx();
    try {
      Host host = Embedded.durable(vertx, new JournalOptions(data.resolve("journal")));
      String key = UUID.randomUUID().toString();
      Bridge bridge = Bridge.start(host,
          new BridgeOptions(key.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0)).await();
      SharedObjects objects = SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1:" + bridge.port(), key)).await();
      vertx.deployVerticle(Actors.of(FirstPurse.class)).await();
      for (int done = 0; done < actors; done += AT_ONCE) {
        int first = done;
        Fill.run(vertx, Math.min(AT_ONCE, actors - done), Math.min(IN_FLIGHT, actors),
            each -> objects.actor(Purse.class, "" + (first + each)).fill(0, 0));
      }
      for (int done = 0; done < entries; done += AT_ONCE) {
        objects.actor(Purse.class, "0").fill(done, Math.min(AT_ONCE, entries - done)).await();
      }
      until("all actors being unloaded", () -> host.actors().get(0).loaded() == 0);
      vertx.deployVerticle(Actors.of(SecondPurse.class)).await();

      long began = System.nanoTime();
      long cpuBefore = cpuNanos();
      long version = objects.host().beginMigration("purse", Optional.empty()).await();
      MigrationCounts counts = new TypeMigration(vertx, objects.host(), "purse", version).run().await();
      if (counts.statesChanged() != actors || counts.entriesChanged() != entries
          || host.actors().get(0).versions().isPresent()) {
        throw new IllegalStateException("not all was converted: " + counts);
      }
      System.out.printf(Locale.ROOT, "%,d states and %,d entries: %,.0f/s and %.1f us of processor each%n", actors,
          entries, (actors + entries) * 1e9 / (System.nanoTime() - began),
          (cpuNanos() - cpuBefore) / 1e3 / (actors + entries));
      objects.close().eventually(bridge::stop).eventually(host::stop).await();
    } finally {
      Embedded.join(vertx.close());
      LogDirectory.delete(data);
    }
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
