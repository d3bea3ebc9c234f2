package io.holdfast.simulation;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What Raft guarantees, without its messages: one list of committed entries, and at most one leader for each term. A
 * leader commits while it reaches a quorum. When it has reached none for an election timeout, the others elect one,
 * and its last entry survives or not. It learns of that later.
 */
final class Consensus {
  static final int ELECTION_MS = 500;
  private static final int TICK_MS = 100;
  private static final int USUAL_COMMIT_US = 2_000;

  /** The state after so many entries. */
  record Snapshot(int entries, List<StoredRecord> records) {
  }

  final List<byte[]> entries = new ArrayList<>();
  final SimulatedLog[] voters;
  Snapshot snapshot = new Snapshot(0, List.of());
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

  /** @param committed sees each record at the moment from which it must never be lost */
  Consensus(World world, SimulatedNetwork network, int size, Consumer<StoredRecord> committed) {
    this.world = world;
    this.network = network;
    this.committed = committed;
    voters = new SimulatedLog[size];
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
  LogHead headAfter(LogHead own) {
    return new LogHead(Math.max(protocol, own.protocol()), Math.max(numbers, own.numbers()));
  }

  /** Whether the voter hears of the present leader. */
  boolean follows(SimulatedLog voter) {
    return leader != null && network.connects(leader.host, voter.host);
  }

  private boolean hasQuorum(SimulatedLog voter) {
    int reached = 0;
    for (SimulatedLog other : voters) {
      reached += other != null && other.isOpen() && network.connects(voter.host, other.host) ? 1 : 0;
    }
    return voter.isOpen() && 2 * reached > voters.length;
  }

  private void tick() {
    world.after(TICK_MS, this::tick);
    List<SimulatedLog> open = Stream.of(voters).filter(voter -> voter != null && voter.isOpen()).toList();
    if (leader != null && hasQuorum(leader)) {
      heardMs = world.nowMs();
      commit();
    } else if (!holdsElections && world.nowMs() - heardMs > ELECTION_MS + TICK_MS) {
      List<SimulatedLog> candidates = open.stream().filter(this::hasQuorum).toList();
      elect(candidates.isEmpty() ? null : world.any(candidates), world.random.nextBoolean());
    }
    open.forEach(SimulatedLog::heartbeat);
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
      world.note(next.host + " is elected in term " + term);
    }
  }

  /** The leader has ended its lease, and lets that voter take over at once. Returns whether it has. */
  boolean transfer(SimulatedLog from, SimulatedLog to) {
    boolean works = from == leader && hasQuorum(to) && follows(to);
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
    entries.add(entry);
    Entry.Header header = reader.read(entry, committed);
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
