package tickets;

import java.math.BigDecimal;

/** The tasks of an order. Each may run more than once, so the order is its idempotency key. */
public interface Payments {
  record Receipt(String id) {}

  Receipt charge(String order, BigDecimal amount);

  /** Also refuses a charge of this order that arrives later. */
  void refund(String order);
}
