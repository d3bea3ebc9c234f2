package io.holdfast.undo;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.overview.HistoryGap;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.TurnPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** Goes through the pages of a history, and remembers which times they have covered. Blocks. */
@ApiStatus.Internal
public abstract sealed class HistorySource permits HostHistory, ArchivedHistory {
  private final Set<HistoryGap> gaps = new LinkedHashSet<>();
  private Optional<Long> beginsMs = Optional.of(0L);
  private long latestMs;

  /**
   * What to read.
   *
   * @param actors as {@link HistoryQuery#actors}
   * @param values whether the changes have the whole states and entries
   * @param all whether it has all turns and parts, or only the changes of states and entries
   */
  public record WantedHistory(List<String> actors, long sinceMs, boolean values, boolean all) {
    HistoryQuery query(int limit, boolean reverse) {
      return new HistoryQuery(actors, sinceMs, "", limit, reverse, values);
    }
  }

  /** Passes on the pages. The turns of one actor come in their order. */
  public abstract void read(WantedHistory wanted, Consumer<TurnPage> taker) throws IOException;

  /** Returns so many of the latest turns of one actor that count, the oldest first. */
  public abstract List<PastTurn> last(WantedHistory wanted, int count, Predicate<PastTurn> counts) throws IOException;

  /** The subject of a sentence about it. */
  abstract String name();

  /** What follows the sentence on where the history begins. */
  abstract String adviceForEarlier();

  /** Adds a turn as a new list, or a piece that continues it to the last one. */
  static void group(PastTurn piece, Deque<List<PastTurn>> turns, Predicate<PastTurn> counts) {
    if (counts.test(piece)) {
      if (!piece.change().continued() || turns.isEmpty()) {
        turns.add(new ArrayList<>());
      }
      turns.getLast().add(piece);
    }
  }

  final void noteGaps(TurnPage page) {
    gaps.addAll(page.gaps());
    latestMs = Math.max(latestMs, page.latestMs());
  }

  final void note(TurnPage page) {
    noteGaps(page);
    beginsMs = beginsMs.flatMap(before -> page.beginsMs().map(now -> Math.max(before, now)));
  }

  /** As {@link io.holdfast.overview.HistoryPage#beginsMs}, for all partitions that were read. */
  public Optional<Long> beginsMs() {
    return beginsMs;
  }

  public List<HistoryGap> gaps() {
    return List.copyOf(gaps);
  }

  long latestMs() {
    return latestMs;
  }

  /** Whether all changes after that time are known. */
  boolean isCompleteAfter(long timeMs) {
    return beginsMs.filter(begins -> begins <= timeMs).isPresent()
        && gaps.stream().noneMatch(gap -> gap.toMs() > timeMs);
  }

  /** Sentences that say where the knowledge begins, and what it lacks after that time. */
  public List<String> knowledge(long sinceMs) {
    List<String> sentences = new ArrayList<>();
    sentences.add(beginsMs.isEmpty() ? name() + " has no change with a time yet, so no history is known."
        : sinceMs > 0 && beginsMs.get() <= sinceMs ? name() + " has all changes after " + TurnText.time(sinceMs) + "."
        : beginsMs.get() == 0 ? name() + " has the history from the very beginning."
        : "The history begins at " + TurnText.time(beginsMs.get()) + "." + adviceForEarlier());
    gaps.forEach(gap -> sentences.add("There is a gap: changes from " + TurnText.time(gap.fromMs()) + " to "
        + (gap.toMs() == Long.MAX_VALUE ? "the end" : TurnText.time(gap.toMs())) + " are not known."));
    return sentences;
  }
}
