package shop;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

@SharedType("cart")
public interface Cart {
  /** Returns what the cart costs now, in cents. */
  Future<Long> add(String sku);
}
