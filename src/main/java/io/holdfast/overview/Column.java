package io.holdfast.overview;

import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * The columns that both {@code holdfast top} and the dashboard show. The dashboard reads them from {@code labels.js},
 * as it reads each {@link Finding}.
 */
@ApiStatus.Internal
public enum Column {
  OBJECT, WHAT, COUNT, ACTOR_TYPE, ACTORS, LOADED, PAGED_OUT, WAITING, LONGEST_WAIT, FAILED;

  /** As the dashboard shows it: {@code Paged out}. */
  String title() {
    return name().charAt(0) + toString().substring(1).toLowerCase(Locale.ROOT);
  }

  /** As a terminal shows it: {@code PAGED OUT}. */
  @Override
  public String toString() {
    return name().replace('_', ' ');
  }
}
