package io.holdfast.actor;

import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.List;

/** The operations of {@link Scripted}. */
@SharedType("script")
interface Script {
  @Internal(false)
  Future<Object> run(String step);

  @Operation(reads = true)
  Future<Object> look(String step);

  Future<List<Object>> notes();
}
