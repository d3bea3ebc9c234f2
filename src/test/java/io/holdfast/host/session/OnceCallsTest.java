package io.holdfast.host.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnceCallsTest {
  private final OnceCalls calls = new OnceCalls();
  private final List<Call> started = new ArrayList<>();

  private static Call call(long callId, String operation) {
    return new PromisedCall(CallTarget.of("jobs"), operation, Arguments.none(), new Caller("s", "", callId, 1));
  }

  @Test
  void aCallThatComesBackFromALostLeaderDoesNotWaitForItself() {
    Future<Value> first = calls.call(call(1, "drop"), 1, started::add);
    Call back = started.get(0);
    calls.call(back, 1, again -> again.succeed(Value.none())).onSuccess(back::succeed);
    assertThat(first.succeeded()).isTrue();
  }

  @Test
  void aRepeatJoinsTheFirstAndGetsItsAnswer() {
    Future<Value> first = calls.call(call(1, "create"), 1, started::add);
    Future<Value> repeat = calls.call(call(1, "create"), 1, started::add);
    assertThat(started).hasSize(1);
    started.get(0).succeed(Value.of(7));
    assertThat(first.result()).isEqualTo(Value.of(7));
    assertThat(repeat.result()).isEqualTo(Value.of(7));
    assertThat(calls.call(call(1, "create"), 1, started::add).result()).isEqualTo(Value.of(7));
  }

  @Test
  void whatFailedRunsAgain() {
    calls.call(call(1, "create"), 1, started::add);
    started.get(0).fail(new Unavailable("not now"));
    calls.call(call(1, "create"), 1, started::add);
    assertThat(started).hasSize(2);
  }

  @Test
  void whatMayHaveHadAnEffectDoesNotRunAgain() {
    calls.call(call(1, "drop"), 1, started::add);
    started.get(0).fail(new Unknown("the disk failed"));
    assertThat(calls.call(call(1, "drop"), 1, started::add).cause()).isInstanceOf(Unknown.class);
    assertThat(started).hasSize(1);
  }

  @Test
  void belowTheFloorNothingRunsAndNothingIsKept() {
    calls.call(call(1, "create"), 1, first -> first.succeed(Value.none()));
    calls.call(call(2, "create"), 2, first -> first.succeed(Value.none()));
    assertThatThrownBy(() -> calls.call(call(1, "create"), 2, started::add)).isInstanceOf(BadArguments.class)
        .hasMessageContaining("below the floor 2");
    assertThat(started).isEmpty();
  }

  @Test
  void unreadAnswersAreBounded() {
    for (long callId = 1; callId <= OnceCalls.MOST_KEPT; callId++) {
      calls.call(call(callId, "create"), 1, first -> first.succeed(Value.none()));
    }
    assertThatThrownBy(() -> calls.call(call(OnceCalls.MOST_KEPT + 1L, "create"), 1, started::add))
        .isInstanceOf(Unavailable.class)
        .hasMessageContaining("higher floor");
    calls.call(call(OnceCalls.MOST_KEPT + 1L, "create"), OnceCalls.MOST_KEPT, started::add);
    assertThat(started).hasSize(1);
  }
}
