package io.holdfast.archive;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The place of an archive's files. A file is written once, and appears whole or not at all. A listing shows every file
 * that was written before it. Thread-safe; all methods block.
 */
@ApiStatus.Internal
public interface Store extends Closeable {
  /** No file of an archive is larger. */
  int MOST_BYTES = 16 << 20;

  /** @param name a folder, a slash, and a name in that folder */
  record Item(String name, long bytes) {
  }

  /** What people call this place. It contains no secret. */
  String location();

  /**
   * Lists the files of one folder, sorted by name.
   *
   * @param prefix what their names begin with: the folder, a slash, and perhaps more
   * @param after only names that are greater than this
   */
  List<Item> list(String prefix, String after) throws IOException;

  /**
   * Reads a file, but not more than {@link #MOST_BYTES} of it.
   *
   * @throws NoSuchFileException if there is none
   */
  byte[] get(String name) throws IOException;

  /** Writes a file. It is durable when this returns. */
  void put(String name, byte[] bytes) throws IOException;

  /** Deletes a file, if it exists. */
  void delete(String name) throws IOException;

  /** Says what is harmful about how this place is set up, as far as it can find out. Ask after reading files. */
  default List<String> warnings() {
    return List.of();
  }
}
