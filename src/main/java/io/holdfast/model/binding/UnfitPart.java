package io.holdfast.model.binding;

import io.holdfast.error.HoldfastException;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** A part of a value does not fit its type. Each conversion on the way out adds its step to the path. */
@ApiStatus.Internal
public final class UnfitPart extends IllegalArgumentException {
  private static final int LONGEST_PATH = 300;

  private final String path;

  private UnfitPart(String message, String step, Throwable inner) {
    super(message);
    String whole = step + pathOf(inner);
    path = whole.length() <= LONGEST_PATH ? whole : whole.substring(0, LONGEST_PATH) + "…";
  }

  public static UnfitPart inField(String name, String message, Throwable inner) {
    return new UnfitPart(message, "." + name, inner);
  }

  /** @param key of a map, or the index in a list */
  static UnfitPart inItem(Value key, String message, Throwable inner) {
    return new UnfitPart(message, "[" + HoldfastException.shortened(key.toString()) + "]", inner);
  }

  /** Such as {@code .lines[2].count}; empty if the value does not fit as a whole. */
  public static String pathOf(Throwable refusal) {
    return refusal instanceof UnfitPart part ? part.path
        : refusal != null && refusal.getCause() instanceof UnfitPart wrapped ? wrapped.path : "";
  }
}
