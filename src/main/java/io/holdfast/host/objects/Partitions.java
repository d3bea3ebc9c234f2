package io.holdfast.host.objects;

import io.holdfast.host.session.Ledgers;
import io.holdfast.journal.DiskHealth;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalLoad;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.system.StopSteps;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The copies of partitions that this host has. It always has one of partition 0, which may be empty. Thread-safe. */
@ApiStatus.Internal
public final class Partitions {
  /** What all partitions of a host have in common. */
  public record Shared(KnownTypes types, LocalObjects objects, StandIns standIns, OnDemandObjects extension,
      PauseRegistry pauses, Ledgers ledgers) {
  }

  private final Shared host;
  private final ObjectServices services;
  private final Directory directory;
  private final ReplayHeap heap;
  private final Map<Integer, Partition> copies = new ConcurrentHashMap<>();

  /** @param services with the journal of partition 0 */
  public Partitions(Shared host, ObjectServices services, Directory directory) {
    this.host = host;
    this.services = services;
    this.directory = directory;
    heap = new ReplayHeap(services.journal()::storedBytes);
    add(0, services.journal());
  }

  /** What the durable objects of that partition use; null if this host has no copy. */
  public ObjectServices servicesOf(int index) {
    return find(index).map(Partition::services).orElse(null);
  }

  public KnownTypes types() {
    return host.types();
  }

  public ReplayHeap heap() {
    return heap;
  }

  public Partition first() {
    return copies.get(0);
  }

  public Optional<Partition> find(int index) {
    return Optional.ofNullable(copies.get(index));
  }

  /** Makes the empty copy into which this log is read. */
  public Partition add(int index, Journal log) {
    PartitionEvents events = directory.events(index);
    Partition copy = new Partition(index, index == 0 ? PartitionLayout.UNDIVIDED : directory.layout(), host,
        services.with(log, SessionLedger.NONE,
            () -> services.shortOfMemory().getAsBoolean() || events.hasFullFollower()), events, heap);
    copies.put(index, copy);
    return copy;
  }

  /** The log of each copy, by partition. */
  public Map<Integer, Journal> logs() {
    Map<Integer, Journal> logs = new TreeMap<>();
    copies.forEach((index, copy) -> logs.put(index, copy.services().journal()));
    return logs;
  }

  /** What the log of each copy has to do, by partition. */
  public Map<Integer, JournalLoad> loads() {
    Map<Integer, JournalLoad> loads = new HashMap<>();
    copies.forEach((index, copy) -> copy.services().journal().load().ifPresent(load -> loads.put(index, load)));
    return loads;
  }

  /** The health of the files of all copies. */
  public DiskHealth health() {
    return copies.values().stream().map(copy -> copy.services().journal().health())
        .reduce(DiskHealth.SOUND, DiskHealth::plus);
  }

  /** The size of the scratch files of all long queues. */
  public long spilledBytes() {
    return copies.values().stream().flatMap(copy -> copy.services().journal().scratch().stream())
        .mapToLong(Scratch::factBytes).sum();
  }

  /** {@link Journal#checkpoint} of each. */
  public Future<Void> checkpoint() {
    return Future.join(copies.values().stream().map(copy -> copy.services().journal().checkpoint()).toList())
        .mapEmpty();
  }

  /** Why a partition that this host leads takes no changes now; empty if all do. */
  public Optional<String> refusal() {
    return copies.entrySet().stream().filter(copy -> directory.leads(copy.getKey()))
        .flatMap(copy -> Stream.ofNullable(copy.getValue().services().journal().refusal())
            .filter(why -> directory.leads(copy.getKey()))) // a log that has just handed over refuses, too
        .findFirst();
  }

  /** Its log was closed. */
  public void remove(int index) {
    Optional.ofNullable(copies.remove(index)).ifPresent(Partition::begin);
  }

  /** The host stops, and all logs are closed. */
  public Future<?> close() {
    return new StopSteps().awaitAll(copies.values(), Partition::close).done();
  }

  /** Loads the dormant objects of a class that was registered now. */
  public void loadDormant() {
    copies.values().forEach(Partition::loadDormant);
  }
}
