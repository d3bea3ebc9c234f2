package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.Optional;

/**
 * What one step of the migration of an actor has done.
 *
 * @param stateChanged whether it has stored the state anew
 * @param entriesChanged how many entries it has stored anew
 * @param entriesRead how many entries it has read
 * @param next pass this as {@code after} to take the next step; empty when the actor is done
 */
public record MigrationStep(boolean stateChanged, int entriesChanged, int entriesRead, Optional<Value> next) {
}
