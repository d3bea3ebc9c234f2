package io.holdfast.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.CallPath;
import io.holdfast.kit.FakeClock;
import io.holdfast.model.Call;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A holder whose host may be silent learns of its loss from its own clock. */
class LostHoldsTest {
  private final FakeClock clock = new FakeClock();
  private final SilentPath path = new SilentPath();
  private final LostHolds lostHolds = new LostHolds(path, clock::after);
  private final HoldWatch hold = new HoldWatch(lostHolds);

  /** A path whose calls are made by the test. */
  private final class SilentPath implements CallPath {
    private String session = "first";
    private boolean ended;
    private long confirmedUntilMs = LostHolds.NEVER;

    @Override
    public String session() {
      return session;
    }

    @Override
    public long nowMs() {
      return clock.nowMs();
    }

    @Override
    public boolean mayHaveEnded(String id) {
      return ended || !id.equals(session);
    }

    @Override
    public long confirmedUntilMs() {
      return confirmedUntilMs;
    }

    @Override
    public void giveUp(String id) {
      ended = true;
    }

    @Override
    public void call(Call call) {
      throw new AssertionError("nothing is sent here: " + call);
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  /** A call whose answer is under way for that long. */
  private void granted(Object result, long afterMs) {
    Promise<Object> answer = Promise.promise();
    Future<Object> call = hold.call(answer::future);
    clock.jump(afterMs);
    answer.complete(result);
    assertThat(call.result()).isSameAs(result);
  }

  private Future<Object> lost(long token) {
    return hold.lost(token, () -> Promise.promise().future(), Promise.promise());
  }

  private void pass(long ms) {
    clock.pass(ms, () -> { });
  }

  @Test
  void aGrantAfterAnOutageWaitsBrieflyForTheConfirmationOfItsSession() {
    path.confirmedUntilMs = clock.nowMs();
    granted(new Grant(7, 0, 0), 20_000);
    Future<Object> lost = lost(7);
    pass(1_999);
    assertThat(lost.isComplete()).isFalse();
    pass(1);
    assertThat(lost.result()).isEqualTo(Optional.of(HoldEnd.SESSION_ENDED));
    assertThat(path.ended).as("the session is given up").isTrue();
  }

  @Test
  void aLeaseCountsFromWhenTheCallWasSent() {
    granted(new Grant(7, 10_000, 0), 3_000);
    Future<Object> lost = lost(7);
    pass(6_500);
    assertThat(lost.isComplete()).isFalse();
    pass(500);
    assertThat(lost.result()).isEqualTo(Optional.of(HoldEnd.EXPIRED));
    assertThat(lost(7).result()).as("asked again").isEqualTo(Optional.of(HoldEnd.EXPIRED));
  }

  @Test
  void theTimeThatTheCallWaitedIsNotTakenFromTheLease() {
    granted(Optional.of(new Grant(7, 10_000, 59_000)), 60_000);
    Future<Object> lost = lost(7);
    pass(8_000);
    assertThat(lost.isComplete()).isFalse();
    pass(1_000);
    assertThat(lost.isComplete()).isTrue();
  }

  @Test
  void aRenewalCountsOnlyWhenItIsAnswered() {
    granted(List.of(new Grant(7, 10_000, 0)), 0);
    Future<Object> lost = lost(7);
    pass(5_000);
    granted(new Grant(7, 10_000, 0), 10);
    pass(9_000);
    assertThat(lost.isComplete()).isFalse();
    hold.call(() -> Promise.promise().future()); // lost on its way
    pass(990);
    assertThat(lost.isComplete()).isTrue();
  }

  @Test
  void aHoldWithoutALeaseIsLostWithItsSession() {
    granted(new Grant(7, 10_000, 0), 0);
    Future<Object> lost = lost(7);
    granted(new Grant(7, 0, 0), 0);
    pass(1_000_000);
    assertThat(lost.isComplete()).isFalse();
    path.ended = true;
    lostHolds.tellEnded();
    assertThat(lost.result()).isEqualTo(Optional.of(HoldEnd.SESSION_ENDED));
    assertThat(lost(7).result()).as("asked again").isEqualTo(Optional.of(HoldEnd.SESSION_ENDED));
    path.ended = false;
    path.session = "second";
    assertThat(lost(7).isComplete()).as("the host knows").isFalse();
  }

  @Test
  void afterAPauseTheHolderLearnsOfItBeforeItsNextCall() {
    granted(new Grant(7, 10_000, 0), 0);
    Future<Object> lost = lost(7);
    clock.jump(10_000); // timers have not run yet
    assertThat(lost.isComplete()).isFalse();
    lostHolds.tellOverdue(); // as for each call that is sent or answered
    assertThat(lost.isComplete()).isTrue();
  }

  @Test
  void whatTheHostSaysFirstCounts() {
    granted(new Grant(7, 10_000, 0), 0);
    Promise<Object> said = Promise.promise();
    Future<Object> lost = hold.lost(7, said::future, Promise.promise());
    said.complete(Optional.of(HoldEnd.RELEASED));
    assertThat(lost.result()).isEqualTo(Optional.of(HoldEnd.RELEASED));
    granted(new Grant(8, 50_000, 0), 0);
    Future<Object> next = lost(8);
    pass(49_000);
    assertThat(next.isComplete()).isFalse();
    pass(1_000);
    assertThat(next.isComplete()).isTrue();
    assertThat(clock.timersSet()).isZero();
  }
}
