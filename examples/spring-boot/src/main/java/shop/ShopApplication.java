package shop;

import io.holdfast.client.SharedObjects;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@ConfigurationPropertiesScan
@RestController
public class ShopApplication {
  private final SharedObjects objects;
  private final OrderService orders;

  ShopApplication(SharedObjects objects, OrderService orders) {
    this.objects = objects;
    this.orders = orders;
  }

  @PostMapping("/orders/{sku}")
  Order order(@PathVariable String sku) {
    return orders.place(sku);
  }

  @PostMapping("/carts/{customer}/{sku}")
  long add(@PathVariable String customer, @PathVariable String sku) {
    return objects.actor(Cart.class, customer).add(sku).await();
  }

  @PostMapping("/till/{sku}")
  long sell(@PathVariable String sku) {
    return objects.existing(TillView.class, "till").sell(sku).await();
  }

  public static void main(String[] arguments) {
    SpringApplication.run(ShopApplication.class, arguments);
  }
}
