package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.call.CallSpan;
import io.holdfast.object.session.KeptFailures;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** The answers of a turn. They leave together, when the journal has kept what they say. */
final class TurnAnswers {
  private final LiveObject live;
  private List<AnsweredCall> answers = new ArrayList<>(1);

  private record AnsweredCall(Call call, Value result, HoldfastException failure) {
    void deliver() {
      if (failure == null) {
        call.succeed(result);
      } else {
        call.fail(failure);
      }
    }
  }

  TurnAnswers(LiveObject live) {
    this.live = live;
  }

  boolean isEmpty() {
    return answers.isEmpty();
  }

  void add(Call call, Value result, HoldfastException failure) {
    if (failure != null) {
      live.host.meter().failed(call.operation(), failure.code());
    }
    call.enters(CallSpan.CallPhase.JOURNAL);
    answers.add(new AnsweredCall(call, result, KeptFailures.ofObject(call, failure)));
  }

  /** The facts of the turn are lost, so its answers are not true. */
  void replaceBecause(HoldfastException reason) {
    answers.replaceAll(answer -> new AnsweredCall(answer.call, null,
        answer.call.madeFacts() ? new Unknown(reason.getMessage()) : reason));
  }

  /** Sends all answers when that is kept. @param wrote whether the turn made a record */
  void leave(Future<Void> kept, boolean wrote) {
    List<AnsweredCall> leaving = answers.isEmpty() ? List.of() : answers;
    if (kept.succeeded() && leaving.size() == 1) {
      AnsweredCall only = leaving.get(0);
      leaving.clear();
      only.deliver();
      return;
    }
    answers = leaving.isEmpty() ? answers : new ArrayList<>(1);
    if (kept.succeeded()) {
      leaving.forEach(AnsweredCall::deliver);
      return;
    }
    kept.onComplete(done -> {
      if (done.succeeded()) {
        leaving.forEach(AnsweredCall::deliver);
      } else {
        refuse(leaving, wrote, done.cause());
      }
    });
  }

  private void refuse(List<AnsweredCall> refused, boolean wrote, Throwable cause) {
    String why = (wrote ? "the journal did not keep the last change of '"
        : "the journal could not confirm the state of '") + live.name + "': " + cause.getMessage();
    if (wrote) { // the state is not what callers may rely on
      live.breakWithJournal(why);
    }
    for (AnsweredCall answer : refused) {
      if (answer.failure != null && answer.failure == live.whyEnded() && !(answer.failure instanceof ObjectGone)) {
        answer.deliver(); // it says nothing of the state
      } else {
        answer.call.fail(answer.call.madeFacts() ? new Unknown(why) : new Unavailable(why));
      }
    }
  }
}
