package tickets;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.Index;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;

/** An order of seats. Its end comes by mail; {@code holdfast state} shows how far it is. */
@SharedType("order")
@StateVersion(1)
@Index({"customer", "placed"}) // for a customer's latest orders
public interface Order {
  enum Status { NEW, RESERVING, PAYING, CONFIRMED, CANCELLED }

  Future<Void> place(String customer, String event, @JsonProperty(required = true) List<Integer> seats);

  @Internal
  Future<Void> reserved(BigDecimal price);

  @Internal
  @Formerly("charged")
  Future<Void> paid(Payments.Receipt receipt);

  @Internal
  Future<Void> cancel(HoldfastException error);
}
