package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * A state or the value of an entry, as it was stored.
 *
 * @param version of the class that has stored it
 * @param sorted which maps and sets of a Java state were sorted; pass it on as it is
 */
public record PastValue(long version, Value value, @AbsentIfEmpty Optional<List<List<Integer>>> sorted) {
}
