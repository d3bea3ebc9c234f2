package io.holdfast.actor.history;

import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import java.util.function.Consumer;

/** Replays the actors of a history, to learn what came before each of its turns. */
final class TurnReplay extends HistorySieve {
  private final LogSurvey.Surveyed survey; // null if the log is read only once
  private final Touched touched;
  private final Consumer<TurnPiece> taker;

  /** A snapshot has replaced the log since the survey. */
  static final class LogReplaced extends RuntimeException {
    private static final long serialVersionUID = 1;

    LogReplaced() {
      super("a snapshot has replaced the log while it was read");
    }
  }

  TurnReplay(HistoryScan scan, HistoryCursor first, HistoryCursor last, LogSurvey.Surveyed survey,
      Consumer<TurnPiece> taker) {
    super(scan, first, last);
    this.survey = survey;
    this.taker = taker;
    touched = survey == null ? Touched.ALL : survey.touched();
  }

  @Override
  public void snapshot(long at) {
    super.snapshot(at);
    scan.scratch.clear(PastActor.PREFIX);
    if (survey != null && !survey.snapshots().contains(at)) {
      throw new LogReplaced();
    }
  }

  @Override
  boolean replays() {
    return true;
  }

  @Override
  protected boolean wantsObject(long incarnation, String name) {
    return touched.has(incarnation, Touched.ACTOR) && super.wantsObject(incarnation, name);
  }

  @Override
  void takeOfActor(StoredRecord record) {
    PastActor actor = new PastActor(scan, touched, record.incarnation());
    if (RawFacts.beginsActor(record)) {
      actor.begin(record.object(), record instanceof StoredRecord.Kept kept ? kept.factNumber() : 0);
    } else if (record instanceof KeptFacts more) {
      actor.restore(more.facts());
    } else if (isShown(record)) {
      ShownTurn turn = new ShownTurn(scan, actor, record, place(record));
      actor.replay(record, turn);
      turn.giveTo(taker);
    } else {
      actor.replay(record, null);
    }
    actor.save(record instanceof Dropped);
  }
}
