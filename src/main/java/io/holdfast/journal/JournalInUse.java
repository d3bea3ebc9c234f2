package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/** Another process uses the journal. */
public final class JournalInUse extends BadJournal {
  private static final long serialVersionUID = 1;

  @ApiStatus.Internal
  public JournalInUse(String message) {
    super(message);
  }
}
