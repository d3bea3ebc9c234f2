package io.holdfast.journal;

import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an operator has to know about the files of a journal.
 *
 * @param problems sentences that say what is wrong or was wrong a moment ago, and what to do
 * @param damagedFiles how many files are damaged now
 * @param damageFound how often a file was found damaged since the start
 * @param failedSnapshots how many snapshots have failed since the last one that was written
 */
@ApiStatus.Internal
public record DiskHealth(List<String> problems, int damagedFiles, long damageFound, int failedSnapshots) {
  public static final DiskHealth SOUND = new DiskHealth(List.of(), 0, 0, 0);

  /** Adds the health of another journal of the same host. */
  public DiskHealth plus(DiskHealth other) {
    return new DiskHealth(Stream.concat(problems.stream(), other.problems.stream()).distinct().toList(),
        damagedFiles + other.damagedFiles, damageFound + other.damageFound, failedSnapshots + other.failedSnapshots);
  }
}
