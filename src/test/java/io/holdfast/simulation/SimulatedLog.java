package io.holdfast.simulation;

import io.holdfast.actor.store.ActorDisk;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.LeaderTerm;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.kit.Replays;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The log of one simulated voter. It tells its host what {@code VoterLog} does, in the same order and on threads of its
 * own. A leader writes through the real {@link LeaderTerm}, with its queue and its lease.
 */
final class SimulatedLog implements ReplicatedLog, ActorDisk.Provider {
  private static final String FOLLOWS = "this host does not lead now";
  private static final int USUAL_CATCH_UP_US = 100_000;
  private static final long MOST_WAITING_BYTES = 1 << 20;

  final SimulatedHost host;
  /** The thread that replays, and tells the host when to discard its objects. */
  final SimulatedThread applier;
  /** Then it reports that a hand-over has failed, though it has worked. */
  boolean missesNextLeader;
  /** Then the files of other partitions cannot be opened. */
  boolean refusesCopies;
  /** Then no voter reaches any log of its host. */
  boolean isUnreachable;
  /** For backups. */
  int openCopies;
  private final World world;
  /** One for each term, because objects compare their journals. */
  private final Map<LeaderTerm, Journal> observed = new IdentityHashMap<>();
  private final SimulatedCluster cluster;
  private final Consensus consensus;
  private final Files files;
  private final String id;
  private final Map<Integer, SimulatedLog> partitions = new TreeMap<>();
  private final Set<Integer> stored;
  private final SimulatedThread elections;
  private final DiskRoom room = new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 0);
  private final LogHead head = new LogHead(Protocol.OWN.least(), 1);
  private Replica replica; // null unless it is open
  private Term term; // these two are null unless it believes that it leads
  private LeaderTerm journal;
  private boolean isVoter;
  private boolean forgets;
  private int applied = -1; // -1 until it has read the snapshot

  /** What outlasts a process: the name of a voter, and the voters that it has heard of; null before it has a log. */
  static final class Files {
    private final String voter;
    private final Map<Note, List<String>> notes = new EnumMap<>(Note.class);
    private List<String> voters;
    private String cluster = "simulated";
    private boolean hasVoted;

    Files(String voter, List<String> voters) {
      this.voter = voter;
      this.voters = voters;
      hasVoted = voters != null;
    }

    private void learn(List<String> all) {
      voters = all;
      hasVoted = true;
    }
  }

  SimulatedLog(SimulatedCluster cluster, int partition, SimulatedHost host) {
    this.cluster = cluster;
    this.host = host;
    world = cluster.world;
    consensus = cluster.consensus(partition);
    files = cluster.disk(host.machine).get(partition);
    id = files.voter;
    isVoter = files.voters != null;
    stored = Set.copyOf(cluster.disk(host.machine).keySet().stream().filter(other -> other > 0).toList());
    elections = host.thread();
    applier = host.thread();
  }

  boolean isOpen() {
    return replica != null && isVoter && !host.isDead();
  }

  @Override
  public Future<Void> start(Replica restored) {
    replica = restored;
    consensus.logs.put(id, this);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close() {
    if (journal != null) {
      journal.end("the host has stopped");
    }
    replica = null;
    partitions.values().forEach(SimulatedLog::close);
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- what the other voters tell it

  int partition() {
    return consensus.partition;
  }

  /** Returns true if it knows its role, and has exactly what is committed. */
  boolean isSettled() {
    return isCurrent() && !forgets && isLeader() == (term != null) && !consensus.hasEntryOnItsWay();
  }

  boolean isLeader() {
    return consensus.leader() == this && (term == null || term.number() == consensus.term());
  }

  void heartbeat() {
    if (consensus.follows(this)) {
      files.learn(consensus.voters);
    }
    if (term != null && !isLeader()) {
      Term over = term;
      world.after(world.random.nextInt(world.random.nextBoolean() ? 5 : Consensus.ELECTION_MS),
          () -> elections.execute(() -> stepDown(over)));
    } else if (term == null && consensus.follows(this) && (isLeader() || !isCurrent())) {
      applier.execute(this::catchUp);
    }
  }

  private void catchUp() {
    if (term != null || forgets || !isOpen()) {
      return;
    }
    if (applied < consensus.snapshot.entries()) {
      replica.begin();
      Optional.ofNullable(consensus.snapshot.files()).ifPresent(this::restore);
      consensus.snapshot.records().forEach(replica::replay);
      applied = consensus.snapshot.entries();
    }
    while (applied < consensus.entries.size()) {
      consensus.entries.get(applied++).forEach(replica::replay);
    }
    cluster.onCaughtUp.accept(this);
    if (isLeader()) {
      long number = consensus.term();
      consensus.continueIn(head);
      files.learn(consensus.voters);
      term = new Term(number, List.of());
      journal = new LeaderTerm(head, submission -> new RecordQueue(applier, Runnable::run, submission, room, number,
          head, MOST_WAITING_BYTES), entry -> consensus.submit(number, entry), () -> world.nowUs() * 1_000,
          Consensus.ELECTION_MS);
      replica.own();
    }
  }

  private void restore(Path checkpoint) {
    try {
      Path own = cluster.actorDisk.newName(); // here all voters share a checkpoint, and each writes to its file
      Replays.copy(checkpoint, own);
      replica.restoreFiles(own);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void stored(long ofTerm) {
    applier.execute(() -> {
      if (term != null && term.number() == ofTerm) {
        applied++;
        journal.stored().kept();
      }
    });
  }

  private void stepDown(Term over) {
    if (over == null || term != over || !isOpen()) {
      return;
    }
    world.note(host + " steps down");
    Replica deposed = replica;
    LeaderTerm before = journal;
    term.end();
    term = null;
    journal = null;
    forgets = true;
    deposed.disown();
    applier.execute(() -> before.end("another host leads now"));
    applier.execute(() -> {
      deposed.begin();
      applied = -1;
      forgets = false;
    });
  }

  /** Writes a snapshot or a checkpoint, from which all voters start afterwards. A leader keeps running meanwhile. */
  void snapshot() {
    applier.execute(() -> {
      if (isOpen() && !forgets && applied > consensus.snapshot.entries()) {
        Replica.InHeap parts = cluster.actorDisk != null && world.random.nextBoolean() ? replica.inHeap().orElseThrow()
            : new Replica.InHeap(replica.sessions(), replica.capture(), null);
        capture(new Consensus.Snapshot(applied, new ArrayList<>(parts.sessions()),
            parts.files() == null ? null : cluster.actorDisk.newName()), parts, journal);
      }
    });
  }

  private static Future<?> keep(Replica.ScratchFiles files, Path to) {
    try {
      return files == null ? Future.succeededFuture()
          : files.keepIn(java.nio.file.Files.createDirectories(to), neverReleased -> { });
    } catch (IOException | UncheckedIOException termIsOver) {
      return Future.failedFuture(termIsOver);
    }
  }

  private void capture(Consensus.Snapshot snapshot, Replica.InHeap parts, LeaderTerm leading) {
    parts.objects().next().onSuccess(next -> {
      if (next.isEmpty()) {
        keep(parts.files(), snapshot.files()).compose(copied -> leading == null ? Future.succeededFuture()
            : leading.append(new JournalRecord.SessionEnded("nobody"), Runnable::run)).onSuccess(allStored -> {
              world.note(host + " has a snapshot after " + snapshot.entries() + " entries");
              consensus.snapshot = snapshot.entries() > consensus.snapshot.entries() ? snapshot : consensus.snapshot;
            });
      } else if (next.get().facts() != null) { // else the object is broken, because the term is over
        Replica.Captured object = next.get();
        snapshot.records().add(new StoredRecord.Kept(object.made(), object.factNumber(), object.sessions(),
            object.latest(), object.answers()));
        snapshot.records().add(new StoredRecord.KeptFacts(object.made().incarnation(), object.encodeAll()));
        capture(snapshot, parts, leading);
      }
    });
  }

  // ---------------------------------------------------------------- Journal

  @Override
  public ActorDisk actorDisk() {
    return cluster.actorDisk == null ? ActorDisk.NONE : cluster.actorDisk.of(host);
  }

  @Override
  public Journal current() {
    return journal == null ? this : observed.computeIfAbsent(journal, this::observe);
  }

  private Journal observe(LeaderTerm ofTerm) {
    return (Journal) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {Journal.class}, (proxy, method, arguments) -> {
          if (method.getName().equals("append") && journal == ofTerm) {
            cluster.onWrite.accept(this, (JournalRecord) arguments[0]);
          }
          return method.invoke(ofTerm, arguments);
        });
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    return journal == null ? Future.failedFuture(new Unavailable(FOLLOWS)) : journal.append(record, context);
  }

  @Override
  public Future<Void> confirmRead() {
    return journal == null ? Future.failedFuture(new Unavailable(FOLLOWS)) : journal.confirmRead();
  }

  @Override
  public String refusal() {
    return journal == null ? FOLLOWS : journal.refusal();
  }

  @Override
  public long newNumber() {
    return head.newNumber();
  }

  @Override
  public int protocol() {
    return head.protocol();
  }

  @Override
  public void raise(int protocol) {
    Optional.ofNullable(journal).ifPresent(leading -> leading.raise(protocol));
  }

  @Override
  public boolean durable() {
    return true;
  }

  // ---------------------------------------------------------------- the leader

  @Override
  public long term() {
    return consensus.term();
  }

  @Override
  public Optional<Term> ownTerm() {
    return Optional.ofNullable(term);
  }

  @Override
  public boolean hasOwner() {
    return consensus.follows(this);
  }

  @Override
  public boolean isCurrent() {
    return applied == consensus.entries.size() && consensus.voters.contains(id);
  }

  /** Whether it votes, and has replayed at least so many entries. */
  boolean votesWith(int entries) {
    return applied >= entries && consensus.voters.contains(id);
  }

  @Override
  public int percentRead() {
    return consensus.follows(this) && applied < consensus.entries.size()
        ? 100 * Math.max(0, applied) / Math.max(1, consensus.entries.size()) : 100;
  }

  @Override
  public long endLease() {
    if (journal == null) {
      throw new Unavailable(FOLLOWS);
    }
    journal.endLease();
    return term.number();
  }

  @Override
  public void allow(String voter, long ofTerm) {
    // the consensus knows who hands over
  }

  @Override
  public Future<Void> handOver(String voter) {
    return confirmRead().compose(stored -> elections.scheduler().ask(() -> isLeader()
        && consensus.transfer(this, consensus.logs.get(voter)) ? Future.<Void>succeededFuture()
            : Future.<Void>failedFuture(new Unavailable("the voters refused")))).onSuccess(moved -> heartbeat())
        .compose(moved -> !missesNextLeader ? Future.succeededFuture() : Future.future(late ->
            elections.scheduler().after(3_000, () -> late.fail(new Unavailable("the voters chose nobody yet")))));
  }

  // ---------------------------------------------------------------- the voters

  @Override
  public List<Voter> voters() {
    return !isVoter ? List.of() : files.voters.stream().map(voter -> new Voter(voter,
        hasOwner() && consensus.leader().id.equals(voter), consensus.entries.size())).toList();
  }

  @Override
  public List<String> note(Note note) {
    return files.notes.getOrDefault(note, List.of());
  }

  /** A host that is killed may have written it, and not said so. */
  @Override
  public Future<Void> note(Note note, List<String> lines) {
    return Future.future(kept -> applier.execute(() -> {
      files.notes.put(note, lines);
      world.writes++;
      applier.execute(kept::complete);
    }));
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String cluster() {
    return files.cluster;
  }

  @Override
  public String host() {
    return "machine-" + host.machine;
  }

  @Override
  public int port() {
    return 1;
  }

  @Override
  public void found(String voter, String itsHost, int itsPort, boolean isBack) {
    // the consensus knows all voters
  }

  @Override
  public boolean isVoter() {
    return isVoter;
  }

  @Override
  public boolean hasVoted() {
    return files.hasVoted;
  }

  @Override
  public Optional<String> problem() {
    return Optional.empty();
  }

  @Override
  public Optional<String> unreadable() {
    return Optional.empty();
  }

  @Override
  public Future<Void> begin(String name, List<String> first) {
    return applier.scheduler().ask(() -> {
      if (!first.isEmpty()) {
        consensus.begins(id, name, first);
      }
      files.cluster = name;
      files.voters = files.voters == null ? first : files.voters;
      isVoter = true;
      return Future.succeededFuture();
    });
  }

  @Override
  public Future<Void> setVoters(List<String> next) {
    return Future.future(done -> elections.scheduler().after(world.delayUs(USUAL_CATCH_UP_US) / 1_000, () -> {
      if (term == null || !isLeader() || !consensus.setVoters(this, next)) {
        done.fail(new Unavailable("the voters refused"));
      } else {
        files.learn(consensus.voters);
        applier.execute(done::complete);
      }
    }));
  }

  @Override
  public Future<Void> leave() {
    return applier.scheduler().ask(() -> {
      stepDown(term);
      isVoter = false;
      return applier.scheduler().ask(() -> {
        Optional.ofNullable(replica).ifPresent(Replica::begin);
        applied = -1;
        return Future.succeededFuture();
      });
    });
  }

  // ---------------------------------------------------------------- partitions

  /** Null if this host has not opened it. */
  SimulatedLog ofPartition(int partition) {
    return partition == 0 ? this : partitions.get(partition);
  }

  @Override
  public void divide(int partition, PartitionLayout layout) {
    head.divide(partition, layout);
  }

  /** The copy is one file, which has a byte for each entry that this host knows to be stored. */
  @Override
  public Standstill hold() {
    if (journal == null) {
      throw new Unavailable(FOLLOWS);
    }
    return journal.hold(quiet -> quiet.compose(still -> applier.scheduler().ask(() ->
        Future.succeededFuture(new Copy(Math.max(0, applied))))));
  }

  private final class Copy implements JournalCopy {
    private final int entries;

    Copy(int entries) {
      this.entries = entries;
      openCopies++;
    }

    @Override
    public List<Part> parts() {
      return List.of(new Part("log", entries));
    }

    @Override
    public Future<byte[]> read(long from) {
      byte[] bytes = new byte[entries - (int) from];
      Arrays.fill(bytes, (byte) consensus.partition);
      return Future.succeededFuture(bytes);
    }

    @Override
    public void close() {
      openCopies--;
    }
  }

  @Override
  public long bytes() {
    return consensus.entries.size();
  }

  @Override
  public Set<Integer> storedPartitions() {
    return stored;
  }

  @Override
  public Future<ReplicatedLog> openPartition(int partition, String name, String voter) {
    return applier.scheduler().ask(() -> {
      if (refusesCopies) {
        return Future.failedFuture(new IOException("No space left on device"));
      }
      cluster.disk(host.machine).putIfAbsent(partition, new Files(voter, null));
      partitions.put(partition, new SimulatedLog(cluster, partition, host));
      return Future.succeededFuture(partitions.get(partition));
    });
  }

  @Override
  public Future<Void> delete() {
    return close().compose(closed -> applier.scheduler().ask(() -> {
      world.require(!consensus.voters.contains(id), () -> id + " is deleted, though it votes");
      cluster.disk(host.machine).remove(consensus.partition);
      host.log.partitions.remove(consensus.partition);
      return Future.succeededFuture();
    }));
  }
}
