package shop;

import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.annotation.PreDestroy;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

@Configuration
class HoldfastConfiguration {
  private final Vertx vertx = Vertx.vertx();
  @Autowired private Prices prices; // so Spring closes it only after the host

  @Bean
  SharedObjects sharedObjects(Environment environment) {
    Object config = json(Binder.get(environment)
        .bind("holdfast.config", Bindable.mapOf(String.class, Object.class)).get());
    vertx.deployVerticle(Actors.of(CartActor.class, () -> new CartActor(prices))).await();
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig((JsonObject) config)).await();
    return SharedObjects.connect(vertx).await();
  }

  /** Spring gives a list as a map with the keys 0, 1 and so on, and the value of an option or placeholder as text. */
  private static Object json(Object bound) {
    if (bound instanceof Map<?, ?> map) {
      JsonObject object = new JsonObject();
      map.forEach((key, value) -> object.put(key.toString(), json(value)));
      return map.containsKey("0") ? JsonArray.of(object.getMap().values().toArray()) : object;
    }
    return bound instanceof String text && text.matches("0|[1-9]\\d*|true|false") ? Json.decodeValue(text) : bound;
  }

  @Bean
  HealthIndicator holdfastHealthIndicator(SharedObjects started) {
    Host host = Host.of(vertx).orElseThrow();
    return () -> host.notReady().map(why -> Health.down().withDetail("reason", why)).orElseGet(Health::up).build();
  }

  @PreDestroy
  void stop() {
    vertx.close().await();
  }
}
