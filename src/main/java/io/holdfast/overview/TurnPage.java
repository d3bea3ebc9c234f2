package io.holdfast.overview;

import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A {@link HistoryPage} with all parts of its actors.
 *
 * @param firstIndex the history begins after the entry of the log with this index
 * @param lastIndex of the last entry that was read
 */
@ApiStatus.Internal
public record TurnPage(int partition, List<PastTurn> turns, Optional<Long> beginsMs, List<HistoryGap> gaps,
    long latestMs, long firstIndex, long lastIndex, Optional<String> next) {

  public static TurnPage of(HistoryPage page) {
    return new TurnPage(0, page.changes().stream().map(PastTurn::of).toList(), page.beginsMs(), page.gaps(),
        page.latestMs(), PastTurn.UNKNOWN, PastTurn.UNKNOWN, page.next());
  }

  public HistoryPage toChanges() {
    return new HistoryPage(turns.stream().map(PastTurn::change).toList(), beginsMs, gaps, latestMs, next);
  }

  public TurnPage in(int other) {
    return new TurnPage(other, turns, beginsMs, gaps, latestMs, firstIndex, lastIndex, next);
  }

  public TurnPage with(List<PastTurn> others, Optional<String> after) {
    return new TurnPage(partition, others, beginsMs, gaps, latestMs, firstIndex, lastIndex, after);
  }

  /** Whether the log has all changes after that time. */
  public boolean covers(long timeMs) {
    return beginsMs.filter(begins -> begins <= timeMs).isPresent()
        && gaps.stream().noneMatch(gap -> gap.toMs() > timeMs);
  }
}
