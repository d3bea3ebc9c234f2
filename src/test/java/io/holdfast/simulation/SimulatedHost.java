package io.holdfast.simulation;

import io.holdfast.actor.Actors;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Platform;
import io.holdfast.host.Quota;
import io.holdfast.host.cluster.Role;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.ObjectType;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/** One process of a simulated cluster, from its start until it is killed: a real {@link Host} on simulated threads. */
final class SimulatedHost {
  private static final VertxOptions OPTIONS = new VertxOptions().setEventLoopPoolSize(1)
      .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false))
      .setAddressResolverOptions(new AddressResolverOptions().setHostsValue(Buffer.buffer()).addServer("127.0.0.1"));

  /** The classes of a host. */
  record Deployment(Supplier<Deployable> actors, List<ObjectType> types) {
    static final Deployment USUAL = new Deployment(() -> Actors.of(Courier.CourierActor.class), List.of(Ledger.TYPE));
  }

  final int machine;
  final String nodeId;
  final SimulatedThread core;
  /** Where the calls of its clients arrive. */
  final SimulatedThread entrance;
  final SimulatedLog log; // of partition 0; null if it has no data directory
  /** The thread of the worker pools that deployments name; null until one does. */
  SimulatedThread namedPool;
  Vertx vertx; // null before it starts
  long usedHeap;
  /** Its listeners are closed. */
  boolean isStopping;
  private final World world;
  private final List<SimulatedThread> threads = new ArrayList<>();
  private final Promise<Host> ready = Promise.promise();
  private Host host; // null before it starts
  private boolean isPaused;
  private boolean isDead;

  SimulatedHost(SimulatedCluster cluster, int machine, String nodeId) {
    world = cluster.world;
    this.machine = machine;
    this.nodeId = nodeId;
    core = thread();
    entrance = thread();
    log = cluster.disk(machine).isEmpty() ? null : new SimulatedLog(cluster, 0, this);
  }

  SimulatedThread thread() {
    SimulatedThread thread = new SimulatedThread(world);
    threads.add(thread);
    if (isDead) {
      thread.kill();
    } else if (isPaused) {
      thread.hold();
    }
    return thread;
  }

  void start(SimulatedNetwork network, int partitions, int expected, Deployment classes) {
    vertx = newVertx();
    HostOptions options = new HostOptions().setPartitions(partitions).setQuotas(List.of(Quota.ofNames("customer/*")))
        .setReplaceAfterMs(SimulatedCluster.REPLACE_AFTER_MS);
    classes.types.forEach(options::addType);
    if (log != null) {
      options.setJournal(log).setExpectedVoters(expected);
    } else if (network.isPlain) {
      options.setJournal(new MemoryJournal(world::wallMs));
    }
    Platform platform = new Platform(core.scheduler(), new Random(world.random.nextLong()), () -> usedHeap,
        Optional.of(network.join(this)));
    entrance.execute(() -> vertx.deployVerticle(classes.actors.get())
        .compose(deployed -> Host.start(vertx, options, starting -> host = starting, platform)).onComplete(ready));
  }

  /** A process that has a Vert.x instance, and no host. */
  void startWithoutHost() {
    vertx = newVertx();
  }

  private Vertx newVertx() {
    SimulatedThread loop = thread();
    SimulatedThread worker = thread();
    io.vertx.core.spi.transport.Transport sockets = io.vertx.core.transport.Transport.NIO.implementation();
    Object withLoop = Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {io.vertx.core.spi.transport.Transport.class},
        (proxy, method, arguments) -> method.getName().equals("eventLoopGroup") ? loop
            : method.invoke(sockets, arguments));
    Vertx vertx = VertxBootstrap.create().options(OPTIONS).serviceProviders(List.of()).verticleFactories(List.of())
        .transport((io.vertx.core.spi.transport.Transport) withLoop)
        .executorServiceFactory((factory, least, most) -> host == null ? worker : namedPool()).init().vertx();
    ((VertxInternal) vertx).blockedThreadChecker().close(); // its only real thread
    OwnThreads.substitute(vertx, worker);
    return vertx.exceptionHandler(e -> world.require(false,
        () -> e instanceof AssertionError ? e.getMessage() : this + " has thrown " + e));
  }

  private SimulatedThread namedPool() {
    namedPool = namedPool == null ? thread() : namedPool;
    return namedPool;
  }

  Host host() {
    return host;
  }

  /** Null before it starts. */
  Role role() {
    return role(0);
  }

  /** Null before it knows the partition. */
  Role role(int partition) {
    return host == null ? null : host.role(partition).orElse(null);
  }

  Future<Host> ready() {
    return ready.future();
  }

  /** Runs the task as one of its entrances would. */
  <T> Future<T> ask(Function<Host, Future<T>> task) {
    return entrance.scheduler().ask(() -> task.apply(host));
  }

  /** Makes a call, as one of its entrances would. */
  Future<Value> call(Caller caller, String object, String operation, Value... arguments) {
    PromisedCall call = new PromisedCall(CallTarget.of(object), operation, Arguments.positional(arguments), caller);
    entrance.execute(() -> host.router().call(call));
    return call.answer();
  }

  boolean isDead() {
    return isDead;
  }

  boolean isIdle() {
    return threads.stream().allMatch(SimulatedThread::isIdle);
  }

  boolean runs() {
    return !isDead && !isPaused;
  }

  /** As SIGSTOP and SIGCONT. */
  void pause(boolean now) {
    if (now != isPaused) {
      isPaused = now;
      threads.forEach(now ? SimulatedThread::hold : SimulatedThread::release);
    }
  }

  /** As kill -9. */
  void kill() {
    isDead = true;
    threads.forEach(SimulatedThread::kill);
  }

  @Override
  public String toString() {
    return nodeId;
  }
}
