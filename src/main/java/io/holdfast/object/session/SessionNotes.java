package io.holdfast.object.session;

import io.holdfast.error.HoldfastException;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.model.Caller;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the record of a turn says about sessions: whose calls made facts, and the answers that must be the same when a
 * call is repeated after a restart. Empty where the journal stores nothing.
 */
@ApiStatus.Internal
public final class SessionNotes {
  private final boolean durable;
  private List<Progress> sessions = List.of();
  private List<Answer> answers = List.of(); // each has its session above

  public SessionNotes(boolean durable) {
    this.durable = durable;
  }

  public boolean isEmpty() {
    return sessions.isEmpty();
  }

  public List<Progress> sessions() {
    return sessions;
  }

  public List<Answer> answers() {
    return answers;
  }

  /** The next turn begins. */
  public void clear() {
    sessions = List.of(); // the record has the lists
    answers = List.of();
  }

  /** A call of this caller made a fact. */
  public void madeFact(Caller caller) {
    if (durable && caller.session() != null) {
      note(caller);
    }
  }

  /** All facts of the turn were undone. */
  public void madeNoFacts() {
    if (answers.isEmpty()) {
      sessions = List.of();
    }
  }

  /** The call of this caller must get the same answer when it is repeated. */
  public void answered(Caller caller, Value result, HoldfastException failure, Removed removed) {
    if (durable) {
      note(caller);
      add(new Answer(caller.session(), caller.callId(), result, failure, removed));
    }
  }

  /** The session has received the answers of these calls. After a restart, too, nothing of them goes back. */
  void received(Progress session, List<Long> calls) {
    if (durable) {
      note(session);
      calls.forEach(call -> add(Answer.received(session.session(), call)));
    }
  }

  private void add(Answer answer) {
    answers = answers.isEmpty() ? new ArrayList<>(1) : answers;
    answers.add(answer);
  }

  /** A call is noted for each of its facts, and for its answer. */
  private void note(Caller caller) {
    Progress last = sessions.isEmpty() ? null : sessions.get(sessions.size() - 1);
    if (last == null || last.floor() < caller.floor() || !last.session().equals(caller.session())) {
      note(new Progress(caller.session(), caller.floor(), caller.open()));
    }
  }

  private void note(Progress latest) {
    for (int i = 0; i < sessions.size(); i++) {
      Progress one = sessions.get(i);
      if (one.session().equals(latest.session())) {
        if (one.floor() < latest.floor()) {
          sessions.set(i, latest);
        }
        return;
      }
    }
    sessions = sessions.isEmpty() ? new ArrayList<>(1) : sessions;
    sessions.add(latest);
  }
}
