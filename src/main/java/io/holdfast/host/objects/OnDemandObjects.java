package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.model.Call;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.holdfast.object.PoolHost;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.ActorWait;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The {@link Extension} at one host. Its objects have names of the form {@code TYPE/KEY}. It gets only the calls
 * whose names no other object has. Thread-safe.
 */
@ApiStatus.Internal
public interface OnDemandObjects {
  default OnDemandTypes classes() {
    return new OnDemandTypes() { };
  }

  // ---------------------------------------------------------------- names

  /** Runs or refuses the call. Returns false if the name is not its own, or another host leads it. */
  default boolean call(Call call) {
    return false;
  }

  /** Null unless it has the name, and this host serves it. */
  default ServedTable tableOf(String name) {
    return null;
  }

  /** Whether no other object can get this name. */
  default boolean reserves(String name) {
    return false;
  }

  /** The error for a name that nothing has, if it may be meant for a type that is missing; else null. */
  default NoSuchObject unknownType(String name) {
    return null;
  }

  /** Refuses the call, to any object, if it is a message that the present leader has not sent. */
  default boolean refusesAsStale(Call call) {
    return false;
  }

  // ---------------------------------------------------------------- logs

  /** A partition begins to replay its log into this table. */
  default void replaysInto(ReplayedTable table) {
  }

  /** A log has these schemas. */
  default void adopt(TypeSchemas schemas) {
  }

  /** This host leads the partition now. The schemas are those of its log, and get each one that is appended. */
  void own(int partition, ObjectServices services, ReplayedTable replayed, Map<String, TypeSchemas> schemas);

  /** Another host leads. */
  Future<?> disown(int partition, HoldfastException reason);

  /** Empty unless this host leads that partition. */
  Optional<? extends ServedTable> tableOf(int partition);

  /** The tables of the partitions that this host leads. */
  default Map<Integer, ? extends ServedTable> tablesByPartition() {
    return Map.of();
  }

  /** The step gets the types that are about to lose their class. It runs their removal when they are at rest. */
  default void beforeUndeployment(BiConsumer<Set<String>, Runnable> step) {
  }

  // ---------------------------------------------------------------- operations

  /** Objects whose methods are further operations of the host, as {@code HostService} takes them. */
  default List<Object> services() {
    return List.of();
  }

  /** Ends the running operation of an object whose partition this host leads, and returns its name. */
  default Future<Optional<String>> abort(String name) {
    throw Missing.noSuchObject(name);
  }

  /** What an operator can pause. Asks the cluster if the wanted name is not known here. */
  default Future<Set<String>> pausable(String wanted) {
    return Future.succeededFuture(Set.of());
  }

  /** What the pool needs to run its code in workers. */
  default Optional<PoolHost> poolHost() {
    return Optional.empty();
  }

  // ---------------------------------------------------------------- the host's life and overview

  /** Completes when it knows its types. The host has a leader by then. */
  default Future<?> open() {
    return Future.succeededFuture();
  }

  /** Called every second, on the core's thread. */
  default void poll() {
  }

  /** The quotas have changed. Blocks. */
  default void recount() {
  }

  /** Gives back the memory of the objects that are not busy. */
  default Future<?> unloadAll() {
    return Future.succeededFuture();
  }

  /** Adds the names that its objects refer to. The map must be thread-safe. */
  default Future<?> references(Map<String, Set<String>> byObject) {
    return Future.succeededFuture();
  }

  /** Begins no more work in the background, and completes when the running work is durable. */
  default Future<?> finishTasks() {
    return Future.succeededFuture();
  }

  /** The host stops. */
  default Future<?> end(HoldfastException reason) {
    return Future.succeededFuture();
  }

  /** How many objects this host serves. */
  default int size() {
    return 0;
  }

  /** The same by type, with details. */
  default List<ActorUse> use() {
    return List.of();
  }

  default Stream<String> problems() {
    return Stream.empty();
  }

  /** Why it cannot write or read its idle objects. {@link #problems} has only those of classes. */
  default Stream<String> problemsOfDisk() {
    return Stream.empty();
  }

  default Stream<Stuck> findings(Thresholds thresholds) {
    return Stream.empty();
  }

  /** The calls between its objects that wait, for finding deadlocks. */
  default List<ActorWait> waits() {
    return List.of();
  }

  /** Without an extension, each term has an empty table. */
  final class None implements OnDemandObjects {
    private final Map<Integer, ServedTable> tables = new ConcurrentHashMap<>();

    @Override
    public void own(int partition, ObjectServices services, ReplayedTable replayed, Map<String, TypeSchemas> schemas) {
      tables.put(partition, new ServedTable() { });
    }

    @Override
    public Future<?> disown(int partition, HoldfastException reason) {
      return Future.succeededFuture(tables.remove(partition));
    }

    @Override
    public Optional<ServedTable> tableOf(int partition) {
      return Optional.ofNullable(tables.get(partition));
    }
  }
}
