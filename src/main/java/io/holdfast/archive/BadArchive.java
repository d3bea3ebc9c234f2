package io.holdfast.archive;

import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** The archive cannot be used for this, and another attempt would not change that. */
@ApiStatus.Internal
public class BadArchive extends IOException {
  private static final long serialVersionUID = 1;

  BadArchive(String message) {
    super(message);
  }
}
