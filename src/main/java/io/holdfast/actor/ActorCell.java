package io.holdfast.actor;

import io.holdfast.actor.ActorData.Summary;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.object.QuotaAccount;
import java.util.List;

/**
 * All that the host has of an idle actor: its name, and its facts as a snapshot would have them. So it has no context,
 * timer or session of its own. Only its {@link ActorShard} changes it, unless a method says otherwise.
 */
final class ActorCell {
  final String name;
  final long incarnation;
  final ActorShard shard;
  final ActorCounts counts;
  /** Null while it is loaded, and if the journal does not have it. */
  volatile Captured idle;
  /** Whether the journal has the record of its creation. It gets that with the first change. */
  volatile boolean isStored;
  boolean isRemoved;
  /** When the shard looks at it next, on the wall clock. */
  long dueMs = ActorData.NEVER;
  /** How often in a row its reminders could not run. */
  byte delays;
  private volatile Summary summary = Summary.NOTHING;
  private List<QuotaAccount> quotas = List.of(); // guarded by this; those that count it

  ActorCell(String name, long incarnation, ActorShard shard, ActorCounts counts) {
    this.name = name;
    this.incarnation = incarnation;
    this.shard = shard;
    this.counts = counts;
  }

  /** Callable from any thread. */
  Summary summary() {
    return summary;
  }

  /** Whether it has a state, a reminder or a message. Otherwise it is not listed and not counted. On any thread. */
  boolean exists() {
    return summary.bytes() > 0;
  }

  /** The record of its creation. */
  Made made() {
    return new Made(name, incarnation, ActorObject.STORED.name(), ActorTable.NO_OPTIONS);
  }

  // ---------------------------------------------------------------- what it counts for

  /** Counts the actor as it is now, for its type and its quotas. In a closed table it counts as nothing. */
  synchronized void count(Summary latest) {
    Summary now = shard.table().isOpen() ? latest : Summary.NOTHING;
    Summary before = summary;
    summary = now;
    int more = Long.signum(now.bytes()) - Long.signum(before.bytes());
    if (more > 0) {
      quotas = shard.table().host().quotasOf(name);
    }
    book(more, now.bytes() - before.bytes());
    if (more != 0) {
      shard.table().counted(counts, more);
    }
    counts.sawVersion(now.version(), name);
  }

  /** The host has other quotas. Callable from any thread. */
  synchronized void recount() {
    if (exists()) {
      book(-1, -summary.bytes());
      quotas = shard.table().host().quotasOf(name);
      book(1, summary.bytes());
    }
  }

  private void book(int objects, long bytes) {
    for (QuotaAccount quota : quotas) {
      quota.addObjects(objects);
      quota.add(0, bytes);
    }
  }

  /** Why a quota does not let it come to exist, or grow; null if none says so. */
  synchronized String refusalOfQuotas() {
    for (QuotaAccount quota : exists() ? quotas : shard.table().host().quotasOf(name)) {
      String refusal = exists() ? quota.refusalOfGrowth() : quota.refusalOfObject();
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /** Not its address, so that sets have the same order in each run of a simulation. */
  @Override
  public int hashCode() {
    return Long.hashCode(incarnation);
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }
}
