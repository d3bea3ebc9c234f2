package io.holdfast.server.settings;

import io.holdfast.journal.BadJournal;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/** The data directory, which only its owner can use. */
@ApiStatus.Internal
public final class PrivateFiles {
  private PrivateFiles() {
  }

  /** Creates a data directory if it does not exist. */
  public static Path directory(Path directory, String source) {
    try {
      DurableFiles.createPrivateDirectory(directory);
    } catch (IOException e) {
      throw UsageException.unusable(source, directory, AuthKey.reason(e)
          + "; give a directory that this user can write").mayPassIf(!BadJournal.isWrongPlace(e));
    }
    return directory.toAbsolutePath();
  }
}
