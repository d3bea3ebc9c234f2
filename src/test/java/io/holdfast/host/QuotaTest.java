package io.holdfast.host;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.Closing;
import io.holdfast.model.Wait;
import io.holdfast.overview.QuotaUse;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedList;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private Host host;
  private SharedObjects objects;

  private void start(Quota... quotas) {
    host = Host.start(vertx, new HostOptions().setQuotas(List.of(quotas))).await();
    objects = SharedObjects.connect(vertx).await();
  }

  private static void assertRefused(Future<?> call, String why) {
    assertThatThrownBy(call::await).isInstanceOf(TooLarge.class).hasMessageContaining(why);
  }

  private QuotaUse use() {
    return host.quotas().get(0);
  }

  @Test
  void oneTeamCannotMakeMoreObjectsAndOthersCan() {
    start(Quota.ofNames("shop/*").setObjects(1));
    objects.counter("shop/a").add(1).await();
    assertRefused(objects.counter("shop/b").add(1), "the quota of names shop/* is used up, with 1 of 1 objects");
    assertThat(objects.counter("shop/a").add(1).await()).isEqualTo(2);
    assertThat(objects.counter("other").add(1).await()).isEqualTo(1);
    objects.drop("shop/a").await();
    assertThat(objects.counter("shop/b").add(1).await()).isEqualTo(1);
  }

  @Test
  void itemsOfAllObjectsCountTogetherAndTakingMakesRoom() {
    start(Quota.ofNames("*").setItems(2));
    SharedQueue<String> jobs = objects.queue("jobs", String.class);
    SharedList<String> log = objects.list("log", String.class);
    objects.together(calls -> {
      calls.of(jobs).putNowait("a");
      calls.of(log).append("b");
    }).await();
    until("both are counted", () -> use().items().used() == 2);
    long leased = jobs.lease(60_000, Wait.none()).await().id();
    assertRefused(jobs.putNowait("c"), "2 of 2 items");
    assertRefused(objects.batch(log, all -> all.append("c")), "2 of 2 items");
    assertRefused(objects.together(calls -> calls.of(log).append("c")), "2 of 2 items");
    jobs.acknowledge(leased).await();
    log.append("c").await();
    objects.drop("log").await();
    assertThat(use().items().used()).isZero();
  }

  @Test
  void bytesFollowWhatIsThereAndNotWhatWasWritten() {
    start(Quota.ofNames("*").setBytes(100_000));
    SharedDict<Integer, String> texts = objects.dict("texts", Integer.class, String.class);
    for (int i = 0; i < 1_000; i++) {
      texts.set(i % 50, String.valueOf(i % 7).repeat(1_000)).await();
    }
    assertThat(use().bytes().used()).isBetween(50_000L, 60_000L);
    texts.set(-1, "x".repeat(60_000)).await();
    assertRefused(texts.set(-2, ""), "of 100000 bytes");
    assertRefused(objects.counter("new").get(), "of 100000 bytes");
    objects.call("texts", "pop", -1).await();
    until("the removal is noticed", () -> use().bytes().used() < 60_000);
    texts.clear().await();
    assertThat(use().bytes().used()).isLessThan(100);
  }

  @Test
  void aSmallCallThatMakesMuchIsCountedAtOnce() {
    start(Quota.ofNames("*"));
    objects.list("many", String.class).append("x".repeat(1_000)).await();
    objects.call("many", "repeat_in_place", 1_000).await();
    assertThat(use().bytes().used()).isGreaterThan(1_000_000);
  }

  /** Many rounds, because only few calls find the object's event loop still busy with the one before. */
  @Test
  void aNewQuotaHoldsForTheVeryNextCall() {
    start();
    for (int round = 0; round < 500; round++) {
      SharedList<String> log = objects.list("log", String.class);
      log.append("a").await();
      host.setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("log").setItems(1))));
      assertRefused(log.append("b"), "1 of 1 items");
      host.setLimits(new HostOptions());
      objects.drop("log").await();
    }
  }

  @Test
  void aNewQuotaCountsWhatIsThereAndTakesNothingAway() {
    start();
    SharedList<String> log = objects.list("log", String.class);
    objects.batch(log, all -> List.of("a", "b").forEach(all::append)).await();
    for (int reloads = 0; reloads < 2; reloads++) {
      host.setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("log").setItems(1))));
      assertRefused(log.append("c"), "2 of 1 items");
      assertThat(use().objects().used()).isEqualTo(1);
    }
    host.setLimits(new HostOptions());
    log.append("c").await();
    assertThat(host.quotas()).isEmpty();
  }
}
