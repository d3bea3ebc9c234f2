package io.holdfast.host.objects;

import io.holdfast.journal.Replica;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** The objects that the {@link Extension} has in one log, whether they are replayed or served. Thread-safe. */
@ApiStatus.Internal
public interface ExtensionTable {
  default int size() {
    return 0;
  }

  /** See {@link Replica#capture}. */
  default Replica.Capture capture() {
    return () -> Future.succeededFuture(Optional.empty());
  }

  /** See {@link Replica#inHeap}. The result has no sessions. */
  default Replica.InHeap inHeap() {
    return new Replica.InHeap(List.of(), capture(), (checkpoint, holder) -> Future.succeededFuture());
  }

  /** See {@link Replica#verifyFiles}. */
  default void verifyFiles(LongConsumer pace) {
  }
}
