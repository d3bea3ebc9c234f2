package shop;

import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import org.springframework.beans.factory.annotation.Autowired;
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
    HostOptions options = Binder.get(environment).bindOrCreate("holdfast", HostOptions.class);
    vertx.deployVerticle(Actors.of(CartActor.class, () -> new CartActor(prices))).await();
    return Host.start(vertx, options).compose(host -> SharedObjects.connect(vertx)).await();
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
