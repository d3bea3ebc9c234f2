package io.holdfast.journal;

import io.holdfast.wire.ClusterIdentity;

/**
 * The former name of {@link ClusterJournal}, for programs that were written with it.
 *
 * @deprecated Use {@link ClusterJournal}.
 */
@Deprecated
public final class GroupJournal extends ClusterJournal {
  private GroupJournal(JournalOptions options, RaftJournal.Surroundings own, String host, ClusterIdentity identity) {
    super(options, new DiskJournal.Surroundings(own.wallClock(), own.room(), own.burst(), own.progress()), host, 0,
        identity, JournalDirectory.open(options.getDirectory()));
  }

  /** Locks the directory for this process, as {@link ClusterJournal#open} does. */
  public static GroupJournal open(JournalOptions options, RaftJournal.Surroundings surroundings, String host,
      ClusterIdentity identity) {
    DiskJournal.requireRatis();
    return new GroupJournal(options, surroundings, host, identity);
  }
}
