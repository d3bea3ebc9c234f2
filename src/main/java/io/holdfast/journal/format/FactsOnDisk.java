package io.holdfast.journal.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** Stands for consecutive facts of a snapshot that are not in the heap. It never changes, so any thread may read it. */
@ApiStatus.Internal
public interface FactsOnDisk {
  /** About the sum of {@link FactCodec#weigh}. */
  long weight();

  /** The names of the objects that the facts refer to, and perhaps of some more. */
  Set<String> references();

  /** The encoded facts. Blocks. */
  List<byte[]> read() throws IOException;

  /**
   * Gives its file to a checkpoint. Blocks.
   *
   * @return what stands for the facts there; null if they have to be written themselves
   */
  default byte[] keepIn(Path checkpoint) throws IOException {
    return null;
  }
}
