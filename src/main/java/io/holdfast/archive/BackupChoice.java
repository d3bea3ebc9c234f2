package io.holdfast.archive;

import io.holdfast.archive.Round.Piece;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the backup for a time. Dates need not be in order, because a clock may have jumped. If the clock has shown that
 * time twice, the first counts: an earlier backup is better than one with the damage. A jump over it does not count.
 */
final class BackupChoice {
  /** A shorter jump is not told from the difference between the clocks of two machines. */
  private static final long SHORTEST_JUMP_MS = 3_600_000;
  /** The same across a restart or a failover, when no clock has measured how much time has really passed. */
  private static final long SHORTEST_UNMEASURED_JUMP_MS = 24 * SHORTEST_JUMP_MS;
  /** Ages and dates differ by less than this without a jump. */
  private static final long DRIFT_MS = 5_000;
  private static final int NEAREST = 32;

  private final Archive archive;
  private final List<RoundName> backups;
  private final long timeMs;

  BackupChoice(Archive archive, long timeMs) {
    this.archive = archive;
    this.timeMs = timeMs;
    backups = archive.backups();
  }

  /** Empty if all backups are later. A time from the list names its backup, whatever the clocks have done. */
  Optional<RoundName> find() throws IOException {
    Optional<RoundName> named = backups.stream().filter(name -> name.timeMs() == timeMs).findFirst();
    if (named.isPresent()) {
      return named;
    }
    int place = timeMs == Long.MAX_VALUE ? backups.size() - 1 : withoutLaterChanges(byDate());
    return place < 0 ? Optional.empty() : Optional.of(backups.get(place));
  }

  private long dateOf(int place) {
    return backups.get(place).timeMs();
  }

  /** Returns a place in the list, or -1. */
  private int byDate() throws IOException {
    int best = -1;
    int last = IntStream.range(0, backups.size()).filter(place -> dateOf(place) <= timeMs).max().orElse(-1);
    for (int place = 0; place <= last; place++) {
      if (dateOf(place) <= timeMs && wasSetBackOverTime(place, last)) {
        break;
      } else if (dateOf(place) <= timeMs) {
        best = best < 0 || dateOf(place) > dateOf(best) ? place : best;
      } else if (mayHaveShownTimeBefore(place)) {
        break;
      }
    }
    // If the oldest backup is later, either its date is false or that of the best. The nearer one is believed.
    return best > 0 && dateOf(0) > timeMs && dateOf(0) - timeMs < timeMs - dateOf(best) ? -1 : best;
  }

  /**
   * Whether the clock would have reached the time before this backup, had it not been set back. Only manifests tell, so
   * it reads those of the last candidates, and those whose dates have not advanced.
   */
  private boolean wasSetBackOverTime(int place, int last) throws IOException {
    if (place == 0 || dateOf(place - 1) > timeMs || last - place >= NEAREST && dateOf(place) > dateOf(place - 1) + 1) {
      return false;
    }
    Round.Age age = archive.intact(backups.get(place)).map(Round::age).orElse(null);
    Round.Age before = archive.intact(backups.get(place - 1)).map(Round::age).orElse(null);
    long dueMs = age == null || before == null ? 0 : dateOf(place - 1) + age.ms() - before.ms();
    return timeMs <= dueMs && dueMs - dateOf(place) > DRIFT_MS;
  }

  /** Whether the clock may have shown the time between this backup, whose date is later, and the one before. */
  private boolean mayHaveShownTimeBefore(int place) throws IOException {
    if (place > 0 && timeMs < dateOf(place - 1) && dateOf(place - 1) <= dateOf(place)
        && dateOf(place) <= dateOf(place + 1)) {
      return false; // the clock has stayed ahead
    }
    Optional<Round> round = archive.intact(backups.get(place));
    Round.Age age = round.map(Round::age).orElse(null);
    Round.Age before = place == 0 ? null : archive.intact(backups.get(place - 1)).map(Round::age).orElse(null);
    boolean hasAges = age != null && before != null;
    long passedMs = hasAges ? age.ms() - before.ms() : 0;
    long jumpMs = hasAges && ClusterClock.isOfOneRun(before.host(), age.host()) ? SHORTEST_JUMP_MS
        : SHORTEST_UNMEASURED_JUMP_MS;
    // the date may be that of a change from before the clock was set back
    long shownMs = age != null && age.host() != null && age.host().timeMs() > timeMs ? age.host().timeMs()
        : dateOf(place);
    return shownMs - timeMs <= passedMs + jumpMs
        || hasAges && dateOf(place - 1) <= timeMs && timeMs <= dateOf(place - 1) + passedMs
        || round.isPresent() && latestChangeIn(round.get(), timeMs + SHORTEST_JUMP_MS) > timeMs;
  }

  /** Version 0.5 took dates from the machine of the backup, which may have been behind. So their log is asked. */
  private int withoutLaterChanges(int byDate) throws IOException {
    int best = byDate;
    for (int place = best; place >= 0 && dateOf(best) - dateOf(place) <= SHORTEST_JUMP_MS; place--) {
      Round round = archive.intact(backups.get(place)).orElse(null);
      if (round == null || round.age() != null) {
        break;
      }
      long latestMs = latestChangeIn(round, Long.MAX_VALUE);
      if (latestMs > timeMs) {
        best = place - 1;
      } else if (latestMs > 0) {
        break;
      }
    }
    return best;
  }

  private long latestChangeIn(Round round, long untilMs) throws IOException {
    ChangeTimes times = new ChangeTimes(true, untilMs);
    for (Piece piece : round.logs().stream().flatMap(log -> log.pieces().stream()).toList()) {
      try {
        piece.segment().scan(archive.read(piece.file()), times::add);
      } catch (DamagedFile e) {
        // a restore that needs the file will say so
      }
    }
    return times.latestMs();
  }
}
