package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallTest {
  private final List<String> log = new ArrayList<>();

  /** Logs its answer. */
  private final class Logged extends Call {
    private final String name;

    Logged(String name) {
      super(CallTarget.of("lock"), "acquire", Arguments.none(), Caller.anonymous(), NO_DEADLINE);
      this.name = name;
    }

    @Override
    protected void answered(Value result, HoldfastException failure) {
      log.add(name + ": " + (failure == null ? result : failure.getClass().getSimpleName()));
    }
  }

  @Test
  void aRepeatGetsTheSameAnswer() {
    Call first = new Logged("first");
    first.joinedBy(new Logged("second"));
    first.joinedBy(new Logged("third"));
    first.succeed(Value.of(true));
    first.fail(new Unavailable("too late"));
    assertThat(log).containsExactlyInAnyOrder("first: True", "second: True", "third: True");
  }

  @Test
  void whenACallGoesOnElsewhereSoDoesEachOfItsRepeats() {
    List<Call> calls = List.of(new Logged("first"), new Logged("second"), new Logged("third"));
    calls.forEach(call -> call.rescuedBy((moved, failure) -> log.add(((Logged) moved).name + " moves")));
    calls.get(0).joinedBy(calls.get(1));
    calls.get(0).joinedBy(calls.get(2));
    calls.get(0).fail(new Unavailable("another host has the object now"));
    assertThat(log).containsExactlyInAnyOrder("first moves", "second moves", "third moves");
    calls.get(1).succeed(Value.of(true)); // there
    assertThat(log).hasSize(4).contains("second: True");
  }

  @Test
  void aRepeatThatNobodyTakesOverIsAnswered() {
    Call first = new Logged("first");
    first.rescuedBy((moved, failure) -> true);
    first.joinedBy(new Logged("second"));
    first.fail(new Unknown("it may have run"));
    assertThat(log).containsExactly("second: Unknown");
  }

  @Test
  void aLateCopyWhoseCallerHasLeftDoesNotCancelTheRepeatThatOvertookIt() {
    CallData numbered = new CallData(CallTarget.of("guard"), "acquire", Arguments.none(),
        new Caller("session", "client", 1, 1), Call.NO_DEADLINE, null, null);
    Call repeat = new PromisedCall(numbered);
    Call late = new PromisedCall(numbered);
    repeat.joinedBy(late);
    late.callerLeft();
    assertThat(repeat.isCancelled()).isFalse();
    late.cancel();
    assertThat(repeat.isCancelled()).isTrue();
  }

  @Test
  void whoeverRepeatedACallElsewhereStillWantsIt() {
    Call first = new Logged("first");
    first.onCancel(() -> log.add("cancelled"));
    Call second = new Logged("second");
    first.joinedBy(second);
    first.callerLeft();
    assertThat(log).isEmpty();
    second.callerLeft();
    assertThat(log).containsExactly("cancelled");
  }
}
