package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/** What a journal does for archives of backups. Thread-safe; no method blocks, and each takes effect a moment later. */
@ApiStatus.Internal
public interface LogRetention {
  /** For {@link #keepFrom}, if there is no archive. */
  long NOTHING = Long.MAX_VALUE;

  /** Keeps the entries from this index on, even if a snapshot replaces them, as far as the disk has ample room. */
  void keepFrom(long index);

  /** Says within how long a backup will copy an entry, so that an erasure can wait for that. 0 for no waiting. */
  void expectCopyWithin(long ms);

  /** Asks for a snapshot, or takes the wish back. Only a leader writes one. */
  void wantSnapshot(boolean wanted);

  /** What the host last noted about its archives, also before a restart; empty if nothing. */
  byte[] note();

  /** Replaces the note. A crash may bring the former one back. */
  void note(byte[] bytes);
}
