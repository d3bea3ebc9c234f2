package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.List;

/**
 * What one operation has done to the entries of one name.
 *
 * @param cleared whether all earlier ones are gone. That comes before {@code put}
 * @param removed their keys
 */
public record ChangedEntries(String name, boolean cleared, List<StoredEntry> put, List<Value> removed) {
}
