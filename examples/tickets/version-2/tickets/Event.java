package tickets;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** A concert with 50,000 seats. */
@SharedType("event")
@StateVersion(2)
public interface Event {
  int BLOCK = 1_000;

  /** Returns the price. Fails if one of the seats is taken. It charges nothing, so allow it only to staff. */
  Future<BigDecimal> reserve(String order, @JsonProperty(required = true) List<Integer> seats);

  @Internal
  Future<Void> release(String order, @JsonProperty(required = true) List<Integer> seats);

  @Operation(reads = true)
  Future<Long> sold();

  /** The order that has each seat, of the {@link #BLOCK} seats from this one on. */
  @Operation(reads = true)
  Future<Map<Integer, String>> block(int first);
}
