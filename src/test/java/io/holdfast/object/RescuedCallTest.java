package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.ObjectKit;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class RescuedCallTest {
  /** Answers when the test says so. */
  public static final class LateAnswerer {
    private final Promise<String> answer = Promise.promise();

    public Future<String> work() {
      return answer.future();
    }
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
