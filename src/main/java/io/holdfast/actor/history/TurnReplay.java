package io.holdfast.actor.history;

import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ChangeTransaction;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Replays the actors of a history, to learn what came before each of its turns. */
final class TurnReplay extends HistorySieve {
  /** In the scratch map: the name of each incarnation that may be a partner. */
  private static final String NAME = "name ";

  private final LogSurvey.Surveyed survey; // null if the log is read only once
  private final Touched touched;
  private final Consumer<TurnPiece> taker;
  private List<StoredRecord.Turn> knownBatch;
  private Map<Long, String> members; // their names by incarnation. This and the next are of that batch
  private List<String> operations;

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
    if (touched.has(incarnation, Touched.PARTNER)) {
      scan.scratch.set(NAME + incarnation, name.getBytes(StandardCharsets.UTF_8));
    }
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
      ShownTurn turn = new ShownTurn(scan, actor, record, place(record), transactionOf(record));
      actor.replay(record, turn);
      turn.giveTo(taker);
    } else {
      actor.replay(record, null);
    }
    actor.save(record instanceof Dropped);
  }

  /** The hidden actor that keeps the answers of an object is nobody's partner. */
  private Optional<ChangeTransaction> transactionOf(StoredRecord own) {
    if (batch() != knownBatch) {
      knownBatch = batch();
      members = new LinkedHashMap<>();
      List<StoredRecord.Turn> changes = knownBatch.stream().filter(RawFacts::changesObject)
          .filter(turn -> !nameOf(turn).startsWith(ActorNames.KEEPERS + "/")).toList();
      changes.forEach(turn -> members.put(turn.incarnation(), nameOf(turn)));
      operations = changes.stream().map(StoredRecord.Turn::stamp).filter(Objects::nonNull).map(ShownTurn::operationOf)
          .distinct().toList();
    }
    String name = members.get(own.incarnation());
    if (members.size() < 2 || name == null) {
      return Optional.empty();
    }
    return Optional.of(new ChangeTransaction(index() + "-" + firstOfBatch(), members.size(), members.values().stream()
        .filter(other -> !other.equals(name) && !other.isEmpty()).limit(ChangeTransaction.MOST_PARTNERS).toList(),
        operations));
  }

  /** Empty for an object that was dropped while a snapshot was written. */
  private String nameOf(StoredRecord record) {
    byte[] name = scan.scratch.get(NAME + record.incarnation());
    return name == null ? "" : new String(name, StandardCharsets.UTF_8);
  }
}
