package io.holdfast.simulation;

import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Compares what clients are told with what the log has committed, at the moment at which either happens. */
final class Promises {
  private final World world;
  private final List<String> ledger = new ArrayList<>();
  private final Set<String> committed = new HashSet<>();
  private final Map<String, String> mustNotRun = new HashMap<>(); // ids, and why
  private final Set<String> mustArrive = new LinkedHashSet<>();
  private final Set<String> endedSessions = new HashSet<>(); // each with a partition
  private final Map<Long, String> types = new HashMap<>(); // by incarnation
  private final List<Consumer<StoredRecord>> watchers = new ArrayList<>();
  private PartitionLayout layout = PartitionLayout.UNDIVIDED;

  Promises(World world) {
    this.world = world;
  }

  /** The watcher sees each record of all partitions when it is committed. */
  void watch(Consumer<StoredRecord> watcher) {
    watchers.add(watcher);
  }

  void committed(int partition, StoredRecord record) {
    watchers.forEach(watcher -> watcher.accept(record));
    if (record instanceof JournalRecord.Made made) {
      world.require(types.put(made.incarnation(), made.type()) == null, () -> made + " has the number of another");
      world.require(layout.partitionOf(made.object()) == partition, () -> made + " is in partition " + partition);
    } else if (record instanceof PartitionLayout next) {
      world.require(next.version() == layout.version() + 1, () -> next + " follows " + layout);
      layout = next;
    } else if (record instanceof JournalRecord.SessionEnded ended) {
      endedSessions.add(partition + " " + ended.session());
    } else if (record instanceof StoredRecord.Turn turn && Ledger.TYPE.name().equals(types.get(turn.incarnation()))) {
      turn.facts().forEach(fact -> added(((Ledger.LedgerObject.Added) Ledger.TYPE.facts().decode(fact)).id()));
    }
  }

  private void added(String id) {
    world.note("the log has " + id);
    ledger.add(id);
    ran(id);
  }

  /** The log has the change with this id. */
  void ran(String id) {
    world.require(committed.add(id), () -> id + " ran twice");
    world.require(!mustNotRun.containsKey(id), () -> id + " ran, though " + mustNotRun.get(id));
    mustArrive.remove(id);
  }

  /** The ids that the log has of the ledger. */
  List<String> ledger() {
    return ledger;
  }

  void acknowledged(String id) {
    world.require(committed.contains(id), () -> id + " was acknowledged, but the log does not have it");
  }

  /** An actor has acknowledged a call that sends this id on its way. */
  void sent(String id) {
    if (!committed.contains(id)) {
      mustArrive.add(id);
    }
  }

  /** The messages of actors that have not arrived yet. */
  Set<String> underWay() {
    return mustArrive;
  }

  /** The call has had no effect, and never will. @param why as in "it ran, though …" */
  void neverRuns(String id, String why) {
    world.require(!committed.contains(id), () -> id + " ran, though " + why);
    mustNotRun.put(id, why);
  }

  /** A read has begun when the ledger had that size, and now gives this one. */
  void read(int atItsBeginning, long size) {
    world.require(atItsBeginning <= size && size <= ledger.size(), () -> "a read gave " + size + ", but the log had "
        + atItsBeginning + " before it, and has " + ledger.size() + " after it");
  }

  boolean hasEnded(String session) {
    return endedSessions.contains("0 " + session);
  }

  /** Whether the partition of this object has stored the end of the session. */
  boolean hasEndedAt(String object, String session) {
    return endedSessions.contains(layout.partitionOf(object) + " " + session);
  }

  PartitionLayout layout() {
    return layout;
  }
}
