package io.holdfast.actor.history;

import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.TurnPage;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads a history from one log and passes on its pages, in bounded memory, and in a time that is linear in the log.
 * Blocks.
 */
@ApiStatus.Internal
public final class HistoryScan {
  /** In the scratch map: turns that wait to be shown in reverse. */
  private static final String STACK = "stack ";

  final HistoryQuery query;
  final boolean showsAll;
  final HistoryLimits limits;
  /** Null if it begins with the first page. */
  final HistoryCursor cursor;
  final long lastIndex;
  final ScratchMap scratch;

  private final Consumer<TurnPage> pages;
  private Supplier<TurnPage> coverage;
  private List<PastTurn> page = new ArrayList<>();
  private long pageBytes;

  /** Has a reader go through a log. */
  public interface LogReading {
    void readWith(PastEntries.Reader reader) throws IOException;
  }

  /**
   * Prepares one reading.
   *
   * @param query its {@code after} is a place within the partition
   * @param showsAll whether it shows all parts of the actors, or only the changes of their states and entries
   * @param lastIndex no page has the turns of later entries
   * @param pages gets at least one; it may end the reading by an exception
   */
  public HistoryScan(HistoryQuery query, boolean showsAll, long lastIndex, HistoryLimits limits,
      Consumer<TurnPage> pages) {
    this.query = query;
    this.showsAll = showsAll;
    this.limits = limits;
    this.pages = pages;
    cursor = query.after().isEmpty() ? null : HistoryCursor.of(query.after());
    this.lastIndex = cursor == null ? lastIndex : cursor.lastIndex();
    scratch = new ScratchMap(limits);
  }

  /** Returns the latest layout of the partitions. */
  public static PartitionLayout layoutOf(PastEntries logs) throws IOException {
    PartitionLayout[] latest = {PartitionLayout.UNDIVIDED};
    if (logs.partitions() > 1) {
      logs.read(0, Long.MAX_VALUE, new RecordSieve() {
        @Override
        protected void take(StoredRecord record, int bytes) {
          if (record instanceof PartitionLayout layout && layout.version() > latest[0].version()) {
            latest[0] = layout;
          }
        }
      });
    }
    return latest[0];
  }

  long mostEntriesOfChange() {
    return query.values() ? Long.MAX_VALUE : Differences.MOST_ENTRIES;
  }

  private HistoryCursor end() {
    return new HistoryCursor(lastIndex, Integer.MAX_VALUE, 0, lastIndex, "");
  }

  /** For a log that is dear to read. It keeps all data of the actors meanwhile, and gives the oldest turn first. */
  public void readOnce(LogReading log) throws IOException {
    try (scratch) {
      TurnReplay replay = new TurnReplay(this, cursor == null ? HistoryCursor.START : cursor, end(), null, this::add);
      coverage = replay::coverage;
      log.readWith(replay);
    }
    endPage(null);
  }

  /** For a log on this machine. After a survey, it keeps only the data that the history changes. */
  public void readTwice(LogReading log) throws IOException {
    try (scratch) {
      if (query.reverse()) {
        readBackwards(log, survey(log, HistoryCursor.START, cursor == null ? end() : cursor));
      } else {
        HistoryCursor first = cursor == null ? HistoryCursor.START : cursor;
        LogSurvey.Surveyed survey = survey(log, first, end());
        if (!survey.latest().isEmpty()) {
          log.readWith(new TurnReplay(this, first, survey.latest().getLast(), survey, this::add));
        }
      }
    }
    endPage(null);
  }

  private LogSurvey.Surveyed survey(LogReading log, HistoryCursor first, HistoryCursor last) throws IOException {
    LogSurvey survey = new LogSurvey(this, first, last, query.reverse() ? query.limit() + 1 : 1);
    log.readWith(survey);
    LogSurvey.Surveyed result = survey.result();
    coverage = result::coverage;
    return result;
  }

  /** Most readers want one page, so the earlier turns are only replayed when that is taken. */
  private void readBackwards(LogReading log, LogSurvey.Surveyed survey) throws IOException {
    if (!survey.latest().isEmpty()) {
      reverse(log, survey, survey.latest().getFirst(), survey.latest().getLast());
    }
    if (survey.latest().size() > query.limit()) {
      reverse(log, survey, HistoryCursor.START, survey.latest().getFirst().recordBefore());
    }
  }

  private void reverse(LogReading log, LogSurvey.Surveyed survey, HistoryCursor first, HistoryCursor last)
      throws IOException {
    log.readWith(new TurnReplay(this, first, last, survey, piece -> scratch.set(STACK
        + Long.toHexString(~piece.place().index()) + Integer.toHexString(~piece.place().ordinal())
        + piece.place().fromKey(), ValueJson.toBytes(JavaValues.toValue(piece)))));
    scratch.clear(PastActor.PREFIX);
    scratch.drain(STACK, (key, piece) ->
        add(JavaValues.toJava(ValueJson.fromBytes(piece, 0, piece.length), TurnPiece.class)));
  }

  private void add(TurnPiece piece) {
    if (page.size() == query.limit() || !page.isEmpty() && pageBytes + piece.bytes() > limits.pageBytes()) {
      endPage(piece.place());
    }
    page.add(piece.turn());
    pageBytes += piece.bytes();
  }

  private void endPage(HistoryCursor next) {
    List<PastTurn> turns = page;
    page = new ArrayList<>();
    pageBytes = 0;
    pages.accept(coverage.get().with(turns, Optional.ofNullable(next).map(HistoryCursor::text)));
  }
}
