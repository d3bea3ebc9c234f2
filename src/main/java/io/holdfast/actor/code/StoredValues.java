package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.overview.StoredEntry;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * A state and some entries of one actor in their stored form, before or after a class has converted them.
 *
 * @param entries by their names
 */
@ApiStatus.Internal
public record StoredValues(StateSet state, SortedParts sorted, Map<String, List<StoredEntry>> entries) {
}
