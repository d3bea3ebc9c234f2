package io.holdfast.model;

import org.jetbrains.annotations.ApiStatus;

/**
 * The object that a call is for.
 *
 * @param name the object's name; of an anonymous object its id
 * @param incarnation the number of the object among those that had this name; {@link #ANY} for the present one
 */
@ApiStatus.Internal
public record CallTarget(String name, long incarnation) {
  /** The object that has the name now. */
  public static final long ANY = 0;

  /** The object that has this name now. */
  public static CallTarget of(String name) {
    return new CallTarget(name, ANY);
  }
}
