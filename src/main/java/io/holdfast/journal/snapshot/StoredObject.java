package io.holdfast.journal.snapshot;

import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** The stored records of one object, still encoded, so that its type need not be known. Thread-safe. */
@ApiStatus.Internal
public final class StoredObject {
  private final Made made;
  private Kept kept; // of the snapshot; null if there is none
  private final List<byte[]> facts = new ArrayList<>(); // of the snapshot
  private final List<Turn> turns = new ArrayList<>(); // after the snapshot

  public StoredObject(Made made) {
    this.made = made;
  }

  /** Adds a record of this object. Ignores facts that the snapshot already has. */
  public synchronized void add(StoredRecord record) {
    if (record instanceof Kept whole) {
      kept = whole;
    } else if (record instanceof KeptFacts more) {
      facts.addAll(more.facts());
    } else if (record instanceof Turn turn && turn.firstNumber() > factNumber()) {
      turns.add(turn);
    }
  }

  private long factNumber() {
    return turns.isEmpty() ? kept == null ? 0 : kept.factNumber()
        : turns.get(turns.size() - 1).firstNumber() + turns.get(turns.size() - 1).facts().size() - 1;
  }

  /** Passes on all records in order. */
  public synchronized void read(Consumer<StoredRecord> records) {
    if (kept != null) {
      records.accept(kept);
      records.accept(new KeptFacts(made.incarnation(), facts));
    }
    turns.forEach(records);
  }

  /**
   * The object as part of a new snapshot. It keeps all its facts, because only its class could combine them. For the
   * same reason, an unconfirmed answer points to the facts that have removed its item.
   */
  public synchronized Captured capture() {
    List<Progress> sessions = new ArrayList<>();
    List<Long> latest = new ArrayList<>();
    List<Answer> answers = new ArrayList<>();
    List<byte[]> all = new ArrayList<>(facts);
    if (kept != null) {
      sessions.addAll(kept.sessions());
      latest.addAll(kept.latest());
      answers.addAll(kept.answers());
    }
    for (Turn turn : turns) {
      turn.answers().stream().filter(Answer::isReceived).forEach(received -> answers.replaceAll(answer ->
          answer.callId() == received.callId() && answer.session().equals(received.session()) // nothing goes back
              ? new Answer(answer.session(), answer.callId(), answer.result(), answer.failure()) : answer));
      turn.answers().stream().filter(answer -> !answer.isReceived())
          .forEach(answer -> answers.add(answer.afterFacts(all.size())));
      all.addAll(turn.facts());
      for (Progress one : turn.sessions()) {
        note(one, sessions, latest);
      }
    }
    return new Captured(made, factNumber(), sessions, latest, answers, all.toArray(), null);
  }

  private static void note(Progress progress, List<Progress> sessions, List<Long> latest) {
    for (int i = 0; i < sessions.size(); i++) {
      if (sessions.get(i).session().equals(progress.session())) {
        sessions.set(i, sessions.get(i).union(progress));
        return;
      }
    }
    sessions.add(progress);
    latest.add(0L);
  }
}
