package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What one step of the migration of an actor would do.
 *
 * @param reviews one for each value that the step has read. Only {@code holdfast migrate} knows their form
 * @param next pass this as {@code after} to try the next step; empty when the actor is done
 */
public record MigrationTrial(List<Value> reviews, Optional<Value> next) {
}
