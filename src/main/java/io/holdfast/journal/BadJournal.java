package io.holdfast.journal;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import org.jetbrains.annotations.ApiStatus;

/** The journal cannot be used. The message says where and why, and what to do. */
public class BadJournal extends RuntimeException {
  private static final long serialVersionUID = 1;

  private boolean isOfSettings;
  private boolean isOfDamage;

  public BadJournal(String message) {
    super(message);
  }

  public BadJournal(String message, Throwable cause) {
    super(message, cause);
  }

  /** The journal is sound, but not for a host with these options or classes. */
  @ApiStatus.Internal
  public static BadJournal ofSettings(String message) {
    BadJournal bad = new BadJournal(message);
    bad.isOfSettings = true;
    return bad;
  }

  /** The snapshot or the log cannot be read at that place. */
  @ApiStatus.Internal
  public static BadJournal ofDamage(String where) {
    BadJournal bad = new BadJournal(where + ". Run 'holdfast journal check'");
    bad.isOfDamage = true;
    return bad;
  }

  @ApiStatus.Internal
  public boolean isOfDamage() {
    return isOfDamage;
  }

  /** Whether only other settings can help. */
  @ApiStatus.Internal
  public boolean isOfSettings() {
    return isOfSettings || isWrongPlace(getCause());
  }

  /** Whether a file could not be written because of where it is, and not because its disk is full or fails. */
  @ApiStatus.Internal
  public static boolean isWrongPlace(Throwable failure) {
    return failure instanceof AccessDeniedException || failure instanceof FileAlreadyExistsException
        || failure instanceof FileSystemException other
        && String.valueOf(other.getReason()).matches("Read-only.*|Not a directory");
  }

  /** A host without a cluster was given the journal of one with partitions. */
  @ApiStatus.Internal
  public static BadJournal ofPartitions() {
    return ofSettings("this journal belongs to a cluster with partitions, and may have only some of its objects; "
        + "start the host with --cluster, or export from the cluster and import into an empty data directory");
  }
}
