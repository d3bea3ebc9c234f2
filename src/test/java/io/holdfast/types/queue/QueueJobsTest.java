package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitPerTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.overview.Loss;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.state.Bulk;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the contract cases of single jobs cannot say: restarts, limits, losses, and items that go back. */
class QueueJobsTest extends KitPerTest {
  private long calls;

  QueueJobsTest() {
    object(QueueObject.class, "max_deliveries", 1, "max_dead_letters", 2);
  }

  private KitCall send(String operation, Object... arguments) {
    return kit.request(operation, arguments).as("s1", "h").numbered(++calls, 0).send();
  }

  @Override
  protected Value call(String operation, Object... arguments) {
    return send(operation, arguments).result();
  }

  private Value of(Object job, String entry) {
    return ((DictValue) call("job", job)).get(entry);
  }

  private void putBack(String operation, Object... arguments) {
    call(operation, arguments);
    assertThat(call("put_back", calls).truth()).isTrue();
  }

  private void assertWaiting(Object... items) {
    assertThat(call("peek_many")).isEqualTo(Value.from(List.of(items)));
  }

  @Test
  void delayOfAnotherTryGoesOnThroughRestartsAndKeepsItsGroupWaiting() {
    kit = ObjectKit.of(QueueObject.class);
    call("put_job", "first", null, "g");
    call("put_job", "second", null, "g");
    call("lease");
    call("fail", 1, "boom", true, 600_000);
    kit.passTime(536_000);
    kit = kit.restoredAfter(4_000);
    assertThat(List.of(of(1, "left_ms"), of(1, "error"))).containsExactly(Value.of(60_000), Value.of("boom"));
    assertThat(call("drain")).isEqualTo(Value.list());
    kit.passTime(60_000);
    assertThat(call("drain")).isEqualTo(Value.from(List.of("first", "second")));
  }

  @Test
  void pageOfJobsEndsWhenTheirErrorsWouldNotFitAFrame() {
    kit = ObjectKit.of(QueueObject.class);
    call("put_many", Collections.nCopies(600, "a"));
    kit.call("s1", "h", "lease_many", 600).result();
    String error = "x".repeat(SharedQueue.LONGEST_ERROR);
    for (int id = 1; id <= 600; id++) {
      kit.call("s1", "h", "fail", id, error, true, 1_000).result();
    }
    assertThat(((ListValue) call("delayed_jobs", 0, 600)).items()).hasSizeBetween(500, 599);
    kit = ObjectKit.of(QueueObject.class); // to verify so much takes long
  }

  @Test
  void droppedDeadLettersAreReported() {
    call("put_many", List.of(1, 2, 3, 4, 5));
    call("lease_many");
    kit.endSession("s1");
    assertThat(kit.losses()).allMatch(loss -> loss.what().equals("dead letters"));
    assertThat(kit.losses().stream().mapToLong(Loss::count).sum()).isEqualTo(3);
    assertThat(kit.restarted().losses()).isEmpty();
  }

  @Test
  void itemThatCannotGoBackIsReported() {
    call("put_unique", "a", "k");
    kit.request("get").as("lost", "h").numbered(1, 0).confirming().send().result();
    call("put_unique", "b", "k");
    kit.endSession("lost");
    assertThat(kit.losses()).extracting(Loss::what).containsExactly("items");
  }

  @Test
  void leaseThatNobodyReceivedDoesNotCount() {
    call("put_many", List.of("a", "b"));
    putBack("lease_many");
    assertWaiting("a", "b");
    assertThat(of(1, "count")).isEqualTo(Value.of(0));
  }

  @Test
  void setAsideMeansTheItemThatWentBackAndNoOther() {
    call("put_many", List.of("bad", "good"));
    putBack("get");
    kit.request("get").as("s2", "h").refusing(new Failed("TypeError", "unfit")).send().failure();
    call("run_now", 2);
    assertThat(call("set_aside").truth()).isTrue();
    assertThat(kit.call("s2", "h", "set_aside").result().truth()).isFalse();
    assertThat(call("set_aside").truth()).isFalse();
    assertWaiting("good");
    assertThat(of(1, "state")).isEqualTo(Value.of("dead"));
  }

  @Test
  void afterSeveralWentBackTheSessionGetsThemOneAtATime() {
    call("put_many", List.of("good", "bad", "c", "d"));
    putBack("get_many", 2);
    assertThat(call("set_aside").truth()).isFalse();
    assertThat(call("get_many")).isEqualTo(Value.from(List.of("good")));
    putBack("get_many");
    assertThat(call("set_aside").truth()).isTrue();
    assertThat(call("get_many")).isEqualTo(Value.from(List.of("c", "d")));
  }

  @Test
  void jobThatGoesBackIsFirstInItsGroupAgain() {
    List.of("a", "b", "c").forEach(item -> call("put_job", item, null, "g"));
    putBack("get_many", 2);
    assertWaiting("a", "b", "c");
    assertThat(((ListValue) call("lease_many")).items()).hasSize(1);
  }

  @Test
  void deadLetterThatGoesBackKeepsItsIdGroupAndError() {
    call("put_job", "a", "k", "g");
    call("lease");
    call("fail", 1, "boom");
    Value before = call("job", 1);
    putBack("take_dead_letter");
    assertThat(call("job", "k")).isEqualTo(before);
  }

  @Test
  void queueThatIsShutDownStillGivesWhatWaitsForItsGroupOrThePause() {
    call("put_job", "a", null, "g");
    call("put_job", "b", null, "g");
    call("lease");
    call("shutdown");
    call("pause");
    KitCall waiting = send("get");
    call("acknowledge", 1);
    assertThat(kit.answered()).doesNotContain(waiting);
    call("resume");
    assertThat(waiting.result()).isEqualTo(Value.of("b"));
  }

  @Test
  void inputsHaveLimits() {
    String longName = "x".repeat(SharedQueue.LONGEST_KEY + 1);
    for (KitCall refused : List.of(send("put_job", 1, longName), send("put_job", 1, null, longName),
        send("job", longName), send("release_untried", Collections.nCopies(Bulk.MOST + 1, 1)))) {
      assertThat(refused.failure()).isInstanceOf(TooLarge.class);
    }
    assertThat(send("put_job", 1, null, null, -1).failure()).isInstanceOf(BadArguments.class);
    assertThat(send("put_job", 1, "k", null, 0, "refuse", -1).failure()).isInstanceOf(BadArguments.class);
    assertThat(send("fail", 1, "boom", true, -1).failure()).isInstanceOf(BadArguments.class);
    assertThat(call("set_aside_one", "boom", null, -1).truth()).isFalse();
    call("put", "a");
    call("lease");
    call("fail", 1, "begin" + "😀".repeat(SharedQueue.LONGEST_ERROR) + "end");
    String error = ((StringValue) of(1, "error")).value();
    assertThat(error).startsWith("begin").contains("😀…😀").endsWith("end");
    assertThat(error.codePoints()).hasSize(SharedQueue.LONGEST_ERROR);
  }

  @Test
  void optionsThatWouldLoseSomethingAreRefused() {
    call("put_many", List.of(1, 2, 3, "text"));
    call("set_aside");
    call("set_aside");
    call("lease");
    assertThat(send("change_options", Map.of("max_dead_letters", 1)).failure()).hasMessageContaining("2 dead letters");
    assertThat(send("change_options", Map.of("kind", "priority")).failure()).hasMessageContaining("not supported");
    assertWaiting("text");
  }

  @Test
  void callerWhoseItemsCanNoLongerFitWaitsNoMore() {
    kit = ObjectKit.of(QueueObject.class, "maxsize", 3, "kind", "priority");
    call("put_many", List.of(2, 1));
    KitCall waiting = send("put_many", List.of(3, 4));
    call("change_options", Map.of("maxsize", 1, "kind", "fifo"));
    assertThat(waiting.failure()).isInstanceOf(TooLarge.class);
    assertWaiting(2, 1);
  }

  @Test
  void leasedJobIsFoundUntilItsLeaseEnds() {
    call("put_many", List.of("a", "b", "c"));
    call("lease");
    assertThat(of(1, "state")).isEqualTo(Value.of("leased"));
    call("lease_many");
    call("extend", 2);
    call("acknowledge", 1);
    assertThat(call("job", 1)).isEqualTo(Value.none());
    assertThat(send("batch", List.of(Map.of("op", "acknowledge", "args", List.of(2)),
        Map.of("op", "acknowledge", "args", List.of(99)))).failure()).hasMessageContaining("99");
    assertThat(of(2, "state")).isEqualTo(Value.of("leased"));
    call("release_untried", List.of(3));
    assertThat(of(3, "state")).isEqualTo(Value.of("waiting"));
  }
}
