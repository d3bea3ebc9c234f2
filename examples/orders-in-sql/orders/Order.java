package orders;

import io.holdfast.model.ChangesTo;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Instant;

@SharedType("order")
@ChangesTo("order-changes")
public interface Order {
  enum Status { PAYING, PAID, CANCELLED }

  record State(Status status, BigDecimal total, Instant placed) {}

  Future<Void> place(BigDecimal total);

  Future<Void> pay();

  Future<Void> forget();
}
