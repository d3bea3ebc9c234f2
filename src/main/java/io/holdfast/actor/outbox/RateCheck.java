package io.holdfast.actor.outbox;

import io.holdfast.actor.code.TaskRun.Completion;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.rate.Pacer.PaceAnswer;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the {@link Pacer} whether one attempt may begin, and tells it how that has ended. On the attempt's loop. */
final class RateCheck {
  /** The attempt keeps its place meanwhile. Late answers would also let attempts begin in a burst. */
  private static final long LONGEST_MS = 500;

  final RateRule rule;
  private final Pacer pacer;
  private final Value arguments;
  private final Loop loop;
  private final long beganMs;
  private boolean followsRefusal;
  private long slotMs;

  RateCheck(Pacer pacer, RateRule rule, Value arguments, Loop loop) {
    this.pacer = pacer;
    this.rule = rule;
    this.arguments = arguments;
    this.loop = loop;
    beganMs = loop.nowMs();
  }

  /** @param hasSlot false if the attempt needed none when it was offered */
  void start(boolean hasSlot, Consumer<Boolean> then) {
    if (!hasSlot) {
      then.accept(!pacer.paces(rule));
      return;
    }
    inTime(pacer.start(rule, rule.keyOf(arguments))).onComplete(done -> {
      PaceAnswer answer = done.result();
      followsRefusal = answer != null && answer.refusedForMs() != null;
      slotMs = answer == null ? 0 : answer.waitMs();
      then.accept(answer != null && answer.slots() > 0);
    });
  }

  Optional<Long> slotMs() {
    return slotMs == 0 ? Optional.empty() : Optional.of(slotMs);
  }

  /** Completes on the loop, and without a result if the answer fails or is late. */
  private Future<PaceAnswer> inTime(Future<PaceAnswer> answer) {
    if (answer.isComplete()) {
      return answer;
    }
    Promise<PaceAnswer> first = Promise.promise();
    Clock.Timer limit = loop.after(LONGEST_MS, first::tryComplete);
    answer.onComplete(done -> loop.run(() -> {
      limit.stop();
      first.tryComplete(done.result());
    }));
    return first.future();
  }

  void ended(Completion how) {
    if (how instanceof Completion.Throttling throttling) {
      pacer.throttled(rule, rule.keyOf(arguments), throttling.pauseMs(), loop.nowMs() - beganMs);
    } else if (followsRefusal && (how instanceof Completion.Done || how instanceof Completion.Threw)) {
      pacer.passed(rule, rule.keyOf(arguments));
    }
  }
}
