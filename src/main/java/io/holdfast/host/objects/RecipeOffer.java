package io.holdfast.host.objects;

import org.jetbrains.annotations.ApiStatus;

/**
 * A node says that it could run the standing object of some name.
 *
 * @param isHere whether the object is in its memory now
 */
@ApiStatus.Internal
public record RecipeOffer(String type, boolean isHere) {
}
