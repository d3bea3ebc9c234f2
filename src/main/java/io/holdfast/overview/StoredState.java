package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of an actor as it is stored. Reads, searches and the queue of {@code ChangesTo} all give this form.
 *
 * @param actor its name, {@code TYPE/KEY}
 * @param key the key without the escapes of the name
 * @param number higher for each later state of this actor. If a read finds no state, it is 0
 * @param version of the class that has stored the state; 0 if there is none
 * @param state its components; empty if the actor has none
 * @param entries how many entries it has, by their names; empty if it has none
 * @param changed only in the queue of {@code ChangesTo}: what has become of its entries since the state before
 */
public record StoredState(String actor, String key, long number, long version, Optional<DictValue> state,
    @AbsentIfEmpty Optional<Map<String, Long>> entries, @AbsentIfEmpty Optional<List<ChangedEntries>> changed) {
}
