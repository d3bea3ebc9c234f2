package io.holdfast.host.objects;

import io.holdfast.journal.FilePin;
import io.holdfast.journal.MissingExtension;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** A table while its log is replayed. Its methods may wait for the disk. */
@ApiStatus.Internal
public interface ReplayedTable extends ExtensionTable {
  /** Takes each record that belongs to no other object. */
  default void replay(StoredRecord record) {
    if (record instanceof Made || record instanceof Kept) {
      throw new MissingExtension();
    }
  }

  /** An object has ended, which may be of this table. */
  default void remove(long incarnation) {
  }

  /** See {@link Replica#restoreFiles}. */
  default FilePin restoreFiles(Path checkpoint) throws IOException {
    if (Files.exists(checkpoint.resolve(Extension.CHECKPOINT_FILE))) {
      throw new MissingExtension();
    }
    return FilePin.NONE;
  }

  /** Of two objects with one name, removes the earlier: from here, or from the other objects' incarnations by name. */
  default void keepLatest(Map<String, Long> others) {
  }

  /** Tells the number and the sender of each message that is not delivered. */
  default void messages(BiConsumer<Long, String> taker) {
  }

  /** Passes on the objects with these names, sorted by name. */
  default void inOrder(Predicate<String> names, Consumer<Captured> taker) {
  }

  /** Deletes its files, unless it is served now. */
  default Future<Void> close() {
    return Future.succeededFuture();
  }
}
