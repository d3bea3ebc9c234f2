package io.holdfast.overview;

import io.holdfast.value.Value;

/**
 * One of an actor's entries, as it is stored.
 *
 * @param key text or a whole number
 * @param version of the class that has stored it
 */
public record StoredEntry(Value key, long version, Value value) {
}
