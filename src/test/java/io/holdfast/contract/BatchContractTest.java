package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.client.Together;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch is all or nothing through every entrance. */
class BatchContractTest extends ContractHost {

  @ParameterizedTest
  @EnumSource
  void everyCallOfABatchGetsItsOwnResult(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedQueue<String> queue = objects.queue("batched-" + entrance, String.class);
    List<Future<?>> each = new ArrayList<>();
    Future<List<Object>> batch = objects.batch(queue, calls -> {
      each.add(calls.put("a", Wait.forever()));
      each.add(calls.put("b", Wait.none()));
      each.add(calls.get(Wait.ofMillis(60_000)));
      each.add(calls.size());
      assertThat(calls).hasToString("a batch of calls of a queue");
    });
    assertThat(await(batch)).containsExactly(null, null, "a", 1);
    assertThat(each.stream().<Object>map(Future::result).toList()).isEqualTo(await(batch));
    assertThat(await(objects.batch(queue, calls -> { }))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void whenOneFailsAllHaveHadNoEffect(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedCounter counter = objects.counter("batched-counter-" + entrance);
    List<Future<?>> each = new ArrayList<>();
    Future<List<Object>> batch = objects.batch(counter, calls -> {
      each.add(calls.set(Long.MAX_VALUE));
      each.add(calls.add());
      each.add(calls.set(7));
    });
    assertThat(failureOf(batch)).isInstanceOfSatisfying(Failed.class,
        failed -> assertThat(failed.type()).isEqualTo("OverflowError"))
        .hasMessageContaining("call 2 of 3 of the batch, 'add'");
    assertThat(each).allSatisfy(one -> assertThat(one.cause()).isSameAs(batch.cause()));
    assertThat(await(counter.get())).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void itTakesTheGuardOfItsProxyAndAThousandCallsAtMost(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedCounter counter = objects.counter("batched-guard-" + entrance);
    assertThat(await(objects.batch(objects.guarded(counter, "lock", 2), calls -> calls.add(5)))).containsExactly(5L);
    assertThat(failureOf(objects.batch(objects.guarded(counter, "lock", 1), calls -> calls.add(5))))
        .isInstanceOf(StaleToken.class);
    assertThat(failureOf(objects.batch(counter, calls -> {
      for (int i = 0; i < 1_001; i++) {
        calls.add();
      }
    }))).isInstanceOf(TooLarge.class);
    assertThat(await(counter.get())).isEqualTo(5);
  }

  @ParameterizedTest
  @EnumSource
  void severalObjectsChangeTogether(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedQueue<String> jobs = objects.queue("together-jobs-" + entrance, String.class);
    SharedQueue<String> done = objects.queue("together-done-" + entrance, String.class);
    SharedCounter left = objects.counter("together-left-" + entrance);
    await(left.add(1));
    await(jobs.put("a"));
    await(jobs.put("b"));
    Consumer<Together> move = calls -> {
      Future<String> job = calls.of(jobs).get();
      calls.of(done).put(calls.result(job));
      calls.must(calls.of(left).add(-1), ">=", 0);
    };
    assertThat(await(objects.together(move))).containsExactly("a", null, 0L);
    assertThat(failureOf(objects.together(move))).isInstanceOfSatisfying(Failed.class,
        failed -> assertThat(failed.type()).isEqualTo("RequirementError"));
    assertThat(await(jobs.get())).isEqualTo("b");
    assertThat(await(done.size())).isEqualTo(1);
    assertThat(failureOf(objects.together(calls -> {
      calls.of(objects.guarded(left, "lock", 2)).add(5);
      calls.of(objects.lock("together-lock-" + entrance)).release();
    }))).isInstanceOf(BadArguments.class).hasMessageContaining("can only look at locks");
    assertThat(await(objects.together(calls -> calls.of(objects.guarded(left, "lock", 2)).add(5)))).containsExactly(5L);
    assertThat(failureOf(objects.together(calls -> calls.of(objects.guarded(left, "lock", 1)).add(5))))
        .isInstanceOf(StaleToken.class);
  }

  @ParameterizedTest
  @EnumSource
  void aBatchOverSeveralObjectsMeansTheirNamesUnlessTheyArePinned(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    List<String> names = List.of("payer-" + entrance, "receiver-" + entrance);
    SharedCounter payer = objects.counter(names.get(0));
    SharedCounter receiver = objects.counter(names.get(1));
    Consumer<Together> pay = calls -> {
      calls.of(payer).add(-1);
      calls.of(receiver).add(1);
    };
    assertThat(await(objects.together(pay))).containsExactly(-1L, 1L);
    SharedCounter pinned = objects.pinned(receiver);
    await(pinned.get());
    await(objects.call(names.get(1), "drop"));
    assertThat(await(objects.together(pay))).containsExactly(-2L, 1L);
    await(objects.call(names.get(0), "drop"));
    assertThat(await(objects.together(pay.andThen(calls -> calls.of(objects.counter(names.get(0))).get()))))
        .as("one proxy knows the earlier object, and one the later").containsExactly(-1L, 2L, -1L);
    assertThat(failureOf(objects.together(calls -> {
      calls.of(payer).add(-1);
      calls.of(pinned).add(1);
    }))).isInstanceOf(ObjectGone.class);
    assertThat(await(payer.get())).isEqualTo(-1);
  }

  @ParameterizedTest
  @EnumSource
  void aBatchThatIsOnItsWayTakesNoMoreCalls(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedCounter[] kept = new SharedCounter[1];
    await(objects.batch(objects.counter("batched-late-" + entrance), calls -> kept[0] = calls));
    assertThatThrownBy(() -> kept[0].add()).isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("has been sent");
    assertThat(failureOf(objects.call("batched-late-" + entrance, "batch", List.of("add"))))
        .isInstanceOf(BadArguments.class);
  }
}
