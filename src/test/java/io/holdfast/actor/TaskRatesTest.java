package io.holdfast.actor;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.holdfast.actor.Campaign.Bounces;
import io.holdfast.actor.Campaign.CampaignActor;
import io.holdfast.actor.Campaign.Post;
import io.holdfast.actor.Campaign.Provider;
import io.holdfast.model.Formerly;
import io.holdfast.overview.TaskUse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks that declare a rate, or report that they were throttled. */
class TaskRatesTest {
  private final Provider provider = new Provider();
  private final ActorKit<Campaign> kit = ActorKit.of(Actors.of(CampaignActor.class).withTasks(Post.class, provider, 30),
      Campaign.class, "a");

  TaskRatesTest() {
    provider.clock = () -> kit.now().toEpochMilli();
  }

  private TaskUse use() {
    return kit.use().tasks().get(0);
  }

  private int bounced() {
    return kit.state(Bounces.class).map(Bounces::throttled).orElse(0);
  }

  private void throttle(IntPredicate mails) {
    provider.answer = mail -> {
      if (mails.test(mail)) {
        Throttled refusal = new Throttled(ofSeconds(30), "quota");
        throw provider.requests == 1 ? new IllegalStateException(refusal) : refusal;
      }
      return Future.succeededFuture();
    };
  }

  @ParameterizedTest
  @CsvSource({"declared, 2000, 106", "keyed, 2100, 140", "reported, 2100, 140"})
  void twoThousandTasksPassAProviderThatTakesTwentyASecond(String way, int mostRequests, int seconds) {
    for (int actor = 0; actor < 20; actor++) {
      kit.actor(Campaign.class, "" + actor).mail(way, "acme", 100);
    }
    assertThat(use().rateLimited().orElse(0L)).isEqualTo(2_000 - provider.accepted).isGreaterThan(1_900);
    kit.advance(ofSeconds(seconds));
    assertThat(provider.accepted).isEqualTo(2_000);
    assertThat(provider.requests).isLessThanOrEqualTo(mostRequests);
    assertThat(use().open() + use().failedAttempts()).isZero();
    assertThat(use().lastError()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"declared, 1", "keyed, 30"})
  void aThrottledKeyWaitsAndResumesGraduallyWhileOtherKeysRun(String way, int beginTogether) {
    throttle(mail -> true);
    kit.actor().mail(way, "acme", 100);
    throttle(mail -> false);
    kit.actor(Campaign.class, "b").mail(way, "other #", 50);
    assertThat(provider.accepted).isEqualTo(50);
    kit.advance(ofMillis(29_999));
    assertThat(provider.requests).isEqualTo(50 + beginTogether);
    assertThat(kit.failed()).hasSize(100).allMatch(one -> one.error().contains("waits for its rate"));
    kit.advance(ofSeconds(1));
    assertThat(provider.acceptedMs.get("acme")).hasSizeBetween(1, 15);
  }

  @Test
  void tasksThatHaveWaitedForAPlaceDoNotBeginTogether() {
    Promise<Void> hanging = Promise.promise();
    provider.answer = mail -> hanging.future();
    kit.actor().mail("declared", "acme", 100);
    kit.advance(ofSeconds(20));
    hanging.complete();
    assertThat(provider.requests).isEqualTo(31);
    kit.advance(ofSeconds(4));
    assertThat(provider.accepted).isEqualTo(provider.requests).isEqualTo(100);
  }

  @Test
  void theTimeLimitOfAThrottledTaskSurvivesRestartsAndSparesTheOthers() {
    throttle(mail -> mail == 0);
    kit.actor().mail("keyed", "acme", 10);
    kit.advance(ofMinutes(5)).restart().advance(ofSeconds(299));
    assertThat(bounced()).isZero();
    kit.advance(ofSeconds(31));
    assertThat(List.of(bounced(), provider.accepted)).containsExactly(1, 9);
  }

  @ParameterizedTest
  @CsvSource({"1000, 100", "3, 0"})
  void waitingTasksExpireOnlyIfNoAttemptOfTheirKeyGetsThrough(int oneIn, int expired) {
    throttle(mail -> provider.requests % oneIn != 0);
    kit.actor().mail("keyed", "acme", 100);
    kit.advance(ofSeconds(599));
    assertThat(bounced()).isZero();
    kit.advance(ofSeconds(61));
    assertThat(bounced()).isEqualTo(expired);
  }

  @Test
  void waitingInLineDoesNotCountAsThrottled() {
    throttle(mail -> mail == 0);
    kit.actor().mail("hourly", "acme", 30);
    kit.advance(ofMinutes(33 * 60));
    assertThat(List.of(bounced(), provider.accepted)).containsExactly(0, 29);
  }

  @Test
  void cancelledTasksUseNoSlots() {
    for (int replaced = 0; replaced < 50; replaced++) {
      kit.actor().mail("hourly", "acme", 3);
    }
    kit.actor().withdraw(0);
    kit.advance(ofMinutes(130));
    assertThat(provider.accepted).isEqualTo(3);
    assertThat(use().open()).isZero();
  }

  interface Faster {
    interface Post {
      @TaskRate(value = 10, key = "tenantId")
      void hourly(int mail, String tenantId);
    }
  }

  interface Renamed {
    interface Post {
      @Formerly("hourly")
      @TaskRate(value = 10, key = "customer")
      void send(@Formerly("tenantId") String customer, int mail);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeploymentChangesTheRateOfWaitingTasks(boolean renames) {
    List<Integer> sent = new ArrayList<>();
    kit.actor().mail("hourly", "acme", 50);
    kit.actor(Campaign.class, "b").mail("hourly", "other", 50);
    if (renames) {
      kit.stub(Renamed.Post.class, (customer, mail) -> sent.add(mail));
    } else {
      kit.stub(Faster.Post.class, (mail, tenant) -> sent.add(mail));
    }
    kit.advance(ofSeconds(1));
    assertThat(sent).hasSizeBetween(18, 20).isSorted();
  }

  interface Zero {
    @TaskRate(0)
    void send();
  }

  interface NoPeriod {
    @TaskRate(value = 1, per = -1)
    void send();
  }

  interface NoNumber {
    @TaskRate(per = 60, key = "tenant")
    void send(String tenant);
  }

  interface NoKey {
    @TaskRate(value = 1, key = "tennant")
    void send(String tenant);
  }

  interface TooPatient {
    @TaskPolicy(throttledFor = 31 * 86_400)
    void send();
  }

  private <T> void assertRefused(Class<T> type, T code, String why) {
    assertThatIllegalArgumentException().isThrownBy(() -> kit.stub(type, code))
        .withMessageContainingAll(why, type.getSimpleName() + ".send");
  }

  @Test
  void aWrongRateIsRefusedAtDeployment() {
    assertRefused(Zero.class, () -> { }, "not 0 in 1000 ms");
    assertRefused(NoPeriod.class, () -> { }, "not 1 in -1000 ms");
    assertRefused(NoNumber.class, tenant -> { }, "how many attempts");
    assertRefused(NoKey.class, tenant -> { }, "'tennant' is not among the parameters [tenant]");
    assertRefused(TooPatient.class, () -> { }, "30 days");
  }
}
