package io.holdfast.journal;

import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.tools.DividedJournal;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/** The directory of a journal, locked for this process. */
@ApiStatus.Internal
public record JournalDirectory(Path path, JournalLock lock, JournalFile file) {

  /**
   * Locks the directory, and creates it if it does not exist. Blocks for a moment.
   *
   * @throws BadJournal if the directory cannot be used, with the reason and what to do
   */
  public static JournalDirectory open(Path directory) {
    try {
      DividedJournal.unite(directory);
      make(directory);
      JournalLock lock = JournalLock.take(directory);
      try {
        return new JournalDirectory(directory, lock, JournalFile.openOrMake(directory));
      } catch (RuntimeException | IOException e) {
        lock.close();
        throw e;
      }
    } catch (AccessDeniedException e) {
      throw new BadJournal("the journal may not write to " + directory + " (" + e.getMessage()
          + "); give this user permission, use another data directory, or keep objects in memory (--in-memory)", e);
    } catch (IOException e) {
      throw new BadJournal("cannot open the journal in " + directory + ": " + e
          + "; use a data directory on a writable disk", e);
    }
  }

  /** Only the owner may read the directory, because it contains the secrets of sessions. */
  private static void make(Path directory) throws IOException {
    DurableFiles.createPrivateDirectory(directory);
  }
}
