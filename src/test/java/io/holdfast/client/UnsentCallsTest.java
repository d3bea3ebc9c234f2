package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Call;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A call that meets its deadline behind a batch of its client, or meets the end of its session, has no effect. */
class UnsentCallsTest extends HostPerTest {
  private final Promise<Call> firstBatch = Promise.promise();
  private volatile long skippedMs;
  private volatile boolean sessionHasEnded;
  private LocalPath local;
  private SharedObjects client;
  private SharedCounter counter;

  /** Holds the first batch back. */
  private final class SlowPath implements CallPath {
    @Override
    public String session() {
      return local.session() + (sessionHasEnded ? "-ended" : "");
    }

    @Override
    public long nowMs() {
      return local.nowMs() + skippedMs;
    }

    @Override
    public void call(Call call) {
      if (!call.operation().equals("batch") || !firstBatch.tryComplete(call)) {
        local.call(call);
      }
    }

    @Override
    public Future<Void> close() {
      return local.close();
    }
  }

  @BeforeEach
  void connect() {
    local = new LocalPath(host);
    client = SharedObjects.over(vertx, new SlowPath());
    counter = client.counter("counter");
    await(counter.get());
  }

  private Future<List<Object>> addInABatch(long amount) {
    return client.together(calls -> calls.of(counter).add(amount));
  }

  @Test
  void aCallBehindABatchEndsAtItsDeadlineAndNeverRuns() {
    addInABatch(1);
    assertThat(failureOf(client.within(counter, Duration.ofMillis(1)).add(10))).isInstanceOf(Timeout.class)
        .hasMessageContaining("an earlier batch");
    local.call(await(firstBatch.future()));
    assertThat(await(counter.get())).isOne();
  }

  @Test
  void aBatchWhoseDeadlineHasPassedBehindAnotherNeverRuns() {
    addInABatch(1);
    Future<?> second = addInABatch(10);
    Call first = await(firstBatch.future());
    skippedMs = SharedObjects.DEFAULT_TIMEOUT_MS;
    local.call(first);
    assertThat(failureOf(second)).isInstanceOf(Timeout.class).hasMessageContaining("an earlier batch");
    assertThat(await(counter.get())).isOne();
  }

  @Test
  void theEndOfTheSessionIsAnOutageAndNoDenial() {
    sessionHasEnded = true;
    assertThat(failureOf(counter.add())).isInstanceOf(Unavailable.class).hasMessageContaining("has ended");
    sessionHasEnded = false;
    assertThat(await(counter.get())).isZero();
  }
}
