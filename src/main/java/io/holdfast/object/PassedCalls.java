package io.holdfast.object;

import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.model.Call;
import io.holdfast.object.session.SessionNotes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the journal keeps of an object that {@linkplain SharedObject#passesCallsOn passes its calls on} to other
 * processes. It gets no arguments and no results, and most turns do not reach it, so the numbers of the stored facts
 * have gaps. For a call that must not run twice it gets an intent record before the call leaves: the answer {@code
 * Unknown}. The next owner gives that answer to a repeat.
 */
final class PassedCalls {
  private final SessionNotes notes;
  private final Set<Call> unanswered = new HashSet<>(); // of those with an intent record
  private boolean changesState; // the running turn does
  private long keptNumber; // of the latest fact that the journal has

  PassedCalls(SessionNotes notes) {
    this.notes = notes;
  }

  private static Unknown mayHaveRun() {
    return new Unknown("the host that began this call has stopped, or is no longer the leader, so the call may have "
        + "run; look at the object before you call again");
  }

  void mayRun(Call call) {
    if (call.caller().repeatable()) {
      unanswered.add(call);
      notes.answered(call.caller(), null, mayHaveRun(), null);
    }
  }

  void answered(Call call) {
    unanswered.remove(call);
  }

  void changesState() {
    changesState = true;
  }

  /** Whether the journal gets the true answer of the running call. */
  boolean keepsAnswer() {
    return changesState;
  }

  /** Whether the journal gets the running turn. */
  boolean keepsTurn() {
    return changesState || !notes.answers().isEmpty();
  }

  /** The journal has the fact with this number. */
  void kept(long factNumber) {
    keptNumber = factNumber;
    changesState = false;
  }

  /**
   * The object as other hosts have it. They go on counting from the latest fact that they know, so a snapshot with a
   * higher number would hide their facts.
   */
  Captured asKept(Captured live) {
    List<Answer> answers = new ArrayList<>(live.answers());
    Set<String> sessions = live.sessions().stream().map(Progress::session).collect(Collectors.toSet());
    unanswered.stream().map(Call::caller).filter(caller -> sessions.contains(caller.session())).forEach(caller ->
        answers.add(new Answer(caller.session(), caller.callId(), null, mayHaveRun(), null)));
    return new Captured(live.made(), keptNumber, live.sessions(), live.latest(), answers, live.facts(), live.codec());
  }
}
