package io.holdfast.archive;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** A file of an archive is missing, or is not what was written. */
@ApiStatus.Internal
public final class DamagedFile extends IOException {
  private static final long serialVersionUID = 1;

  DamagedFile(String file, String problem) {
    super(file + " " + problem);
  }
}
