package io.holdfast.model.fields;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** A field cannot be stored, or cannot take what is stored. The message names fields and classes, never data. */
@ApiStatus.Internal
public final class UnfitField extends RuntimeException {
  static final String ITEM = "[]";
  private static final int MOST_STEPS = 12;

  private final Deque<String> steps = new ArrayDeque<>();
  private final boolean isTooLarge;
  private boolean isSentence;

  UnfitField(String why) {
    this(why, false);
  }

  UnfitField(String why, boolean isTooLarge) {
    super(why, null, false, false);
    this.isTooLarge = isTooLarge;
  }

  /** For a text that names its fields itself. */
  static UnfitField saying(String sentence) {
    UnfitField unfit = new UnfitField(sentence);
    unfit.isSentence = true;
    return unfit;
  }

  UnfitField at(List<String> path) {
    for (int i = path.size() - 1; i >= 0; i--) {
      in(path.get(i));
    }
    return this;
  }

  /** Adds the field or item around those that it has. */
  UnfitField in(String step) {
    steps.addFirst(step);
    return this;
  }

  public boolean isTooLarge() {
    return isTooLarge;
  }

  /** Such as {@code accounts[].owner}; empty for the object itself. */
  public String path() {
    StringBuilder path = new StringBuilder();
    int place = 0;
    for (String step : steps) {
      if (place < MOST_STEPS || place == steps.size() - 1) {
        path.append(path.isEmpty() || step.equals(ITEM) ? "" : ".").append(step);
      } else if (place == MOST_STEPS) {
        path.append(".…");
      }
      place++;
    }
    return path.toString();
  }

  @Override
  public String getMessage() {
    return (isSentence ? "" : steps.isEmpty() || isTooLarge ? "it " : "its field " + path() + " ") + super.getMessage();
  }
}
