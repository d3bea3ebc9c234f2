package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.Optional;

/**
 * What a change has done to one entry of an actor.
 *
 * @param name of the entries
 * @param before empty if the change has added the entry
 * @param after empty if the change has removed it
 */
public record EntryChange(String name, Value key, Optional<PastValue> before, Optional<PastValue> after) {
}
