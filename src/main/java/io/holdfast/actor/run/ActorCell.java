package io.holdfast.actor.run;

import io.holdfast.actor.outbox.OutboxOwner;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorTotals.Share;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * All that the heap has of an idle actor: its name, and its facts as a snapshot would have them. So it has no context,
 * timer or session of its own. One that is only on disk has no cell. Only its {@link ActorShard} changes it, unless a
 * method says otherwise.
 */
@ApiStatus.Internal
public final class ActorCell {
  public final String name;
  public final long incarnation;
  public final ActorCounts counts;
  final ActorShard shard;
  final IdleForm form;
  /** How often it has been loaded. */
  int loads;
  /** Null unless it is. */
  public LoadedActor loaded;
  /** Whether the journal has the record of its creation. It gets that with the first change. */
  volatile boolean isStored;
  boolean isRemoved;
  /** When the shard looks at it next, on the wall clock. */
  long dueMs = ActorData.NEVER;
  /** Its reminders that are due and are tried again, by name. Replaced, never changed. */
  Map<String, ReminderCall.Retry> retries = Map.of();
  /** Whether the file was ever given it. */
  boolean onDisk;
  /** Its heap while it may go to disk, and otherwise 0. This and the next belong to its {@link ActorSpill}. */
  long restingBytes;
  boolean hasRested;
  /** Its fingerprint in the file, from its arrival until it is idle again; else null. */
  byte[] asRead;
  private OutboxOwner sender; // null until it is needed
  private List<Share> shares; // guarded by this; those that count it; null until it is in its table

  /** @param summary as the totals of the table have it */
  ActorCell(String name, long incarnation, ActorShard shard, Summary summary) {
    this.name = name;
    this.incarnation = incarnation;
    counts = shard.table.totals.of(name);
    this.shard = shard;
    form = new IdleForm(summary);
  }

  /** Callable from any thread. */
  Summary summary() {
    return form.summary();
  }

  /** Its packed facts: null while it is loaded, and if the journal does not have it. Callable from any thread. */
  Captured idle() {
    return form.packed(name, incarnation);
  }

  /** Whether it has a state, a reminder or a message. Otherwise it is not listed and not counted. On any thread. */
  boolean exists() {
    return summary().bytes() > 0;
  }

  /** Whether it does not even keep an answer, so that the host may remove it. On any thread. */
  boolean isEmpty() {
    return summary().allBytes() == 0;
  }

  /** The actor as its outbox knows it. */
  OutboxOwner sender() {
    if (sender == null) {
      sender = shard.table.senders.add(this);
    }
    return sender;
  }

  /** The record of its creation. */
  Made made() {
    return StoredActor.made(name, incarnation);
  }

  // ---------------------------------------------------------------- what it counts for

  /** It is in its table now, where {@link #recount} finds it. */
  synchronized void joined() {
    shares = shard.table.totals.shares();
  }

  /** Counts the actor as it is now, for its type and its quotas. */
  synchronized void count(Summary now) {
    shard.table.totals.add(name, counts, shares, summary(), now);
    form.setSummary(now);
  }

  /**
   * The host has other quotas. Callable from any thread.
   *
   * @return whether this has counted it for the new ones. If not, they have only its changes since it came from disk
   */
  synchronized boolean recount() {
    List<Share> before = shares;
    if (before == null || before == shard.table.totals.shares()) {
      return false;
    }
    joined();
    shares.stream().filter(share -> !before.contains(share))
        .forEach(share -> share.add(name, Summary.NOTHING, summary()));
    return true;
  }

  /** Why a quota does not let it come to exist, if it is new, or else grow; null if none says so. */
  synchronized String refusalOfQuotas(boolean isNew) {
    for (Share share : shares) {
      String refusal = !share.covers.test(name) ? null
          : isNew ? share.account.refusalOfObject() : share.account.refusalOfGrowth();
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
