package io.holdfast.durability;

import static io.holdfast.kit.Await.await;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.Replays;
import io.holdfast.kit.TestHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A {@code holdfast serve} that is killed and started again, always on the same data directory and port.
 * It writes checkpoints all the time, and each that a kill leaves is compared with the log.
 */
final class KilledHost implements Victim {
  private static final long DEADLINE_S = 120;

  private final TestHost host;
  private volatile CompletableFuture<Integer> up = new CompletableFuture<>();

  /** @param arguments of {@code serve}, but for the bridge's address */
  KilledHost(Path directory, List<String> arguments) throws IOException {
    host = new TestHost(directory, arguments).plus("--python", "off", "--bridge", ClusterOfHosts.freeAddress())
        .asProcess("-Xmx512m", Replays.OFTEN);
  }

  @Override
  public void start() throws Exception {
    if (!up.isDone()) {
      up.complete(host.start().port("bridge"));
    }
  }

  @Override
  public boolean startAndKill(long ms) throws Exception {
    boolean ended = host.start().command().endsWithin(ms);
    kill();
    return !ended;
  }

  @Override
  public void kill() throws Exception {
    if (up.isDone()) {
      up = new CompletableFuture<>();
    }
    host.kill();
    Replays.compare(host.data().resolve("journal"));
  }

  @Override
  public InetSocketAddress awaitUp() {
    return new InetSocketAddress("127.0.0.1", await(up, "the host", Duration.ofSeconds(DEADLINE_S)));
  }

  @Override
  public void close() {
    host.close();
  }
}
