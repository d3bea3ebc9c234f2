package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.kit.Closing;
import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client warns when a name continues at another object, unless its program has asked for the end. */
class ReplacementWarningsTest extends HostPerTest {
  private static final Duration DAY = Duration.ofDays(1);

  @Closing
  private final LogLines log = new LogLines(SharedObjects.class).quiet();
  private SharedObjects other;

  @BeforeEach
  void connectAnother() {
    other = await(SharedObjects.connect(vertx));
  }

  private SharedCounter used(SharedCounter counter) {
    await(counter.add());
    return counter;
  }

  private void lose(String name, SharedCounter counter) {
    await(other.drop(name));
    assertThat(await(counter.add())).isEqualTo(1);
  }

  @Test
  void itWarnsOnceForANameThatItHasRecreated() {
    SharedCounter hits = used(objects.counter("hits"));
    SharedCounter again = used(objects.counter("hits"));
    lose("hits", hits);
    lose("hits", again);
    assertThat(log.messages()).singleElement().asString().contains("'hits' continues at a new object",
        "contents and holders", "objects.pinned(proxy)", "journal");
  }

  @Test
  void itDoesNotCallAnObjectNewThatItHasOnlyFound() {
    used(other.counter("hits"));
    SharedCounter hits = used(objects.existing(SharedCounter.class, "hits"));
    await(other.drop("hits"));
    used(other.counter("hits"));
    assertThat(await(hits.add())).isEqualTo(2);
    assertThat(log.messages()).singleElement().asString().contains("'hits' continues at another object");
  }

  @Test
  void itsOwnDropExcusesOnlyTheProxiesFromBeforeIt() {
    SharedCounter hits = used(objects.counter("hits"));
    SharedCounter lagging = used(objects.counter("hits"));
    await(objects.drop("hits"));
    used(hits);
    await(objects.call("hits", "drop"));
    used(hits);
    used(lagging);
    assertThat(log.messages()).isEmpty();
    lose("hits", hits);
    assertThat(log.messages()).hasSize(1);
  }

  @Test
  void itExpectsTheEndOfAnObjectToWhichItHasGivenATime() {
    SharedCounter idle = used(objects.withIdleTtl(DAY).counter("idle"));
    SharedCounter found = used(objects.existing(SharedCounter.class, "idle"));
    lose("idle", idle);
    used(found);
    used(objects.counter("timed"));
    await(objects.expireAfter("timed", DAY));
    lose("timed", used(objects.counter("timed")));
    assertThat(log.messages()).isEmpty();

    SharedCounter kept = used(objects.counter("kept"));
    await(objects.expireAfter("kept", DAY));
    await(objects.neverExpire("kept"));
    lose("kept", kept);
    assertThat(log.messages()).hasSize(1);
  }

  @Test
  void itDoesNotWarnAfterAnErrorHasSaidThatTheObjectExpired() {
    SharedQueue<Value> jobs = objects.queue("jobs");
    Future<Value> waiting = jobs.get(Wait.forever());
    await(jobs.size());
    await(other.expireAfter("jobs", Duration.ofMillis(1)));
    assertThat(failureOf(waiting)).isInstanceOf(ObjectGone.class).hasMessageContaining("has expired");
    until("the name is free", () -> await(other.host().find("jobs").otherwiseEmpty()) == null);
    await(jobs.size());
    assertThat(log.messages()).isEmpty();
  }

  @Test
  void itsWarningsAndItsMemoryHaveLimits() {
    SharedCounter forgotten = used(objects.counter("forgotten"));
    await(objects.drop("forgotten"));
    for (int i = 0; i < 1_000; i++) {
      failureOf(objects.drop("missing-" + i));
    }
    used(forgotten);
    assertThat(log.messages()).hasSize(1);
    for (int i = 0; i < 25; i++) {
      lose("hits-" + i, used(objects.counter("hits-" + i)));
    }
    assertThat(log.messages()).hasSize(20).last().asString().endsWith("No more of these warnings follow");
  }
}
