package io.holdfast.journal;

import io.vertx.core.Future;
import java.io.Closeable;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a running journal has stored at one moment, as files that can be read while the journal goes on. They stay open,
 * so they can be read even after the journal has deleted them. Together they are a journal directory that
 * {@code StoppedJournal} can open. Thread-safe.
 */
@ApiStatus.Internal
public interface JournalCopy extends Closeable {
  /** The most bytes that one read returns. */
  int MOST_BYTES = 256 << 10;

  /**
   * A file of the copy.
   *
   * @param path relative to the directory of the journal, with slashes
   */
  record Part(String path, long bytes) {
  }

  /** The files, in the order in which {@link #read} returns their bytes. */
  List<Part> parts();

  /**
   * Reads the files as if they were one.
   *
   * @param from an offset from 0
   * @return at least one byte and at most {@link #MOST_BYTES}, all of one file; none at the end
   */
  Future<byte[]> read(long from);
}
