package io.holdfast.journal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;

/**
 * A directory for state that is moved out of the heap. The log and its snapshots have the same state, so a start
 * deletes these files, and takes over only those of a checkpoint. Thread-safe.
 */
@ApiStatus.Internal
public interface Scratch {
  /** A file with encoded facts. It never changes. */
  interface FactFile {
    long bytes();

    /** Blocks. @throws IOException also if the file is not as it was written */
    List<byte[]> read() throws IOException;

    /** Gives the file a second name, in the directory of a checkpoint. Blocks. @return that name */
    String linkInto(Path checkpoint) throws IOException;

    /** Does not block. A snapshot that has begun can still read the file. */
    void delete();
  }

  /** A file whose facts can be read one by one. That takes eight bytes of heap for each. */
  interface IndexedFile extends FactFile {
    /** The share of one fact in the size of the file. */
    int bytes(int position);

    /** As {@link #read()}. */
    List<byte[]> read(int[] positions) throws IOException;
  }

  /** See {@link JournalOptions#setSpillBytes}. */
  long spillBytes();

  /** Runs tasks that read and write the files, one at a time and in order. */
  Executor thread();

  /** Blocks. Leaves nothing behind if it fails. */
  FactFile write(List<byte[]> facts) throws IOException;

  /** As {@link #write}. */
  IndexedFile writeIndexed(List<byte[]> facts) throws IOException;

  /** A file of the checkpoint that is being read. Blocks. @param name from {@link FactFile#linkInto} */
  FactFile takeOver(String name) throws IOException;

  /** The size of all files with facts. */
  long factBytes();

  /** Files of another kind have so much more data, or less if it is negative. Does not block. */
  void countData(long moreBytes);

  /** A file of another kind is damaged or cannot be read. The journal then has it made again. */
  void lost(Path file, IOException why);

  /** False if a file is there and could not be opened, as when the process has too many open files. */
  static boolean isLoss(IOException ofRead) {
    return ofRead instanceof NoSuchFileException || !(ofRead instanceof FileSystemException);
  }

  /** That file is no longer needed, so it does not matter if it was lost. */
  void forgetLoss(Path file);

  /** The path for a file of another kind. Blocks. */
  Path newFile(String kind) throws IOException;

  /**
   * Takes room on the disk for bytes that are about to be written to such a file. Blocks only before it fails.
   *
   * @throws IOException if the log needs what is left
   */
  void takeRoom(long bytes) throws IOException;
}
