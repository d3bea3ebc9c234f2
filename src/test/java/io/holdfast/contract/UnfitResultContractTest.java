package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Wait;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.DeadLetter.Reason;
import io.holdfast.types.Delivery;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedList;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.SharedSet;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An item that the caller's class cannot hold stays where it is, whichever way the caller came. */
class UnfitResultContractTest extends ContractHost {
  /** A user's class, which no text fits. */
  public record Job(String title, int pages) {
  }

  static Stream<Arguments> takingFromAQueue() {
    Map<String, Function<SharedQueue<Job>, Future<?>>> operations = Map.of(
        "get", queue -> queue.get(Wait.none()),
        "getNowait", SharedQueue::getNowait,
        "getMany", queue -> queue.getMany(2, Wait.none()),
        "drain", queue -> queue.drain(10),
        "lease", queue -> queue.lease(60_000, Wait.none()),
        "leaseMany", queue -> queue.leaseMany(2, 60_000, Wait.none()));
    return Stream.of(Entrance.values()).flatMap(entrance -> operations.entrySet().stream()
        .map(each -> Arguments.of(entrance, each.getKey(), each.getValue())));
  }

  private static void assertHadNoEffect(HoldfastException failure) {
    assertThat(failure).isInstanceOf(Failed.class).hasMessageContaining("had no effect").hasMessageContaining("'a'")
        .hasMessageContaining("title, pages");
    assertThat(((Failed) failure).type()).isEqualTo("TypeError");
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource
  void takingFromAQueue(Entrance entrance, String operation, Function<SharedQueue<Job>, Future<?>> take) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-" + entrance + operation;
    SharedQueue<String> texts = objects.queue(name, String.class);
    await(texts.putMany(List.of("a", "b", "c")));
    assertHadNoEffect(failureOf(take.apply(objects.queue(name, Job.class))));
    assertThat(await(texts.drain(10))).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @EnumSource
  void aCallerThatWaits(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-waiting-" + entrance;
    SharedQueue<String> texts = objects.queue(name, String.class);
    await(texts.size());
    Future<Job> waiting = objects.queue(name, Job.class).get();
    await(texts.put("a"));
    assertHadNoEffect(failureOf(waiting));
    assertThat(await(texts.get())).isEqualTo("a");
  }

  @ParameterizedTest
  @EnumSource
  void poppingFromCollections(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    SharedList<String> list = objects.list("unfit-list-" + entrance, String.class);
    await(list.extend(List.of("a", "b")));
    assertHadNoEffect(failureOf(objects.list("unfit-list-" + entrance, Job.class).pop(0)));
    assertThat(await(list.copy())).containsExactly("a", "b");
    SharedDict<String, String> dict = objects.dict("unfit-dict-" + entrance, String.class, String.class);
    await(dict.set("k", "a"));
    assertHadNoEffect(failureOf(objects.dict("unfit-dict-" + entrance, String.class, Job.class).pop("k")));
    assertThat(await(dict.copy())).containsExactly(Map.entry("k", "a"));
    SharedSet<String> set = objects.set("unfit-set-" + entrance, String.class);
    await(set.add("a"));
    assertHadNoEffect(failureOf(objects.set("unfit-set-" + entrance, Job.class).pop()));
    assertThat(await(set.contains("a"))).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aDeadLetter(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-letter-" + entrance;
    SharedQueue<String> texts = objects.queue(name, String.class, DictValue.of("max_deliveries", 1));
    await(texts.put("a"));
    await(texts.release(await(texts.lease()).id()));
    assertHadNoEffect(failureOf(objects.queue(name, Job.class).takeDeadLetter()));
    assertThat(await(texts.takeDeadLetter()).item()).isEqualTo("a");
  }

  @ParameterizedTest
  @EnumSource
  void theUnfitItemIsSetAsideAndHidesNoOtherDeadLetter(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-aside-" + entrance;
    await(objects.queue(name, String.class, DictValue.of("max_deliveries", 1)).put("a"));
    SharedQueue<Job> jobs = objects.queue(name, Job.class);
    Job good = new Job("good", 1);
    await(jobs.put(good));
    assertHadNoEffect(failureOf(jobs.lease()));
    assertThat(await(jobs.setAside())).isTrue();
    await(jobs.fail(await(jobs.lease()).id(), "boom"));
    assertThat(await(jobs.deadLetters(1, 10))).containsExactly(new DeadLetter<>(1, null, 1, Reason.RELEASED),
        new DeadLetter<>(2, good, 1, Reason.RELEASED, Optional.of("boom")));
    assertThat(await(jobs.job(2)).orElseThrow().item()).isEqualTo(good);
  }

  @ParameterizedTest
  @EnumSource
  void leaseManyLeavesOutTheUnfitItemWhichStaysLeased(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-many-" + entrance;
    SharedQueue<Job> jobs = objects.queue(name, Job.class);
    Job good = new Job("good", 1);
    await(jobs.put(good));
    await(objects.queue(name, String.class).put("a"));
    await(jobs.put(good));
    assertThat(await(jobs.leaseMany(3, 60_000, Wait.none())))
        .containsExactly(new Delivery<>(1, good, 1, 60_000), new Delivery<>(3, good, 1, 60_000));
    assertThat(await(jobs.acknowledgeMany(List.of(1L, 3L)))).isEmpty();
    assertThat(await(jobs.leased())).isEqualTo(1);
    await(jobs.release(2));
    assertHadNoEffect(failureOf(jobs.leaseMany(3, 60_000, Wait.none())));
    assertThat(await(jobs.setAside())).isTrue();
    assertThat(await(objects.queue(name, String.class).takeDeadLetter()).item()).isEqualTo("a");
  }

  /** A batch that came over a wire may have done more than remove something, and is not put back. */
  @ParameterizedTest
  @EnumSource
  void theResultsOfABatchStayOrAreInTheException(Entrance entrance) {
    SharedObjects objects = connect(entrance);
    String name = "unfit-batch-" + entrance;
    SharedQueue<String> texts = objects.queue(name, String.class);
    await(texts.put("a"));
    Failed failure = (Failed) failureOf(objects.batch(objects.queue(name, Job.class), SharedQueue::getNowait));
    if (entrance == Entrance.DIRECT) {
      assertHadNoEffect(failure);
      assertThat(await(texts.get())).isEqualTo("a");
    } else {
      assertThat(failure.arguments()).hasToString("[['a']]");
    }
  }
}
