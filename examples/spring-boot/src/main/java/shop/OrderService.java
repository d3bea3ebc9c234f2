package shop;

import io.holdfast.spring.Durable;
import org.springframework.stereotype.Service;

/** An ordinary service. The annotation makes it and its repository survive their replica. */
@Service
@Durable(value = "orders", state = OrderRepository.class)
public class OrderService {
  private final OrderRepository orders;
  private final Prices prices;

  OrderService(OrderRepository orders, Prices prices) {
    this.orders = orders;
    this.prices = prices;
  }

  public Order place(String sku) {
    return orders.add(sku, prices.of(sku));
  }
}
