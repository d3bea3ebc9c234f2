package io.holdfast.host;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.Journal;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Options of a {@link Host}. By default it has the built-in types and keeps its objects in memory.
 *
 * <pre>{@code
 * new HostOptions().setMaxObjects(10_000).addType(ObjectType.of(ThermostatObject.class))
 * }</pre>
 *
 * <p>{@link Host#start} copies the options, so later changes do not affect the host. Not thread-safe.
 */
public final class HostOptions {
  /** The default of {@link #setReplaceAfterMs}: longer than the restart of a machine. */
  public static final long DEFAULT_REPLACE_AFTER_MS = 300_000;
  /** By default a host has 1,000,000 objects at most. */
  public static final int DEFAULT_MAX_OBJECTS = 1_000_000;
  /** By default a host has 100,000 sessions at most. */
  public static final int DEFAULT_MAX_SESSIONS = 100_000;
  /** By default a lease lasts 10 minutes at most. */
  public static final long DEFAULT_LONGEST_LEASE_MS = 600_000;
  /** By default an anonymous object lives for one hour after its last call. */
  public static final long DEFAULT_ANONYMOUS_IDLE_MS = 3_600_000;

  /** By default clients that wait for each other for 5 s are stuck, and anything else that does not move for 60 s. */
  public static final Thresholds DEFAULT_STUCK = new Thresholds(5_000, 60_000);

  private List<ObjectType> types; // null for the built-in types: reading them takes long, so Host does it on a worker
  private final List<ObjectType> added = new ArrayList<>();
  private Path data;
  private Journal journal = new MemoryJournal();
  private boolean hasChosenJournal;
  private ObjectLimits limits = new ObjectLimits();
  private List<Quota> quotas = List.of();
  private Supplier<Future<List<String>>> reload = () -> Future.failedFuture(new BadArguments(
      "this host runs in a program and has no settings to read again; the program can call Host.setLimits"));
  private Optional<Boolean> checksUsers = Optional.empty();
  private Future<?> listening = Future.succeededFuture();
  private int maxObjects = DEFAULT_MAX_OBJECTS;
  private int maxSessions = DEFAULT_MAX_SESSIONS;
  private long longestLeaseMs = DEFAULT_LONGEST_LEASE_MS;
  private long anonymousIdleMs = DEFAULT_ANONYMOUS_IDLE_MS;
  private volatile boolean callsOnly; // Host.takeOver changes it while the host runs
  private int expectedVoters;
  private int partitions = 1;
  private long replaceAfterMs = DEFAULT_REPLACE_AFTER_MS;
  private Thresholds stuck = DEFAULT_STUCK;

  /** The defaults. */
  public HostOptions() {
  }

  /** A copy of other options. */
  public HostOptions(HostOptions other) {
    types = other.types;
    added.addAll(other.added);
    data = other.data;
    journal = other.journal;
    hasChosenJournal = other.hasChosenJournal;
    limits = new ObjectLimits(other.limits);
    quotas = other.quotas;
    listening = other.listening;
    reload = other.reload;
    checksUsers = other.checksUsers;
    maxObjects = other.maxObjects;
    maxSessions = other.maxSessions;
    longestLeaseMs = other.longestLeaseMs;
    anonymousIdleMs = other.anonymousIdleMs;
    callsOnly = other.callsOnly;
    expectedVoters = other.expectedVoters;
    partitions = other.partitions;
    replaceAfterMs = other.replaceAfterMs;
    stuck = other.stuck;
  }

  /** Copies the options that a running host reads each time it needs them. */
  void adopt(HostOptions other) {
    reload = other.reload;
    checksUsers = other.checksUsers;
    stuck = other.stuck;
    anonymousIdleMs = other.anonymousIdleMs;
    hasChosenJournal = other.hasChosenJournal;
    callsOnly = other.callsOnly;
  }

  /** The name of an option that was set here, and has another value in those of a running host. */
  Optional<String> notIn(HostOptions running) {
    Map<String, Object> defaults = new HostOptions().byName();
    Map<String, Object> others = running.byName();
    return byName().entrySet().stream().filter(each -> !each.getValue().equals(defaults.get(each.getKey()))
        && !each.getValue().equals(others.get(each.getKey()))).map(Map.Entry::getKey).sorted().findFirst();
  }

  private Map<String, Object> byName() {
    return Map.of("maxObjects", maxObjects, "maxSessions", maxSessions, "longestLeaseMs", longestLeaseMs,
        "anonymousIdleMs", anonymousIdleMs, "expectedVoters", expectedVoters, "partitions", partitions,
        "replaceAfterMs", replaceAfterMs, "stuck", stuck, "quotas", quotas.toString(),
        "limits", List.of(limits.getParkedCalls(), limits.getQueuedCalls(), limits.getIdempotencyMs(),
            limits.getDurableBytes(), limits.getAnswersPerSession(), limits.getHistoryFacts(),
            limits.getHistoryBytes(), limits.getStateBytes()));
  }

  /** The types of which clients can create objects. */
  public List<ObjectType> getTypes() {
    return Stream.concat((types == null ? BuiltInTypes.all() : types).stream(), added.stream()).toList();
  }

  /** Replaces the types of which clients can create objects; default {@link BuiltInTypes#all}. */
  public HostOptions setTypes(List<ObjectType> types) {
    this.types = List.copyOf(types);
    added.clear();
    return this;
  }

  /** Adds a type of which clients can create objects. */
  public HostOptions addType(ObjectType type) {
    added.add(type);
    return this;
  }

  public Path getData() {
    return data;
  }

  /**
   * Keeps objects with a name in this directory, so they are there again after a restart. {@code holdfast serve --data}
   * uses the same files. Needs the dependency {@code io.holdfast:holdfast-host}. By default
   * objects live in memory.
   *
   * <p>The host opens the directory when it starts, and closes it when it stops. Replaces {@link #setJournal}, which
   * has more options. For a durable host in a cluster, deploy a {@code HostVerticle} instead.
   */
  public HostOptions setData(Path data) {
    this.data = Objects.requireNonNull(data, "data");
    journal = new MemoryJournal();
    return this;
  }

  public Journal getJournal() {
    return journal;
  }

  /**
   * Sets where the changes of objects are written. For the usual case there is {@link #setData}. Give a {@link
   * MemoryJournal} to allow durable objects, keys and actors in memory, as the setting {@code inMemory} does.
   */
  public HostOptions setJournal(Journal journal) {
    this.journal = journal;
    hasChosenJournal = true;
    data = null;
    return this;
  }

  boolean hasChosenJournal() {
    return hasChosenJournal;
  }

  public ObjectLimits getLimits() {
    return limits;
  }

  /** Sets the limits of each object; default {@code new ObjectLimits()}. */
  public HostOptions setLimits(ObjectLimits limits) {
    this.limits = limits;
    return this;
  }

  public List<Quota> getQuotas() {
    return quotas;
  }

  /**
   * Sets how much the objects of a user, or of some names, may have; by default there are no quotas.
   *
   * @throws IllegalArgumentException if two are for the same user or pattern
   */
  public HostOptions setQuotas(List<Quota> quotas) {
    Set<String> seen = new HashSet<>();
    for (Quota quota : quotas) {
      if (!seen.add(quota.toString())) {
        throw new IllegalArgumentException("there are two quotas of " + quota + "; put all its limits into one");
      }
    }
    this.quotas = List.copyOf(quotas);
    return this;
  }

  @ApiStatus.Internal
  public Supplier<Future<List<String>>> getReload() {
    return reload;
  }

  /** Sets what {@link HostOperations#reload} does; by default it is refused. */
  public HostOptions setReload(Supplier<Future<List<String>>> reload) {
    this.reload = reload;
    return this;
  }

  Future<?> getListening() {
    return listening;
  }

  /** Delays the leases of sessions until this completes, because clients cannot reconnect before. */
  @ApiStatus.Internal
  public HostOptions setListening(Future<?> listening) {
    this.listening = listening;
    return this;
  }

  /** Whether the bridge and HTTP have a file of users. Empty if both are off, or if a program opens them itself. */
  @ApiStatus.Internal
  public Optional<Boolean> getChecksUsers() {
    return checksUsers;
  }

  @ApiStatus.Internal
  public HostOptions setChecksUsers(boolean checksUsers) {
    this.checksUsers = Optional.of(checksUsers);
    return this;
  }

  public int getMaxObjects() {
    return maxObjects;
  }

  /** Sets how many objects the host can have; creating one more fails with {@code TooLarge}. Default 1,000,000. */
  public HostOptions setMaxObjects(int maxObjects) {
    this.maxObjects = (int) atLeast(1, "maxObjects", maxObjects);
    return this;
  }

  public int getMaxSessions() {
    return maxSessions;
  }

  /** Sets how many sessions the host can have; opening one more fails with {@code TooLarge}. Default 100,000. */
  public HostOptions setMaxSessions(int maxSessions) {
    this.maxSessions = (int) atLeast(1, "maxSessions", maxSessions);
    return this;
  }

  public long getLongestLeaseMs() {
    return longestLeaseMs;
  }

  /** Sets the longest lease that a session can request, in milliseconds; default 10 minutes. */
  public HostOptions setLongestLeaseMs(long longestLeaseMs) {
    this.longestLeaseMs = atLeast(0, "longestLeaseMs", longestLeaseMs);
    return this;
  }

  /** As {@link #setLongestLeaseMs}. */
  public HostOptions setLongestLease(Duration longest) {
    return setLongestLeaseMs(longest.toMillis());
  }

  public long getAnonymousIdleMs() {
    return anonymousIdleMs;
  }

  /**
   * Sets how long an anonymous object lives after its last call, in milliseconds; default one hour. It lives on while
   * the bridge client that made it is connected. Does not apply to objects that an entrance makes and drops itself.
   */
  public HostOptions setAnonymousIdleMs(long anonymousIdleMs) {
    this.anonymousIdleMs = atLeast(1, "anonymousIdleMs", anonymousIdleMs);
    return this;
  }

  /** As {@link #setAnonymousIdleMs}. */
  public HostOptions setAnonymousIdle(Duration idle) {
    return setAnonymousIdleMs(idle.toMillis());
  }

  public boolean isCallsOnly() {
    return callsOnly;
  }

  /** Sets whether the host only calls objects of other hosts in its cluster and has none itself; default false. */
  public HostOptions setCallsOnly(boolean callsOnly) {
    this.callsOnly = callsOnly;
    return this;
  }

  public int getExpectedVoters() {
    return expectedVoters;
  }

  /**
   * Sets how many hosts with a {@code ClusterJournal} begin a new cluster together. None of them serves before all are
   * there. By default a host waits until an existing cluster gives it a vote.
   *
   * <p>A host without such a journal waits for a voter if this is more than 0. Otherwise, on a clustered Vert.x that
   * the program has made itself, one with a {@link MemoryJournal} may begin a cluster in memory.
   */
  public HostOptions setExpectedVoters(int expectedVoters) {
    this.expectedVoters = (int) atLeast(0, "expectedVoters", expectedVoters);
    return this;
  }

  public int getPartitions() {
    return partitions;
  }

  /**
   * Sets into how many partitions a new cluster is divided: 1 to 1,024, by default 1. Above 1, the start fails if the
   * cluster has another number; see {@link HostOperations#clusterPartitions}.
   */
  public HostOptions setPartitions(int partitions) {
    if (partitions > PartitionLayout.MOST_PARTITIONS) {
      throw new IllegalArgumentException("partitions must be at most " + PartitionLayout.MOST_PARTITIONS + ", not "
          + partitions);
    }
    this.partitions = (int) atLeast(1, "partitions", partitions);
    return this;
  }

  public long getReplaceAfterMs() {
    return replaceAfterMs;
  }

  /**
   * Sets for how long a host of a cluster with partitions may be away before its copies are made again on other hosts,
   * in milliseconds. The default is five minutes.
   */
  public HostOptions setReplaceAfterMs(long replaceAfterMs) {
    this.replaceAfterMs = atLeast(1, "replaceAfterMs", replaceAfterMs);
    return this;
  }

  public Thresholds getStuck() {
    return stuck;
  }

  /** Sets from when on the host calls something stuck; default {@link #DEFAULT_STUCK}. */
  public HostOptions setStuck(Thresholds stuck) {
    atLeast(1, "deadlockMs", stuck.deadlockMs());
    atLeast(1, "silentMs", stuck.silentMs());
    this.stuck = stuck;
    return this;
  }

  private static long atLeast(long least, String name, long value) {
    if (value < least) {
      throw new IllegalArgumentException("'" + name + "' must be at least " + least + ", not " + value);
    }
    return value;
  }
}
