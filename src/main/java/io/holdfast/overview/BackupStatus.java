package io.holdfast.overview;

import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * How the backups to one archive go, as {@code holdfast backup run} has told the hosts.
 *
 * @param archive its location
 * @param ageMs the age of the last good backup; empty if none has succeeded yet
 * @param everyMs the planned time between two backups; 0 if none was given
 * @param silentMs for how long the backup process has not reported
 * @param problem why the latest attempt has failed, or what is wrong with the expiry of old backups; empty if nothing
 * @param lateMs for how long a backup has been overdue; 0 if none is
 */
public record BackupStatus(String archive, Optional<Long> ageMs, long everyMs, long silentMs, String problem,
    long lateMs) {
  /** A problem begins with this if the backup itself has succeeded. */
  @ApiStatus.Internal
  public static final String OF_EXPIRY = "Expiry of backups: ";

  /** Returns true if old backups cannot be deleted, or if a shorter time to keep them is about to take effect. */
  @ApiStatus.Internal
  public boolean hasExpiryProblem() {
    return problem.startsWith(OF_EXPIRY);
  }

  /** Says it in a sentence, with what to do if a backup is late. */
  public String text() {
    String last = "Backup to " + archive + ": " + ageMs.map(age -> "the last good one is " + Ages.text(age) + " old")
        .orElse("none has succeeded yet");
    if (!problem.isEmpty() && !hasExpiryProblem()) {
      return last + ". The latest attempt failed " + Ages.text(silentMs) + " ago: " + problem;
    }
    return lateMs == 0 ? last : last + ", and the backup process has not reported for " + Ages.text(silentMs)
        + ". Check that 'holdfast backup run' runs, and read its log. If this archive is no longer used, run "
        + "'holdfast backup forget' with its location";
  }
}
