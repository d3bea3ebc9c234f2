package io.holdfast.journal.write;

import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.PartitionLayout;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the core of a cluster needs of its log. Voters keep the same entries, and elect the one that appends. {@link
 * ClusterJournal} does that with Ratis; the simulation has a log in memory. Thread-safe.
 */
@ApiStatus.Internal
public interface ReplicatedLog extends Journal {
  /**
   * How far a voter is.
   *
   * @param index its commit index; -1 if only the leader knows. At the leader, a follower whose replay lags has its
   *     applied index instead
   */
  record Voter(String id, boolean owns, long index) {
  }

  /** A step from the loss of one leader to the first call at the next, and how long it took. */
  record Phase(String name, long ms) {
  }

  /** The time from an election of this host until it steps down. It refers to no objects, so it may be kept. */
  final class Term {
    private final long number;
    private final List<Phase> phases;
    private volatile boolean over;

    /** @param phases of the election, as far as this host has seen them */
    public Term(long number, List<Phase> phases) {
      this.number = number;
      this.phases = phases;
    }

    /** Ascends from leader to leader. */
    public long number() {
      return number;
    }

    public List<Phase> phases() {
      return phases;
    }

    /** True before the first record of the term is refused, and for ever. */
    public boolean isOver() {
      return over;
    }

    /** Only the log calls this. */
    public void end() {
      over = true;
    }
  }

  /** What a host keeps beside the log of partition 0, because it needs it before the log can tell. */
  enum Note {
    /** To which first voters it has consented. */
    FOUNDING,
    /** Where it has found other voters. */
    HOSTS,
    /** That it has become ready without a vote, and so is no replacement for a voter. */
    SPARE
  }

  /** The lines that the note had at the start of the log; empty if there was none. */
  List<String> note(Note note);

  /** Replaces the note. Completes when that is durable. Notes are written in the order of the calls. */
  Future<Void> note(Note note, List<String> lines);

  /** The name of this host among the voters. It never changes. */
  String id();

  /** The id of the cluster that the log belongs to; empty for a host that is no voter yet. */
  String cluster();

  /** The address on which this voter listens for the others. */
  String host();

  /** The port at which it does; 0 before the start. */
  int port();

  /** Another voter listens there. @param isBack whether it was away; then the connection is opened at once */
  void found(String voter, String host, int port, boolean isBack);

  /** Whether this host has a log. */
  boolean isVoter();

  /** Whether this host votes, or did so once. */
  boolean hasVoted();

  /** For a start: whether this host has replayed the entries that it had missed, and keeps up with the leader. */
  boolean isCurrent();

  /** About how much of its copy this host has received and replayed; 100 if it has nothing to read now. */
  int percentRead();

  /** Why this host cannot keep a copy of the objects now; empty if it can. */
  Optional<String> problem();

  /** Why this host cannot read the log, which no waiting mends; empty if it can. */
  Optional<String> unreadable();

  /** The voters, as far as this host knows; empty if it has no log. */
  List<Voter> voters();

  /**
   * Makes this host a voter.
   *
   * @param voters the first voters, the same at each of them; none if this host waits until the leader makes it one
   */
  Future<Void> begin(String cluster, List<String> voters);

  /** Changes who votes. Fails unless this host leads. Raft allows one change at a time. */
  Future<Void> setVoters(List<String> voters);

  /** Stops to follow the log, because this host has lost its vote. The files stay: {@link #begin} continues them. */
  Future<Void> leave();

  /** All voters read this protocol, so this host writes it from now on. Does nothing unless it leads. */
  void raise(int protocol);

  /** The latest term that this host has heard of. */
  long term();

  /** The term in which this host leads; empty if it does not. */
  Optional<Term> ownTerm();

  /** Whether a quorum, as far as this voter knows, follows a leader. */
  boolean hasOwner();

  /**
   * The first step of a hand-over: this host answers no more reads by its lease. So the other voters may {@link #allow}
   * another one to take over at once.
   *
   * @return the term of this host
   */
  long endLease();

  /** The leader of that term has ended its lease, and wants that voter to be the next. */
  void allow(String voter, long term);

  /** Hands the log over to another voter, after everything that was appended is stored, unless the disk is full. */
  Future<Void> handOver(String voter);

  // ---------------------------------------------------------------- partitions

  /** This is the log of that partition. See {@link LogHead#divide}. */
  void divide(int partition, PartitionLayout layout);

  /**
   * A log that stands still.
   *
   * @param copy has all that the log has stored
   * @param release lets the log go on, and must be called once. It fails if another leader may have stored something
   */
  record Standstill(Future<JournalCopy> copy, Supplier<Future<Void>> release) {
  }

  /** Stores no further entries, so that several logs can be copied at one moment. Throws unless this host leads. */
  Standstill hold();

  /** The size of its files a moment ago. */
  long bytes();

  /** Of the log of partition 0: the other partitions of which this host had files at its start. */
  Set<Integer> storedPartitions();

  /**
   * Of the log of partition 0: opens the files of another partition, or makes them. That log is not started yet. It is
   * closed with this one.
   *
   * @param voter the name of this host there, if it has no files
   */
  Future<ReplicatedLog> openPartition(int partition, String cluster, String voter);

  /** Of the log of another partition: closes it, and deletes its files. */
  Future<Void> delete();
}
