package tickets;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** A concert with its seats. */
@SharedType("event")
public interface Event {
  /** Returns the price. Fails if one of the seats is taken. */
  Future<BigDecimal> reserve(String order, List<Integer> seats);

  Future<Void> release(String order);

  /** The order that has each seat. */
  @Operation(reads = true)
  Future<Map<Integer, String>> taken();
}
