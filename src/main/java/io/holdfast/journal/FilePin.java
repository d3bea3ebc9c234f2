package io.holdfast.journal;

import java.io.IOException;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/**
 * A checkpoint's hold on one version of a scratch file that keeps changing. The checkpoint has a hard link to the file,
 * and the file's writer overwrites no block of that version until the pin is released. Thread-safe.
 */
@ApiStatus.Internal
public interface FilePin {
  /** Of a checkpoint that has no such file. */
  FilePin NONE = new FilePin() { };

  /** Whether this file of the checkpoint is the link. Its blocks are checked when they are read, not at a start. */
  default boolean isOf(Path file) {
    return false;
  }

  /** Forces the version to the disk. Blocks. */
  default void sync() throws IOException {
  }

  /** Returns about how many bytes of the file a later checkpoint would free. */
  default long heldBytes() {
    return 0;
  }

  /** Whether the file was ever found damaged, even if its user has replaced it or given it up since. */
  default boolean isDamaged() {
    return false;
  }

  /** Ends all writes of the file's present user, so that another can reopen it. Waits for a write under way. */
  default void fence() {
  }

  /** Call this only when no start can find the checkpoint any more, even after a power cut. */
  default void release() {
  }
}
