package io.holdfast.cli;

import static io.holdfast.cli.VerticleHost.deploy;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Host;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.server.settings.UsageException;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** At whichever step a {@code HostVerticle} fails, it has the message of {@code serve} and leaves nothing behind. */
@Tag("lane:commands") @Tag("server")
class FailedDeploymentTest {
  /** Vert.x keeps its own threads. The others are pools of the whole JVM, which end when they are idle. */
  private static final String SHARED_THREADS = "vert\\.?x-(?!.*cluster).*|holdfast-own-.*|globalEventExecutor.*"
      + "|ForkJoinPool.common.*|CompletableFutureDelayScheduler";

  @Closing
  private final Vertx vertx = Vertx.vertx();
  @TempDir
  private Path directory;

  /** In the order in which a start finds them. */
  enum Mistake {
    UNKNOWN_KEY, WRONG_VALUE, MISSING_CLASS, MISSING_USERS, LOCKED_DIRECTORY, HTTP_PORT, UNKNOWN_TYPE, BRIDGE_PORT,
    PYTHON_PORT, CLUSTER_SECRET, CLUSTER_LOG_PORT, CLUSTER_PORT
  }

  @LongTest
  @ParameterizedTest
  @EnumSource(names = {"UNKNOWN_KEY", "PYTHON_PORT"})
  void firstAndLastStepLeaveNothing(Mistake mistake) throws Exception {
    failAndRetry(mistake, VerticleHost.config(directory));
  }

  @ReleaseTest
  @ParameterizedTest
  @EnumSource(names = "CLUSTER.*", mode = EnumSource.Mode.MATCH_NONE)
  void singleHostLeavesNothing(Mistake mistake) throws Exception {
    failAndRetry(mistake, VerticleHost.config(directory));
  }

  @ReleaseTest
  @ParameterizedTest
  @EnumSource
  void hostOfClusterLeavesNothing(Mistake mistake) throws Exception {
    JsonObject config = VerticleHost.config(directory, 1);
    config.getJsonObject("cluster").put("logPort", portOf(ClusterOfHosts.freeAddress())); // so it takes no other
    failAndRetry(mistake, config);
  }

  private void failAndRetry(Mistake mistake, JsonObject good) throws Exception {
    JsonObject bad = good.copy();
    AutoCloseable obstacle = make(mistake, bad);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Throwable failure = catchThrowable(() -> await(deploy(vertx, bad)));
    assertThat(failure).isInstanceOf(UsageException.class);
    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(Host.of(vertx)).isEmpty();
    assertThat(catchThrowable(() -> until("its threads have ended", () -> threadsBeside(before).isEmpty())))
        .as(() -> "threads: " + threadsBeside(before)).isNull();

    Files.writeString(directory.resolve("config"), bad.encode());
    assertThat(CommandRun.run(directory, Map.of(), "serve", "--config", "config").err())
        .endsWith("holdfast: " + failure.getMessage());
    obstacle.close();
    for (String address : List.of(good.getString("bridge"), good.getString("python"),
        good.getJsonObject("http").getString("address"))) {
      take(portOf(address)).close(); // Vert.x would share a forgotten server with the next deployment
    }
    await(deploy(vertx, good)); // with the same directory and ports
  }

  private static List<String> threadsBeside(Set<Thread> before) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && thread != Thread.currentThread()).map(Thread::getName)
        .filter(name -> !name.matches(SHARED_THREADS)).toList();
  }

  /** Changes the config, or takes something that it names. */
  private static AutoCloseable make(Mistake mistake, JsonObject config) throws IOException {
    JsonObject cluster = config.getJsonObject("cluster");
    return switch (mistake) {
      case UNKNOWN_KEY -> set(config, "brigde", "off");
      case WRONG_VALUE -> set(config, "inMemory", "perhaps");
      case MISSING_CLASS -> set(config, "actors", JsonArray.of("no.such.Actor"));
      case MISSING_USERS -> set(config, "access.users", config.getString("data") + "/nobody");
      case LOCKED_DIRECTORY -> lock(Path.of(config.getString("data"), "journal"));
      case HTTP_PORT -> take(portOf(config.getJsonObject("http").getString("address")));
      case UNKNOWN_TYPE -> set(config, "declare", JsonArray.of("jobs=kueue"));
      case BRIDGE_PORT -> take(portOf(config.getString("bridge")));
      case PYTHON_PORT -> take(portOf(config.getString("python")));
      case CLUSTER_SECRET -> set(cluster, "secretFile", null);
      case CLUSTER_LOG_PORT -> take(cluster.getInteger("logPort"));
      case CLUSTER_PORT -> take(portOf(cluster.getString("address")));
    };
  }

  private static AutoCloseable set(JsonObject config, String key, Object value) {
    config.put(key, value);
    return () -> { };
  }

  private static AutoCloseable lock(Path journal) {
    DiskJournal other = DiskJournal.open(new JournalOptions(journal),
        DiskJournal.Surroundings.of(journal, Runnable::run, progress -> { }));
    return () -> await(other.close());
  }

  private static AutoCloseable take(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  private static int portOf(String address) {
    return Integer.parseInt(address.split(":")[1]);
  }
}
