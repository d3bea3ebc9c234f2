package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/** The journal cannot be used. The message says where and why, and what to do. */
public class BadJournal extends RuntimeException {
  private static final long serialVersionUID = 1;

  public BadJournal(String message) {
    super(message);
  }

  public BadJournal(String message, Throwable cause) {
    super(message, cause);
  }

  /** A host without a cluster was given the journal of one with partitions. */
  @ApiStatus.Internal
  public static BadJournal ofPartitions() {
    return new BadJournal("this journal belongs to a cluster with partitions, and may have only some of its objects; "
        + "start the host with --cluster, or export from the cluster and import into an empty data directory");
  }
}
