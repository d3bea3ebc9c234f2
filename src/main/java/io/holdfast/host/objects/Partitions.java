package io.holdfast.host.objects;

import io.holdfast.host.session.LoggedSessions;
import io.holdfast.host.session.PartitionSessions;
import io.holdfast.host.session.SessionTable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalLoad;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle.ObjectServices;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The copies of partitions that this host has. It always has one of partition 0, which may be empty. Thread-safe. */
@ApiStatus.Internal
public final class Partitions {
  /** What all partitions of a host have in common. */
  public record Shared(KnownTypes types, LocalObjects objects, StandIns standIns, HostedActors actors) {
  }

  private final Shared host;
  private final ObjectServices services;
  private final SessionTable sessions;
  private final Directory directory;
  private final Clock clock;
  private final ReplayHeap heap;
  private final Map<Integer, Partition> copies = new ConcurrentHashMap<>();

  /** @param services with the journal of partition 0 */
  public Partitions(Shared host, ObjectServices services, SessionTable sessions, Directory directory, Clock clock) {
    this.host = host;
    this.services = services;
    this.sessions = sessions;
    this.directory = directory;
    this.clock = clock;
    heap = new ReplayHeap(services.journal()::storedBytes);
    host.objects().keepIn(index -> find(index).map(Partition::services).orElse(null));
  }

  /** Makes the copy of partition 0, as soon as the directory can take its events. */
  public void begin() {
    add(0, PartitionLayout.UNDIVIDED, services.journal(), sessions);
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

  /** The sessions of a partition other than the first; empty if this host has no copy. */
  public Optional<PartitionSessions> sessionsOf(int index) {
    return find(index).map(copy -> (PartitionSessions) copy.ledger());
  }

  /** Makes the empty copy into which this log is read. */
  public Partition add(int index, Journal log) {
    return add(index, directory.layout(), log,
        new PartitionSessions(log, sessions, clock, directory.events(index)::askAbout));
  }

  private Partition add(int index, PartitionLayout layout, Journal log, LoggedSessions ledger) {
    PartitionEvents events = directory.events(index);
    Partition copy = new Partition(index, layout, host, services.with(log, ledger,
        () -> services.shortOfMemory().getAsBoolean() || events.hasFullFollower()), ledger, events, heap);
    copies.put(index, copy);
    return copy;
  }

  /** What the log of each copy has to do, by partition. */
  public Map<Integer, JournalLoad> loads() {
    Map<Integer, JournalLoad> loads = new HashMap<>();
    copies.forEach((index, copy) -> copy.services().journal().load().ifPresent(load -> loads.put(index, load)));
    return loads;
  }

  /** The size of the scratch files of all long queues. */
  public long spilledBytes() {
    return copies.values().stream().flatMap(copy -> copy.services().journal().scratch().stream())
        .mapToLong(Scratch::factBytes).sum();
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
    return Future.join(copies.values().stream().map(Partition::close).toList());
  }

  /** Loads the dormant objects of a class that was registered now. */
  public void typeHasCome(ObjectType type) {
    copies.values().forEach(copy -> copy.typeHasCome(type));
  }
}
