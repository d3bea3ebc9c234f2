package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Some of an actor's entries, in the order that was asked for.
 *
 * @param next the key after which the next page begins; empty if this is the last
 */
public record EntryPage(List<StoredEntry> entries, Optional<Value> next) {
}
