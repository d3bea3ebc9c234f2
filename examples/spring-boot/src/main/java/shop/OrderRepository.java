package shop;

import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Repository;

/** A repository in memory, which knows nothing about Holdfast. */
@Repository
class OrderRepository {
  private final List<Order> orders = new ArrayList<>();

  Order add(String sku, long cents) {
    orders.add(new Order(orders.size() + 1, sku, cents));
    return orders.getLast();
  }
}
