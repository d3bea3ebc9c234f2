package io.holdfast.actor.history;

import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.state.StateChanges;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.PastTurn.TurnEvent;
import io.holdfast.overview.PastTurn.TurnEventKind;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** The messages, requests and tasks of a {@link PastActor}. */
final class PastOutbox {
  private static final String WAITING = "w";
  private static final String FAILED = "f";
  private static final String AWAITED = "a";

  /** How many wait. */
  long size;

  private final HistoryScan scan;
  private final ScratchMap scratch;
  private final String own;
  private final Supplier<String> actor;
  private AwaitedCall ended; // by the fact before; null for none

  /**
   * A request or a task, until its continuation has run.
   *
   * @param kind {@code task} or {@code request}; empty if it has ended before the history begins
   * @param id its first number
   * @param call empty unless the history shows all parts
   * @param continues whether a continuation is yet to run
   */
  record AwaitedCall(String kind, long id, String call, boolean continues) {
    static AwaitedCall decode(byte[] bytes) {
      String[] parts = bytes == null ? null : new String(bytes, StandardCharsets.UTF_8).split(" ", 4);
      return parts == null ? null
          : new AwaitedCall(parts[0], Long.parseLong(parts[1]), parts[3], Boolean.parseBoolean(parts[2]));
    }

    byte[] encode(boolean stillContinues) {
      return (kind + " " + id + " " + stillContinues + " " + call).getBytes(StandardCharsets.UTF_8);
    }

    ActorPart part() {
      return kind.equals("task") ? ActorPart.TASKS : ActorPart.MESSAGES;
    }

    TurnEvent event(TurnEventKind what, ObjectCall outcome) {
      return new TurnEvent(part(), what, id, kind.isEmpty() ? "a task or request" : "the " + kind + " " + call,
          Optional.ofNullable(outcome));
    }
  }

  PastOutbox(HistoryScan scan, String own, Supplier<String> actor) {
    this.actor = actor;
    this.scan = scan;
    this.own = own;
    scratch = scan.scratch;
  }

  private AwaitedCall awaited(long number) {
    return AwaitedCall.decode(scratch.get(own + AWAITED + number));
  }

  /** Null if it is not known. */
  private ObjectCall callOf(long number) {
    return RawFacts.decode(scratch.get(own + WAITING + number)) instanceof MessageSent sent ? sent.call()
        : RawFacts.decode(scratch.get(own + FAILED + number)) instanceof MessageFailed failed ? failed.call() : null;
  }

  private static String text(ObjectCall call) {
    return call == null ? "" : call.object() + "." + call.op();
  }

  /** Notes that the turn is a continuation. Call it before its facts. */
  void continuedBy(StoredRecord.Turn turn, ShownTurn shown) {
    for (JournalRecord.Answer answer : turn.answers()) {
      AwaitedCall call = awaited(answer.callId());
      if (call != null) {
        scratch.set(own + AWAITED + answer.callId(), null);
        if (shown != null) {
          shown.note(call.event(TurnEventKind.CONTINUED, callOf(answer.callId())));
          shown.continued = call.kind;
        }
      }
    }
  }

  /** Takes each fact of the actor. {@code shown} is null unless the history shows its turn. */
  void apply(String kind, byte[] fact, ShownTurn shown) {
    AwaitedCall continued = ended;
    ended = null;
    switch (kind) {
      case "traced" -> ended = continued; // this and the next come between the end of a task and its outcome's note
      case "message_sent" -> {
        ended = continued;
        size++;
        keep(WAITING, fact, fact);
        if (shown != null && scan.showsAll) {
          shown.sent.add(RawFacts.numberOf(fact));
        }
      }
      case "message_delivered" -> {
        size--;
        keep(WAITING, fact, null);
        ended = AwaitedCall.decode(scratch.set(own + AWAITED + RawFacts.numberOf(fact), null));
        if (ended != null && shown != null && shown.isOfCode()) {
          shown.note(ended.event(TurnEventKind.DROPPED, null));
        }
      }
      case "message_failed" -> keep(FAILED, fact, fact);
      case "failure_ended" -> {
        keep(FAILED, fact, null);
        scratch.set(own + AWAITED + RawFacts.numberOf(fact), null);
      }
      case "outcome_expected" -> expect((OutcomeExpected) RawFacts.decode(fact), continued, shown);
      default -> { }
    }
  }

  private void keep(String where, byte[] numbered, byte[] fact) {
    if (scan.showsAll) {
      scratch.set(own + where + RawFacts.numberOf(numbered), fact);
    }
  }

  private void expect(OutcomeExpected expected, AwaitedCall continued, ShownTurn shown) {
    long number = expected.number();
    AwaitedCall before = awaited(number);
    AwaitedCall call = before != null ? before : !expected.isOutcome()
        ? new AwaitedCall(expected.task().isPresent() ? "task" : "request", number, text(callOf(number))
            + expected.task().map(terms -> " (id " + terms.id(actor.get()) + ")").orElse(""), false)
        : continued != null ? continued : new AwaitedCall("", number, "", false);
    scratch.set(own + AWAITED + number, call.encode(!expected.dropped()
        && (expected.isOutcome() || expected.then().isPresent() || expected.orElse().isPresent())));
    if (shown != null && shown.sent.remove(number) && !expected.isOutcome()) {
      shown.note(call.event(TurnEventKind.SENT, null));
    } else if (shown != null && before != null && before.continues && expected.dropped()) {
      shown.note(call.event(TurnEventKind.DROPPED, null));
    }
  }

  /** Notes what has happened to a plain message, unless the host has sent it for {@code ChangesTo}. */
  void note(long number, ActorPart part, TurnEventKind what, ShownTurn shown) {
    ObjectCall call = callOf(number);
    if (call != null && !StateChanges.looksLikeOne(call, shown.actor.name) && !call.op().equals(Refusal.NOTICE)) {
      shown.note(new TurnEvent(part, what, 0, (part == ActorPart.MESSAGES ? "the message " : "the failed message ")
          + text(call), Optional.empty()));
    }
  }

  /** A deletion ends only the continuations. A drop ends all that waits or has failed. */
  void end(ActorPart part, boolean drops, ShownTurn shown) {
    scratch.each(own + AWAITED, (number, bytes) -> {
      AwaitedCall call = AwaitedCall.decode(bytes);
      if (call.part() == part && (drops || call.continues)) {
        scratch.set(own + AWAITED + number, call.encode(false));
        Optional.ofNullable(shown).ifPresent(turn -> turn.note(call.event(TurnEventKind.DROPPED, null)));
      }
    });
    if (drops && shown != null && part != ActorPart.TASKS) {
      scratch.each(own + (part == ActorPart.MESSAGES ? WAITING : FAILED), (number, fact) -> {
        if (awaited(Long.parseLong(number)) == null) {
          note(Long.parseLong(number), part, TurnEventKind.DROPPED, shown);
        }
      });
    }
  }
}
