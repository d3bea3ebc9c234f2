package io.holdfast.client;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Wait;
import io.holdfast.types.BarrierOptions;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.types.Delivery;
import io.holdfast.types.LimiterOptions;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedLimiter;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TypedOptionsTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  @Test
  void typedOptionsAndDurationsReachTheObject() {
    SharedObjects objects = SharedObjects.connect(vertx).await();
    SharedQueue<String> jobs = objects.queue("jobs", String.class, new QueueOptions().setMaxDeliveries(2)
        .setKind(SharedQueue.Kind.LIFO).setTtl(Duration.ofHours(1)).setDurable(false));
    jobs.put("now", Wait.none()).await();
    jobs.put("later", Wait.none(), Duration.ofMinutes(5)).await();
    Delivery<String> job = jobs.lease(Duration.ofSeconds(7), Wait.none()).await();
    assertThat(job.item()).isEqualTo("now");
    assertThat(job.leaseMs()).isEqualTo(7_000);
    assertThat(objects.describe("jobs").await().get("options"))
        .isEqualTo(DictValue.of("maxsize", 0, "kind", "lifo", "max_deliveries", 2, "max_dead_letters", 0));
    assertThat(objects.barrier("one", new BarrierOptions().setParties(1).setTimeout(Duration.ofSeconds(9))).await()
        .await()).isZero();
  }

  @Test
  void aJobOfAGroupWaitsForTheOneBeforeIt() {
    SharedQueue<String> jobs = SharedObjects.connect(vertx).await().queue("jobs", String.class);
    jobs.putInGroup("first of Ann", "ann").await();
    jobs.putInGroup("second of Ann", "ann").await();
    jobs.putInGroup("first of Bob", "bob").await();
    assertThat(jobs.lease(Duration.ofMinutes(1), Wait.none()).await().item()).isEqualTo("first of Ann");
    assertThat(jobs.lease(Duration.ofMinutes(1), Wait.none()).await().item()).isEqualTo("first of Bob");
  }

  @Test
  void optionsChangeInPlaceAndAnObjectIsFoundWithoutThem() {
    SharedObjects objects = SharedObjects.connect(vertx).await();
    objects.limiter("mails", 1, Duration.ofHours(1)).acquire().await();
    assertThat(objects.changeOptions("mails", new LimiterOptions().setLimit(3)).await())
        .isEqualTo(DictValue.of("limit", 3, "per_ms", 3_600_000));
    assertThat(objects.limiter("mails").available().await()).isEqualTo(2);
  }

  @Test
  void theNextCallMakesAnObjectAgainThatHasEndedWhenIdle() {
    SharedObjects objects = SharedObjects.connect(vertx).await();
    for (SharedLimiter visitor : List.of(objects.withIdleTtl(Duration.ofHours(1)).limiter("ann", 1, 3_600_000),
        objects.limiter("bob", new LimiterOptions().setLimit(1).setPer(Duration.ofHours(1))
            .setIdleTtl(Duration.ofHours(1))))) {
      visitor.available().await(); // a permit in use would keep it
      String name = objects.reference(visitor).await().name();
      objects.call(name, "expire_after", 1, true).await();
      until("its end", () -> objects.host().find(name).map(false).otherwise(true).await());
      assertThat(visitor.acquire().await()).isTrue();
      assertThat(objects.describe(name).await().entries()).containsEntry(Value.of("ttl_idle"), Value.of(true))
          .containsEntry(Value.of("ttl_ms"), Value.of(3_600_000));
    }
  }

  @Test
  void everyOperationThatTakesMillisecondsAlsoTakesATime() {
    assertThat(BuiltInTypes.all().stream().flatMap(type -> type.model().operations().stream())
        .filter(operation -> operation.parameters().stream().anyMatch(each -> each.name().endsWith("_ms")))
        .map(OperationModel::method)).isNotEmpty().allMatch(method -> Stream.of(method.getDeclaringClass().getMethods())
            .anyMatch(other -> other.getName().equals(method.getName())
                && Stream.of(other.getParameterTypes()).anyMatch(Set.of(Duration.class, Instant.class)::contains)));
  }
}
