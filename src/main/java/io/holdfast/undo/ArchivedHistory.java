package io.holdfast.undo;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.history.HistoryScan;
import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchivedEntries;
import io.holdfast.archive.RoundName;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.TurnPage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** The history in an archive of backups. It reads only the backups that the times need, and each file once. */
@ApiStatus.Internal
public final class ArchivedHistory extends HistorySource {
  private final ArchivedEntries logs;
  private final ArchivedEntries restored; // null unless only what came after this is wanted
  private final boolean isCut;
  private final PartitionLayout layout;
  private boolean hasEarlier;

  private ArchivedHistory(ArchivedEntries whole, ArchivedEntries restored, long untilMs) throws IOException {
    this.restored = restored;
    logs = whole.until(untilMs);
    isCut = logs != whole;
    layout = HistoryScan.layoutOf(logs);
  }

  /** Of the cluster that has written last. It may lack the changes after {@code untilMs}. */
  public static ArchivedHistory of(Archive archive, long untilMs) throws IOException {
    return new ArchivedHistory(archive.past(), null, untilMs);
  }

  /** What a restore of this backup abandons: the later changes of the cluster that has made it. */
  public static ArchivedHistory after(RoundName backup, Archive archive, long untilMs) throws IOException {
    return new ArchivedHistory(archive.pastOf(backup), archive.pastUpTo(backup), untilMs);
  }

  @Override
  public void read(WantedHistory wanted, Consumer<TurnPage> taker) throws IOException {
    for (int partition : wanted.query(1, false).partitions(layout)) {
      note(scan(wanted, partition, earliestMs(wanted), Long.MAX_VALUE, taker));
    }
  }

  private long earliestMs(WantedHistory wanted) {
    return Math.max(wanted.sinceMs(), restored == null ? 0 : restored.lastMs());
  }

  /** It begins with the latest snapshot, and goes back twice as far each time. */
  @Override
  public List<PastTurn> last(WantedHistory wanted, int count, Predicate<PastTurn> counts) throws IOException {
    int partition = wanted.query(1, false).partitions(layout).first();
    long earliestMs = Math.max(earliestMs(wanted), logs.firstMs());
    Deque<List<PastTurn>> found = new ArrayDeque<>();
    long fromMs = Long.MAX_VALUE;
    for (long lastIndex = Long.MAX_VALUE; true;) {
      Deque<List<PastTurn>> earlier = new ArrayDeque<>();
      TurnPage end = scan(wanted, partition, fromMs, lastIndex, page -> page.turns().forEach(piece -> {
        group(piece, earlier, counts);
        if (earlier.size() + found.size() > count) {
          earlier.remove();
        }
      }));
      earlier.descendingIterator().forEachRemaining(found::addFirst);
      long beginsMs = Math.min(fromMs, end.beginsMs().orElse(0L));
      hasEarlier = beginsMs > earliestMs;
      if (found.size() == count || !hasEarlier) {
        note(end);
        return found.stream().flatMap(List::stream).toList();
      }
      noteGaps(end);
      found.removeIf(turn -> turn.get(0).index() <= end.firstIndex()); // the next reading has all of that entry
      lastIndex = Math.min(lastIndex, end.firstIndex());
      fromMs = Math.max(earliestMs, beginsMs - 1 - Math.max(0, logs.lastMs() - beginsMs));
    }
  }

  /** Begins with the backup of {@code fromMs}. Returns the last page. */
  private TurnPage scan(WantedHistory wanted, int partition, long fromMs, long lastIndex, Consumer<TurnPage> taker)
      throws IOException {
    long restoredIndex = restored == null ? -1 : restored.lastIndex(partition);
    TurnPage[] last = {null};
    new HistoryScan(wanted.query(HistoryQuery.LONGEST_PAGE, false), wanted.all(), lastIndex,
        HistoryLimits.ofCommand(Runtime.getRuntime().maxMemory()), page -> {
          last[0] = page;
          taker.accept(page.in(partition)
              .with(page.turns().stream().filter(turn -> turn.index() > restoredIndex).toList(), page.next()));
        }).readOnce(reader -> logs.read(partition, fromMs, reader));
    return last[0];
  }

  @Override
  String name() {
    return "The archive";
  }

  @Override
  String adviceForEarlier() {
    return hasEarlier ? " The archive has earlier backups, which were not read." : "";
  }

  @Override
  public List<String> knowledge(long sinceMs) {
    List<String> sentences = super.knowledge(sinceMs);
    if (restored != null) {
      sentences.set(0, "These changes came after the backup of " + TurnText.time(restored.lastMs())
          + ", so its restore lacks them.");
    }
    if (latestMs() > 0 && !isCut) {
      sentences.add((restored == null ? "The archive ends" : "That cluster's backups end") + " with a change of "
          + TurnText.time(latestMs()) + ", perhaps of another actor.");
    }
    return sentences;
  }
}
