package io.holdfast.server;

import io.holdfast.host.Host;
import io.holdfast.host.VertxHost;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.VoterForm.Argument;
import io.holdfast.system.LibraryVersions;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A whole host as one verticle: its journal, cluster, listeners, users and dashboard. Its config has the keys of {@code
 * conf/holdfast.json}, with the same defaults. {@code holdfast serve} deploys this verticle, too. For a cluster,
 * {@link #voter} is shorter.
 *
 * <pre>{@code
 * vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(JsonObject.of("data", "./data")))
 *     .compose(id -> SharedObjects.connect(vertx))
 *     .compose(objects -> objects.counter("starts").add(1));
 * }</pre>
 *
 * <p>The deployment completes when the host accepts calls. In a cluster, it waits for a quorum without a time limit.
 * {@link Host#of} then returns the host. Deploy this verticle before you call {@code SharedObjects.connect} or deploy a
 * {@code SharedVerticle}, because these start a host in memory if there is none. On a clustered Vert.x, clients may
 * connect first.
 *
 * <p>Instances and deployments with the same config share one host. It hands its objects over and stops when the last
 * of them is undeployed, or when Vert.x is closed. In that case it serves until your other verticles have stopped.
 */
public final class HostVerticle implements Deployable {
  /** The first line of a host, because it may wait for seconds before it has anything else to say. */
  @ApiStatus.Internal
  public static final String STARTING = "starting the host";

  private final List<Argument> arguments;
  private final Server prepared; // null unless this is the host of serve

  /** A host with the settings in the config of its deployment. */
  public HostVerticle() {
    this(List.of(), null);
  }

  /** The host of {@code holdfast serve}, which needs its settings before it can make a Vert.x instance. */
  @ApiStatus.Internal
  public HostVerticle(Server prepared) {
    this(List.of(), prepared);
  }

  private HostVerticle(List<Argument> arguments, Server prepared) {
    this.arguments = arguments;
    this.prepared = prepared;
  }

  /**
   * A voter of a durable cluster. It is short for the config {@code {"data": …, "cluster": {"expect": …}}}, and opens
   * no listener until one is named. Other settings go into the config of the deployment, which these methods override.
   *
   * <pre>{@code
   * vertx.deployVerticle(HostVerticle.voter(Path.of("data"), 3).bridge("127.0.0.1:7870")).await();
   * }</pre>
   *
   * <p>On a clustered Vert.x, the voters find each other, agree on a secret and on the key for clients, and keep both
   * in their directories. Clients read the key from the file {@code authkey} there. On any other Vert.x, one voter runs
   * as a single host, and several need {@link #cluster}.
   *
   * @param data a directory of this voter's own
   * @param voters how many there are, from 1 to 9. A new cluster waits for all of them. To grow, raise the number
   * @throws IllegalArgumentException if the number is less than 1
   */
  public static HostVerticle voter(Path data, int voters) {
    if (voters < 1) {
      throw new IllegalArgumentException("a cluster cannot have " + voters + " voters; use 1, or 3 to survive a loss");
    }
    return new HostVerticle().with("voter", Setting.DATA, data.toAbsolutePath().toString())
        .with("voter", Setting.CLUSTER_EXPECT, voters);
  }

  /** Returns a copy that listens for clients in any language at this {@code HOST:PORT}. */
  public HostVerticle bridge(String address) {
    return with("bridge", Setting.BRIDGE, address);
  }

  /** Returns a copy that listens for Python's {@code multiprocessing.managers} at this {@code HOST:PORT}. */
  public HostVerticle python(String address) {
    return with("python", Setting.PYTHON, address);
  }

  /** Returns a copy with the dashboard, metrics, health and calls over HTTP at this {@code HOST:PORT}. */
  public HostVerticle http(String address) {
    return with("http", Setting.HTTP, address);
  }

  /**
   * Returns a copy that finds the other voters without a clustered Vert.x.
   *
   * @param address this voter's own {@code HOST:PORT}. It listens at that port plus 660
   * @param join the addresses of all voters, in the same order everywhere
   * @param secretFile has the same secret at all voters, of at least 16 bytes. Unless a key for clients is given or
   *     stored, that key is derived from the secret
   */
  public HostVerticle cluster(String address, List<String> join, Path secretFile) {
    return with("cluster", Setting.CLUSTER, address).with("cluster", Setting.CLUSTER_JOIN, List.copyOf(join))
        .with("cluster", Setting.CLUSTER_SECRET, secretFile.toAbsolutePath().toString());
  }

  private HostVerticle with(String method, Setting setting, Object value) {
    Argument next = new Argument(method, setting, Objects.requireNonNull(value, "the address is null"));
    return new HostVerticle(Stream.concat(arguments.stream().filter(earlier -> earlier.setting() != setting),
        Stream.of(next)).sorted(Comparator.comparing(Argument::setting)).toList(), prepared);
  }

  /** Fails with the message of {@code holdfast serve} if a setting is wrong, after it has closed what it had opened. */
  @Override
  public Future<?> deploy(Context context) {
    LibraryVersions.onClassPath().requireJackson();
    List<?> config = List.of(EmbeddingProgram.configOf(context), arguments);
    return VertxHost.of(context.owner()).share(context, config, previous -> {
      if (prepared == null) {
        LogLevels.logger("Server").info(STARTING);
      }
      Server own = prepared != null ? prepared : EmbeddingProgram.serverFor(context, arguments);
      return new VertxHost.Served(config, own.start(context, previous), own::stop);
    });
  }

  @Override
  public Future<?> undeploy(Context context) {
    Future<?> stopped = VertxHost.of(context.owner()).release(context);
    // A closing Vert.x waits for the host anyway, and the host waits for the parent of this verticle.
    return ((VertxInternal) context.owner()).closeFuture().isClosed() ? Future.succeededFuture() : stopped;
  }
}
