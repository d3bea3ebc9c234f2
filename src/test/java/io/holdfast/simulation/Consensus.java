package io.holdfast.simulation;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What Raft guarantees, without its messages: one list of committed entries, and at most one leader for each term. A
 * leader commits while it reaches a quorum. When it has reached none for an election timeout, the others elect one,
 * and its last entry survives or not. It learns of that later.
 */
final class Consensus {
  static final int ELECTION_MS = 500;
  private static final int TICK_MS = 100;
  private static final int USUAL_COMMIT_US = 2_000;

  /** The state after so many entries. Only a checkpoint has files; else they are null. */
  record Snapshot(int entries, List<StoredRecord> records, Path files) {
  }

  /** The records of each entry, decoded once for all voters. */
  final List<List<StoredRecord>> entries = new ArrayList<>();
  final int partition;
  /** The log of each voter in its latest process. */
  final Map<String, SimulatedLog> logs = new TreeMap<>();
  List<String> voters = List.of();
  Snapshot snapshot = new Snapshot(0, List.of(), null);
  /** Then each hand-over fails. */
  boolean refusesTransfers;
  private final World world;
  private final SimulatedNetwork network;
  private final Consumer<StoredRecord> committed;
  private final Entry.Joiner reader = new Entry.Joiner();
  private final Map<Long, SimulatedLog> elected = new HashMap<>();
  private SimulatedLog leader; // null if there is none
  private long term;
  private long heardMs;
  private byte[] onItsWay; // null if the leader has no entry under way
  private boolean holdsEntries;
  private boolean holdsElections;
  private int protocol = Protocol.OWN.least();
  private long numbers = 1;
  private String founding; // the cluster and the first voters; null until a voter begins the log

  /** @param committed sees each record at the moment from which it must never be lost */
  Consensus(World world, SimulatedNetwork network, int partition, Consumer<StoredRecord> committed) {
    this.world = world;
    this.network = network;
    this.committed = committed;
    this.partition = partition;
    world.after(TICK_MS, this::tick);
  }

  long term() {
    return term;
  }

  SimulatedLog leader() {
    return leader;
  }

  SimulatedLog electedIn(long number) {
    return elected.get(number);
  }

  /** Goes on after all that was committed, and after what that host has given out itself. */
  void continueIn(LogHead own) {
    own.follow(protocol, numbers);
  }

  /** A voter begins the log. With another cluster or other voters, that would be a second log. */
  void begins(String voter, String cluster, List<String> first) {
    String its = cluster + " with " + first;
    world.note(voter + " begins partition " + partition + " of " + its);
    world.writes++;
    world.require(partition > 0 ? voters.isEmpty() || voters.contains(voter) : founding == null || founding.equals(its),
        () -> voter + " begins a second log, " + its + ", after " + founding);
    founding = founding == null ? its : founding;
    voters = voters.isEmpty() ? first : voters;
  }

  /** Whether the voter hears of the present leader. */
  boolean follows(SimulatedLog voter) {
    return leader != null && voters.contains(voter.id()) && network.connects(leader.host, voter.host);
  }

  private boolean hasQuorum(SimulatedLog voter) {
    return hasQuorum(voter, voters);
  }

  private boolean hasQuorum(SimulatedLog voter, List<String> among) {
    int reached = 0;
    for (String id : among) {
      reached += reaches(voter, id) ? 1 : 0;
    }
    return voter.isOpen() && 2 * reached > among.size();
  }

  private boolean reaches(SimulatedLog voter, String id) {
    SimulatedLog other = logs.get(id);
    return other != null && other.isOpen() && !other.host.log.isUnreachable && network.connects(voter.host, other.host);
  }

  /** Returns whether the voters have changed: that takes a quorum of the old and of the new ones. */
  boolean setVoters(SimulatedLog from, List<String> next) {
    world.require(next.contains(from.id()), () -> from.host + " removes its own vote while it leads");
    boolean works = from == leader && hasQuorum(from) && hasQuorum(from, next)
        && next.stream().allMatch(id -> voters.contains(id) || reaches(from, id));
    if (works) {
      voters = List.copyOf(next);
      world.note("partition " + partition + " has the voters " + voters);
    }
    return works;
  }

  private void tick() {
    world.after(TICK_MS, this::tick);
    List<SimulatedLog> open = voters.stream().map(logs::get).filter(voter -> voter != null && voter.isOpen()).toList();
    if (leader != null && hasQuorum(leader)) {
      heardMs = world.nowMs();
      commit();
    } else if (!holdsElections && world.nowMs() - heardMs > ELECTION_MS + TICK_MS) {
      List<SimulatedLog> candidates = open.stream().filter(this::hasQuorum).toList();
      elect(candidates.isEmpty() ? null : world.any(candidates), world.random.nextBoolean());
    }
    logs.values().stream().filter(SimulatedLog::isOpen).forEach(SimulatedLog::heartbeat);
  }

  /**
   * Ends the term of the leader.
   *
   * @param next null for none
   * @param keepsLastEntry whether the entry that is under way has reached the next leader
   */
  void elect(SimulatedLog next, boolean keepsLastEntry) {
    if (onItsWay != null && keepsLastEntry) {
      append(onItsWay);
    }
    onItsWay = null;
    leader = next;
    if (next != null) {
      heardMs = world.nowMs();
      elected.put(++term, next);
      world.note(next.host + " is elected in term " + term + " of partition " + partition);
    }
  }

  /** The leader has ended its lease, and lets that voter take over at once. Returns whether it has. */
  boolean transfer(SimulatedLog from, SimulatedLog to) {
    boolean works = !refusesTransfers && from == leader && hasQuorum(to) && follows(to);
    if (works) {
      elect(to, world.random.nextBoolean());
      to.heartbeat();
    }
    return works;
  }

  void submit(long ofTerm, byte[] entry) {
    if (ofTerm == term && leader != null) {
      onItsWay = entry;
      world.afterUs(world.delayUs(USUAL_COMMIT_US), this::commit);
    }
  }

  private void commit() {
    if (onItsWay != null && !holdsEntries && hasQuorum(leader)) {
      heardMs = world.nowMs();
      append(onItsWay);
      onItsWay = null;
      leader.stored(term);
    }
  }

  private void append(byte[] entry) {
    List<StoredRecord> records = new ArrayList<>();
    entries.add(records);
    world.steps++;
    Entry.Header header = reader.read(entry, committed.andThen(records::add));
    protocol = Math.max(protocol, header.protocol());
    numbers = Math.max(numbers, header.numbers());
  }

  // ---------------------------------------------------------------- for scripts

  void holdEntries(boolean now) {
    holdsEntries = now;
  }

  void holdElections(boolean now) {
    holdsElections = now;
  }

  boolean hasEntryOnItsWay() {
    return onItsWay != null;
  }
}
