package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.kit.Closing;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.QueuedJob;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The worker loop. {@code ConsumersPageIT} has it in a process of its own, with SIGTERM. */
class QueueConsumerTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final SharedObjects objects = await(SharedObjects.connect(vertx));
  private final SharedQueue<Integer> jobs =
      objects.queue("jobs", Integer.class, new QueueOptions().setMaxDeliveries(1));
  private final ConsumeOptions untilEmpty = new ConsumeOptions().setIdleTimeout(Duration.ZERO);
  private final Promise<Void> finish = Promise.promise();

  private String nextError() {
    return await(objects.call("jobs", "take_dead_letter")).toString();
  }

  @Test
  void jobsAreAcknowledgedOrKeepTheirErrors() {
    await(jobs.put(0));
    await(objects.call("jobs", "put", "no number"));
    await(jobs.putMany(Collections.nCopies(5_000, 1)));
    await(jobs.shutdown());
    await(objects.consume(jobs, new ConsumeOptions(), job -> Future.succeededFuture(1 / job.item())).ended());
    assertThat(await(jobs.deadLetterCount())).isEqualTo(2);
    assertThat(nextError()).contains("ArithmeticException");
    assertThat(nextError()).contains("no number", "IllegalArgumentException");
  }

  @Test
  void theDelayDoublesUpToItsLimit() {
    SharedQueue<Integer> retried = objects.queue("retried", Integer.class);
    long id = await(retried.putJob(1));
    untilEmpty.setBackoff(Duration.ofHours(1)).setMaxBackoff(Duration.ofHours(5));
    for (int hours : List.of(1, 2, 4, 5)) {
      await(objects.consume(retried, untilEmpty, job -> Future.failedFuture("no")).ended());
      QueuedJob<Integer> delayed = await(retried.job(id)).orElseThrow();
      assertThat(Math.round(delayed.leftMs().orElseThrow() / 3.6e6)).isEqualTo(hours);
      await(retried.runNow(id));
    }
    await(objects.consume(retried, untilEmpty, job -> job.fail("enough", false, Duration.ZERO)).ended());
    assertThat(await(retried.deadLetterCount())).isOne();
  }

  @Test
  void theTimeLimitInterruptsBlockingWork() {
    await(jobs.put(1));
    await(objects.consumeBlocking(jobs, untilEmpty.setTimeLimit(Duration.ofMillis(10)), job -> {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException expected) {
        finish.complete();
      }
    }).ended());
    await(finish.future());
    assertThat(nextError()).contains("time limit of 10 ms");
  }

  @Test
  void anExtensionFindsThatTheLeaseIsLost() {
    Promise<Throwable> lost = Promise.promise();
    await(jobs.put(1));
    await(objects.consume(jobs, untilEmpty.setLease(Duration.ofMillis(30)),
        job -> jobs.acknowledgeMany(List.of(job.id())).compose(done -> job.lost()).onComplete(lost)).ended());
    assertThat(await(lost.future())).isInstanceOf(HoldfastException.NotOwner.class);
  }

  @Test
  void stopLetsTheJobsThatRunFinishAndBeginsNoOther() {
    Promise<Void> bothRun = Promise.promise();
    await(jobs.putMany(List.of(1, 2, 3)));
    QueueConsumer consumer = objects.consume(jobs, new ConsumeOptions().setConcurrency(2), job -> {
      if (job.item() == 2) {
        bothRun.complete();
      }
      return finish.future();
    });
    await(bothRun.future());
    assertThat(consumer.stop().isComplete()).isFalse();
    finish.complete();
    await(consumer.ended());
    assertThat(List.of(await(jobs.size()), await(jobs.leased()), await(jobs.deadLetterCount())))
        .containsExactly(1, 0, 0);
  }

  @Test
  void theLoopEndsWithItsVerticle() {
    Promise<LeasedJob<Integer>> begun = Promise.promise();
    await(jobs.put(1));
    String verticle = await(vertx.deployVerticle(context -> Future.succeededFuture(
        objects.consume(jobs, new ConsumeOptions(), job -> {
          begun.complete(job);
          return finish.future();
        }))));
    LeasedJob<Integer> job = await(begun.future());
    await(vertx.undeploy(verticle));
    assertThat(await(job.lost())).isInstanceOf(CancellationException.class);
    await(jobs.join());
    assertThat(nextError()).contains("wait for stop() first");
  }

  @Test
  void wrongOptionsAndAClosedClientAreErrors() {
    assertThatThrownBy(() -> untilEmpty.setConcurrency(1_001)).hasMessageContaining("1 to 1000");
    assertThatThrownBy(() -> untilEmpty.setLease(Duration.ZERO)).hasMessageContaining("'lease'");
    assertThatThrownBy(() -> untilEmpty.setTimeLimit(Duration.ofDays(25))).hasMessageContaining("24 days");
    await(jobs.size());
    await(objects.close());
    Future<Void> ended = objects.consume(jobs, new ConsumeOptions(), job -> finish.future()).ended();
    await(ended.otherwiseEmpty());
    assertThat(ended.cause()).isInstanceOf(HoldfastException.class);
  }

  @Test
  void aJobHasNoTimeLimitUnlessOneIsChosen() {
    assertThat(new ConsumeOptions().fixed().timeLimitMs()).isZero();
  }
}
