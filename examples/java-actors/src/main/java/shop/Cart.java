package shop;

import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.Map;

@SharedType("cart")
@StateVersion(1)
public interface Cart {
  Future<Integer> add(String sku, int count);

  @Operation(reads = true)
  Future<Map<String, Integer>> items();

  Future<Void> pay();

  @Internal
  Future<Void> abandon();
}
