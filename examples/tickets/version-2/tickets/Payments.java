package tickets;

import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import java.math.BigDecimal;

/** The tasks of an order. Each may run more than once, so the order is its idempotency key. */
public interface Payments {
  record Receipt(@Formerly("id") String reference) {}

  Receipt charge(String order, @Default("0") BigDecimal fee, BigDecimal amount);

  /** Also refuses a charge of this order that arrives later. */
  void refund(String order);
}
