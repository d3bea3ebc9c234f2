package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.LeaderTerm;
import io.holdfast.journal.write.RecordQueue;
import io.holdfast.journal.write.ReplicatedLog;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The log of one simulated voter. It tells its host what {@code VoterLog} does, in the same order and on threads of its
 * own. A leader writes through the real {@link LeaderTerm}, with its queue and its lease.
 */
final class SimulatedLog implements ReplicatedLog {
  private static final String FOLLOWS = "this host does not lead now";
  private static final long MOST_WAITING_BYTES = 1 << 20;

  final SimulatedHost host;
  /** The thread that replays, and tells the host when to discard its objects. */
  final SimulatedThread applier;
  /** Then it reports that a hand-over has failed, though it has worked. */
  boolean missesNextLeader;
  private final World world;
  private final Consensus consensus;
  private final SimulatedThread elections;
  private final DiskRoom room = new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 0);
  private LogHead head = new LogHead(Protocol.OWN.least(), 1);
  private Replica replica; // null unless it is open
  private Term term; // these two are null unless it believes that it leads
  private LeaderTerm journal;
  private boolean forgets;
  private int applied = -1; // -1 until it has read the snapshot

  SimulatedLog(World world, Consensus consensus, SimulatedHost host) {
    this.world = world;
    this.consensus = consensus;
    this.host = host;
    elections = host.thread();
    applier = host.thread();
  }

  boolean isOpen() {
    return replica != null && !host.isDead();
  }

  @Override
  public Future<Void> start(Replica restored) {
    replica = restored;
    consensus.voters[host.machine] = this;
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close() {
    if (journal != null) {
      journal.end("the host has stopped");
    }
    replica = null;
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- what the other voters tell it

  private boolean isLeader() {
    return consensus.leader() == this && (term == null || term.number() == consensus.term());
  }

  void heartbeat() {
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
      consensus.snapshot.records().forEach(replica::replay);
      applied = consensus.snapshot.entries();
    }
    while (applied < consensus.entries.size()) {
      new Entry.Joiner().read(consensus.entries.get(applied++), replica::replay);
    }
    if (isLeader()) {
      long number = consensus.term();
      head = consensus.headAfter(head);
      term = new Term(number, List.of());
      journal = new LeaderTerm(head, submission -> new RecordQueue(applier, Runnable::run, submission, room, number,
          head, MOST_WAITING_BYTES), entry -> consensus.submit(number, entry), () -> world.nowUs() * 1_000,
          Consensus.ELECTION_MS);
      replica.own();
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
    if (term != over || !isOpen()) {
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

  /** Writes a snapshot, from which all voters start afterwards. A leader goes on with its calls meanwhile. */
  void snapshot() {
    applier.execute(() -> {
      if (isOpen() && !forgets && applied > consensus.snapshot.entries()) {
        capture(new Consensus.Snapshot(applied, new ArrayList<>(replica.sessions())), replica.capture(), journal);
      }
    });
  }

  private void capture(Consensus.Snapshot snapshot, Replica.Capture objects, LeaderTerm leading) {
    objects.next().onSuccess(next -> {
      if (next.isEmpty()) {
        (leading == null ? Future.succeededFuture() : leading.append(new JournalRecord.SessionEnded("nobody"),
            Runnable::run)).onSuccess(allStored -> {
              world.note(host + " has a snapshot after " + snapshot.entries() + " entries");
              consensus.snapshot = snapshot.entries() > consensus.snapshot.entries() ? snapshot : consensus.snapshot;
            });
      } else if (next.get().facts() != null) { // else the object is broken, because the term is over
        Replica.Captured object = next.get();
        snapshot.records().add(new StoredRecord.Kept(object.made(), object.factNumber(), object.sessions(),
            object.latest(), object.answers()));
        snapshot.records().add(new StoredRecord.KeptFacts(object.made().incarnation(), Stream.of(object.facts())
            .map(fact -> object.codec() == null ? (byte[]) fact : object.codec().encode(fact)).toList()));
        capture(snapshot, objects, leading);
      }
    });
  }

  // ---------------------------------------------------------------- Journal

  @Override
  public Journal current() {
    return journal == null ? this : journal;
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
    head.raise(protocol);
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
    return applied == consensus.entries.size();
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
        && consensus.transfer(this, consensus.voters[Integer.parseInt(voter)]) ? Future.<Void>succeededFuture()
            : Future.<Void>failedFuture(new Unavailable("the voters refused")))).onSuccess(moved -> heartbeat())
        .compose(moved -> !missesNextLeader ? Future.succeededFuture() : Future.future(late ->
            elections.scheduler().after(3_000, () -> late.fail(new Unavailable("the voters chose nobody yet")))));
  }

  // ---------------------------------------------------------------- the voters, which never change

  @Override
  public List<Voter> voters() {
    return IntStream.range(0, consensus.voters.length).mapToObj(machine -> new Voter(String.valueOf(machine),
        hasOwner() && consensus.leader().host.machine == machine, consensus.entries.size())).toList();
  }

  @Override
  public String id() {
    return String.valueOf(host.machine);
  }

  @Override
  public String cluster() {
    return "simulated";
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
    return true;
  }

  @Override
  public boolean hasVoted() {
    return true;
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
  public Future<Void> begin(String cluster, List<String> voters) {
    throw new UnsupportedOperationException("the voters of a simulation never change; test that with real hosts");
  }

  @Override
  public Future<Void> setVoters(List<String> voters) {
    throw new UnsupportedOperationException("the voters of a simulation never change; test that with real hosts");
  }

  @Override
  public Future<Void> leave() {
    throw new UnsupportedOperationException("the voters of a simulation never change; test that with real hosts");
  }
}
