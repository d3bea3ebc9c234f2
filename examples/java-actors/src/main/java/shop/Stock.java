package shop;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** One for each article. */
@SharedType("stock")
public interface Stock {
  Future<Void> reserve(int count);

  Future<Void> release(int count);

  @Operation(reads = true)
  Future<Long> reserved();
}
