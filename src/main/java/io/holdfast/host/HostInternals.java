package io.holdfast.host;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.host.monitor.HostCertificates;
import io.holdfast.host.monitor.ObjectSummaries;
import io.holdfast.host.objects.KnownTypes;
import io.holdfast.host.objects.ReplayHeap;
import io.holdfast.host.objects.StandingObjects;
import io.holdfast.host.routing.Router;
import io.holdfast.host.session.Connections;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Names;
import io.holdfast.model.StateForm;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.plain.FrameworkProxy;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.SharedObject;
import io.holdfast.overview.ObjectSummary;
import io.holdfast.schema.ClassSchema;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a {@link Host} offers the listeners, the server and the commands. None of it is API. Thread-safe. */
abstract sealed class HostInternals permits Host {
  final HostParts parts;
  final HostLife life;

  HostInternals(Vertx vertx, HostOptions options, Path data, KnownTypes types, Platform platform) {
    parts = new HostParts((Host) this, vertx, options, types, platform);
    life = new HostLife((Host) this, parts, data);
  }

  /** Lets a {@link ClientHost} own objects, with these options. Its addresses belong to the calling context. */
  @ApiStatus.Internal
  public Future<Host> takeOver(HostOptions wanted) {
    return life.takeOver(wanted);
  }

  /** Whether its {@link Host#stop} has begun. */
  @ApiStatus.Internal
  public boolean isStopped() {
    return life.isStopped;
  }

  /** Watches whether the data of the start fits into the heap. */
  @ApiStatus.Internal
  public ReplayHeap replayHeap() {
    return parts.partitions.heap();
  }

  /** Takes the calls of entrances and clients to every object of the cluster. */
  @ApiStatus.Internal
  public Router router() {
    return parts.router;
  }

  /** What this node is in its cluster; empty without one. */
  @ApiStatus.Internal
  public Optional<Role> role() {
    return role(0);
  }

  /** The same in that partition; empty also if this node does not know it. */
  @ApiStatus.Internal
  public Optional<Role> role(int partition) {
    return parts.directory instanceof ClusterDirectory cluster ? cluster.role(partition) : Optional.empty();
  }

  /** Which names are in which partition, as far as this node knows. */
  @ApiStatus.Internal
  public PartitionLayout layout() {
    return parts.directory.layout();
  }

  /** The sessions opened at this node. */
  @ApiStatus.Internal
  public Connections sessions() {
    return parts.sessions;
  }

  /** The memory for large frames, which all entrances share. */
  @ApiStatus.Internal
  public FrameMemory frameMemory() {
    return parts.frameMemory;
  }

  /** The certificates of the listeners. */
  @ApiStatus.Internal
  public HostCertificates certificates() {
    return parts.certificates;
  }

  /** Says that this host is in touch with another cluster. That does not keep it from being ready. */
  @ApiStatus.Internal
  public Optional<String> otherCluster() {
    return parts.overview.cluster().flatMap(ClusterControl::otherCluster);
  }

  /** See {@link Journal#markForClient}. */
  @ApiStatus.Internal
  public Optional<String> markForClient() {
    return parts.journal.markForClient();
  }

  /** See {@link Journal#checkMark}. */
  @ApiStatus.Internal
  public void checkMark(String mark) {
    parts.journal.checkMark(mark);
  }

  /** How far a host of a cluster that starts has read its journal; empty if it reads nothing now. */
  @ApiStatus.Internal
  public Optional<String> progress() {
    return parts.directory instanceof ClusterDirectory cluster ? cluster.progress() : Optional.empty();
  }

  /** Which classes of actors this host lacks, if that keeps it from being ready. */
  @ApiStatus.Internal
  public Optional<String> missingClasses() {
    return parts.directory instanceof ClusterDirectory cluster ? cluster.missingClasses() : Optional.empty();
  }

  /** Whether calls at this host reach the leader of its cluster now. True without a cluster. */
  @ApiStatus.Internal
  public boolean reachesLeader() {
    return parts.overview.cluster().map(ClusterControl::reachesLeader).orElse(true);
  }

  /** Whether that node is this one, or one of its cluster that it has heard from a moment ago. */
  @ApiStatus.Internal
  public boolean hears(String node) {
    return parts.overview.cluster().map(cluster -> cluster.hears(node))
        .orElseGet(() -> node.equals(parts.directory.nodeId()));
  }

  /**
   * Listeners call this before they look a user up. {@code Denied} would make the client give up its session.
   *
   * @throws Unavailable if only other hosts of the cluster have users, so that the client tries those
   */
  @ApiStatus.Internal
  public void requireUsersOfCluster() {
    if (parts.overview.lacksUsers()) {
      throw new Unavailable("this host does not check users yet; connect to another host of its cluster, or restart "
          + "this one with the setting access.users");
    }
  }

  /** What this host makes again after a loss. */
  @ApiStatus.Internal
  public StandingObjects standing() {
    return parts.standing;
  }

  /** The names with this beginning of the objects that live here, in order. There may be very many. */
  @ApiStatus.Internal
  public Stream<String> namesWithoutActors(String prefix) {
    return parts.objects.all().tailMap(prefix, true).entrySet().stream()
        .takeWhile(one -> one.getKey().startsWith(prefix))
        .filter(one -> !Names.isAnonymous(one.getKey()) && one.getValue().shown() != null).map(Map.Entry::getKey);
  }

  /** See {@link ObjectSummaries#of}. */
  @ApiStatus.Internal
  public Future<List<ObjectSummary>> summaries(List<String> names) {
    return parts.summaries.of(names);
  }

  /** The types of which objects can be made here, by name. */
  @ApiStatus.Internal
  public List<TypeModel> types() {
    return Stream.concat(parts.types.sorted().stream().map(ObjectType::model), actorTypes().stream()).toList();
  }

  /** The types of actors whose classes are deployed here, by name. */
  @ApiStatus.Internal
  public List<TypeModel> actorTypes() {
    return parts.extension.classes().models();
  }

  /** What an object of that type can do. If it lives here, its own class says it. Empty if that is not known. */
  @ApiStatus.Internal
  public Optional<TypeModel> operationsOf(String object, String type) {
    ObjectVerticle running = parts.objects.running(object);
    TypeModel ofActor = type.equals(ActorNames.type(object)) ? parts.extension.classes().model(type)
        : parts.service.modelOfRecipe(object);
    return Optional.ofNullable(running != null ? running.runtime().type().model()
        : ofActor != null ? ofActor : parts.service.model(type));
  }

  /** Returns the schema of the class that runs the actor of this name. Empty for any other object. */
  @ApiStatus.Internal
  public Optional<ClassSchema> schemaOf(String object) {
    return Optional.ofNullable(ActorNames.type(object)).flatMap(parts.extension.classes()::runningSchema);
  }

  /** The latest known schema of this version of an actor's class. */
  @ApiStatus.Internal
  public Optional<ClassSchema> schemaOf(String actor, long version) {
    return parts.extension.classes().schemasOf(ActorNames.type(actor)).stream()
        .filter(each -> each.version() == version).reduce((earlier, later) -> later);
  }

  /** As {@link Host#create}, but does not wait for the leader to get the class. */
  @ApiStatus.Internal
  public Future<HostOperations.Created> tryCreate(String type, String name, DictValue options) {
    return parts.service.tryCreate(type, name, options);
  }

  /** As {@link Host#handOver}, but never fails or waits long: without it, the others elect a leader. */
  @ApiStatus.Internal
  public Future<Void> handOverInTime() {
    return life.handOverInTime();
  }

  /**
   * Prepares a {@link Host#stop}, after the hand-over: the durable objects of plain classes that are still here finish
   * their calls, close, and take no more. Then a voter waits for a leader that stops too, and needs its vote.
   */
  @ApiStatus.Internal
  public Future<Void> comeToRest() {
    return life.comeToRest();
  }

  /** Prepares a {@link Host#stop}, and fixes its {@linkplain #stopTime time}. */
  @ApiStatus.Internal
  public void limitHandOver(Duration fromNow) {
    parts.stopTime.begin(fromNow.toMillis(), true);
  }

  /** How long a {@link Host#stop} may take. Objects that have not moved to other hosts by then are reported as lost. */
  @ApiStatus.Internal
  public StopTime stopTime() {
    return parts.stopTime;
  }

  /** Leaves it to the caller to stop this host when Vert.x closes, so that its listeners can stop first. */
  @ApiStatus.Internal
  public void ignoreCloseOfVertx() {
    life.ignoreCloseOfVertx();
  }

  Future<HostOperations.Created> deployPlain(String name, Object instance, String[] exposed, Set<Class<?>> remote,
      JavaType typed, Supplier<SharedObject<?>> factory) {
    if (instance instanceof StateForm && (parts.journal.durable() || !parts.options.hasChosenJournal())) {
      return Future.failedFuture(new BadArguments("'" + name + "' would not be stored, although its class implements "
          + "StateForm: an instance that you deploy lives only in memory. Deploy SharedVerticle.durable(\"" + name
          + "\", " + instance.getClass().getSimpleName() + ".class, factory) on every node instead, or turn on the "
          + "setting inMemory"));
    }
    ObjectType type = BuiltInTypes.withDistinctName(typeNameOf(instance.getClass()),
        distinct -> ObjectType.ofInstance(distinct, instance, Set.of(exposed), remote, typed));
    return parts.ofVerticles.deploy(name, instance.getClass(), () -> parts.service.deploy(name, type, factory));
  }

  static String typeNameOf(Class<?> plain) {
    Class<?> written = FrameworkProxy.writtenType(plain);
    String name = written.isAnonymousClass() ? "plain" : Names.snakeCase(written.getSimpleName());
    // Clients choose a proxy by this name, and must not take a generated class for a built-in type.
    return written != plain && BuiltInTypes.all().stream().anyMatch(each -> each.name().equals(name))
        ? "plain_" + name : name;
  }
}
