package shop;

import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;

/** One for each article. */
@SharedType("stock")
@StateVersion(1)
public interface Stock {
  @Internal
  Future<Void> reserve(int count);

  @Internal
  Future<Void> release(int count);

  @Operation(reads = true)
  Future<Long> reserved();
}
