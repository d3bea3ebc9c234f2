package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RescuedCallTest {
  /** Answers when the test says so. */
  public static final class LateAnswerer {
    private final Promise<String> answer = Promise.promise();

    public Future<String> work() {
      return answer.future();
    }
  }

  /** Changes its state, and answers when the test says so. */
  @StateVersion(1)
  public static final class LateCounter implements StateForm<LateCounter.State> {
    private static Promise<Void> answer;
    private int count;

    record State(int count) {
    }

    public Future<Void> add() {
      count++;
      answer = Promise.promise();
      return answer.future();
    }

    @Override
    public State state() {
      return new State(count);
    }

    @Override
    public void restore(State state) {
      count = state.count();
    }
  }

  @Test
  void anOperationThatEndsJustAfterItsTermGoesOnAtTheNextLeader() {
    ObjectKit kit = ObjectKit.withNotes(ObjectType.ofPlainClass("late", LateCounter.class, Set.of()), DictValue.of());
    KitCall call = kit.callAnonymously("add");
    List<HoldfastException> rescued = new ArrayList<>();
    call.rescuedBy((failed, failure) -> rescued.add(failure));
    kit.faults().failWith(new Unavailable("another host leads"));
    LateCounter.answer.complete();
    kit.settle();
    assertThat(rescued).hasSize(1);
    assertThat(call.isAnswered()).isFalse();
  }

  @Test
  void aCallThatGoesOnAtTheNextLeaderGetsNoAnswerFromTheEarlierOne() {
    LateAnswerer object = new LateAnswerer();
    ObjectKit kit = ObjectKit.ofPlain(object);
    KitCall call = kit.callAnonymously("work");
    call.rescuedBy((failed, failure) -> true);
    kit.end(new Unavailable("another host leads"));
    object.answer.complete("late");
    kit.settle();
    assertThat(call.isAnswered()).isFalse();
  }
}
