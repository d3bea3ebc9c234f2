package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.TaskUse;
import io.holdfast.value.Value;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors have metrics by type, and none by name. */
class ActorMetricsTest extends HttpHost {
  private static final ActorUse CARTS = new ActorUse("cart", 1_000_000, 7, 900_000, 3,
      Optional.of(new Event(2_500, "full")), 2,
      Optional.empty(), 5L, List.of(new ActorUse.Stall("cart/1", 40_000, "it hangs", 1)),
      List.of(new TaskUse("payments", 4, 5, 6, 9, Optional.empty(), Optional.of(8L))));

  private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ActorMetrics metrics = new ActorMetrics(registry);

  @Override
  HttpOptions options() {
    return super.options().setNamedObjects(List.of(new NamePattern("*")));
  }

  @Test
  void eachTypeHasItsSeriesAndTheGuideListsThem() throws IOException {
    metrics.update(List.of(CARTS));
    List<String> series = registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
    assertThat(series).containsExactlyInAnyOrder("holdfast_actors{type=\"cart\"} 1000000.0",
        "holdfast_actors_on_disk{type=\"cart\"} 900000.0",
        "holdfast_actors_loaded{type=\"cart\"} 7.0", "holdfast_actor_messages_waiting{type=\"cart\"} 3.0",
        "holdfast_actor_oldest_wait_seconds{type=\"cart\"} 2.5", "holdfast_actor_messages_kept{type=\"cart\"} 5.0",
        "holdfast_actor_longest_operation_seconds{type=\"cart\"} 40.0",
        "holdfast_actor_messages_failed_total{type=\"cart\"} 2.0",
        "holdfast_actor_tasks{state=\"running\",task=\"payments\",type=\"cart\"} 4.0",
        "holdfast_actor_tasks{state=\"waiting\",task=\"payments\",type=\"cart\"} 5.0",
        "holdfast_actor_tasks{state=\"rate_limited\",task=\"payments\",type=\"cart\"} 8.0",
        "holdfast_actor_tasks{state=\"retrying\",task=\"payments\",type=\"cart\"} 6.0",
        "holdfast_actor_task_attempts_failed_total{task=\"payments\",type=\"cart\"} 9.0");
    assertThat(Files.readString(Path.of("docs/reference/metrics.md")))
        .contains(series.stream().map(line -> "`" + line.split("\\{")[0] + "`").toList());
  }

  @Test
  void theSeriesEndWithTheTermOfTheLeaderAndComeAgain() {
    metrics.update(List.of(CARTS));
    metrics.update(List.of());
    assertThat(registry.scrape()).doesNotContain("cart");
    metrics.update(List.of(CARTS));
    assertThat(registry.scrape()).contains("holdfast_actors_loaded{type=\"cart\"} 7.0");
  }

  @Test
  void aPatternOfNamesNeitherCallsActorsNorLetsThemHideOtherObjects() {
    await(vertx().deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    SharedObjects objects = await(SharedObjects.connect(vertx()));
    await(Future.all(IntStream.range(0, ObjectMetrics.MOST_OBJECTS)
        .mapToObj(key -> objects.actor(Stock.class, "" + key).reserve("", 1)).toList()));
    make("queue", "tasks", "maxsize", 1);
    await(objects.actor(Cart.class, "42").tell("tasks", "put", Value.of(1), 3));
    until("a full queue", () -> await(objects.call("tasks", "size")).equals(Value.of(1)));
    String page = stranger().get("/metrics").body().toString();
    assertThat(page).contains("holdfast_actors{type=\"stock\"} 1000.0",
        "holdfast_queue_items{object=\"tasks\",state=\"ready\"} 1.0")
        .doesNotContain("stock/", "cart/", "operation=\"describe\",type=\"stock\"");
  }
}
