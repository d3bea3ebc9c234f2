package io.holdfast.cluster;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.List;

/** The chat room of {@code docs/actors.md}. */
@SharedType("room")
@StateVersion(1)
public interface Room {
  record Post(String author, String text) {}

  Future<Long> post(Post post);

  @Operation(reads = true)
  Future<List<Post>> before(long number, int count);

  Future<Void> close();
}
