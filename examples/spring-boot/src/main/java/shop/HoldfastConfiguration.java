package shop;

import io.holdfast.actor.Actors;
import io.holdfast.host.SharedVerticle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class HoldfastConfiguration {
  @Bean Actors carts(Prices prices) { return Actors.of(CartActor.class, () -> new CartActor(prices)); }

  @Bean SharedVerticle till(Prices prices) {
    return SharedVerticle.durable("till", Till.class, () -> new Till(prices)).listenerRemoval(Till.class, "forget");
  }
}
