package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/** The journal is sound, but has objects that this host has no code to read. */
@ApiStatus.Internal
public final class MissingExtension extends BadJournal {
  private static final long serialVersionUID = 1;

  public MissingExtension() {
    super("this journal has actors, but the package of actors is missing from this program; no data is lost. "
        + "Start it with the whole holdfast.jar");
  }

  @Override
  public boolean isOfSettings() {
    return true;
  }
}
